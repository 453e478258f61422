"""Lua that several of our Redis scripts share."""

SKIP_THE_DISK = "pcall(redis.set_repl, redis.REPL_REPLICA)"
"""Sends the script's later writes to the replicas, but not to the master's append-only file.

Use it for frequent writes that expire within minutes. They would double that file every few
minutes, and each rewrite takes CPU from the calls. It keeps nothing secret: a replica appends all
that it receives, and a rewrite stores every key. The error of a provider's Redis that lacks
`set_repl` is ignored.
"""
