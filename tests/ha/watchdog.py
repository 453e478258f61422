"""A watchdog for a simulated host, because the kernel's would reset the whole machine.

It reads the heartbeats of Patroni's `testing` driver from a pipe, and resets the simulated host.
"""

import os
import re
import select
import shutil
import signal
import threading
import time
from collections.abc import Iterator
from contextlib import contextmanager

from ops.deployment.ha.inventory import Host
from tests.ha.faults import Faults

_BOOT_S = 10
"""How long a reset host stays down, in seconds."""


@contextmanager
def watchdog(faults: Faults, host: Host) -> Iterator[threading.Event]:
    """Run a watchdog that resets the host if its Patroni stops sending heartbeats while it is the
    primary.

    Yield an event that is set when the watchdog resets the host.
    """
    there = faults.cluster.place(host)
    device, settings = there.data / "watchdog", there.etc / "patroni.yaml"
    os.mkfifo(device, 0o600)
    shutil.chown(device, "postgres")
    # Open the named pipe for both reading and writing, because opening only one end would block.
    pipe = os.open(device, os.O_RDWR)
    was_reset, ended, is_armed = (threading.Event() for _ in range(3))

    def watch() -> None:
        allowed = 0.2
        while not ended.is_set():
            if select.select([pipe], [], [], allowed if is_armed.is_set() else 0.2)[0]:
                said = os.read(pipe, 4096)
                if found := re.findall(rb"timeout=(\d+)", said):
                    allowed = int(found[-1])
                # Patroni disarms the watchdog by writing a V.
                (is_armed.clear if said.endswith(b"V") else is_armed.set)()
            elif is_armed.is_set():
                faults.die(host)
                was_reset.set()
                time.sleep(_BOOT_S)
                faults.come_back(host)  # The host restarts with its earlier settings.
                return

    looks = f"watchdog:\n  mode: required\n  driver: testing\n  device: {device}\n"
    settings.write_text(re.sub(r"watchdog:\n.*?\n(?=\n)", looks, settings.read_text(), flags=re.S))
    watching = threading.Thread(target=watch)
    watching.start()
    _reload(faults, host)
    try:
        assert is_armed.wait(30), "Patroni does not use its watchdog"
        yield was_reset
    finally:
        ended.set()
        if not was_reset.is_set():
            faults.cluster.render(host)
            _reload(faults, host)
        watching.join()
        os.close(pipe)
        device.unlink()


def _reload(faults: Faults, host: Host) -> None:
    os.kill(faults.pid(host, "patroni"), signal.SIGHUP)
