"""The entry point."""

import argparse
import io
import json
import signal
import sys
import time
from contextlib import ExitStack, suppress
from pathlib import Path

from .archive import Archiver
from .archive_file import Archive
from .arguments import command_parts, parse_arguments
from .broker import Broker
from .console import Console, RedriveError
from .export import export
from .inspect_queue import inspect_queue
from .ledger import Ledger
from .plan import Plan
from .publisher import NOT_FOUND
from .rabbitmq import RabbitMq
from .resolve import resolve
from .restore import restore
from .run import Redrive
from .scan import Queue
from .sqs import Sqs

# The clients' errors that `dlq-lab redrive` explains, by class name.
CONNECTION_ERRORS = {
    "ProbableAuthenticationError": "login_refused",
    "ProbableAccessDeniedError": "login_refused",
    "AMQPConnectionError": "unreachable",
    "gaierror": "unreachable",
    "EndpointConnectionError": "unreachable",
    "QueueDoesNotExist": "no_such_queue",
}


def connect(options: argparse.Namespace, console: Console, stack: ExitStack, is_rabbitmq: bool) -> Broker:
    try:
        return RabbitMq(options, console, stack) if is_rabbitmq else Sqs(options, console, stack)
    except Exception as error:
        is_missing = getattr(error, "reply_code", None) == NOT_FOUND
        code = "no_such_queue" if is_missing else CONNECTION_ERRORS.get(type(error).__name__)
        if code and console.is_driven:
            raise RedriveError(code, queue=options.queue) from error
        raise


def remove_unused_folder() -> None:
    """Removes the folder that `dlq-lab redrive` made for this script, if nothing else is in it."""
    script = Path(sys.argv[0])
    with suppress(OSError):
        if list(script.parent.iterdir()) == [script]:
            script.unlink()
            script.parent.rmdir()


def dispatch(options: argparse.Namespace, console: Console, draft: bytes) -> int:
    is_rabbitmq = options.amqp_url is not None or options.management_url is not None
    plan = Plan(options.plan, "rabbitmq" if is_rabbitmq else "sqs", draft) if "plan" in options else None
    if options.command == "run" and plan and plan.manual and not plan.planned:
        raise RedriveError("unsupported", count=plan.manual)
    directory = options.state_dir or Path.home() / ".dlq-lab" / "ledgers"
    # The connection closes first, so held messages are back in the queue when the lock is released.
    with ExitStack() as files, ExitStack() as connection:
        broker = connect(options, console, connection, is_rabbitmq)
        ledger = Ledger(directory.expanduser().absolute(), broker, files)
        console.say("ledger", path=ledger.path)
        dlq = [broker.identity, broker.cluster]
        console.event("connected", ledger=ledger.path, dlq=dlq, broker=broker.description, **console.command)
        if ledger.cluster != broker.cluster:
            console.warn("shared_ledger", recorded=ledger.cluster, cluster=broker.cluster)
        queue = Queue(broker, ledger, Archive(ledger, broker, files), console)
        if options.command == "resolve":
            return resolve(queue, options)
        broker.check_readable()
        if options.command == "inspect":
            return inspect_queue(queue, options.name, options.routing_key)
        if options.command == "restore":
            return restore(queue, options)
        # Until then, the restored message would look new, with no age and no redrives.
        for archived in queue.archive.having("restoring"):
            if archived.cluster == broker.cluster:
                raise RedriveError("restore_pending", number=archived.number)
        if plan is None:
            return export(queue, options.output)
        return Redrive(plan, queue, options).run() if options.command == "run" else Archiver(plan, queue, options).run()


def main() -> int:
    for stream in (sys.stdout, sys.stderr):
        if isinstance(stream, io.TextIOWrapper):
            stream.reconfigure(encoding="utf-8", errors="backslashreplace")
    language = argparse.ArgumentParser(add_help=False, allow_abbrev=False)
    language.add_argument("--lang", default="en")
    # `dlq-lab redrive` passes the arguments on standard input, where no other process sees a password.
    is_driven = sys.argv[1:] == ["--driven"]
    # A draft is a plan that is not approved yet, for a dry run.
    arguments, delay, draft = json.loads(sys.stdin.buffer.readline()) if is_driven else (sys.argv[1:], 0, "")
    console = Console(language.parse_known_args(arguments)[0].lang, is_driven)
    options = parse_arguments(arguments, console)
    console.command = command_parts(options)
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    try:
        time.sleep(delay)
        return dispatch(options, console, draft.encode())
    except KeyboardInterrupt:
        console.warn("interrupted")
        return 130
    except RedriveError as error:
        console.warn(error.code, **error.values)
    except ModuleNotFoundError as error:
        console.warn("dependency", name=error.name)
    except Exception as error:
        console.warn("stopped", kind=type(error).__name__, detail=error)
    if is_driven:
        remove_unused_folder()
    return 2


if __name__ == "__main__":
    sys.exit(main())
