"""A wrong state machine: no call changes its message."""

from types import SimpleNamespace


class Demo:
    def __init__(self):
        self.record = SimpleNamespace(
            operation_id="video-review-17",
            body={"schema_version": 2, "video_id": "V-17"},
            trace_id="trace-demo-17",
            created_at=0,
            original_operation_id="video-review-17",
            original_hash="",
            state="READY",
            unknown_effect=False,
            receives_this_cycle=0,
            total_receives=0,
            redrives=0,
        )
        self.supported_schemas = {1}
        self.quarantine = []
        self.now = 0

    def receive_cycle(self):
        return self.record.state

    def redrive(self, **_options):
        return self.record.state

    def consume(self):
        return self.record.state
