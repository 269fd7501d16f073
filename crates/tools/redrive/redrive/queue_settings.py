"""The settings in effect for a RabbitMQ queue, from its arguments and its policy."""

from typing import Any, Literal

from .records import Json


def queue_setting(queue: Json, name: str) -> Any:
    """Returns a setting for which the queue's argument takes precedence over its policy."""
    return dict(queue.get("arguments") or {}).get(
        f"x-{name}", dict(queue.get("effective_policy_definition") or {}).get(name)
    )


def overflow_mode(queue: Json) -> str:
    """A quorum queue prefers its policy to its argument, and treats `reject-publish-dlx` as `drop-head`."""
    mode = str(queue_setting(queue, "overflow") or "drop-head")
    if queue.get("type") != "quorum":
        return mode
    mode = dict(queue.get("effective_policy_definition") or {}).get("overflow", mode)
    return "drop-head" if mode == "reject-publish-dlx" else mode


def delayed_retry_type(queue: Json) -> str | None:
    """Returns which requeued messages a quorum queue delays, if any. Its policy takes precedence over its argument."""
    policy = dict(queue.get("effective_policy_definition") or {})
    kind = policy.get("delayed-retry-type", queue_setting(queue, "delayed-retry-type"))
    return str(kind) if queue.get("type") == "quorum" and kind not in (None, "disabled") else None


def queue_limit(queue: Json, name: str) -> int | None:
    """Returns a limit, of which the lower applies."""
    values = (
        dict(queue.get("arguments") or {}).get(f"x-{name}"),
        dict(queue.get("effective_policy_definition") or {}).get(name),
    )
    return min((value for value in values if isinstance(value, int)), default=None)


def delivery_limit(queue: Json, version: str) -> int | Literal["unlimited", "unknown"]:
    """Returns the effective delivery limit of a queue that the management API describes."""
    if queue.get("type") == "classic":
        return "unlimited"
    policy = queue.get("effective_policy_definition")
    if queue.get("type") != "quorum" or policy is None:
        return "unknown"
    configured = [dict(queue.get("arguments", {})).get("x-delivery-limit"), dict(policy).get("delivery-limit")]
    reported = queue.get("delivery_limit")
    limits = [limit for limit in (reported, *configured) if isinstance(limit, int)]
    if version.startswith("3."):
        # RabbitMQ 3 has no default limit, and treats a negative one as 0.
        return max(min(limits), 0) if limits else "unlimited"
    # The reported limit is a statistic that lags behind the configuration, so both must agree.
    if finite := [limit for limit in limits if limit >= 0]:
        return min(finite)
    return "unlimited" if reported == "unlimited" or isinstance(reported, int) else "unknown"
