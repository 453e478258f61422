"""What every task runs on: the database, the broker, the schedule and the `saferoute` command."""
