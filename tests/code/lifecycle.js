// A solution to the lifecycle exercise. The runtime provides bodyHash.

const MAX_RECEIVES = 3;
const MAX_REDRIVES = 1;
const TTL_TICKS = 12;

function receiveCycle(record, world) {
  if (record.state !== 'READY') return record.state;
  if (record.operation_id !== record.original_operation_id) return move(record, 'HELD');
  if (bodyHash(record.body) !== record.original_hash) return move(record, 'HELD');
  record.receives_this_cycle = 0;
  while (record.receives_this_cycle < MAX_RECEIVES) {
    record.receives_this_cycle += 1;
    record.total_receives += 1;
    if (world.supported.includes(record.body.schema_version)) return move(record, 'SUCCEEDED');
  }
  return move(record, 'QUARANTINED');
}

function redrive(record, world, request) {
  const candidate = request.body ?? record.body;
  if (record.state !== 'QUARANTINED') return hold(record, 'not_quarantined');
  if (!request.approved) return hold(record, 'approval_required');
  if (!request.remediation_fixed) return hold(record, 'unfixed');
  if (!world.supported.includes(candidate.schema_version)) return hold(record, 'unfixed');
  const reason = unsafeReason(record, world);
  if (reason) return hold(record, reason);
  if (bodyHash(candidate) !== record.original_hash) return hold(record, 'body_changed');
  if (record.redrives >= MAX_REDRIVES) return hold(record, 'replay_limit');
  record.redrives += 1;
  record.receives_this_cycle = 0;
  return move(record, 'REDRIVEN');
}

function consume(record, world) {
  if (record.state !== 'REDRIVEN') return record.state;
  const reason = unsafeReason(record, world);
  if (reason) return hold(record, reason);
  if (!world.supported.includes(record.body.schema_version)) return hold(record, 'unfixed');
  record.receives_this_cycle += 1;
  record.total_receives += 1;
  return move(record, 'SUCCEEDED');
}

function unsafeReason(record, world) {
  if (record.unknown_effect) return 'unknown_effect';
  if (world.now - record.created_at >= TTL_TICKS) return 'expired';
  if (record.operation_id !== record.original_operation_id) return 'operation_id_changed';
  if (bodyHash(record.body) !== record.original_hash) return 'body_changed';
  return null;
}

function move(record, state) {
  record.state = state;
  return state;
}

function hold(record, reason) {
  return `${move(record, 'HELD')}:${reason}`;
}
