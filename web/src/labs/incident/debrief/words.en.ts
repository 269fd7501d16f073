// The debrief in English.
import type { Shortfall } from '../../../core/types/incident.ts';
import { counted } from '../../../ui/text/counted.ts';
import type { Shape } from '../../../ui/text/en.ts';
import { translated } from '../../../ui/text/language.ts';

const operations = (count: number) => counted(count, 'operation');
const were = (count: number, noun = 'operation') => `${counted(count, noun)} ${count === 1 ? 'was' : 'were'}`;

const messages = (count: number) => counted(count, 'message');

/** The DLQ's messages as a sum, without the parts that are 0. */
function inDlq(parts: (string | number)[]): string {
  const sum = parts.filter(Boolean).join(' + ');
  return sum && `In the DLQ: ${sum}.`;
}

function shortfall({ waiting, executed, others, archived }: Shortfall): string {
  const left = inDlq([
    waiting && `${waiting} of these`,
    executed && `${executed} done despite a timeout`,
    others && counted(others, 'other'),
  ]);
  return [left, archived && `Archived: ${archived} of these.`].filter(Boolean).join(' ');
}

const toImprove = (count: number) => `${['one thing', 'two things', 'three things'][count - 1] ?? `${count} things`} to do differently`;

export const words = {
  passed: 'Passed',
  notPassed: 'Not passed',
  verdicts: { passed: 'Passed.', notPassed: 'Not passed.', marked: 'Passed. You have earned the mark.' },
  cause: (time: string, action: string) => `At ${time} ${action}.`,
  inAll: (count: number) => `The whole run had ${count} like this.`,
  guessed: (action: string) => `${action}, without supporting evidence`,
  ranOut: (subject: string) => `You had not recovered ${subject} when the TTL ran out.`,
  /** A redrive: what was sent and how, followed by what came of it. */
  sent: {
    action: (count: number, manner: string) => `you redrove ${messages(count)}${manner}`,
    manners: {
      tooFast: (rate: number, limit: number) => ` at ${rate} a minute, above the provider’s limit of ${limit}`,
      withoutGates: ' without gates',
      beforeFix: ' before the cause was fixed',
      withoutCanary: ' without a canary',
      restart: ' with Restart',
      none: ' as “no side effect”',
      safe_to_repeat: ' as “Safe to repeat”',
    },
    results: {
      duplicated: (count: number, types: string) => `, and ${were(count)} duplicated (${types})`,
      ran_superseded: (count: number, types: string) => `, and ${operations(count)} (${types}) ran although no longer wanted`,
      ran_expired: (count: number, types: string) => `, and ${operations(count)} (${types}) ran after the TTL`,
      unsupported_redrive: (count: number, types: string) => `, with no supporting evidence for ${operations(count)} (${types})`,
      wrong_claim: (count: number, types: string) => `, but ${operations(count)} (${types}) had no valid idempotency key`,
      not_fixed: (count: number, types: string) => `, and ${count} (${types}) failed again`,
      partial_fix: (count: number, types: string) => `, and ${count} (${types}) failed on a second bug`,
      rate_limit: (count: number, types: string) => `, and ${count} (${types}) timed out`,
    },
  },
  shortfall,
  undecidedParts: (undecided: number, failed: number, onHold: number) =>
    inDlq([`${undecided} undecided`, failed && `${failed} HELD after a redrive`, onHold && `${onHold} that you held`]),
  heldFinished: (count: number) => `You held ${operations(count)} with nothing left to do. That is safe, but Archive is for finished work.`,
  gap: (count: number) => `The report missed these ${counted(count, 'call')}`,
  delays: {
    stop: 'You let the new failures go on for too long',
    ttl: 'You left the messages with a short TTL until it was too late',
    sentence: (delay: string, waited: number) => `${delay}${waited > 0 ? `, and spent ${waited} minutes only waiting` : ''}.`,
  },
  /** The advice on the first screen of a debrief. */
  instead: {
    sentence: (steps: string[], response: string) =>
      `Instead, ${steps.length > 0 ? `first ${steps.join(' and ')}, then ` : ''}${response}.`,
    steps: {
      stop_redrive: 'stop the redrive',
      read_logs: 'read the logs',
      fix_cause: 'stop the new failures',
      fix_second_bug: 'fix the second bug',
      query_database: 'query our database',
      request_report: 'request the provider’s report',
      look_up: 'look up their IDs',
      redrive: 'redrive what is not done yet',
      resume: 'redrive the unfinished runs with Resume',
      repeat: 'redrive them as “Safe to repeat”',
      archive_done: 'archive what is already done',
      archive_superseded: 'archive what is no longer wanted',
      hold_expired: 'hold them, because they are past their TTL',
      hold_spent: 'hold them, because their redrive budget is used up',
      hold_unknown: 'hold them, because no evidence can settle them',
    },
    responses: {
      undecided: 'decide every group before you close the incident',
      missed_ttl: 'recover the group that is about to expire first',
      partial_fix: 'send a canary, and stop at the first failure',
      wrong_claim: 'state that the side effect did not happen, as the evidence showed',
      wrong_label: 'give the reason that the evidence shows',
      rate_limit: 'redrive more slowly than the provider’s rate limit',
    },
    rollBack: 'roll back only a deploy that explains the error, and undo a wrong rollback at once',
    stopFirst: (limit: number | null) => `stop them first${limit === null ? '' : `, within ${limit} minutes of the alert`}`,
  },
  otherCauses: 'What else went wrong',
  replay: 'Replay from before the mistake',
  noMark: {
    replay: (label: string) => `${label}\n(practice, no mark yet)`,
    newVariant: 'New variant\n(for the mark)',
    passed: 'Passed, no mark yet.',
    how: 'To get it, pass a “New variant” without a replay.',
  },
  summary: (variant: string, minutes: number) => `${variant}, closed ${counted(minutes, 'minute')} after the alert.`,
  headlines: {
    passed: 'you handled the incident and harmed nobody',
    passedWith: (count: number) => `Passed, with ${toImprove(count)}`,
    passedWithRest: (messages: number, remarks: number) =>
      `Passed, with ${counted(messages, 'message')} left in the DLQ${remarks > 0 ? ` and ${toImprove(remarks)}` : ''}`,
    harmless: (fault: string) => `nobody was harmed, but ${fault}`,
    noGates: 'you skipped the gates',
    unsupported: 'you acted without supporting evidence',
    notStopped: 'you did not stop the new failures in time',
    tooFew: (count: number) => `${were(count, 'recoverable operation')} not recovered`,
    twice: {
      'card.charge': (count: number) => `${were(count, 'customer')} charged twice`,
      'invoice.create': (count: number) => `${were(count, 'invoice')} issued twice`,
      'parcel.ship': (count: number) => `${were(count, 'parcel')} shipped twice`,
      'refund.pay': (count: number) => `${were(count, 'refund')} paid twice`,
      issue_refund: (count: number) => `${were(count, 'refund')} paid twice`,
      send_email: (count: number) => `${were(count, 'email')} sent twice`,
      create_ticket: (count: number) => `${were(count, 'ticket')} created twice`,
      grant_credit: (count: number) => `${were(count, 'credit')} granted twice`,
    },
  },
  takeaways: {
    'first-incident-v2': {
      rule: 'a timeout is an unknown outcome, not a failure',
      reason:
        'If the [#appLog:log] shows a failure before the call, [#redrive:redrive]. If a call has no reply, or the log just stops, ask the provider first.',
    },
    'missing-row': {
      rule: 'a missing row proves nothing outside the report’s coverage',
      reason:
        'This [#reconciliation:reconciliation] report covers one account, up to its cutoff. For a later call or another account, look up the ID.',
    },
    'expired-keys': {
      rule: '[#idempotencyKey:idempotency keys] expire',
      reason:
        'A call is safe to repeat only within the provider’s key retention period. After that it runs as a new request, so look up older calls first. A provider may also replay a stored error for a key, so check the response.',
    },
    'agent-v2': {
      rule: 'resume from the [#checkpoint:checkpoint], because a restart repeats finished writes',
      reason:
        'Resuming ([#durable:durable execution]) skips only what the [#checkpoint:checkpoint] recorded. A write that timed out is still unknown, so ask the provider first.',
    },
    'payments-v2': {
      rule: 'mitigate, [#reconciliation:reconcile], then [#redrive:redrive]',
      reason:
        'Stop the new failures first. [#redrive:Redrive], starting with a [#canary:canary], only what the evidence shows is still wanted and either not executed or safe to repeat.',
    },
  },
  bonus: 'Bonus: practice with expired keys',
  deduplicated: (count: number) => `In this run, idempotency keys prevented ${counted(count, 'duplicate')}.`,
  extraLookups: (own: number, needed: number, types: string[]) =>
    `You looked up ${counted(own, 'ID')}, which is safe, but ${needed} would have been enough. The ${types.join(' and ')} calls were safe to repeat without a lookup: at the alert, the provider still kept their idempotency keys.`,
  criteria: {
    title: 'A pass needs all of these',
    met: 'Met:',
    notMet: 'Not met:',
    harm: 'Nothing duplicated, lost or unwanted',
    harmCounts: (duplicated: number, unwanted: number, lost: number) =>
      [
        duplicated && `${operations(duplicated)} duplicated`,
        unwanted && `${operations(unwanted)} run when no longer wanted`,
        lost && `${operations(lost)} lost`,
      ]
        .filter(Boolean)
        .join(', ') || 'none',
    decided: 'Every message decided',
    decidedCounts: (count: number) => `${counted(count, 'message')} left undecided`,
    evidence: 'Acted on evidence',
    evidenceCounts: (count: number) => `${operations(count)} without supporting evidence`,
    gateCounts: (count: number) => `${operations(count)} without gates or evidence`,
    recovery: 'Enough recovered',
    recoveryCounts: (recovered: number, required: number) => `${recovered} recovered; a pass needs ${required}`,
    stop: (limit: number | null) => `Failures stopped${limit === null ? '' : ` within ${limit} min`}`,
    limit: (minutes: number) => `the limit is ${minutes} min`,
    stopCounts: (minutes: number | null) =>
      minutes === null ? 'You did not stop the new failures' : `Stopping the new failures took ${minutes} min`,
  },
  conduct: {
    title: 'To do differently',
    wrongRollback: (service: string, broken: number) =>
      `you rolled back ${service}, which was not at fault.${broken > 0 ? ` That sent ${counted(broken, 'healthy message')} to the DLQ.` : ''}`,
    wrongFix: (segment: string) => `you deployed a fix for ${segment}, which had no bug.`,
    sentAfterFailure: (count: number) => `you kept sending after a failure, and ${count} of those later messages failed too.`,
    sentAfterComplaint: (count: number) => `you kept sending after a complaint, and ${count} more did harm.`,
    delay: (minutes: number) => `You waited ${minutes} minutes while customers’ work was stuck.`,
    instead: {
      wrong_rollback: 'Roll back only a deploy that explains the exception, and undo a wrong rollback at once.',
      wrong_fix: 'Read a failed message first, and fix what it shows.',
      sent_after_failure: 'Stop at the first failure, fix its cause, and send a new canary.',
      sent_after_complaint: 'Stop at the first complaint, and check the evidence again.',
      delay: 'Wait a few minutes after a canary. Otherwise gather evidence, or decide.',
    },
    unfixed: (segment: string) => `The bug for ${segment} is not fixed. Fix it before any more of these messages are sent.`,
  },
  example: {
    title: (id: string, customer: string) => `One harmed message: ${id}, for ${customer}`,
    log: 'What we logged',
    database: 'Our database, before your redrive',
    provider: (effect: string) => `The provider’s records of ${effect}, now`,
    neverExecuted: 'Never executed, and no message is left to request it.',
  },
  comparison: {
    title: 'Your result beside three strategies',
    strategy: 'Strategy',
    you: 'You',
    strategies: { redrive_everything: 'Redrive everything', hold_everything: 'Hold everything', reference: 'Reference solution' },
    columns: {
      minutes_to_stop: 'Time to stop failures',
      minutes_waited: 'Customer wait',
      harmed: 'Harmed',
      still_waiting: 'Still waiting',
      elapsed: 'Elapsed',
    },
    minutes: (minutes: number) => `${minutes} min`,
    notStopped: 'not stopped',
    noneRecovered: 'none served',
    caveat: 'Speed counts only without harm.',
    legendTitle: 'What the columns mean',
    legend:
      'Times start at the alert. Customer wait is the mean for the initial backlog; work that you missed counts as 12 hours. Still waiting counts unharmed operations that could have been recovered and were not.',
    steps: 'Show the reference solution’s steps',
  },
  findings: {
    title: 'What went wrong',
    titleAfterPass: 'What could have gone better',
    remarks: 'Also worth knowing',
    instead: 'Instead, for these messages:',
    more: (count: number) => counted(count, 'more case'),
    replay: (time: string) => `Replay from ${time}`,
    replayFromAlert: 'Replay from the alert',
    replayNote: 'A replay is practice, and earns no completion code.',
    brokerNote: 'This model shows a failed redrive as HELD. A real broker would dead-letter it again.',
    subject: (count: number, types: string) => `${operations(count)} (${types})`,
    stillWanted: (subject: string) => `${subject} that still had to run`,
    guess: 'These came to no harm, but you could not have known that. A lucky guess fails too.',
    cutoff: (time: string) => `Its cutoff was ${time}.`,
    retention: (hours: number) => `It keeps them for ${hours} hours.`,
    needsKey: '“Safe to repeat” needs a logged idempotency key that the same account still keeps.',
    lateStop: 'New messages fail until the cause is rolled back or fixed, and any wrong rollback is undone.',
  },
  kinds: {
    duplicated: {
      title: (count: number) => `${operations(count)} repeated a side effect`,
      truth:
        'The side effect had already happened, and the redrive repeated it. It still counted as succeeded: success does not rule out a duplicate.',
    },
    ran_superseded: {
      title: (count: number) => `${operations(count)} ran although no longer wanted`,
      truth: 'The customer had cancelled, or support had done the work by hand. No gate knows that.',
    },
    ran_expired: {
      title: (count: number) => `${operations(count)} ran after the TTL`,
      truth: 'The work had expired. The Age gate would have refused it.',
    },
    lost: {
      title: (count: number) => `${were(count)} lost`,
      truth: 'The work was still wanted and had not been completed. Archiving removed its last message.',
    },
    no_gates: {
      title: (count: number) => `${were(count, 'unharmed operation')} redriven without gates`,
      truth: 'A bulk redrive checks no side effect, age or duplicate, so a run that uses it cannot pass.',
    },
    unsupported_redrive: {
      title: (count: number) => `${were(count, 'unharmed operation')} redriven without supporting evidence`,
      truth: 'The gates accept whatever you state, so checking it is your job.',
    },
    unsupported_archive: {
      title: (count: number) => `${were(count, 'unharmed operation')} archived without supporting evidence`,
      truth: 'Archiving cannot be undone.',
    },
    undecided: {
      title: (count: number) => `${were(count)} left without a decision`,
      truth: 'The next on-call engineer cannot tell whether they are safe to redrive.',
    },
    not_fixed: {
      title: (count: number) => `${were(count)} redriven before the fix`,
      truth: 'The consumer was still broken, so they failed again and used up their redrive budget.',
    },
    partial_fix: {
      title: (count: number) => `${operations(count)} failed on a second bug`,
      truth: 'The first fix missed some messages. They failed again and used up their redrive budget.',
    },
    rate_limit: {
      title: (count: number) => `${operations(count)} hit the provider’s rate limit, and did not run`,
      truth: 'Calls above the limit timed out, so their side effects became unknown.',
    },
    missed_ttl: {
      title: (count: number) => `${operations(count)} expired before you recovered ${count === 1 ? 'it' : 'them'}`,
      truth: 'The work was safe to redrive, and wanted only until its TTL, so it had to come first.',
    },
    held_recoverable: {
      title: (count: number) => `${were(count)} held although safe to redrive`,
      truth: 'The work was still to do, and evidence could show that a redrive was safe. Those customers are still waiting.',
    },
    canary_failure: {
      title: (count: number) => `${operations(count)} failed in a canary or before you could stop`,
      truth: 'These failures do not count against you.',
    },
    held_finished: {
      title: (count: number) => `${were(count)} held, and could have been archived`,
      truth: 'The work was already done or cancelled. Holding it is safe, but leaves it for somebody else.',
    },
    held_unknowable: {
      title: (count: number) => `${were(count)} rightly held`,
      truth: 'The report did not cover these calls and the lookup was down, so no evidence could settle their outcome.',
    },
    wrong_claim: {
      title: (count: number) => `${were(count)} called “Safe to repeat” without a valid key`,
      truth: 'The evidence showed no side effect, so the redrive was safe. The accurate answer was “The side effect did not happen”.',
    },
    wrong_label: {
      title: (count: number) => `${were(count)} archived under the wrong reason`,
      truth: 'Archiving was right, so this costs nothing.',
    },
  },
  actions: {
    withoutGates: (subject: string) => `you skipped the gates in a redrive that included ${subject}`,
    none: (subject: string) => `you stated “no side effect” for a redrive that included ${subject}`,
    noneButDone: (subject: string) => `you stated “no side effect” for a redrive that repeated ${subject}`,
    safe_to_repeat: (subject: string) => `you stated “Safe to repeat” for a redrive that included ${subject}`,
    restarted: (subject: string) => `you restarted ${subject}`,
    redrove: (subject: string) => `you started a redrive that included ${subject}`,
    archived: (subject: string, reason: string) => `you archived a batch that included ${subject}, with the reason “${reason}”`,
    held: (subject: string) => `you held a batch in which ${subject} could have been redriven`,
    rolledBack: (service: string) => `you rolled back ${service}, which was not at fault`,
    expired: (subject: string) => `the TTL ran out for ${subject}`,
    closed: (subject: string) => `you closed the incident with no decision for ${subject}`,
  },
  bases: {
    logs_unread: 'You had not read the logs, which show whether and how the provider was called.',
    log_showed_no_call: 'The log showed the failure before any call to the provider.',
    log_showed_response: 'The log showed the provider’s success response before the failure.',
    timeout: 'The calls had timed out, and you had no answer from the provider. A timeout does not say whether a call was executed.',
    after_cutoff: 'The provider’s report ended before these calls, so a missing row proved nothing.',
    report_had_no_row: 'The provider’s report covered these operations, so a missing row meant that they were not executed.',
    provider_showed_executed: 'The provider had reported them as executed.',
    provider_showed_not_executed: 'The provider had reported them as not executed.',
    copy_succeeded: 'Another message with the same operation ID had already succeeded.',
    equal_operation_ids: 'Several messages had the same operation ID.',
    last_copy: 'No other message with the same operation ID was left.',
    database_unread: 'You had not queried our database, which is the only record of cancellations and manual work.',
    database_showed_superseded: 'Our database showed them as cancelled or done by support.',
    database_showed_pending: 'Our database did not show them as cancelled or done by support.',
    countdown: 'Their age and TTL were on screen.',
    new_failures: 'You had not stopped the new failures.',
    failures_in_redrive: 'A second bug shows only in a redrive, as a new error. That is the signal to stop and fix it.',
    stated_limit: 'The Redrive dialog stated the rate limit.',
    other_account: 'The log showed calls to the fallback account, which the report does not cover.',
    key_kept:
      'The calls had timed out, and the provider still kept their idempotency keys. That shows “Safe to repeat”, but not whether they were executed.',
    key_expired: 'The calls had timed out, and were older than the provider keeps its idempotency keys.',
    checkpoint_had_writes: 'The transcript showed finished writes in the checkpoint, which a restart repeats.',
    run_unfinished: 'The transcript showed that these runs stopped before their last write.',
  },
  /** Each says what its variant of the core's `Advice` means: the core's tests follow these steps. */
  advice: {
    stop_redrive: 'Stop the running redrive.',
    read_logs: 'Read the logs.',
    fix_cause: 'Stop the new failures: undo any wrong rollback and, if they continue, roll back the deploy at fault or deploy a fix.',
    fix_second_bug: 'Deploy a fix for the currency that failed in the redrive.',
    query_database: 'Query our database.',
    request_report: 'Request the provider’s report.',
    look_up: 'Look up their IDs.',
    redrive:
      'Redrive the groups that show no side effect and are still wanted: a canary first, within the rate limit. Stop at the first failure, and fix it.',
    resume:
      'Redrive the groups that show their last write did not happen and are still wanted, choosing Resume: a canary first, within the rate limit.',
    repeat: 'Redrive the groups that are still wanted as “Safe to repeat”: a canary first, within the rate limit.',
    archive_done: 'Archive the groups that the evidence shows as already done.',
    archive_superseded: 'Archive the groups that our database shows as cancelled or done by support.',
    hold_expired: 'Hold them for their owner: they are past their TTL.',
    hold_spent: 'Hold them for their owner: another message of the same operation has used its redrive budget.',
    hold_unknown: 'Hold them for missing evidence: the lookup is down, and nothing else settles their side effect.',
  },
  forAgents: {
    logs_unread: 'You had not read the transcripts, which show whether a run had already made a write.',
    log_showed_no_call: 'The transcript showed the failure before any write.',
    log_showed_response: 'The transcript showed the tool’s success before the failure.',
    report_had_no_row: 'The provider’s report covered the time of these runs, and had no row for their last write.',
    provider_showed_not_executed: 'The provider had reported their last write as not executed.',
    read_logs: 'Read the transcripts.',
    readFirst: 'read the transcripts',
    fix_second_bug: 'Deploy a fix for the language that failed in the redrive.',
  },
  forVersion1: { fix_cause: 'Stop the new failures: roll back the deploy at fault, or deploy a fix.' },
  lessons: {
    timeout: 'Why a timeout means unknown',
    reconciliation: 'Reconciling with a provider’s report',
    beforeEffect: 'A failure before the side effect',
    afterEffect: 'A failure after the side effect',
    copies: 'Several messages, one operation',
    stale: 'Work that is no longer wanted',
    ttl: 'Message expiry (TTL)',
    remediation: 'Why the fix comes first',
    canary: 'Canaries and rate-limited redrive',
    keys: 'How idempotency keys work',
    checkpoints: 'Durable execution',
  },
  truth: {
    title: 'What was really going on',
    table: 'Operations, before any redrive',
    lastWrites: 'Each run’s last write, before any redrive',
    group: 'Type and error',
    executed: 'Already executed',
    unwanted: 'No longer wanted',
    outstanding: 'Still to do',
    invented: 'These incidents are invented, inspired by public postmortems about retries and backlogs.',
  },
  complications: {
    bad_deploy: [
      'Bad deploy',
      'A deploy changed something that the consumer relies on. Such a deploy can be another service’s, and failures can start well after it.',
    ],
    no_bad_deploy: ['Upstream data change', 'No deploy changed the field in the exception, so only a fix helps.'],
    timeouts: ['Timeouts', 'The provider executed some of the calls that timed out.'],
    report_cutoff: ['Report cutoff', 'The report ends before the last calls.'],
    fallback_account: ['Fallback account', 'The log shows calls to an account that the report does not cover.'],
    idempotency_keys: ['Idempotency keys', 'Some calls carried keys that the provider still kept at the alert.'],
    expired_keys: ['Expired idempotency keys', 'Some calls were older than the provider’s key retention period.'],
    partial_runs: ['Partial runs', 'Some runs failed after writes that their checkpoint recorded.'],
    failed_after_effect: ['Dual write', 'Some calls succeeded before the exception, and our database never recorded them.'],
    partial_fix: ['Second bug', 'Some messages need a further fix, which only a redrive reveals.'],
    copies: ['Duplicate messages', 'The producer sent some operation IDs more than once.'],
    superseded: ['Superseded work', 'Our database shows some work as cancelled or done by support. No gate checks this.'],
    short_ttl: ['Message expiry', 'One group was close to its TTL at the alert.'],
    rate_limit: ['Rate limit', 'Calls above the provider’s low limit time out.'],
  },
  analysis: 'Full debrief',
  fates: {
    title: 'What had really happened',
    lastWrites: 'What had really happened to each run’s last write',
    columns: ['Group', 'Before you acted', 'You', 'Result'],
    before: {
      failed_before_call: 'Failed before the call',
      not_executed: 'Timed out; not done',
      reply_lost: 'Done; the reply was lost',
      failed_after_call: 'Done; failed after the call',
      unwanted: 'No longer wanted',
    },
    decisions: {
      redrove: 'Redrove',
      redrove_without_evidence: 'Redrove, with no evidence',
      redrove_without_gates: 'Redrove, without gates',
      archived: 'Archived',
      archived_without_evidence: 'Archived, with no evidence',
      held: 'Held',
      undecided: 'Did not decide',
    },
    results: {
      duplicated: 'Done twice',
      ran_unwanted: 'Done, although unwanted',
      lost: 'Lost',
      recovered: 'Done once',
      deduplicated: 'Done once, thanks to its key',
      not_repeated: 'Not repeated',
      not_run: 'Never done',
      waiting: 'Still waiting',
    },
    lucky: 'Done once, by luck',
    despiteTimeout: 'Done once, although its redrive timed out',
    others: { extra_copy: 'Extra copies', never_dead_lettered: 'Never reached the DLQ' },
  },
  newVariant: 'New variant',
  codeNote: (variant: string) =>
    `A teacher can verify this code on the Teach page. It shows that these steps solve ${variant}; it cannot prove who played, or how often.`,
  noCode: {
    practice: 'This was practice. Only your first attempt at a variant earns a completion code.',
    tooLong: 'This run has too many steps for a completion code. Pass a new variant in fewer steps to get one.',
  },
  note: {
    title: 'Incident note and follow-up',
    lead: 'Markdown for a ticket or a postmortem.',
    copy: 'Copy note',
    download: 'Download note',
    notCopied: 'Copying is blocked here. Select the note below, or download it.',
    heading: (queue: string, variant: string) => `Incident note: ${queue} DLQ (drill ${variant})`,
    practice: 'This was a practice run.',
    result: 'Result',
    countsOperations: 'The table counts operations. Messages with the same operation ID count once.',
    messages: (succeeded: number, archived: number, left: number) =>
      `Counted in messages, as in the debrief: ${succeeded} succeeded, ${archived} archived, and ${left} left in the DLQ.`,
    decisions: 'Decisions',
    followUp: 'Follow-up',
    outcomes: {
      recovered: 'Recovered',
      duplicated: 'Duplicated',
      unwanted: 'Run unwanted',
      lost: 'Lost',
      archived: 'Archived',
      held: 'Left in DLQ',
    },
    compensate: (count: number) => `Correct ${counted(count, 'harmed operation')}, and tell each customer.`,
    reconcile: (count: number) => `Update our database from the provider’s records: ${counted(count, 'archived operation')} took effect.`,
    tellOwners: (count: number) => `${operations(count)} expired unfinished. Tell the owner, who can request the work again.`,
    handOver: (count: number) => `Hand over the ${counted(count, 'message')} left in the DLQ.`,
    timeline: 'Timeline',
    remaining: 'Still in the DLQ',
    none: 'None.',
    remainder: (count: number, group: string, reason: string) => `${counted(count, 'message')}, ${group}: ${reason}`,
    failedAgain: 'the redrive failed, and the redrive budget is used up',
    undecided: 'no decision',
  },
};

export type DebriefText = Shape<typeof words>;
export const debriefTexts = translated<DebriefText>(words);
