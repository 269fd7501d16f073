"""The entry point."""

import argparse
import io
import json
import shlex
import signal
import sys
import time
from contextlib import ExitStack, suppress
from pathlib import Path

from .archive import Archiver
from .archive_file import Archive
from .arguments import command_parts, parse_arguments
from .broker import Broker
from .console import Console, RedriveError, check_certificate
from .export import export
from .fifo_pass import FifoPass
from .guided_pass import RabbitMqPass, SqsPass
from .hidden import HiddenLog
from .inspect_queue import inspect_queue
from .ledger import Ledger
from .plan import Plan
from .publisher import NOT_FOUND
from .rabbitmq import RabbitMq
from .records import Json
from .resolve import resolve
from .restore import restore
from .returns import ReturnWatch
from .run import Redrive
from .scan import Queue
from .sqs import Sqs
from .typed_input import discard_typed_input

INTERRUPTED = 130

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
        check_certificate(error, "SSL_CERT_FILE" if is_rabbitmq else "AWS_CA_BUNDLE")
        if type(error).__name__ == "MissingDependencyException":
            raise RedriveError("needs_crt", python=shlex.quote(sys.executable)) from error
        is_missing = getattr(error, "reply_code", None) == NOT_FOUND
        code = "no_such_queue" if is_missing else CONNECTION_ERRORS.get(type(error).__name__)
        if code and console.is_driven:
            raise RedriveError(code, queue=options.queue) from error
        raise


def remove_unused_folder() -> None:
    """Removes the folder that `dlq-lab redrive` made for this script, if nothing else is in it."""
    script = Path(sys.argv[0])
    with suppress(OSError):
        files = set(script.parent.iterdir())
        if files - {script.with_name(".gitignore")} == {script}:
            for file in files:
                file.unlink()
            script.parent.rmdir()


def dispatch(options: argparse.Namespace, console: Console, request: Json, watch: ReturnWatch | None) -> int:
    is_rabbitmq = options.amqp_url is not None or options.management_url is not None
    system = "rabbitmq" if is_rabbitmq else "sqs"
    plan = Plan(options.plan, system, request.get("draft", "").encode()) if "plan" in options else None
    if options.command == "run" and plan and plan.manual and not plan.planned:
        raise RedriveError("unsupported", count=plan.manual)
    directory = options.state_dir or Path.home() / ".dlq-lab" / "ledgers"
    # The connection closes first, so held messages are back in the queue when the lock is released.
    with ExitStack() as files, ExitStack() as connection:
        broker = connect(options, console, connection, is_rabbitmq)
        ledger = Ledger(directory.expanduser().absolute(), broker, files)
        console.say("ledger", path=ledger.path)
        dlq = [broker.identity, broker.cluster]
        console.is_fifo = not is_rabbitmq and broker.identity.endswith(".fifo")
        is_ordered = is_rabbitmq or console.is_fifo
        console.event(
            "connected",
            ledger=ledger.path,
            dlq=dlq,
            broker=broker.description,
            is_ordered=is_ordered,
            **console.command,
        )
        if ledger.cluster != broker.cluster:
            console.warn("shared_ledger", recorded=ledger.cluster, cluster=broker.cluster)
        queue = Queue(broker, ledger, Archive(ledger, broker, files), console)
        if isinstance(broker, Sqs):
            path, is_export = ledger.path.with_suffix(".hidden"), options.command == "export"
            queue.hidden = broker.hidden = HiddenLog(path, options.visibility_timeout, is_export)
        rounds = {int(number): Path(path) for number, path in request.get("rounds", {}).items()}
        queue.rounds = {number: Plan(path, system) for number, path in rounds.items() if path.is_file()}
        queue.canaries = request.get("canaries", [])
        queue.missed = request.get("missed")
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
        if watch:
            kind = RabbitMqPass if is_rabbitmq else FifoPass if is_ordered else SqsPass
            return kind(plan, queue, options, watch).run()
        return Redrive(plan, queue, options).run() if options.command == "run" else Archiver(plan, queue, options).run()


def run_command(arguments: list[str], request: Json) -> int:
    """Only `dlq-lab redrive` makes a `request`. Its draft is a plan that is not approved yet, for a dry run."""
    is_driven, watch = bool(request), ReturnWatch(request["watch"]) if request.get("watch") else None
    language = argparse.ArgumentParser(add_help=False, allow_abbrev=False)
    language.add_argument("--lang", default="en")
    console = Console(language.parse_known_args(arguments)[0].lang, is_driven)
    options = parse_arguments(arguments, console)
    console.command = command_parts(options)
    try:
        time.sleep(request.get("delay", 0))
        while True:
            status = dispatch(options, console, request, watch)
            if not (watch and watch.needs_new_read):
                return status
    except KeyboardInterrupt:
        console.warn("interrupted")
        return INTERRUPTED
    except RedriveError as error:
        console.warn(error.code, **error.values)
    except ModuleNotFoundError as error:
        console.warn("dependency", name=error.name)
    except Exception as error:
        console.warn("stopped", kind=type(error).__name__, detail=error)
    if is_driven:
        remove_unused_folder()
    return 2


def serve() -> int:
    """Answers `dlq-lab redrive`, whose requests come on standard input, where no other process sees a password."""
    with suppress(KeyboardInterrupt):
        while line := sys.stdin.buffer.readline():
            request = json.loads(line)
            # The incident's folder is known only after the first request.
            sys.argv[0] = request["script"]
            if request["arguments"][0] == "discard-input":
                discard_typed_input()
                status = 0
            else:
                status = run_command(request["arguments"], request)
            if status == INTERRUPTED:
                return status
            Console("en", is_driven=True).event("done", status=status)
    return 0


def main() -> int:
    for stream in (sys.stdout, sys.stderr):
        if isinstance(stream, io.TextIOWrapper):
            stream.reconfigure(encoding="utf-8", errors="backslashreplace")
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    is_driven = sys.argv[1:] == ["--driven"]
    # Where `dlq-lab redrive` leads its terminal session, its end is a hangup, which must not stop the release.
    if sys.platform != "win32" and signal.getsignal(signal.SIGHUP) == signal.SIG_DFL:
        signal.signal(signal.SIGHUP, signal.SIG_IGN if is_driven else signal.default_int_handler)
    return serve() if is_driven else run_command(sys.argv[1:], {})


if __name__ == "__main__":
    sys.exit(main())
