"""The Celery application, with three queues that each have their own worker processes.

Alarm workers take no other tasks, so an alarm never waits behind a report. A queued task only
prompts a worker to look at the database, where the work itself is recorded. If a task is lost, the
periodic `sweep` task finds the work and queues it again.
"""

import gc
import logging
import os
import socket
import ssl
from dataclasses import dataclass
from typing import Any

from celery import Celery, signals
from celery.worker.consumer import Consumer as CeleryConsumer
from celery.worker.state import maybe_shutdown
from kombu import Connection, Exchange
from kombu import Queue as KombuQueue
from kombu.asynchronous import Hub

from common.settings import Settings, settings
from common.system import logs
from common.system.paths import HOME
from worker.runtime import heartbeat, schedule

# Our subclass of kombu's pgmq transport, which is used for the broker URL pgmq://.
PGMQ = "worker.runtime.broker:Transport"
_LOG = logging.getLogger("saferoute.worker")


@dataclass(frozen=True)
class Queue:
    """Worker settings for one queue."""

    pool: str
    """The Celery pool type: "threads" for tasks that wait for I/O, or "prefork" for tasks that are
    CPU-bound or need a time limit.
    """
    concurrency: int
    """The number of tasks that run at once."""
    visibility_timeout_s: int
    """An unacknowledged task is redelivered after this time, in case its worker was killed."""
    modules: tuple[str, ...]
    """The modules with the queue's tasks. A worker imports no others, which saves memory."""


_MESSAGES = ("worker.jobs.tasks", "worker.jobs.replies", "worker.jobs.offers")
_SHORT = (
    "worker.jobs.housekeeping",
    "worker.jobs.archiving",
    "worker.jobs.self_test",
    "worker.jobs.concern_mail",
    "worker.analyses.writing",
)
_LONG = ("worker.jobs.maintenance", "worker.reports.tasks", "worker.analyses.overnight")
QUEUES = {
    "alarm": Queue("threads", 8, 30, _MESSAGES),
    "default": Queue("threads", 4, 60, _MESSAGES + _SHORT),
    # The visibility timeout must exceed the longest `time_limit` of the bulk tasks, or a task that
    # is still running would be delivered again.
    "bulk": Queue("prefork", 2, 2 * 3600, _LONG),
}


class Consumer(CeleryConsumer):
    """A Celery consumer that reconnects to the broker quickly. The default consumer waits up to 30
    s between attempts, which would delay alarms.
    """

    def ensure_connected(self, conn: Connection) -> Connection:
        """Retry the connection indefinitely, with at most 3 s between attempts."""

        def log_retry(error: Exception, interval_s: float) -> None:
            _LOG.warning(
                "[broker.unavailable] Cannot connect to the task queue. Will retry in %.1f s: %s",
                interval_s,
                error,
            )

        def keep_waiting() -> None:
            heartbeat.note_turn()
            maybe_shutdown()

        return conn.ensure_connection(
            log_retry,
            None,
            interval_start=0.2,
            interval_step=0.5,
            interval_max=3,
            callback=keep_waiting,
        )

    def perform_pending_operations(self) -> None:
        """Note a turn of the main loop that Celery uses for PostgreSQL."""
        heartbeat.note_turn()
        super().perform_pending_operations()

    def register_with_event_loop(self, hub: Hub) -> None:
        """Note the turns of the main loop that Celery uses for Redis."""
        hub.call_repeatedly(1, heartbeat.note_turn)
        super().register_with_event_loop(hub)


def application(values: Settings) -> Celery:
    """Create the Celery application for these settings."""
    app = Celery("saferoute", include=[*_MESSAGES, *_SHORT, *_LONG])
    is_ours = values.is_broker_postgresql
    nameless = Exchange("")
    app.conf.update(
        broker_url="pgmq://database" if is_ours else values.broker_url.get_secret_value(),
        broker_transport=PGMQ if is_ours else None,
        broker_use_ssl=_broker_tls(values),
        broker_transport_options=transport_options(values, "default"),
        broker_connection_retry_on_startup=True,
        broker_connection_max_retries=None,
        # Do not declare the queues, which already exist. Declaring a queue locks its table, so the
        # worker would have to wait for every transaction that is queuing a task for an SOS.
        task_queues=[
            KombuQueue(name, nameless, routing_key=name, no_declare=True) for name in QUEUES
        ],
        task_default_queue="default",
        task_default_exchange="",
        task_default_routing_key="default",
        task_create_missing_queues=False,
        # Acknowledge a task when it has finished, so that a crash does not lose it.
        task_acks_late=True,
        task_reject_on_worker_lost=True,
        worker_prefetch_multiplier=1,
        task_ignore_result=True,
        task_store_errors_even_if_ignored=False,
        # Turn off Celery's remote control, because it needs a command queue for each worker, and
        # each queue would be another table in PostgreSQL.
        worker_enable_remote_control=False,
        worker_send_task_events=False,
        worker_consumer="worker.app:Consumer",
        worker_cancel_long_running_tasks_on_connection_loss=False,
        worker_hijack_root_logger=False,
        worker_redirect_stdouts=False,
        accept_content=["json"],
        timezone="UTC",
        enable_utc=True,
        # Use a scheduler that stores no state, so that several hosts can run Celery beat. Each
        # host then queues the periodic tasks, which is harmless because they are idempotent.
        beat_scheduler="worker.runtime.scheduler:Scheduler",
        beat_schedule=schedule.ENTRIES,
        beat_max_loop_interval=1,
    )
    return app


def _broker_tls(values: Settings) -> dict[str, Any] | None:
    """Return the TLS options for a Redis broker with a private CA, or None for the defaults."""
    if values.is_broker_postgresql or values.tls_ca is None:
        return None
    return {
        "ssl_ca_certs": str(HOME / values.tls_ca),
        "ssl_cert_reqs": ssl.CERT_REQUIRED,
        "ssl_check_hostname": True,
    }


def transport_options(values: Settings, queue: str) -> dict[str, Any]:
    """Return the broker options for a worker of this queue."""
    known: dict[str, Any] = {"visibility_timeout": QUEUES[queue].visibility_timeout_s}
    if values.is_broker_postgresql:
        # Each read waits in PostgreSQL for up to a second, and checks the queue every 50 ms. We
        # poll instead of using LISTEN, which would slow down every SOS: NOTIFY serializes commits,
        # and pgmq's notify trigger locks a row.
        known |= {
            "conninfo": values.worker_conninfo,
            "wait_time_seconds": 1,
            "poll_interval_ms": 50,
        }
    else:
        # A worker redelivers every task in its list of unacknowledged ones after its own timeout.
        # With a shared list, the alarm workers would restart a bulk task after 30 s.
        lists = ("unacked", "unacked_index", "unacked_mutex")
        known |= {f"{name}_key": f"{name}:{queue}" for name in lists}
    # polling_interval is how often a fully busy worker checks whether a thread has become free.
    return known | {"polling_interval": 0.02}


@signals.setup_logging.connect
def _log(**_: object) -> None:
    logs.configure()


@signals.worker_before_create_process.connect
@signals.worker_ready.connect
def _freeze_modules(**_: object) -> None:
    """Keep the imported modules out of garbage collection, which would stop all sending threads,
    and make each forked process copy their memory.
    """
    gc.freeze()


@signals.worker_ready.connect
@signals.beat_init.connect
def _announce_ready(**_: object) -> None:
    """Log that this process is ready, and notify systemd if it started the process."""
    # `saferoute roll` waits for this exact message, also during an upgrade.
    _LOG.info("[worker.ready] ready", extra={"pid": os.getpid()})
    if address := os.environ.get("NOTIFY_SOCKET"):
        with socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM) as systemd:
            # A leading @ denotes a socket in the abstract namespace.
            systemd.sendto(b"READY=1", address.replace("@", "\0", 1))


app = application(settings())
