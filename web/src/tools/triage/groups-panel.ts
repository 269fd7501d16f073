// The table of groups: what each contains, its two questions and its result.
import { html, nothing, type TemplateResult } from 'lit';
import type { EvidenceDoubt, MessageGroup, TriageScreen } from '../../core/types/triage.ts';
import { segments } from '../../ui/shell/segments.ts';
import type { Context } from './context.ts';
import { outcomeQuestions } from './evidence-panel.ts';
import { count, duration } from './format.ts';
import { describeGroup, type Part } from './group-values.ts';
import { groupDetails } from './message-panel.ts';
import { byCause, toneOf } from './outcomes.ts';
import { totalOf } from './result-panel.ts';
import type { BenchText } from './words.en.ts';

const answers = { fixed: ['yes', 'no'], effect: ['none', 'happened', 'unknown'] } as const;

/** The reasons whose sentence a group shows, because the name of their cause does not say what to do. */
const explainedReasons = ['not_independent', 'independence_unknown', 'similar_row_id', 'expiration_passed', 'one_of_several_items'];

/** The terms that state the side effect for all messages at once. */
const blanketTerms = ['effect', 'effect-known'];

const partLabel = ({ text, isOutcome }: Part, index: number): TemplateResult =>
  html`${index > 0 ? ' · ' : nothing}${isOutcome ? html`<mark>${text}</mark>` : text}`;

const doubtRow = ({ kind, file, evidence }: EvidenceDoubt, { doubts }: BenchText): TemplateResult =>
  html`<tr class="doubt"><td colspan="5"><p class="warning" role="alert"><b>${doubts.title}</b> ${doubts[kind](file, evidence)}</p></td></tr>`;

function differencesRow(lines: string[] | null | undefined, isBrief: boolean, { groups }: BenchText): unknown {
  if (lines?.length === 0) return nothing;
  const list = lines ? html`<ul aria-label=${groups.differs}>${lines.map((line) => html`<li>${line}</li>`)}</ul>` : groups.openToCompare;
  return html`<tr class="differences"><td colspan="5"><div class=${isBrief ? 'brief' : ''}><b>${groups.differs}</b> ${list}</div></td></tr>`;
}

function question({ session, words }: Context, group: MessageGroup, term: keyof typeof answers, name: string): TemplateResult {
  const { selector } = group;
  const stated = term === 'effect' ? group.effect : group.fixed !== null && (group.fixed ? 'yes' : 'no');
  const current = session.value(term, selector) || stated;
  const options = answers[term].map((answer) => ({
    label: words.answers[answer],
    isOn: answer === current,
    select: () => session.set(term, answer, selector),
  }));
  return html`<td data-term=${term} class=${current ? '' : 'open'}>
    <span class="cell-label" aria-hidden="true">${words.terms[term]}</span>${segments('radio', `${words.terms[term]} ${name}`, options)}
  </td>`;
}

function questions(context: Context, group: MessageGroup, name: string): unknown {
  if (group.selector) return [question(context, group, 'fixed', name), question(context, group, 'effect', name)];
  const { groups } = context.words;
  return html`<td class="note" colspan="2">${group.values.length === 0 ? groups.tooManyValues : groups.noRule}</td>`;
}

/** Why an earlier "no side effect" does not count for a group that has evidence rows. */
function unreadRow({ session, words, focus }: Context, screen: TriageScreen, { outcomes, selector }: MessageGroup): unknown {
  if (!selector || !outcomes.some(({ reason }) => reason === 'unread_row')) return nothing;
  const blanket = blanketTerms.find((term) => term in screen.terms);
  const clear = async () => {
    session.set(blanket ?? '', '');
    await session.settled();
    focus('.group .open[data-term=effect] input');
  };
  const advice = blanket
    ? html`${words.groups.unreadByBlanket} <button class="link" @click=${clear}>${words.groups.clearBlanket}</button>`
    : words.groups.unread;
  return html`<tr class="advice"><td colspan="5"><p class="warning">${advice}</p></td></tr>`;
}

function result({ words, copy, focus }: Context, screen: TriageScreen, group: MessageGroup, index: number): TemplateResult {
  const passing = group.redrive + group.ready;
  const holds = byCause(group.outcomes).filter(([cause]) => toneOf(cause) !== 'pass');
  const isUncertain =
    passing > 0 ? screen.doubts.some(({ group }) => group === index) : holds.some(([cause]) => toneOf(cause) === 'unknown');
  const tone = isUncertain ? 'unknown' : passing > 0 ? 'pass' : 'hold';
  const title = passing > 0 ? words.groups[group.ready > 0 ? 'ready' : 'redrive'](count(passing)) : words.groups.hold(count(group.count));
  const causes = holds.map(([cause, messages]) => `${screen.causes[cause]}${messages === group.count ? '' : `: ${count(messages)}`}`);
  const otherReasons = group.outcomes.flatMap(({ cause, reason }) =>
    reason && (cause === 'other' || cause === 'conflict' || explainedReasons.includes(reason)) ? screen.reasons[reason] : [],
  );
  const copyIds = () => copy({ kind: 'ids', filter: { group: index, cause: 'effect_unknown', page: 0, message: null } });
  return html`<div class="outcome">
    <div><b class=${tone}>${title}</b><small>${passing > 0 && holds.length > 0 ? `${words.groups.hold(count(group.count - passing))} · ` : nothing}${[...causes, ...otherReasons].join(' · ')}</small></div>
    ${holds.some(([cause]) => cause === 'effect_unknown') ? html`<button class="link" @click=${copyIds}>${words.groups.copyIds}</button>` : nothing}
    ${group.outcomes.some(({ reason }) => reason === 'conflicting_rules') ? html`<button class="link" @click=${() => focus('.rules button')}>${words.groups.showRules}</button>` : nothing}
  </div>`;
}

function row(context: Context, screen: TriageScreen, group: MessageGroup, index: number): TemplateResult {
  const { session, words } = context;
  const parts = describeGroup(group, screen, words);
  const name = `${index + 1}. ${parts.map(({ text }) => text).join(', ')}`;
  const doubt = screen.doubts.find(({ group }) => group === index);
  const filter = session.state.expanded?.group === index ? session.state.expanded : null;
  // The differences matter before the answers. Afterwards they take one line, until the group is opened.
  const isBrief = !filter && group.fixed !== null && group.effect !== null;
  const toggle = () => session.view(filter ? null : { group: index, cause: null, page: 0, message: null });
  const range = [group.min_age_seconds, group.max_age_seconds].flatMap((seconds) => (seconds === null ? [] : duration(seconds, words)));
  return html`<tr class="group">
      <th scope="row"><button aria-expanded=${Boolean(filter)} @click=${toggle}><b>${parts.slice(0, 1).map(partLabel)}</b><small>${parts.slice(1).map(partLabel)}</small></button></th>
      <td class="size">${count(group.count)}<small>${range.length > 0 ? words.groups.ages([...new Set(range)].join(' – ')) : nothing}</small></td>
      ${questions(context, group, name)}
      <td>${result(context, screen, group, index)}</td>
    </tr>
    ${unreadRow(context, screen, group)}
    ${differencesRow(screen.differences[index], isBrief, words)}
    ${doubt ? doubtRow(doubt, words) : nothing}
    ${filter ? html`<tr><td colspan="5">${groupDetails(context, screen, group, filter)}</td></tr>` : nothing}`;
}

export function groupsPanel(context: Context, screen: TriageScreen): TemplateResult {
  const { groups, terms } = context.words;
  const columns = [groups.group, groups.messages, terms.fixed, terms.effect];
  return html`<div class="card groups">${outcomeQuestions(context, screen)}<table aria-label=${groups.title}>
    <thead><tr>${columns.map((column) => html`<th scope="col">${column}</th>`)}<th scope="col" class="total">${groups.result}: <b>${totalOf(context, screen)}</b></th></tr></thead>
    <tbody>${screen.overview.groups.map((group, index) => row(context, screen, group, index))}</tbody>
  </table></div>`;
}
