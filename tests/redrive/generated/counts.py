# How many incidents a generated test runs.

import os


def incident_counts(few, all_):
    """A short run and a long one, unless DLQ_LAB_INCIDENTS sets the number. `.ci/run` has only the short one."""
    return [int(count)] if (count := os.environ.get("DLQ_LAB_INCIDENTS")) else [few, all_]
