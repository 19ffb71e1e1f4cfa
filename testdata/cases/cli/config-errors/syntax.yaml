deny: [
