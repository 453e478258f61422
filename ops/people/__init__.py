"""Commands about people: their data, alerts and messages, and their tokens and API keys."""
