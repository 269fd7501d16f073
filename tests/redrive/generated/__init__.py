# Generated incidents: the brokers' setups, the operator, and a judge that shares no code with redrive.py.
