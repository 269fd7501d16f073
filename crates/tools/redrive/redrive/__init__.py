# Exports an SQS or RabbitMQ dead-letter queue, executes a DLQ Lab redrive plan, and archives what is held.
#
# /// script
# requires-python = ">=3.11"
# dependencies = ["boto3[crt]>=1.35,<2", "pika>=1.5.2,<1.6"]
# ///
"""Run `uv run redrive.py --help`, or install the dependencies above and use `python`.

This file is the same in every plan. Each section starts with `# ----`. `Redrive.send` has the
order of steps that makes a crash safe: record the intent, send, record the result, delete.
"""
