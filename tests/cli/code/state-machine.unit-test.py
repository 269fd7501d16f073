"""A unit test that the imported state machine fails."""

import unittest

from idle import Demo


class Cases(unittest.TestCase):
    def test_quarantines(self):
        assert Demo().receive_cycle() == "QUARANTINED"
