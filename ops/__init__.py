"""The `saferoute` command, with which operators run and maintain the platform."""

import atexit
import gc

# A command imports up to a thousand modules. By default, the collector would scan their objects
# again and again while they load, and once more at the exit.
gc.set_threshold(50_000)
atexit.register(gc.freeze)
