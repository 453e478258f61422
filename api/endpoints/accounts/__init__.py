"""Sign-up, sign-in, sessions and verification codes."""
