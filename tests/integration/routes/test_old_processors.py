"""The route engine on a processor without AVX2, emulated by qemu-user."""

import json
import os
import platform
import shutil
import socket
import subprocess
import sys

import pytest

from common.system.paths import REPOSITORY
from routing import reader
from routing.engine import Engine
from tests.support.ports import free_port
from tests.support.waiting import eventually

TRIP = {"from_lon": -1.991, "from_lat": 51.213, "to_lon": -1.972, "to_lat": 51.226}

pytestmark = [
    # The emulated start needs half of the time limit in CPU, so nothing may run beside it.
    pytest.mark.servers,
    pytest.mark.skipif(
        platform.machine() != "x86_64" or not shutil.which("qemu-x86_64"),
        reason="needs qemu-x86_64 (Debian's qemu-user) on an x86 machine",
    ),
]


def test_the_engine_finds_the_same_walks_on_a_processor_without_avx2(demo_db, primary, tmp_path):
    demo_db.autocommit = True
    [city_id] = reader.versions(demo_db)
    native = Engine(2**26)
    native.put(reader.read(demo_db, city_id))
    plan = "select routing.plan_walks(%s)::text"
    question = demo_db.execute(plan, [json.dumps(TRIP)]).fetchone()[0].encode()
    wanted = json.loads(native.answer(question))
    assert wanted

    # Clear the precomputed node order, because an import on a processor without AVX2 cannot compute
    # it.
    demo_db.execute("update core.node_orders set node_order = ''")
    primary.let_in("authenticator")
    environment = {
        **os.environ,
        "SAFEROUTE_ENV_FILE": os.devnull,
        "SAFEROUTE_DATABASE_HOSTS": f"127.0.0.1:{primary.port}",
        "SAFEROUTE_DATABASE": demo_db.info.dbname,
        "SAFEROUTE_AUTHENTICATOR_PASSWORD": primary.password,
        "SAFEROUTE_ROUTING_SOCKET": str(tmp_path / "routing.sock"),
        "SAFEROUTE_ADMIN_PORT": str(free_port()),
    }
    # If the host chooses OpenBLAS's kernels by hand, the emulated processor cannot run them.
    environment.pop("OPENBLAS_CORETYPE", None)
    command = ["qemu-x86_64", "-cpu", "Westmere", sys.executable, "-m", "routing"]
    log = tmp_path / "log"
    with (
        log.open("w") as output,
        subprocess.Popen(command, cwd=REPOSITORY, env=environment, stderr=output) as process,
        socket.socket(socket.AF_UNIX) as client,
    ):
        try:
            eventually(lambda: process.poll() is not None or "city_loaded" in log.read_text())
            assert process.poll() is None, log.read_text()
            client.connect(str(tmp_path / "routing.sock"))
            client.sendall(question + b"\n")
            with client.makefile() as answers:
                assert json.loads(answers.readline()) == wanted
        finally:
            process.kill()
    assert log.read_text().count("this processor has no AVX2") == 1
    assert log.read_text().count("city_loaded") == 1, "the city is read once"
