"""An API process that is not root must still finish its calls when it stops."""

import os
import socket

from api.http import server

NOBODY = 65534


def test_a_kernel_that_refuses_the_socket_filter_does_not_break_the_shutdown() -> None:
    user = os.geteuid()
    with socket.create_server(("127.0.0.1", 0)) as listening:
        os.seteuid(user or NOBODY)
        try:
            server._drop_syn_packets(listening)
        finally:
            os.seteuid(user)
        assert listening.getsockopt(socket.SOL_SOCKET, socket.SO_ACCEPTCONN)
