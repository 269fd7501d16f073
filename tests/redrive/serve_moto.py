# Runs moto's server without its retention check, which scans the queue for every received message.
# That would be most of the suite's CPU time, and no test message lives long enough to expire.

from unittest.mock import patch

from moto.server import main
from moto.sqs.models import SQSBackend

with patch.object(SQSBackend, "is_message_valid_based_on_retention_period", return_value=True):
    main()
