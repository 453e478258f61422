"""The route engine, which finds least-cost walks in street networks that it holds in memory.

It has five processes: a server queues the requests, a keeper loads cities and computes costs, and
three searchers share the keeper's memory. Without a cost set, a search runs Dijkstra's algorithm in
an area that grows until no better walk can lie outside. If a walk passes a closed way or one
that its walker avoids, it is searched again without them. One person's streets and places never
enter a cost set.
"""
