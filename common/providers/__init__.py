"""What the API, the workers and `saferoute check` must know of the providers of messages."""
