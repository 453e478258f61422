"""`/callbacks`: receipts and replies from the providers of messages."""
