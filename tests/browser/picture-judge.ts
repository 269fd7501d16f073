// Judges what the main lab draws and says against the core's events. It uses neither `LabScreen` nor the page's code.
import { deepEqual, match, ok } from 'node:assert/strict';
import type { Checkpoint, Gate, MomentView, StateName, StepView, View } from '../../web/src/core/view.ts';

/** The part of the core's class that the judge asks. */
export interface Core {
  open(link: string): string;
  view(): View;
  timeline(): MomentView[];
  jump(step: number): boolean;
  whatIf(action: unknown): StepView;
}

const NUMBERS: Record<Gate, number> = {
  ...{ quarantined: 1, approval: 2, remediation: 3, schema: 3, known_effect: 4 },
  ...{ age: 5, identity: 6, body: 7, redrive_budget: 8 },
};

interface Run {
  view: View;
  effect: 'None' | 'Unknown' | 'Happened';
  refusal: { at: Checkpoint; gate: number; from: StateName } | undefined;
  /** Each time that the consumer accepted the message. */
  charges: { cause: string; wasExpired: boolean }[];
  wasInDlq: boolean;
}

export function runOf(core: Core, link: string): Run {
  core.open(link);
  const [view, moments] = [core.view(), core.timeline()];
  const effect = ({ none: 'None', unknown: 'Unknown', happened: 'Happened' } as const)[view.record.effect];
  const wasInDlq = moments.some(({ state }) => ['QUARANTINED', 'HELD'].includes(state));
  const run: Run = { view, effect, refusal: undefined, charges: [], wasInDlq };
  for (const { number, action } of moments.filter(({ action }) => /^(receive|redrive|consume)/.test(String(action)))) {
    core.jump(number - 1);
    const { record } = core.view();
    const events = core.whatIf(action).events.flatMap(({ what }) => (typeof what === 'object' ? [what] : []));
    const judged = events.flatMap((it) => ('judged' in it ? [it.judged] : []));
    const stopped = judged.find(({ verdict }) => verdict === 'stopped');
    if (stopped) run.refusal = { at: stopped.at, gate: NUMBERS[stopped.gate], from: record.state };
    else if (judged.some(({ at }) => at !== 'receive' || run.refusal?.at === at)) run.refusal = undefined;
    if (events.some((it) => 'received' in it && it.received.handler === 'accepted'))
      run.charges.push({ cause: action === 'consume' ? 'redrive' : 'delivery', wasExpired: !record.alive });
  }
  return run;
}

/** Runs in the page, on `dlq-lab-lifecycle`, in English. */
export function drawnBy({ shadowRoot }: Element) {
  const all = (selector: string, root: ParentNode | null = shadowRoot) => [...(root?.querySelectorAll(selector) ?? [])];
  const words = (it: Element | undefined) => it?.textContent?.replace(/\s+/g, ' ').trim() ?? '';
  return {
    state: all('.state.current text').map(words),
    stopped: all('.checkpoint > .stopped').map((tile) => ({
      gate: Number(words(all('.number', tile)[0])),
      isFinal: tile.matches('.consume > *'),
      at: tile.getAttribute('transform')?.replace(/translate\((\S+) (\S+)\)/, '$1,$2'),
    })),
    // A failure of the consumer has two arrows: into it, and out of it.
    refusals: all('[data-tone=taken][data-transition$=" HELD"] > path:only-child').map((path) => ({
      from: path.parentElement?.dataset['transition']?.split(' ')[0],
      path: path.getAttribute('d') ?? '',
    })),
    framed: all('.gate').flatMap((gate, index) => (gate.matches('.decides') ? [index + 1] : [])),
    readings: all('.gate').map((gate) => all('.selected, .reading', gate).map(words).join(' ')),
    coins: all('[data-coin]').map((coin) => ({
      cause: coin.getAttribute('data-coin'),
      isUnknown: all('.unknown', coin).length > 0,
      label: words(all(':scope > text', coin)[0]),
    })),
    total: words(all('.outcome b')[0]),
    isGreen: all('.outcome.good, .banner.good').length > 0,
    result: words(all('.banner')[0]),
  };
}

type Drawn = ReturnType<typeof drawnBy>;

function judgeRefusal({ refusal, view }: Run, { stopped, refusals, framed, state, result }: Drawn): void {
  const marked = { tiles: stopped.map(({ gate, isFinal }) => [gate, isFinal]), arrows: refusals.map(({ from }) => from) };
  deepEqual(marked, refusal ? { tiles: [[refusal.gate, refusal.at === 'consume']], arrows: [refusal.from] } : { tiles: [], arrows: [] });
  if (view.record.hold) deepEqual(state, ['HELD', refusal ? 'held by a gate' : 'failed again']);
  if (!refusal) return;
  deepEqual(framed, [refusal.gate]);
  ok(refusal.at === 'receive' || refusals[0]?.path.includes(`Q${stopped[0]?.at} `), 'the arrow must turn at the gate that refused');
  if (view.record.hold) deepEqual(/gate (\d)/i.exec(result)?.[1], String(refusal.gate));
  if (view.record.hold && refusal.gate === 1)
    match(result, refusal.from === 'HELD' ? /HELD is final/ : new RegExp(`It was ${refusal.from}\\.`));
}

function judgeReadings({ view, effect, refusal, wasInDlq }: Run, { readings }: Drawn): void {
  const { record, request, policy } = view;
  const isInDlq = ['QUARANTINED', 'HELD'].includes(record.state);
  const isTrue: Record<string, boolean> = {
    'In the DLQ': isInDlq && !(record.hold && refusal?.gate === 1),
    'Was in the DLQ': !isInDlq && wasInDlq,
    'Never in the DLQ': !isInDlq && !wasInDlq,
    'Not yet': ['READY', 'RETRY'].includes(record.state) && !wasInDlq,
    [refusal?.from === 'HELD' ? 'Already HELD' : `Was ${refusal?.from}`]: refusal?.gate === 1,
  };
  const [first = '', approval, remediation = '', known = '', ...facts] = readings;
  ok(isTrue[first], `gate 1 reads "${first}" in ${record.state}`);
  deepEqual(approval, request.approved ? 'Approved' : 'Not yet');
  deepEqual([/v2/.test(remediation), /Fixed|Marked fixed/.test(remediation)], [view.supported.includes(2), request.remediation_fixed]);
  deepEqual(known.replace('Earlier: ', ''), effect);
  deepEqual(facts, [
    `${record.age} of ${policy.ttl} ticks`,
    ...[record.operation_id_same, record.body.same_as_original].map((isSame) => (isSame ? 'Original' : 'Changed')),
    `${record.redrives} of ${policy.redrive_budget} used`,
  ]);
}

function judgeCoins({ effect, charges }: Run, { coins, total }: Drawn, earlierCause: string): void {
  const earlier = effect === 'None' ? [] : [[earlierCause, effect === 'Unknown']];
  const expected = [...earlier, ...charges.map(({ cause }) => [cause, false])];
  deepEqual(
    coins.map(({ cause, isUnknown }) => [cause, isUnknown]),
    expected.slice(-2),
  );
  for (const { cause, label } of coins) ok(label === cause || (label === '' && coins.length === 1), `a ${cause} coin says "${label}"`);
  deepEqual(total, effect === 'Unknown' ? '฿?' : `฿${100 * expected.length}`);
}

/** Only a run outside the cases describes its outcome in general words. */
export function judgeOutcome({ view, effect, charges }: Run, { result, isGreen }: Drawn): void {
  if (view.record.state !== 'SUCCEEDED' || charges.length === 0) return;
  const isDuplicate = charges.length > 1 || effect !== 'None';
  const wasExpired = Boolean(charges.at(-1)?.wasExpired);
  deepEqual([/twice/.test(result), /had expired/.test(result)], [isDuplicate, wasExpired && !isDuplicate]);
  ok(!isGreen || !(isDuplicate || wasExpired), 'harm must not be green');
}

/** `known` is gate 4's input, where a case shows what was known at the decision. */
export function judge(run: Run, drawn: Drawn, { isTimeout = false, known = run.effect } = {}): void {
  deepEqual(drawn.state[0], run.view.record.state);
  judgeRefusal(run, drawn);
  judgeReadings({ ...run, effect: known }, drawn);
  judgeCoins(run, drawn, isTimeout ? 'timeout' : 'earlier');
}
