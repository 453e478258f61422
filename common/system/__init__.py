"""The machine and the process: paths, memory, priorities, logs and traces."""
