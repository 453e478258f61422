"""Measure how well risk predicts crime, how much safer walks are, and what a refresh costs."""

import argparse
from pathlib import Path

import psycopg

from bench.cluster import bench_server
from bench.report import Result, update_result, write_result
from bench.risk import cost, hold_out, night_walks, speed


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument(
        "--untimed",
        action="store_true",
        help="measure only what does not need an idle machine, and keep the recorded times",
    )
    parser.add_argument(
        "--speed",
        action="store_true",
        help="time only route calls and imports, and keep the other recorded figures",
    )
    arguments = parser.parse_args()
    if arguments.speed:
        update_result(Path(__file__).parent, "Risk", speed.run())
        return
    untimed = arguments.untimed
    results: list[Result] = []
    for part in (hold_out, night_walks) if untimed else (hold_out, night_walks, cost):
        with (
            bench_server() as server,
            psycopg.connect(server.conninfo(), autocommit=True) as connection,
        ):
            connection.execute("set timezone = 'UTC'")
            results += part.run(connection, server.conninfo("saferoute_owner"))
    if untimed:
        update_result(Path(__file__).parent, "Risk", results)
    else:
        write_result(Path(__file__).parent, "Risk", results + speed.run())


if __name__ == "__main__":
    main()
