// A naive message lifecycle. Run the check, fix the failing run, and repeat.
//
// Each function changes `record` in place and returns the state it ends in:
// READY, RETRY, QUARANTINED, HELD, REDRIVEN or SUCCEEDED.
//
// record: state, body, operation_id, created_at, unknown_effect,
//         receives_this_cycle, total_receives, redrives,
//         original_operation_id, original_hash, trace_id
// world:  now (in ticks), supported (an array of schema versions)
// bodyHash(body) is provided: compare it with record.original_hash.

const MAX_RECEIVES = 3;
const MAX_REDRIVES = 1;
const TTL_TICKS = 12;

// Runs only from READY; in any other state it changes nothing.
// If the operation ID or body has changed, the message is HELD before
// any receive is counted.
function receiveCycle(record, world) {
  if (record.state !== 'READY') return record.state;
  record.receives_this_cycle = 0;
  while (record.receives_this_cycle < MAX_RECEIVES) {
    record.receives_this_cycle += 1;
    record.total_receives += 1;
    if (world.supported.includes(record.body.schema_version)) {
      record.state = 'SUCCEEDED';
      return record.state;
    }
  }
  record.state = 'QUARANTINED';
  return record.state;
}

// request: approved, remediation_fixed, body (a candidate body, or null).
// The first gate that fails holds the message with its reason:
//   not_quarantined       the state is not QUARANTINED
//   approval_required     the request is not approved
//   unfixed               the cause is not fixed, or the schema of
//                         (request.body ?? record.body) is not supported
//   unknown_effect        the outcome of a side effect is unknown
//   expired               the age is TTL_TICKS or more
//   operation_id_changed  the operation ID is not the original
//   body_changed          the stored or candidate body is not the original
//   replay_limit          it was already redriven MAX_REDRIVES times
function redrive(record, world, request) {
  if (record.state !== 'QUARANTINED') return hold(record, 'not_quarantined');
  record.redrives += 1;
  record.receives_this_cycle = 0;
  record.state = 'REDRIVEN';
  return record.state;
}

// Runs only from REDRIVEN; in any other state it changes nothing.
// Anything can change after the redrive, so check again before counting:
// unknown_effect, expired, operation_id_changed, body_changed, and
// unfixed (the schema is not supported), in that order.
function consume(record, world) {
  if (record.state !== 'REDRIVEN') return record.state;
  record.receives_this_cycle += 1;
  record.total_receives += 1;
  record.state = 'SUCCEEDED';
  return record.state;
}

function hold(record, reason) {
  record.state = 'HELD';
  return `HELD:${reason}`;
}
