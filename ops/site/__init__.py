"""`saferoute site`: the name, the logo, and who may sign up."""
