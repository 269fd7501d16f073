// The result of the last command, and the forecast of the next move, as sentences.
import type { Refused } from '../../../../core/refused.ts';
import type { Action, Answer, Forecast, HoldView, LabScreen, MomentView } from '../../../../core/view.ts';
import type { Announcement } from '../../../../ui/answer.ts';
import { marksOf } from '../../../../ui/diagram/marks.ts';
import { gateNumber } from '../../../../ui/picture/gate-number.ts';
import type { Text } from '../../../../ui/text/en.ts';
import type { LabWords } from '../../words.en.ts';
import { answerCode, codeOf } from './code.ts';
import { rowsAt, stopped } from './refusal.ts';
import { stepName } from './steps.ts';

/** What happened last. It is also the `answer` of the step event. */
export type Last =
  'start' | 'restarted' | 'not_in_dlq' | { arrived: MomentView } | { refusal: Refused } | { turned: Action } | Exclude<Answer, 'turned'>;

/** A step's name. A side effect that happened has the scenario's own words. */
export const stepLabel = (step: MomentView, text: Text, words: LabWords): string =>
  step.action === 'effect_happened' ? words.effects.happened : stepName(step, text);

export function describeForecast({ name, answer, transition: { refused_by } }: Forecast, text: Text): string {
  const move = text.moves[name];
  return refused_by
    ? text.preview.held(move, answerCode(answer), text.gates.names[refused_by])
    : text.preview.moved(move, answerCode(answer));
}

/** What a changed input means after a refusal. Only work or a finding leads to another attempt. */
function sinceRefusal({ guide }: LabScreen, words: LabWords): string {
  if (guide.advice === 'rewind') return words.stillHeld;
  return guide.advice === 'different_case' ? words.differentCase : '';
}

/** Names a side effect that ran twice, or may have; empty otherwise. */
function duplicate({ charged, effect, accepted }: LabScreen, words: LabWords): string {
  const last = accepted.at(-1);
  if (charged === 1 || !last) return '';
  const { possible, certain, atReceive, foundLater } = words.duplicate;
  const what = charged === null ? possible : certain;
  if (last.at === 'receive') return `${what} ${atReceive}`;
  return effect === 'none' || last.unchecked.includes('known_effect') ? what : `${what} ${foundLater}`;
}

/** Says that the message was processed after it had expired; empty otherwise. */
function expiry(screen: LabScreen, { expired }: LabWords): string {
  if (screen.task !== 'done' || !marksOf(screen).unchecked.includes('age')) return '';
  return screen.accepted.at(-1)?.at === 'receive' ? `${expired.processed} ${expired.atReceive}` : expired.processed;
}

/** The gate that refused before gate 1 did, if it asked for work: an approval or a fix. The other gates refuse because of facts. */
function awaitedWork({ path }: LabScreen): number | undefined {
  const { at, refused_by } = path.findLast((it) => it.refused_by && it.refused_by !== 'quarantined') ?? {};
  const isWork = refused_by === 'approval' || refused_by === 'remediation';
  return at === 'redrive' && isWork ? gateNumber[refused_by] : undefined;
}

/** Gate 3 has two inputs. Like its card, this names the schema first, because only a deployed fix can be confirmed. */
function causeOf({ at, reason }: HoldView, screen: LabScreen, { answer }: Text, words: LabWords): string {
  if (reason === 'unknown_effect' && screen.note?.effect === 'happened') return `${words.effectAdvice.happened}\n${words.oneCode}`;
  if (reason === 'not_quarantined' && screen.refusal)
    return words.notQuarantined(screen.refusal.from, answer.why[reason], awaitedWork(screen));
  if (rowsAt(at, screen.view).some(({ fact, verdict }) => verdict === 'stopped' && 'body' in fact && fact.body.stored))
    return words.candidateRefused;
  const isSupported = rowsAt(at, screen.view).some(({ fact }) => 'remediation' in fact && fact.remediation.covered);
  return reason === 'unfixed' && isSupported ? answer.unconfirmed : answer.why[reason];
}

function describeRefusal(hold: HoldView, screen: LabScreen, text: Text, words: LabWords): string {
  const { at, reason } = hold;
  const why = causeOf(hold, screen, text, words);
  const refusing = screen.refusal?.refused_by;
  if (!refusing) return `${words.handlerFailed} ${why}`;
  const passesNow = screen.gates.some(({ gate, passes }) => gate === refusing && passes) && reason !== 'not_quarantined';
  return `${words.refusedAt(at, stopped(screen.view, text))} ${(passesNow && sinceRefusal(screen, words)) || why}`;
}

function describeChange(action: Action, screen: LabScreen, next: string, text: Text, words: LabWords): string {
  const isEffect = typeof action === 'object' && 'effect_unknown' in action;
  const isFinding = isEffect && screen.guide.advice !== 'different_case';
  const change = isFinding ? words.effectAdvice[screen.effect] : text.answer.turned(text.timeline.done(action));
  if (isEffect && duplicate(screen, words)) return duplicate(screen, words);
  if (screen.can_rewind) return `${change} ${sinceRefusal(screen, words)}`;
  if (isEffect) return screen.effect !== 'none' && screen.path.length === 0 ? `${change} ${words.supposed}` : change;
  return `${change} ${duplicate(screen, words) || expiry(screen, words) || next}`;
}

/** Whether a link has set the state, and no move has followed. */
function isPlaced({ moments, view }: LabScreen): boolean {
  const taken = moments.filter(({ place }) => place === 'behind' || place === 'here').map(({ action }) => action);
  const latest = taken.findLast((action) => view.moves.some(({ name }) => name === action) || Object.hasOwn(Object(action), 'state'));
  return typeof latest === 'object';
}

/** Whether the current step has put a message back in the DLQ that was redriven, and never processed. */
function isPutBack({ moments, can_hold, path, accepted }: LabScreen): boolean {
  const action = moments.find(({ place }) => place === 'here')?.action;
  return (
    can_hold && Object.hasOwn(Object(action), 'state') && accepted.length === 0 && path.at(-1)?.at === 'redrive' && !path.at(-1)?.refused_by
  );
}

function describe(last: Last, screen: LabScreen, next: string, text: Text, words: LabWords): string {
  const { record, policy } = screen.view;
  if (typeof last === 'object') {
    if ('refusal' in last) return text.errors.of[last.refusal.code](last.refusal.detail);
    if ('refused' in last) return text.answer.refused[last.refused];
    if ('unchanged' in last) return text.answer.unchanged(last.unchanged);
  }
  if (last === 'not_in_dlq') return words.notInDlq;
  if (isPutBack(screen)) return words.putBack;
  if (typeof last === 'object' && 'turned' in last) return describeChange(last.turned, screen, next, text, words);
  if (screen.is_holding) return screen.effect === 'happened' ? `${words.holding} ${words.effectAdvice.happened}` : words.holding;
  if (record.hold) return describeRefusal(record.hold, screen, text, words);
  const harm = duplicate(screen, words) || expiry(screen, words);
  if (harm) return harm;
  // A class predicts from a link, whose last action would give the outcome away; a replay must name each step.
  if (typeof last === 'object' && 'arrived' in last && last.arrived.action && (screen.answer === 'turned' || (next && !screen.answer))) {
    return `${text.timeline.at(stepLabel(last.arrived, text, words))} ${next}`;
  }
  if (isPlaced(screen)) return words.placed(record.state);
  if (screen.task === 'receive' && record.receives_this_cycle)
    return words.attemptFailed(record.receives_this_cycle, policy.receive_budget);
  return screen.view.altered && screen.checkpoint === 'consume' ? words.passedAltered : text.answer.moved[record.state];
}

/** `next` is undefined while the learner predicts. */
export function resultOf(last: Last, screen: LabScreen, next: Forecast | undefined, text: Text, words: LabWords): Announcement {
  const { record, altered } = screen.view;
  const isError = record.hold !== null || duplicate(screen, words) !== '' || (typeof last === 'object' && 'refusal' in last);
  const isDoubtful = !isError && screen.task === 'done' && marksOf(screen).unchecked.length > 0;
  const isGood =
    !altered && !isDoubtful && screen.effect === 'none' && (screen.task === 'done' || (screen.task === 'consume' && next !== undefined));
  const sentence = describe(last, screen, next ? describeForecast(next, text) : '', text, words);
  return {
    code: codeOf(record),
    words: sentence,
    tone: isError ? 'held' : isGood ? 'good' : '',
    isPartial: record.hold !== null || isDoubtful,
  };
}
