# Events in the structured form of the CloudEvents SDK; no server; needs `pip install cloudevents`.
import hashlib, json, sys
from datetime import datetime, timezone
from importlib.metadata import version

from cloudevents.core.bindings.http import to_structured_event
from cloudevents.core.v1.event import CloudEvent

OUT = sys.argv[1]
AT = datetime(2026, 12, 9, 20, 0, 0, 125000, tzinfo=timezone.utc)
BYTES = b"\xfa\xfb\xfc\xfd\xfe\x00"
DATA = {"zeta": 9007199254740993, "operation_id": "met-9", "price": 1.10, "payer": "Zoë"}
entries = []
for file, data, kind, body in [
    ("cloudevents-bytes.json", BYTES, "application/octet-stream", {"sha256": hashlib.sha256(BYTES).hexdigest(), "length": len(BYTES)}),
    ("cloudevents-data.json", DATA, "application/json", {"sha256": None, "length": None, "why": "the data is JSON inside the event"}),
]:
    attributes = {
        "id": "A234-1",
        "source": "/meters/eu",
        "type": "com.example.meter.read.v1",
        "specversion": "1.0",
        "time": AT,
        "subject": "meter-9",
        "datacontenttype": kind,
        "traceparent": "00-77777777777777777777777777777777-8888888888888888-01",
    }
    with open(f"{OUT}/{file}", "wb") as out:
        out.write(to_structured_event(CloudEvent(attributes, data)).body)
    holds = {
        "/records/0/format": "cloudevents",
        "/records/0/clocks/created/micros_since_epoch": int(AT.timestamp()) * 1_000_000 + 125_000,
        "/records/0/trace_id/value": attributes["traceparent"],
        "/records/0/body/body/content_type": kind,
    }
    if data is DATA:
        holds |= {"/records/0/body/body/loss": "pasted_span", "/records/0/operations/0/value": "met-9"}
    tool = f"cloudevents {version('cloudevents')} (Python): to_structured_event"
    entries.append({"file": file, "server": "none", "tool": tool, "bodies": [body], "holds": holds})
with open(f"{OUT}/cloudevents.index.json", "w") as out:
    json.dump(entries, out, indent=2)
