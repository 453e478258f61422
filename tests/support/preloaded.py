"""Import the modules that forked programs need. Only the helper process of `forked.py` loads this.

worker.app and the modules with tasks are left out, because they read the settings on import.
"""

import gc
from importlib import import_module

from typer.main import get_command

from ops.command import app
from ops.database.schema import sources

MODULES = """
api.app api.http.process api.http.server api.live.gateway common.system.logs
tests.support.serving celery.apps.beat celery.apps.worker celery.worker.consumer
genai_prices.data google.genai gpxpy jinja2 pgmq worker.channels.clients
ops.cli.failures pyproj scipy.sparse.csgraph shapely
"""

gc.disable()
for name in MODULES.split():
    import_module(name)
list(get_command(app).commands.values())
sources.files()  # This checks the languages, which each `saferoute migrate` would otherwise repeat.
# Otherwise each child's garbage collector would scan these modules, and so copy their memory.
gc.freeze()
gc.enable()
