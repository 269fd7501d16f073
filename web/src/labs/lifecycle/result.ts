// The result of the last command, and the forecast of the next move, as sentences.
import type { Refused } from '../../core/refused.ts';
import type { Action, Answer, Forecast, HoldView, LabScreen, MomentView } from '../../core/view.ts';
import type { Announcement } from '../../ui/answer.ts';
import type { Text } from '../../ui/text/en.ts';
import { answerCode, codeOf } from './code.ts';
import { stepName } from './steps.ts';
import { rowsAt, stopped } from './stop.ts';
import type { LabWords } from './words.en.ts';

/** What happened last. It is also the `answer` of the step event. */
export type Last =
  | 'start'
  | 'restarted'
  | 'hold'
  | 'not_in_dlq'
  | { arrived: MomentView }
  | { refusal: Refused }
  | { turned: Action }
  | Exclude<Answer, 'turned'>;

/** A step's name, with what the operator recorded there. */
export function stepLabel(step: MomentView, { happened, holds }: LabScreen, text: Text, words: LabWords): string {
  const name = happened.includes(step.number) ? words.effects.happened : stepName(step, text);
  return holds.includes(step.number) ? `${name} › ${text.actions.hold}` : name;
}

export function describeForecast({ name, answer, transition: { refused_by } }: Forecast, text: Text): string {
  const move = text.moves[name];
  return refused_by
    ? text.preview.held(move, answerCode(answer), text.gates.names[refused_by])
    : text.preview.moved(move, answerCode(answer));
}

/** What a changed input means after a refusal. Only work or a finding leads to another attempt. */
function sinceRefusal({ guide }: LabScreen, words: LabWords): string {
  if (guide?.advice === 'rewind') return words.stillHeld;
  return guide?.advice === 'different_case' ? words.differentCase : '';
}

/** Names a side effect that ran twice, or may have; empty otherwise. */
function duplicate({ charged, task, path }: LabScreen, words: LabWords): string {
  if (task !== 'done' || charged === 1) return '';
  const what = charged === null ? words.duplicate.possible : words.duplicate.certain;
  return path.some(({ at }) => at === 'consume') ? what : `${what} ${words.duplicate.atReceive}`;
}

/** Gate 3 has two inputs. Like its card, this names the schema first, because only a deployed fix can be confirmed. */
function causeOf({ at, reason }: HoldView, screen: LabScreen, { answer }: Text, words: LabWords): string {
  if (reason === 'unknown_effect' && screen.note_effect === 'happened') return words.effectAdvice.happened;
  const isSupported = rowsAt(at, screen.view).some(({ fact }) => 'remediation' in fact && fact.remediation.covered);
  return reason === 'unfixed' && isSupported ? answer.unconfirmed : answer.why[reason];
}

function describeRefusal(hold: HoldView, screen: LabScreen, text: Text, words: LabWords): string {
  const { at, reason } = hold;
  const why = causeOf(hold, screen, text, words);
  const refusing = screen.path.at(-1)?.refused_by;
  if (!refusing) return `${words.handlerFailed} ${why}`;
  const passesNow = screen.gates.some(({ gate, passes }) => gate === refusing && passes) && reason !== 'not_quarantined';
  return `${words.refusedAt(at, stopped(screen.view, text))} ${(passesNow && sinceRefusal(screen, words)) || why}`;
}

function describeChange(action: Action, screen: LabScreen, next: string, text: Text, words: LabWords): string {
  const isEffect = typeof action === 'object' && 'effect_unknown' in action;
  const isFinding = isEffect && screen.guide?.advice !== 'different_case';
  const change = isFinding ? words.effectAdvice[screen.effect] : text.answer.turned(text.timeline.done(action));
  if (screen.can_rewind) return `${change} ${sinceRefusal(screen, words)}`;
  if (isEffect && duplicate(screen, words)) return duplicate(screen, words);
  return isEffect ? change : `${change} ${next}`;
}

function describe(last: Last, screen: LabScreen, next: string, text: Text, words: LabWords): string {
  const { record, policy } = screen.view;
  if (typeof last === 'object') {
    if ('refusal' in last) return text.errors.of[last.refusal.code](last.refusal.detail);
    if ('refused' in last) return text.answer.refused[last.refused];
    if ('unchanged' in last) return text.answer.unchanged(last.unchanged);
    if ('turned' in last) return describeChange(last.turned, screen, next, text, words);
  }
  if (last === 'not_in_dlq') return words.notInDlq;
  if (screen.is_holding) return screen.effect === 'happened' ? `${words.holding} ${words.effectAdvice.happened}` : words.holding;
  if (record.hold) return describeRefusal(record.hold, screen, text, words);
  if (duplicate(screen, words)) return duplicate(screen, words);
  // A class predicts from a link, whose last action would give the outcome away; a replay must name each step.
  if (typeof last === 'object' && 'arrived' in last && last.arrived.action && (screen.answer === 'turned' || (next && !screen.answer))) {
    return `${text.timeline.at(stepLabel(last.arrived, screen, text, words))} ${next}`;
  }
  if (screen.task === 'receive' && record.receives_this_cycle)
    return words.attemptFailed(record.receives_this_cycle, policy.receive_budget);
  return screen.view.altered && screen.checkpoint === 'consume' ? words.passedAltered : text.answer.moved[record.state];
}

/** `next` is undefined while the learner predicts. */
export function resultOf(last: Last, screen: LabScreen, next: Forecast | undefined, text: Text, words: LabWords): Announcement {
  const { record, altered } = screen.view;
  const isError = record.hold !== null || duplicate(screen, words) !== '' || (typeof last === 'object' && 'refusal' in last);
  const isGood = !altered && screen.effect === 'none' && (screen.task === 'done' || (screen.task === 'consume' && next !== undefined));
  const sentence = describe(last, screen, next ? describeForecast(next, text) : '', text, words);
  return { code: codeOf(record), words: sentence, tone: isError ? 'held' : isGood ? 'good' : '', isPartial: record.hold !== null };
}
