// The picture of a payout timeout: the messages between the workflow and the bank, and what each has recorded.
import { css, html, nothing, type TemplateResult } from 'lit';
import type { TimeoutEvent, TimeoutView } from '../../../core/types/workflow.ts';
import { type Sequence, type SequenceStep, sequenceCard, sequenceDiagram } from '../../../ui/sequence.ts';
import { keepInView } from '../../../ui/stop-layout.ts';
import type { Text } from '../../../ui/text/en.ts';
import { tones } from '../wording.ts';
import type { WorkflowText } from '../words.en.ts';

export const timeoutStyles = css`
  /* Where the two do not fit side by side, the current run is on top. */
  .runs.timeout-runs {
    --sequence-gap: clamp(0.3rem, 1.3cqi, 0.9rem);
    display: flex;
    flex-wrap: wrap-reverse;
  }
  .timeout-runs .run {
    flex: 1 1 22rem;
  }
  .card.timeout {
    flex: 1 1 46rem;
    display: flex;
    flex-wrap: wrap;
    gap: 0.4rem 2rem;
    padding: 0.5rem clamp(0.5rem, 2cqi, 1.5rem);
  }
  .timeout .calls {
    display: grid;
    flex: 1 1 22rem;
    min-height: clamp(17rem, 34cqi, 25rem);
  }
  .timeout-runs .coin {
    display: inline-block;
    width: 1em;
    height: 1em;
    vertical-align: middle;
    animation: none;
  }
  .records {
    flex: 1;
    display: grid;
    font-size: 0.9em;
  }
  .records + .records {
    text-align: end;
  }
  .records small {
    font-size: 0.9em;
    font-weight: 400;
  }
  .timeout-choices {
    display: grid;
    gap: 0.3rem;
    place-content: start;
    justify-items: start;
    font-size: 0.9rem;
  }
  @container (width < 560px) {
    .timeout-choices > [aria-hidden] {
      display: none;
    }
  }
`;

type Step = SequenceStep<'workflow' | 'bank'>;
type Words = WorkflowText['timeout'];

const request = { from: 'workflow', to: 'bank' } as const;
const reply = { from: 'bank', to: 'workflow', line: 'reply' } as const;
const lost = { line: 'lost', tone: 'bad' } as const;

const shapes: Record<TimeoutEvent, Omit<Step, 'label'>> = {
  requested: request,
  request_lost: { ...request, ...lost },
  paid: { from: 'bank' },
  response_lost: { ...reply, ...lost },
  rejected: reply,
  timed_out: { from: 'workflow' },
  assumed_unpaid: { from: 'workflow', tone: 'bad' },
  retried: request,
  deduplicated: { from: 'bank', tone: 'good' },
  queried: { ...request, tone: 'good' },
  confirmed_paid: reply,
  confirmed_unpaid: reply,
  released: request,
  notified: { from: 'workflow' },
  declined: { from: 'workflow' },
};

function stepsOf({ events, is_keyed }: TimeoutView, words: Words): Step[] {
  const key = is_keyed ? words.withKey : words.withoutKey;
  const coin = html`<span class="coin"></span>`;
  return events.map((event, index) => {
    const step = { ...shapes[event], label: words.events[event] };
    if (event === 'requested' || event === 'retried') return { ...step, label: `${step.label} ${key}` };
    if (event !== 'paid') return step;
    if (events.indexOf(event) < index) return { ...step, tone: 'bad', label: html`${coin} ${words.paidAgain}` };
    return { ...step, label: html`${coin} ${step.label}` };
  });
}

function sequenceOf(view: TimeoutView, title: string, words: Words): Sequence<'workflow' | 'bank'> {
  const { place, payouts, verdict } = view;
  const recorded = typeof place === 'string' ? place : view.is_unknown ? 'unknown' : 'due';
  const records = (title: string, entry = '') => html`<span class="records"><small>${title}</small> <span>${entry}</span></span>`;
  const tone = tones[verdict];
  return {
    title,
    actors: (['workflow', 'bank'] as const).map((id) => ({ id, name: words.actors[id] })),
    rows: stepsOf(view, words),
    outcome: {
      label: [records(words.ours, words.recorded[recorded]), records(words.bank, words.payouts[payouts])],
      tone: tone === 'held' ? 'bad' : tone || undefined,
    },
  };
}

/** A fix is shown beside the one of `brokenRuns` that it corrects. */
export function timeoutPicture(
  view: TimeoutView,
  isFollowed: boolean,
  brokenRuns: TimeoutView[],
  choices: TemplateResult | undefined,
  words: Words,
  text: Text,
): TemplateResult {
  const mistake = view.recovery === 'retry' ? 'retry' : 'compensate';
  const broken = view.verdict === 'done_once' && brokenRuns.find(({ fault, recovery }) => fault === view.fault && recovery === mistake);
  return html`<div class="runs timeout-runs">
    ${broken ? sequenceCard(sequenceOf(broken, words.withoutFix, words), false, text) : nothing}
    <section class="card timeout" aria-label=${words.picture}>
      <div class="calls" ${keepInView(isFollowed)}>${sequenceDiagram(sequenceOf(view, words.picture, words), text)}</div>
      ${choices ?? nothing}
    </section>
  </div>`;
}
