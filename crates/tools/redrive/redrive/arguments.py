"""The command line."""

import argparse
import os
import re
import shlex
import sys
from collections.abc import Callable
from contextlib import suppress
from pathlib import Path
from typing import Any

from .console import Console


def parse_arguments(arguments: list[str], console: Console) -> argparse.Namespace:
    def between(kind: Callable[[str], float], low: float, high: float) -> Callable[[str], float]:
        def number(text: str) -> float:
            with suppress(ValueError):
                if low <= (value := kind(text)) <= high:
                    return value
            raise argparse.ArgumentTypeError(console.text("range", low=low, high=high))

        return number

    def words(text: str) -> str:
        if not text.strip():
            raise argparse.ArgumentTypeError(console.text("blank"))
        return text

    def add(target: argparse._ActionsContainer, name: str, **settings: Any) -> None:
        target.add_argument(name, help=console.text(f"help {name}"), **settings)

    parser = argparse.ArgumentParser(prog="redrive.py", description=console.text("help"), allow_abbrev=False)
    add(parser, "--lang", choices=["en", "th"])
    commands = parser.add_subparsers(dest="command", required=True)

    def command(name: str) -> argparse.ArgumentParser:
        text = console.text(f"help {name}")
        subparser = commands.add_parser(name, help=text, description=text, allow_abbrev=False)
        add(subparser, "--queue", required=True)
        add(subparser, "--state-dir", type=Path, metavar="DIR", default=os.environ.get("DLQ_LAB_STATE_DIR") or None)
        add(subparser, "--lang", choices=["en", "th"])
        sqs = subparser.add_argument_group("SQS")
        add(sqs, "--endpoint-url", metavar="URL")
        add(sqs, "--region")
        add(sqs, "--visibility-timeout", type=between(int, 1, 43200), default=300, metavar="SECONDS")
        add(sqs, "--wait", type=between(int, 0, 20), default=5, metavar="SECONDS")
        rabbitmq = subparser.add_argument_group("RabbitMQ")
        add(rabbitmq, "--amqp-url", metavar="URL")
        add(rabbitmq, "--management-url", metavar="URL")
        return subparser

    count = between(int, 1, 1_000_000_000)
    numbers = {"type": count, "action": "extend", "nargs": "+", "default": [], "metavar": "NUMBER"}
    add(command("export"), "--output", type=Path, metavar="FILE")
    inspector = command("inspect")
    add(inspector, "name", nargs="?")
    add(inspector, "--routing-key", metavar="KEY")
    run, archive, restorer, resolver = map(command, ("run", "archive", "restore", "resolve"))
    for subparser in (run, archive):
        add(subparser, "plan", type=Path, nargs="?", default=Path(__file__).parent)
        add(subparser, "--message", **numbers)
    for subparser in (run, archive, restorer):
        add(subparser, "--execute", action="store_true")
    add(run, "--rate", type=between(float, 0.01, 10_000), default=10)
    add(run, "--max", type=between(int, 0, 1_000_000_000), metavar="COUNT")
    add(run, "--to", metavar="QUEUE")
    add(run, "--reroute", action="append", nargs=2, default=[], metavar=("ORIGIN", "QUEUE"))
    add(run, "--returns-to", action="append", default=[], metavar="NAME")
    add(run, "--accept-no-dlq", action="append", default=[], metavar="QUEUE")
    add(run, "--workers-can-write", action="append", default=[], metavar="QUEUE")
    add(run, "--accept-key-change", action="append", default=[], metavar="QUEUE")
    add(run, "--not-redriven-from", action="append", default=[], metavar="QUEUE")
    add(archive, "--held", action="store_true")
    add(archive, "--cause", action="append", default=[])
    add(archive, "--reason", type=words, required=True, metavar="TEXT")
    add(restorer, "--all", action="store_true")
    add(restorer, "--record", **numbers)
    add(restorer, "--from-cluster", metavar="NAME")
    for subparser in (archive, restorer):
        add(subparser, "--id", action="append", default=[])
    add(resolver, "operation")
    result = resolver.add_mutually_exclusive_group(required=True)
    add(result, "--sent", action="store_true")
    add(result, "--not-sent", action="store_true")
    add(resolver, "--source", metavar="TEXT")
    for subparser in (archive, restorer, resolver):
        add(subparser, "--who", type=words, required=True, metavar="NAME")

    options = parser.parse_args(arguments)
    selectors = {"archive": ["held", "cause", "message", "id"], "restore": ["all", "record", "id"]}
    if (names := selectors.get(options.command)) and not any(getattr(options, name) for name in names):
        commands.choices[options.command].error(console.text("select", flags=", ".join(f"--{it}" for it in names)))
    return options


def command_parts(options: argparse.Namespace) -> dict[str, str]:
    """Returns this command's values as shell words without a password, for the commands that the output suggests."""

    def flags(*names: str) -> list[str]:
        given = {f"--{name}": getattr(options, name.replace("-", "_"), None) for name in names}
        return [word for name, value in given.items() if value is not None for word in (name, str(value))]

    connection = flags("queue", "amqp-url", "management-url", "endpoint-url", "region", "state-dir")
    connection = [re.sub(r"(://[^:/@]*:).*@|(?i:(\?).*password.*)", hide_password, word) for word in connection]
    routes = [
        *flags("to"),
        *(word for pair in getattr(options, "reroute", []) for word in ("--reroute", *pair)),
        *(word for name in getattr(options, "returns_to", []) for word in ("--returns-to", name)),
        *(f"--accept-no-dlq={queue}" for queue in getattr(options, "accept_no_dlq", [])),
        *(f"--workers-can-write={queue}" for queue in getattr(options, "workers_can_write", [])),
        *(f"--accept-key-change={queue}" for queue in getattr(options, "accept_key_change", [])),
        *(f"--not-redriven-from={queue}" for queue in getattr(options, "not_redriven_from", [])),
    ]
    return {
        "script": shlex.join([*(["uv", "run"] if "UV" in os.environ else [Path(sys.executable).name]), sys.argv[0]]),
        "plan": shlex.quote(str(getattr(options, "plan", "PLAN"))),
        "options": shlex.join(connection),
        "run_options": shlex.join([*connection, *routes]),
        "who": shlex.quote(getattr(options, "who", None) or "NAME"),
    }


def hide_password(found: re.Match[str]) -> str:
    return f"{found[1]}PASSWORD@" if found[1] else "?OPTIONS"
