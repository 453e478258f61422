"""Tests that `promtool` accepts the files in deploy/prometheus, and that they refer only to metrics
that exist.
"""

import json
import re
import shutil
import subprocess

import pytest
from prometheus_client import REGISTRY

from api.http.request_log import RequestLog
from common.system.paths import REPOSITORY

FOLDER = REPOSITORY / "deploy" / "prometheus"
DASHBOARD = REPOSITORY / "deploy" / "analytics" / "grafana" / "dashboards" / "operators.json"


def promtool(*words):
    if shutil.which("promtool") is None:
        pytest.skip("promtool is not installed: Debian has it in the package prometheus")
    done = subprocess.run(["promtool", *words], cwd=FOLDER, capture_output=True, text=True)
    assert done.returncode == 0, done.stdout + done.stderr


def test_the_alerting_rules_pass_their_promtool_unit_tests():
    promtool("test", "rules", "rules_test.yml", "verdict_rules_test.yml")


def test_the_scrape_configurations_are_valid():
    promtool("check", "config", "prometheus.yml", "cluster.yml")


@pytest.mark.parametrize("name", ["prometheus.yml", "cluster.yml"])
def test_every_set_up_probes_the_public_address(name):
    assert "job_name: saferoute-public" in (FOLDER / name).read_text()


def test_the_queries_of_the_dashboard_are_valid(tmp_path):
    targets = [t for panel in json.loads(DASHBOARD.read_text())["panels"] for t in panel["targets"]]
    rules = [{"record": f"r{n}", "expr": t["expr"]} for n, t in enumerate(targets) if "expr" in t]
    (tmp_path / "rules.yml").write_text(json.dumps({"groups": [{"name": "all", "rules": rules}]}))
    promtool("check", "rules", tmp_path / "rules.yml")


def test_rules_and_dashboard_use_only_metrics_listed_in_the_reference():
    """Use the metrics reference as the list of existing metrics. tests/contract/test_metrics.py
    checks that reference against a running process.
    """
    reference = (REPOSITORY / "docs" / "reference" / "metrics.md").read_text()
    text = (FOLDER / "rules.yml").read_text() + DASHBOARD.read_text()
    named = {re.sub("_(count|bucket)$", "", name) for name in re.findall(r"saferoute_\w+", text)}
    assert named - set(re.findall(r"`(saferoute_\w+)", reference)) == set()


def test_the_series_for_failed_sos_requests_exists_before_the_first_failure():
    labels = {"function": "raise_sos", "status": "5xx"}
    assert REGISTRY.get_sample_value("saferoute_request_duration_seconds_count", labels) is not None


@pytest.mark.parametrize(
    ("status", "code", "counted"),
    [(404, "42P01", 1), (409, "23505", 1), (401, "42501", 0), (429, "SR041", 0)],
)
def test_the_sos_error_metric_counts_database_faults_but_not_refused_callers(status, code, counted):
    name, log = "saferoute_sos_database_errors_total", RequestLog()
    before, call = REGISTRY.get_sample_value(name), log.began({"headers": []})
    call.function = "raise_sos"
    log.ended(call, status, json.dumps({"code": code}).encode())
    assert REGISTRY.get_sample_value(name) - before == counted
