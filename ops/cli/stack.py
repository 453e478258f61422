"""`saferoute stack`, with `stack roll`, the former name of `saferoute roll`, as a hidden alias."""

from ops.deployment import roll_command, stack_command

app = stack_command.app
app.command("roll", hidden=True, help="The same as `saferoute roll`.")(roll_command.roll)
