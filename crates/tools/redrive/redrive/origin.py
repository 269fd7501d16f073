"""Where a message failed, or why that is in doubt."""

from dataclasses import dataclass

from .records import Json, optional, required, to_json

# The broker recorded its move to the DLQ, or the consumer that moved it named its own queue.
CERTAIN_KINDS = ("dead_lettered", "reported")
# Nothing tells such messages apart, although they may come from several queues.
UNNAMED_KINDS = ("unknown", "subscription")


@dataclass(frozen=True)
class Origin:
    """The export and the plan carry this, so that a dry run checks what a run would."""

    # One of the kinds above, or conflict, delay, exchange, topic or rule.
    kind: str
    # The source queue if it is certain. In any case, what `--reroute` takes.
    label: str = "?"
    # The queues that it can have come from, if anything shows them.
    candidates: tuple[str, ...] = ()
    suggestion: str | None = None
    # How it reached its source queue. The key is None if it was not recorded.
    exchange: str | bytes = ""
    routing_key: str | bytes | None = None
    # The result of `framework_of`.
    framework: str | None = None

    @property
    def queue(self) -> str | None:
        return self.label if self.kind in CERTAIN_KINDS else None

    @property
    def is_in_doubt(self) -> bool:
        """Whether the message itself speaks against taking a plan's word for its source."""
        return self.queue is None and self.kind != "unknown"

    def to_json(self) -> Json:
        return dict(to_json(vars(self) | {"queue": self.queue}))

    @classmethod
    def from_json(cls, record: Json) -> "Origin":
        return cls(
            kind=required(record, "kind", str),
            label=required(record, "label", str),
            candidates=tuple(map(str, required(record, "candidates", list))),
            suggestion=optional(record, "suggestion"),
            exchange=required(record, "exchange", str),
            routing_key=optional(record, "routing_key"),
            framework=optional(record, "framework"),
        )


def only(queues: tuple[str, ...] | list[str]) -> str | None:
    return queues[0] if len(queues) == 1 else None
