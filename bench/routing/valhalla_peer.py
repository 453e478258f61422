"""Time Valhalla's route searches.

`python valhalla_peer.py MAP.osm.pbf FOLDER` builds tiles in FOLDER. It then reads one JSON request
per line, and prints [milliseconds spent in Actor.route, length in metres]. The length is null if
there is no walk.
"""

import json
import subprocess
import sys
import time
from pathlib import Path

import valhalla
from valhalla.config import get_config


def length_of(answer: str) -> float:
    """Return the metres of the first walk, from a response in Valhalla's format or in OSRM's."""
    found = json.loads(answer)
    if "routes" in found:
        return float(found["routes"][0]["distance"])
    return 1000 * float(found["trip"]["summary"]["length"])


def main(pbf: str, folder: Path) -> None:
    settings = get_config(tile_extract="", tile_dir=folder)
    settings["mjolnir"]["concurrency"] = 2
    config = folder / "valhalla.json"
    config.write_text(json.dumps(settings))
    program = Path(valhalla.__file__).parent / "bin" / "valhalla_build_tiles"
    subprocess.run([program, "-c", config, pbf], check=True, capture_output=True)
    actor = valhalla.Actor(str(config))
    print(valhalla.__version__, flush=True)
    for line in sys.stdin:
        start = time.perf_counter()
        try:
            answer = actor.route(line)
        except RuntimeError:
            answer = None
        milliseconds = 1000 * (time.perf_counter() - start)
        metres = answer and length_of(answer)
        print(json.dumps([milliseconds, metres]), flush=True)


if __name__ == "__main__":
    main(sys.argv[1], Path(sys.argv[2]))
