#!/usr/bin/env python3
"""Generate an incident: 300 SQS messages, the evidence and the expected decisions.

    python3 generate.py FOLDER [--seed N] [--now 2026-03-14T12:00:00Z] [--scale N]

Uses the standard library only and opens no connection.
The expected decisions are model-labelled.
"""

import argparse
import csv
import hashlib
import json
import random
import uuid
from datetime import datetime, timedelta
from pathlib import Path
from typing import Any

SOURCE = "arn:aws:sqs:eu-west-1:123456789012:orders"
# (count, type, schema, logged error, age in hours, provider status, action, cause)
GROUPS = [
    (
        150,
        "invoice.create",
        "order.v2",
        "KeyError: tax_rate",
        (1, 20),
        None,
        "redrive",
        "fixed",
    ),
    (
        40,
        "invoice.create",
        "order.v2",
        "KeyError: tax_rate",
        (80, 200),
        None,
        "hold",
        "expired",
    ),
    (
        20,
        "card.charge",
        "order.v2",
        "ReadTimeout",
        (1, 20),
        "not_charged",
        "redrive",
        "no_effect",
    ),
    (
        10,
        "card.charge",
        "order.v2",
        "ReadTimeout",
        (1, 20),
        "charged",
        "hold",
        "effect_happened",
    ),
    (
        15,
        "card.charge",
        "order.v2",
        "ReadTimeout",
        (1, 20),
        None,
        "hold",
        "effect_unknown",
    ),
    (
        25,
        "parcel.ship",
        "order.v3",
        "UnsupportedSchema",
        (1, 20),
        None,
        "hold",
        "schema",
    ),
]
TRIPLED = 20  # the producer sent this many operations of the first group three times


def incident(seed: int, now: datetime, scale: int) -> list[dict[str, Any]]:
    """Return the messages in export order, each with its expected decision."""
    rng = random.Random(seed)
    numbers = iter(rng.sample(range(100_000, 100_000 + 1000 * scale), 260 * scale))
    records = []
    for count, kind, schema, error, hours, provider, action, why in GROUPS:
        for index in range(count * scale):
            operation = f"op-{next(numbers)}"
            created = now - timedelta(seconds=rng.randrange(hours[0] * 3600, hours[1] * 3600))
            body = json.dumps(
                {
                    "operation_id": operation,
                    "type": kind,
                    "schema": schema,
                    "created_at": created.strftime("%Y-%m-%dT%H:%M:%SZ"),
                    "cents": rng.randrange(100, 90_000),
                    "city": rng.choice(["Zürich", "เชียงใหม่", "L'Aquila"]),
                },
                ensure_ascii=False,
                separators=(",", ":"),
            )
            tenant = rng.choice(["north", "south"])
            for copy in range(3 if why == "fixed" and index < TRIPLED * scale else 1):
                message = {
                    # Both IDs have few random digits, because the triage page ships this export as its sample.
                    "MessageId": str(uuid.UUID(int=rng.getrandbits(128) >> 80 << 80, version=4)),
                    "ReceiptHandle": f"{rng.getrandbits(192):048x}"[:6],
                    "MD5OfBody": hashlib.md5(body.encode(), usedforsecurity=False).hexdigest(),
                    "Body": body,
                    "Attributes": {
                        "SentTimestamp": str(int(created.timestamp() * 1000) + 40 + 2000 * copy),
                        "ApproximateReceiveCount": "4",
                        "DeadLetterQueueSourceArn": SOURCE,
                    },
                    "MessageAttributes": {"tenant": {"StringValue": tenant, "DataType": "String"}},
                }
                records.append(
                    {
                        "message": message,
                        "operation": operation,
                        "error": error,
                        "provider": provider,
                        "action": "hold" if copy else action,
                        "why": "duplicate" if copy else why,
                    }
                )
    rng.shuffle(records)
    return records


def write_csv(path: Path, header: list[str], rows: list[tuple[object, ...]]) -> None:
    """Write a CSV file with a header row."""
    with path.open("w", newline="", encoding="utf-8") as file:
        csv.writer(file, lineterminator="\n").writerows([header, *rows])


def main() -> None:
    """Write the export, the evidence and the expected decisions."""
    parser = argparse.ArgumentParser(description=__doc__.splitlines()[0])
    parser.add_argument("folder", type=Path)
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--now", default="2026-03-14T12:00:00Z")
    parser.add_argument("--scale", type=int, default=1, help="multiplies every count")
    args = parser.parse_args()
    records = incident(args.seed, datetime.fromisoformat(args.now), args.scale)
    args.folder.mkdir(parents=True, exist_ok=True)
    # ReceiveMessage returns at most ten messages, so an export is many responses.
    with (args.folder / "export.json").open("w", encoding="utf-8") as file:
        for start in range(0, len(records), 10):
            response = {"Messages": [record["message"] for record in records[start : start + 10]]}
            print(json.dumps(response, indent=4, ensure_ascii=False), file=file)
    write_csv(
        args.folder / "consumer-log.csv",
        ["message_id", "error"],
        [(x["message"]["MessageId"], x["error"]) for x in records],
    )
    write_csv(
        args.folder / "provider.csv",
        ["operation_id", "status"],
        [(x["operation"], x["provider"]) for x in records if x["provider"]],
    )
    write_csv(
        args.folder / "truth.csv",
        ["letter", "message_id", "operation_id", "action", "why"],
        [(n, x["message"]["MessageId"], x["operation"], x["action"], x["why"]) for n, x in enumerate(records, 1)],
    )
    redriven = sum(x["action"] == "redrive" for x in records)
    print(f"{len(records)} messages; {redriven} operations must be redriven, once each")


if __name__ == "__main__":
    main()
