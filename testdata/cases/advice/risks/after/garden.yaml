# Replaced by the transcript.
