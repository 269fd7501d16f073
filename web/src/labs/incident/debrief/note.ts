// The incident note as Markdown: the result, the decisions, what is still in the DLQ and why, and the timeline.
import type { Debrief, Entry, Remainder, Screen, TimelineEvent } from '../../../core/types/incident.ts';
import type { Language } from '../../../ui/text/language.ts';
import { variantName } from '../address.ts';
import { eventTexts } from './events/words.en.ts';
import { describeImprovements } from './remarks.ts';
import { describeEvent } from './timeline.ts';
import { criteriaOf, headline, leftInDlq } from './verdict.ts';
import { type DebriefText, debriefTexts } from './words.en.ts';

const outcomes = ['recovered', 'duplicated', 'unwanted', 'lost', 'archived', 'held'] as const;

const decisions: TimelineEvent['type'][] = [
  'rolled_back',
  'rollback_undone',
  'fix_deployed',
  'segment_fix_deployed',
  'stated_safe_to_repeat',
  'recovery_chosen',
  'redrive_started',
  'held',
  'archived',
];

/** The work that outlasts the incident: archiving corrects no record, and tells no customer. */
function followUps({ counts }: Screen, { score, unrecorded, expired, unfixed_segment }: Debrief, { note, conduct }: DebriefText): string[] {
  const remaining = counts.quarantined + counts.held;
  return [
    unfixed_segment && conduct.unfixed(unfixed_segment),
    score.harmed && note.compensate(score.harmed),
    unrecorded && note.reconcile(unrecorded),
    expired && note.tellOwners(expired),
    remaining && note.handOver(remaining),
  ].filter((item) => typeof item === 'string');
}

export function incidentNote(screen: Screen, debrief: Debrief, language: Language): string {
  const text = debriefTexts[language];
  const words = text.note;
  const { tally, deduplicated } = debrief.score;
  const list = (items: string[]) => items.map((item) => `- ${item}`).join('\n') || words.none;
  const row = (cells: (string | number)[]) => `| ${cells.join(' | ')} |`;
  const entry = ({ time, event }: Entry) => `${time} ${describeEvent(event, language)}`;
  const remainder = ({ messages, message_type, error, hold_reason, has_failed_again, operation_ids }: Remainder) => {
    const otherwise = has_failed_again ? words.failedAgain : words.undecided;
    const reason = hold_reason ? eventTexts[language].holdReasons[hold_reason] : otherwise;
    return `${words.remainder(messages, `\`${message_type}\` (\`${error}\`)`, reason)}\n  - ${operation_ids.join(', ')}`;
  };
  const table = [outcomes.map((it) => words.outcomes[it]), outcomes.map(() => '---:'), outcomes.map((it) => tally[it])];
  const title = headline(screen, debrief, text);
  const remarks = describeImprovements({ screen, language }).map((remark) => remark.join('\n  - '));
  // That headline already says that the run passed.
  const isRemarked = debrief.is_passed && remarks.length > 0;
  const blocks = [
    `# ${words.heading(screen.queue, variantName(screen))}`,
    isRemarked ? `**${title}**` : `**${debrief.is_passed ? text.passed : text.notPassed}:** ${title}`,
    screen.is_practice ? words.practice : '',
    `## ${words.result}`,
    words.countsOperations,
    table.map(row).join('\n'),
    words.messages(screen.counts.succeeded, screen.counts.archived, leftInDlq(screen)),
    deduplicated > 0 ? text.deduplicated(deduplicated) : '',
    list(criteriaOf(screen, debrief, text).map(({ isMet, name, counts }) => `[${isMet ? 'x' : ' '}] ${name}: ${counts}`)),
    ...(remarks.length > 0 ? [`## ${text.conduct.title}`, list(remarks)] : []),
    `## ${words.decisions}`,
    list(screen.timeline.filter(({ event }) => decisions.includes(event.type)).map(entry)),
    `## ${words.remaining}`,
    list(debrief.remainders.map(remainder)),
    `## ${words.followUp}`,
    list(followUps(screen, debrief, text)),
    `## ${words.timeline}`,
    list(screen.timeline.map(entry)),
  ];
  return `${blocks.filter(Boolean).join('\n\n')}\n`;
}
