"""The top layer of the command line: its help, its reference, and commands that span layers."""
