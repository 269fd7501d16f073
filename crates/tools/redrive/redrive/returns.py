"""Decides when a pass pauses to look for returns, and when they are too many to go on."""

from collections import Counter

from .records import Json

# How many messages of a group are sent before the one pause.
TRIAL_SENDS = 10
# Returns keep coming if two are this many sends apart or fewer, or if there are `MAX_SCATTERED` in all.
CLOSE_SENDS = 20
MAX_SCATTERED = 5


class ReturnWatch:
    """The state of one pass, which can take several connections. Messages are named by their numbers in the plan."""

    def __init__(self, request: Json) -> None:
        # The group of each message of the pass, and of each earlier one that may still return.
        self.groups: dict[int, str] = {it: group for group, numbers in request["groups"].items() for it in numbers}
        self.sent: Counter[str] = Counter(request["sent"])
        self.unsent: Counter[str] = Counter(request["unsent"])
        self.pause: int = request["pause"]
        # The returns of each group that the operator has accepted. The next question waits for as many again.
        self.accepted: Counter[str] = Counter(request["accepted"])
        # How many messages had been sent when each return was seen.
        self.returned: dict[int, int] = {}
        self.keeps_failing = False
        self.held_groups: set[str] = set()
        self.held_queues: set[str] = set()
        self.has_paused = False
        self.needs_new_read = False

    def note_send(self, number: int) -> bool:
        """Returns whether to pause now."""
        group = self.groups[number]
        self.sent[group] += 1
        self.unsent[group] -= 1
        return self.sent[group] == TRIAL_SENDS and self.unsent[group] > 0

    def note_return(self, number: int) -> None:
        if number not in self.groups or number in self.returned:
            return
        now, previous = self.sent.total(), next(reversed(self.returned.values()), None)
        self.returned[number] = now
        is_frequent = (previous is not None and now - previous <= CLOSE_SENDS) or len(self.returned) >= MAX_SCATTERED
        group = self.groups[number]
        self.accepted[group] -= 1
        if is_frequent and self.accepted[group] <= 0 and self.unsent[group] > 0:
            self.keeps_failing = True
