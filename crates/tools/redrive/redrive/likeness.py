"""What triage found out about a message, to compare it with earlier sends."""

from typing import NamedTuple

from .records import Json, optional


class Likeness(NamedTuple):
    """Plans and ledger entries of older releases have none of these."""

    content_sha256: str | None
    # The same without the trace context, if the message has one.
    untraced_sha256: str | None
    # Lines such as `type=OrderPaid`.
    kind: str | None
    key: str | None

    @classmethod
    def from_json(cls, record: Json) -> "Likeness":
        return cls(*(optional(record, name) for name in cls._fields))

    def hashes(self) -> list[str]:
        """A message may be a copy of another if they share one of these."""
        return [it for it in (self.content_sha256, self.untraced_sha256) if it]

    def agrees_with(self, other: "Likeness") -> bool:
        """Whether neither's kind or key contradicts the other's. What one of them lacks is no contradiction."""
        return self.has_key_of(other) and self.is_kind_of(other)

    def has_key_of(self, other: "Likeness") -> bool:
        """Whether all the words of one's key are among the other's."""
        own, others = (set(it.key.split(" ")) if it.key else set() for it in (self, other))
        return own <= others or others <= own

    def is_kind_of(self, other: "Likeness") -> bool:
        own, others = (set((it.kind or "").split("\n")) for it in (self, other))
        own_names, other_names = ({line.partition("=")[0] for line in only} for only in (own - others, others - own))
        return own_names.isdisjoint(other_names)
