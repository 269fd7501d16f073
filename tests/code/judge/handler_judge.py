"""Runs a Python handler under random schedules and faults, with one thread per delivery and one running at a time."""

import json
import random
import threading
from collections import Counter, defaultdict
from contextlib import contextmanager
from dataclasses import dataclass, field
from queue import SimpleQueue
from types import SimpleNamespace

WORKERS = 3
MAX_DELIVERIES = 3
MAX_CALLS = 40
MAX_FAULTS = 6
FAULTS = ["crash", "timeout_before", "timeout_after", "late_payment", "visibility_timeout", "duplicate"]
MISTAKES = (NameError, TypeError, LookupError, AttributeError)
ACCOUNTS = ["a", "b", "c"]
DELETED = object()


class IdempotencyError(Exception):
    pass


class Crash(BaseException):
    pass


@dataclass(eq=False)
class Message:
    id: str
    operation: str
    body: dict
    attempts: int = 0
    faults: int = 0
    decision: str | None = None
    leased_to: object = None
    lost_last_race: bool = False


@dataclass(eq=False)
class Delivery:
    message: Message
    attempt: int
    was_paid: bool
    turn: SimpleQueue = field(default_factory=SimpleQueue)
    can_run: object = lambda: True
    calls: int = 0
    crashed: bool = False


class Run:
    def __init__(self, handler, task, rng):
        self.handler, self.task, self.rng = handler, task, rng
        self.fault_kinds = rng.sample(FAULTS, rng.randint(0, 4))
        self.faults_left = rng.randint(1, MAX_FAULTS)
        self.rows = {f"balance:{account}": 500 for account in ACCOUNTS}
        self.locks, self.keys = {}, {}
        self.payments, self.late_payments, self.running = [], [], []
        self.faulted = set()
        self.reasons = defaultdict(list)
        self.problem = None
        self.scheduler = SimpleQueue()
        self.messages = []
        # Twins differ only in their business ID.
        self.share_of_twins = rng.choice([0, 0.5, 1])
        # Runs share the learner's module, so no business ID repeats between them.
        operations = [f"op{rng.getrandbits(32)}" for _ in range(rng.randint(1, 4))]
        self.bodies = {operation: self.random_body(operation) for operation in operations}
        for operation in self.bodies:
            self.send(operation)

    def random_body(self, operation):
        usual = self.rng.random() < self.share_of_twins
        amount = 100 if usual else self.rng.choice([100, 70, 5])
        source, target = ("a", "b") if usual else self.rng.sample(ACCOUNTS, 2)
        if self.task == "lock-order":
            return {"transferId": operation, "from": source, "to": target, "amount": amount}
        return {"refundId": operation, "orderId": f"order-{target}", "account": source, "amount": amount}

    def send(self, operation):
        self.messages.append(Message(f"broker-{len(self.messages)}", operation, self.bodies[operation]))

    def inject(self, message, kinds):
        """Each message keeps one delivery without a fault, so a correct handler can always finish."""
        kinds = [kind for kind in kinds if kind in self.fault_kinds]
        if not kinds or not self.faults_left or message.faults >= MAX_DELIVERIES - 1 or self.rng.random() > 0.25:
            return None
        self.faults_left -= 1
        message.faults += 1
        self.faulted.add(message.operation)
        return self.rng.choice(kinds)

    def call(self, delivery, effect, can_run=lambda: True, *, is_payment=False):
        delivery.calls += 1
        if delivery.calls > MAX_CALLS:
            self.problem = "too many calls"
        if not delivery.crashed and (self.rng.random() < 0.5 or self.problem or not can_run()):
            delivery.can_run = can_run
            self.scheduler.put(None)
            delivery.turn.get()
        if delivery.crashed:
            raise Crash
        fault = self.inject(delivery.message, FAULTS[: 4 if is_payment else 3])
        if fault == "crash":
            delivery.crashed = True
            raise Crash
        if fault == "late_payment":
            self.late_payments.append(effect)
        result = effect() if fault in (None, "timeout_after") else None
        if fault:
            raise TimeoutError(fault)
        return json.loads(json.dumps(result))

    def table(self, delivery, writes):
        """Database calls. `writes` is a transaction's uncommitted rows, or None for autocommit."""
        visible = self.rows if writes is None else writes

        def read(key):
            value = visible.get(str(key), self.rows.get(str(key), DELETED))
            return None if value is DELETED else value

        def write(key, change):
            def effect():
                if writes is not None:
                    self.locks[str(key)] = writes
                visible[str(key)], result = change(read(key))
                return result

            return self.call(delivery, effect, lambda: self.locks.get(str(key), writes) is writes)

        return SimpleNamespace(
            get=lambda key: self.call(delivery, lambda: read(key)),
            put=lambda key, value: write(key, lambda _: (value, None)),
            delete=lambda key: write(key, lambda _: (DELETED, None)),
            insert=lambda key, value: write(key, lambda old: (value, True) if old is None else (old, False)),
            add=lambda key, amount: write(key, lambda old: ((old or 0) + amount,) * 2),
        )

    def refuse(self, delivery, saved):
        """Losing a race to another worker or a late payment costs a delivery, as a fault does."""
        message = delivery.message
        if not delivery.was_paid and saved["refundId"] == message.operation:
            message.faults += 1
            message.lost_last_race |= delivery.attempt == MAX_DELIVERIES
        raise IdempotencyError("known key with other arguments")

    def api(self, delivery):
        @contextmanager
        def transaction():
            writes = {}
            self.call(delivery, lambda: None)
            try:
                yield self.table(delivery, writes)
                self.call(delivery, lambda: self.rows.update(writes))
            finally:
                self.locks = {key: owner for key, owner in self.locks.items() if owner is not writes}

        def refund(body, key=None):
            payment = {"refundId": body["refundId"], "amount": body["amount"]}
            if self.task == "agent-tool":
                payment["reason"] = body.get("reason")

            def pay():
                if self.task == "agent-tool" and payment["reason"] not in self.reasons[payment["refundId"]]:
                    self.problem = "wrong reason"
                if key is not None and self.task != "no-keys":
                    if str(key) in self.keys:
                        return self.keys[str(key)]
                    self.keys[str(key)] = payment
                self.payments.append(payment)
                return payment

            saved = self.call(delivery, pay, is_payment=True)
            if self.task == "agent-tool" and saved != payment:
                self.refuse(delivery, saved)
            return saved

        def find(refund_id):
            return self.call(delivery, lambda: next((p for p in self.payments if p["refundId"] == refund_id), None))

        def decide(decision):
            message = delivery.message
            self.call(delivery, lambda: setattr(message, "decision", message.decision or decision))

        return SimpleNamespace(
            db=SimpleNamespace(**vars(self.table(delivery, None)), transaction=transaction),
            payments=SimpleNamespace(refund=refund, find=find),
            broker=SimpleNamespace(ack=lambda: decide("ack"), hold=lambda reason=None: decide("hold")),
            uuid=lambda: f"uuid-{self.rng.getrandbits(64)}",
            now=lambda: self.rng.getrandbits(40),
            sleep=lambda ms: None,
        )

    def receive(self, message):
        """The handler's `msg`. An agent rewords each call, and uses the same wordings for every refund."""
        msg = SimpleNamespace(id=message.id, attempt=message.attempts, body=dict(message.body))
        if self.task == "agent-tool":
            reasons = self.reasons[message.operation]
            reasons.append(f"Wording {len(reasons)}")
            msg.id, msg.body["reason"] = f"{message.id}-{message.attempts}", reasons[-1]
        return msg

    def work(self, delivery):
        message = delivery.message
        try:
            self.handler(self.receive(message), self.api(delivery))
        except MISTAKES as error:
            self.problem = self.problem or f"bug: {error!r}"
        except (Exception, Crash):
            pass
        self.running.remove(delivery)
        if message.leased_to is delivery:
            message.leased_to = None
        self.scheduler.put(None)

    def deliver(self, message):
        message.attempts += 1
        was_paid = any(payment["refundId"] == message.operation for payment in self.payments)
        message.leased_to = Delivery(message, message.attempts, was_paid)
        self.running.append(message.leased_to)
        threading.Thread(target=self.work, args=[message.leased_to], daemon=True).start()
        self.scheduler.get()

    def resume(self, delivery):
        delivery.turn.put(None)
        self.scheduler.get()

    def land(self, payment):
        self.late_payments.remove(payment)
        payment()

    def step(self):
        message = self.rng.choice(self.messages)
        if message.leased_to and not message.decision and self.inject(message, ["visibility_timeout"]):
            message.leased_to = None
        elif self.inject(message, ["duplicate"]):
            self.send(message.operation)
        if self.task == "key-expiry" and not self.running and not self.late_payments and self.rng.random() < 0.5:
            self.keys.clear()
        actions = [(self.resume, delivery) for delivery in self.running if delivery.can_run()]
        actions += [(self.land, payment) for payment in self.late_payments]
        if len(self.running) < WORKERS:
            ready = [m for m in self.messages if not m.decision and not m.leased_to and m.attempts < MAX_DELIVERIES]
            actions += [(self.deliver, message) for message in ready]
        if actions:
            action, subject = self.rng.choice(actions)
            action(subject)
        return bool(actions)

    def play(self):
        while not self.problem and self.step():
            pass
        problem = self.problem or ("deadlock" if self.running else self.audit())
        for delivery in list(self.running):
            delivery.crashed = True
            self.resume(delivery)
        return problem

    def audit(self):
        unacknowledged = {m.operation for m in self.messages if m.decision != "ack" and not m.lost_last_race}
        unknown = unacknowledged & self.faulted if self.task == "no-keys" else set()
        if self.task in ("inbox", "lock-order"):
            expected = dict.fromkeys(ACCOUNTS, 500)
            for body in self.bodies.values():
                expected[body.get("account") or body["to"]] += body["amount"]
                if "from" in body:
                    expected[body["from"]] -= body["amount"]
            if any(self.rows[f"balance:{account}"] != balance for account, balance in expected.items()):
                return "wrong balance"
        else:
            paid = Counter((payment["refundId"], payment["amount"]) for payment in self.payments)
            owed = Counter((operation, body["amount"]) for operation, body in self.bodies.items())
            if paid - owed:
                return "duplicated or wrong payment"
            if any(operation not in unknown for operation, _ in owed - paid):
                return "unpaid refund"
        return "never acknowledged" if unacknowledged - unknown else None


def judge_run(module, task, seed):
    """What went wrong in one random run, or None."""
    return Run(module.handler, task, random.Random(seed)).play()
