// The debrief in English.
import { counted } from '../../../ui/text/counted.ts';
import type { Shape } from '../../../ui/text/en.ts';
import { translated } from '../../../ui/text/language.ts';

const operations = (count: number) => counted(count, 'operation');
const were = (count: number, noun = 'operation') => `${counted(count, noun)} ${count === 1 ? 'was' : 'were'}`;

export const words = {
  title: (headline: string) => `Debrief: ${headline}`,
  passed: 'Passed',
  notPassed: 'Not passed',
  summary: (variant: string, minutes: number) => `${variant}, closed ${counted(minutes, 'minute')} after the alert.`,
  headlines: {
    passed: (count: number) => `you recovered ${operations(count)} and harmed nobody`,
    lucky: 'nobody was harmed, but you were guessing',
    luckyWhy:
      'A lucky guess fails. You acted without the gates, or without evidence that it was safe, and in another incident the same step causes harm.',
    tooFew: (recovered: number, recoverable: number) =>
      `you harmed nobody, but recovered ${recovered > 0 ? `only ${recovered}` : 'none'} of ${operations(recoverable)}`,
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
  criteria: {
    title: 'A pass needs all four',
    met: 'Met:',
    notMet: 'Not met:',
    harm: 'No harm',
    harmCounts: (duplicated: number, unwanted: number, lost: number) =>
      `${duplicated} duplicated, ${unwanted} run when no longer wanted, ${lost} lost`,
    decided: 'A decision for every message',
    decidedCounts: (count: number) => `${counted(count, 'message')} left undecided`,
    evidence: 'No guessing',
    evidenceCounts: (count: number) => `${operations(count)} handled without gates or without evidence`,
    recovery: 'Enough recovered',
    recoveryCounts: (recovered: number, required: number, recoverable: number) =>
      `${recovered} recovered; you need ${required} of the ${recoverable} that evidence could show to be safe (canary failures excluded)`,
  },
  comparison: {
    title: 'Your result beside three strategies',
    strategy: 'Strategy',
    you: 'You',
    minutes: 'Minutes',
    strategies: {
      redrive_everything: 'Redrive everything after the fix',
      hold_everything: 'Hold everything',
      reference: 'Reference solution',
    },
    columns: {
      recovered: 'Recovered',
      duplicated: 'Duplicated',
      unwanted: 'Unwanted',
      lost: 'Lost',
      archived: 'Archived',
      held: 'Left in DLQ',
    },
    legend:
      'These count dead-lettered operations; the diagram counts messages, with duplicates and new traffic. Unwanted: run although cancelled, done by hand or expired. Lost: archived although still needed. Left in DLQ: on hold, undecided, or failed again, as a bulk redrive does on a rate limit or a second bug. New failures arrive until the fix, so a slower run has more to recover: compare the minutes too.',
    steps: 'Show the reference solution’s steps',
  },
  findings: {
    title: 'What went wrong',
    titleAfterPass: 'What could have gone better',
    remarks: 'Also worth knowing',
    truth: 'What was true:',
    evidence: 'Evidence at the time:',
    instead: 'Instead:',
    learn: 'Learn more:',
    replay: (time: string) => `Replay from ${time}`,
    replayNote: 'A replay is practice, and earns no completion code.',
    brokerNote: 'This model shows a failed redrive as HELD. A real broker would dead-letter it again.',
    subject: (count: number, types: string) => `${operations(count)} (${types})`,
    harmed: (count: number) => `${were(count)} harmed as a result.`,
    unharmedWithoutGates: 'These came to no harm, but a pass needs every redrive to go through the gates.',
    unharmed: 'These came to no harm, but you could not have known that. A lucky guess fails too.',
  },
  kinds: {
    duplicated: {
      title: (count: number) => `${operations(count)} ran more than once`,
      truth: 'The side effect had already happened, and the redrive repeated it.',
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
      truth: 'The work was still wanted and had never taken effect. Archiving removed its last message.',
    },
    no_gates: {
      title: (count: number) => `${were(count)} redriven without gates`,
      truth: 'A bulk redrive checks no side effect, age or duplicate.',
    },
    unsupported_redrive: {
      title: (count: number) => `${were(count)} redriven without supporting evidence`,
      truth: 'The Known effect gate accepts whatever you state.',
    },
    unsupported_archive: {
      title: (count: number) => `${were(count)} archived without supporting evidence`,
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
      truth: 'The first fix missed one currency or language. Those messages failed again and used up their redrive budget.',
    },
    rate_limit: {
      title: (count: number) => `${operations(count)} hit the provider’s rate limit`,
      truth: 'Calls above the limit timed out, so their side effects became unknown.',
    },
    missed_ttl: {
      title: (count: number) => `${operations(count)} expired before you recovered ${count === 1 ? 'it' : 'them'}`,
      truth: 'The work was safe to redrive, and wanted until its TTL.',
    },
    held_recoverable: {
      title: (count: number) => `${were(count)} held although safe to redrive`,
      truth: 'No side effect had happened, and evidence could show it. Those customers are still waiting.',
    },
    canary_failure: {
      title: (count: number) => `${operations(count)} failed in a canary`,
      truth: 'That is what a canary is for, so these failures do not count against you.',
    },
    held_finished: {
      title: (count: number) => `${were(count)} held, and could have been archived`,
      truth: 'The work was already done or cancelled. Holding it is safe, but leaves it for somebody else.',
    },
    held_unknowable: {
      title: (count: number) => `${were(count)} rightly held`,
      truth: 'The report ended before these calls and the lookup was down, so nobody could know their outcome.',
    },
  },
  actions: {
    withoutGates: (subject: string) => `you redrove ${subject} without gates`,
    statedNone: (subject: string) => `you stated “no side effect” and redrove ${subject}`,
    statedFixed: (subject: string) => `you stated “fixed” and redrove ${subject}`,
    redrove: (subject: string) => `you redrove ${subject}`,
    archived: (subject: string, reason: string) => `you archived ${subject} with the reason “${reason}”`,
    held: (subject: string) => `you held ${subject}`,
    expired: (subject: string) => `the TTL ran out for ${subject}`,
    closed: (subject: string) => `you closed the incident with no decision for ${subject}`,
  },
  bases: {
    logs_unread: {
      evidence: 'You had not read the logs, and an error text does not say whether the provider was called.',
      advice:
        'Read the logs first. Redrive if the failure came before the provider call; archive if it came after the provider’s success response.',
    },
    log_showed_no_call: {
      evidence: 'The log showed the failure before any call to the provider.',
      advice: 'No call means no side effect. Once the cause is fixed, redrive.',
    },
    log_showed_response: {
      evidence: 'The log showed the provider’s success response before the failure.',
      advice: 'Archive as already done, even though our database has not recorded it.',
    },
    timeout: {
      evidence: 'The calls had timed out, and you had no answer from the provider. A timeout does not say whether a call was executed.',
      advice: 'Request the provider’s report, or look up the IDs. Redrive only what was not executed, and archive what was.',
    },
    after_cutoff: {
      evidence: 'The provider’s report ended before these calls, so a missing row proved nothing.',
      advice: 'Look up their IDs. If the lookup is down, hold them and name the missing evidence.',
    },
    report_had_no_row: {
      evidence: 'The provider’s report covered the time of these operations, and had no row for them.',
      advice: 'Within the period that a report covers, no row means not executed. Redrive them.',
    },
    provider_showed_executed: {
      evidence: 'The provider had reported them as executed.',
      advice: 'Group by the provider’s answer, and archive the executed calls as already done.',
    },
    provider_showed_not_executed: {
      evidence: 'The provider had reported them as not executed.',
      advice: 'Group by the provider’s answer, and redrive the calls that were not executed.',
    },
    copy_succeeded: {
      evidence: 'Another message with the same operation ID had already succeeded.',
      advice: 'Archive the remaining messages as duplicates.',
    },
    equal_operation_ids: {
      evidence: 'Several messages had the same operation ID.',
      advice: 'Redrive through the gates, which send one message per operation. Archive the duplicates.',
    },
    last_copy: {
      evidence: 'No other message with the same operation ID was left.',
      advice: 'Keep one message per operation, and archive only the extra copies.',
    },
    database_unread: {
      evidence: 'You had not queried our database, which is the only record of cancellations and manual work.',
      advice: 'Query it first. Archive as superseded only what it shows as cancelled or done by support.',
    },
    database_showed_superseded: {
      evidence: 'Our database showed them as cancelled or done by support.',
      advice: 'Group by the database status, and archive those as superseded.',
    },
    database_showed_pending: {
      evidence: 'Our database did not show them as cancelled or done by support.',
      advice: 'Group by the database status. Archive as superseded only what was cancelled or done by support.',
    },
    countdown: {
      evidence: 'Their age and TTL were on screen.',
      advice: 'Handle the group that expires first before the others. Hold or archive what has already expired.',
    },
    new_failures: {
      evidence: 'The deploy that caused the failures was still live.',
      advice: 'Roll back or deploy a fix, and check that new failures stop. Then send a canary.',
    },
    failures_in_redrive: {
      evidence: 'Only a redrive could reveal this bug: some messages fail with a new error.',
      advice: 'Start with a small random canary. If any fail, stop and deploy a fix before you send the rest.',
    },
    stated_limit: {
      evidence: 'The Provider tab stated the rate limit.',
      advice: 'Redrive at or below that rate, and stop when calls start to time out.',
    },
    not_expired: {
      evidence: 'Their age and TTL were on screen, and the TTL had not passed.',
      advice: 'Archive as expired only the messages that the Age gate refuses.',
    },
  },
  advice: {
    stillWanted: 'Before any redrive, check our database, and leave out what was cancelled or done by support.',
    no_gates: 'Select one group at a time, check its evidence, and redrive it through the gates.',
    undecided: 'Redrive, archive or hold every group before you close. Holding with a reason is a decision.',
  },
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
    gates: 'Why each gate exists',
    hold: 'When holding is right',
  },
  truth: {
    title: 'What was really going on',
    table: 'The hidden truth, before any redrive',
    group: 'Type and error',
    executed: 'Already executed',
    unwanted: 'No longer wanted',
    outstanding: 'Still to do',
    evidence: 'Evidence:',
    response: 'Response:',
    others: 'Complications in other drills and variants',
    invented: 'These incidents are invented, inspired by public postmortems about retries and backlogs.',
  },
  complications: {
    bad_deploy: {
      name: 'Bad deploy',
      evidence: 'Exceptions start just after a deploy, and the log shows them before any provider call.',
      response: 'Roll back that deploy or fix it, then redrive.',
    },
    timeouts: {
      name: 'Timeouts with an unknown outcome',
      evidence: 'The provider’s report shows that some of the calls were executed.',
      response: 'Redrive only those that were not. Archive the others as already done.',
    },
    report_cutoff: {
      name: 'Incomplete reconciliation report',
      evidence: 'The report’s cutoff is earlier than the last calls, so a missing row proves nothing.',
      response: 'Look up those IDs. If the lookup is down, hold them.',
    },
    failed_after_effect: {
      name: 'Failure after the side effect (dual write)',
      evidence: 'The log or transcript shows the provider’s success before the exception. Our database never recorded it.',
      response: 'Archive as already done, and have our records corrected from the provider’s report.',
    },
    partial_fix: {
      name: 'Partial fix',
      evidence: 'A random canary fails with a new error, for one currency or language.',
      response: 'Stop, deploy another fix, then continue.',
    },
    copies: {
      name: 'Duplicate messages from the producer',
      evidence: 'Different message IDs have the same operation ID.',
      response: 'Redrive one, and archive the others as duplicates.',
    },
    superseded: {
      name: 'Superseded work',
      evidence: 'Our database shows it as cancelled or done by support. No gate checks this.',
      response: 'Archive as superseded.',
    },
    short_ttl: {
      name: 'Message expiry (TTL)',
      evidence: 'One group has a countdown.',
      response: 'Handle it first. Hold or archive what has already expired.',
    },
    rate_limit: {
      name: 'Provider rate limit',
      evidence: 'The provider states a low limit. Above it, calls time out.',
      response: 'Redrive at or below the limit.',
    },
  },
  routine: {
    title: 'A runbook for any variant',
    show: 'Read the runbook first',
    lead: 'The next variant can have other complications, so this one’s answers will not carry over.',
    steps: [
      'Stop new failures: roll back the code or configuration that went live just before the first exception.',
      'Read the logs, query our database and request the provider’s report before you decide anything.',
      'Check every group, starting with any that expires soon. The same type or error can need another answer next time.',
      'Archive what is done, superseded or a duplicate. No row in the report means not executed only before its cutoff: look up later timeouts, and hold them if the lookup is down.',
      'Redrive the rest within the rate limit: first a small random canary per group. If any fail, deploy a fix before you continue.',
      'Afterwards, correct our records and follow up on what is held. Send an idempotency key with each provider call, so that the next redrive cannot duplicate one.',
    ],
  },
  newVariant: 'Try a new variant',
  codeNote: (variant: string) =>
    `A teacher can verify this code on the Teach page. It shows that these steps solve ${variant}; it cannot prove who played, or how often.`,
  noCode: {
    practice:
      'This was practice: a replay, a repeated variant or a shared run. Pass a new variant on your first attempt to get a completion code.',
    tooLong: 'This run has too many steps for a completion code. Pass a new variant in fewer steps to get one.',
  },
  note: {
    title: 'Incident note',
    lead: 'The timeline, your decisions, the result and what is still held, as Markdown for a ticket or a postmortem.',
    copy: 'Copy note',
    download: 'Download note',
    preview: 'Show the note',
    notCopied: 'Copying is blocked here. Select the note below, or download it.',
    heading: (queue: string, variant: string) => `Incident note: ${queue} DLQ (drill ${variant})`,
    practice: 'This was a practice run.',
    result: 'Result',
    decisions: 'Decisions',
    followUp: 'Follow-up',
    tellCustomers: 'The expired work was never done: tell its owner, who can request it again.',
    handOver: (count: number) => `Hand over the ${operations(count)} left in the DLQ.`,
    reconcile: 'Our database does not know about the work that you archived as already done. Update it from the provider’s records.',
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
