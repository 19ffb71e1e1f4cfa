maximum: 3
purpose: evaluation
