# Two publishes differ in one place. If they may be copies, the question names that place, and shows no secret.

import copy
import json
import os
import random

import pytest
from envelopes import WRAPPERS, new_id, now, sns
from publishes import ONE_OPERATION, PUBLISHED_TWICE, THIS_SET
from test_guided import fail, folder_of
from test_guided_groups import FACTS

from brokers import Message
from terminal import Terminal

SECRET, EMAIL = "hunter2-swordfish", "malee@example.com"
ATTRIBUTES = {"action": "capture", "api_key": SECRET, "notify": EMAIL, "traceparent": "00-1", "app.tier": "1"}
INCOMPLETE = "Not everything was compared"
REMOVE = object()


def in_sns(fields):
    return sns(fields, "paid", ATTRIBUTES) | {"Subject": "Paid", "Signature": SECRET, "SignatureVersion": "1"}


def dramatiq(payload):
    fields = {"queue_name": "default", "actor_name": "charge", "args": [], "kwargs": payload, "message_id": new_id()}
    return fields | {"message_timestamp": 1_800_000_000_000, "options": {"retries": 3, "token": SECRET}}


def active_job(payload):
    fields = {"job_class": "ChargeJob", "job_id": new_id(), "provider_job_id": None, "queue_name": "default"}
    return fields | {"arguments": [payload], "executions": 1, "exception_executions": {}, "enqueued_at": now()}


ENVELOPES = {
    "none": lambda it: it,
    "sns": in_sns,
    "sns+eventbridge": lambda it: in_sns(WRAPPERS["eventbridge"](it, "paid")),
    "lambda": lambda it: {"Records": [{"EventSource": "aws:sns", "Sns": in_sns(it)}]},
    "eventbridge": lambda it: WRAPPERS["eventbridge"](it, "paid") | {"resources": ["arn:1"], "region": "eu-west-1"},
    "cloudevents": lambda it: WRAPPERS["cloudevents"](it, "paid"),
    "dapr": lambda it: WRAPPERS["dapr"](it, "paid"),
    "masstransit": lambda it: WRAPPERS["masstransit"](it, "paid") | {"headers": {"step": "a", "Cookie": SECRET}},
    "laravel": lambda it: WRAPPERS["laravel"](it, "paid"),
    "dramatiq": dramatiq,
    "active_job": active_job,
}


def publish_of(envelope, order):
    payload = {"order_id": order, "password": SECRET, "contact": EMAIL, "published_at": "2026-01-01T00:00:00Z"}
    payload["meta"] = {"request_id": {"token": SECRET, "hops": ["a"]}}
    return {"body": ENVELOPES[envelope](payload), "attributes": dict(ATTRIBUTES)}


def places(value, path=()):
    """Every member and item, also those that have others in them."""
    for name, child in value.items() if isinstance(value, dict) else enumerate(value):
        yield (*path, name)
        if isinstance(child, dict | list):
            yield from places(child, (*path, name))


def changed(publish, place, generator):
    publish = parent = copy.deepcopy(publish)
    for name in place[:-1]:
        parent = parent[name]
    old = parent[place[-1]]
    text = f"{SECRET}-2" if SECRET in json.dumps(old) and isinstance(old, str) else f"for {EMAIL} 2"
    if place[0] == "attributes":
        choices = [text, text, REMOVE, json.dumps({"password": SECRET})]
    elif isinstance(old, dict):
        deep = json.loads('{"a":' * 40 + "1" + "}" * 40)
        choices = [old | {"secret": SECRET}, old | {EMAIL: 1}, old | {"deep": deep}, None]
    elif isinstance(old, list):
        choices = [[*old, text], old + [0] * 30]
    else:
        choices = [text, text, REMOVE, 1, {"password": SECRET}, "" if old is None else None]
    if (new := generator.choice(choices)) is REMOVE:
        del parent[place[-1]]
    else:
        parent[place[-1]] = new
    return publish


def serialized(value):
    """SNS carries its message as a string."""
    if isinstance(value, list):
        return [serialized(it) for it in value]
    if not isinstance(value, dict):
        return value
    return {name: json.dumps(it) if name == "Message" else serialized(it) for name, it in value.items()}


def to_message(publish):
    body = json.dumps(serialized(publish["body"])).encode()
    return Message(body, new_id(), publish["attributes"] | {"event_id": new_id()})


def opened(value):
    return json.loads(value) if isinstance(value, str) and value.startswith(("{", "[")) else value


def differing(first, second, path=""):
    """The judge: the path of each place at which two exported records differ, down to where they have one type."""
    first, second = opened(first), opened(second)
    if isinstance(first, dict) and isinstance(second, dict):
        for name in first.keys() | second.keys():
            step = f"['{name}']" if "." in name else f".{name}"
            yield from differing(first.get(name, REMOVE), second.get(name, REMOVE), path + step)
    elif isinstance(first, list) and isinstance(second, list):
        for at in range(max(len(first), len(second))):
            yield from differing(*(it[at] if at < len(it) else REMOVE for it in (first, second)), f"{path}[{at}]")
    elif type(first) is not type(second) or first != second:
        yield path


def is_named(path, listed):
    """The question calls the body `body`, and leaves out SQS's wrapper around an attribute."""
    path = path.removeprefix(".").removesuffix(".StringValue").partition(f"['{EMAIL}']")[0]
    in_body = [f"body{path.removeprefix(it)}" for it in ("Body.Message", "Body", "payload") if path.startswith(it)]
    return any(it in listed for it in (path, *in_body))


def screens_of_each_set(shell, queues):
    path = "MessageAttributes.event_id.StringValue" if queues.broker == "sqs" else "properties.headers.event_id"
    terminal = Terminal(shell, queues)
    terminal.answer((FACTS, "1"), ("Which field has", path), (FACTS, "y"))
    terminal.answer((PUBLISHED_TWICE, "n"), (ONE_OPERATION, "e"))
    screens = []
    while THIS_SET in (screen := terminal.read()[0]):
        screens.append(screen)
        terminal.process.sendline("?")
    terminal.interrupt()
    return screens, terminal.output


@pytest.mark.parametrize("envelope", ENVELOPES)
def test_the_question_names_the_place_or_says_that_it_did_not_compare_everything(shell, queues, envelope):
    generator = random.Random(f"{os.environ.get('DLQ_LAB_SEED', 1)} {envelope} {queues.broker}")
    messages = []
    for number, place in enumerate(it for it in places(publish_of(envelope, "o")) if len(it) > 1):
        publish = publish_of(envelope, f"o-{number}")
        messages += [to_message(publish), to_message(changed(publish, place, generator))]
    fail(queues, messages)

    screens, output = screens_of_each_set(shell, queues)
    assert len(screens) >= len(ATTRIBUTES), output
    assert [it for it in (SECRET, EMAIL) if it in output] == [], output
    records = [json.loads(it) for it in (folder_of(shell) / "round-1/export.json").read_text().splitlines()]
    complete = [screen for screen in screens if INCOMPLETE not in screen]
    assert len(complete) >= len(screens) - 5, output
    for screen in complete:
        first, second = (records[int(word[1:]) - 1] for word in screen.split() if word[0] == "#" and word[1:].isdigit())
        listed = screen[screen.index("Differs: ") :]
        assert [path for path in differing(first, second) if not is_named(path, listed)] == [], screen
