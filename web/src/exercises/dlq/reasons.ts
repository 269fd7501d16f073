// The reason codes that a hold note can name, and their gates.

export const COMMON_REASONS = ['approval_required', 'unfixed', 'unknown_effect', 'expired'] as const;

/** The gate that gives each reason. */
export const REASON_GATES = {
  not_quarantined: 'quarantined',
  approval_required: 'approval',
  unfixed: 'remediation',
  unknown_effect: 'known_effect',
  expired: 'age',
  operation_id_changed: 'identity',
  body_changed: 'body',
  replay_limit: 'redrive_budget',
} as const;
