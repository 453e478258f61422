"""Measure how well risk predicts crime, how much safer walks are, and what a refresh costs."""

import argparse
from pathlib import Path

from bench.harness.postgres import bench_server
from bench.report import Result, update_result, write_result
from bench.risk import cost, hold_out, night_walks
from bench.risk.cities import CITIES


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument(
        "--untimed",
        action="store_true",
        help="measure only what does not need an idle machine, and keep the recorded times",
    )
    parser.add_argument(
        "--trial",
        action="store_true",
        help="score the walks on the period before the last, to choose a model; record nothing",
    )
    parser.add_argument(
        "--brief",
        nargs="+",
        choices=[city.title for city in CITIES],
        metavar="CITY",
        help="measure only the violence, length and isolation of these cities' night walks",
    )
    options = parser.parse_args()
    results: list[Result] = []
    for city in CITIES:
        if not options.brief or city.title in options.brief:
            with bench_server() as server:
                results += night_walks.run(server, city, options.trial, bool(options.brief))
    parts = (hold_out,) if options.untimed else (hold_out, cost)
    for part in () if options.trial or options.brief else parts:
        with bench_server() as server, server.connect() as connection:
            connection.execute("set timezone = 'UTC'")
            results += part.run(connection, server.owner)
    record = update_result if options.untimed or options.brief else write_result
    record(Path(__file__).parent, "Risk", results, options.trial)


if __name__ == "__main__":
    main()
