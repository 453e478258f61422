"""Measure how well risk predicts crime, how much safer walks are, and what a refresh costs."""

import argparse
from pathlib import Path

from bench.harness.postgres import bench_server
from bench.report import Result, update_result, write_result
from bench.risk import cost, hold_out, night_walks


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument(
        "--untimed",
        action="store_true",
        help="measure only what does not need an idle machine, and keep the recorded times",
    )
    untimed = parser.parse_args().untimed
    results: list[Result] = []
    for part in (hold_out, night_walks) if untimed else (hold_out, night_walks, cost):
        with bench_server() as server, server.connect() as connection:
            connection.execute("set timezone = 'UTC'")
            results += part.run(connection, server.owner)
    record = update_result if untimed else write_result
    record(Path(__file__).parent, "Risk", results)


if __name__ == "__main__":
    main()
