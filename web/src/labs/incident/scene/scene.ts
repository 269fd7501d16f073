// The drill's picture: the DLQ with its lanes, the gates, the consumer, the provider, and the pile of what succeeded.
import { html, nothing, type TemplateResult } from 'lit';
import { guard } from 'lit/directives/guard.js';
import type { Screen } from '../../../core/types/incident.ts';
import { cast } from '../../../ui/picture/cast.ts';
import { envelope, envelopeIcon } from '../../../ui/picture/envelope.ts';
import { onPile, PILE_SIZE } from '../../../ui/picture/pile.ts';
import { icon } from '../../../ui/shell/icon.ts';
import { type ConsoleContext, hasKnownHarm } from '../console/context.ts';
import { hasOpenFailure } from '../console/failed-redrive.ts';
import { hasThinLanes, lanes } from './lanes.ts';
import { flyers } from './motion.ts';
import { provider } from './provider.ts';

const PILE_AREA = { x: 4, y: 0, width: 280, height: 190 };
const MAX_IN_FLIGHT = 3;
const GATE_ICONS = { shut: 'M6 20V4m12 0v16M6 10h12M6 15h12', open: 'M6 20V4m12 0v16' };

const tray = (spot: string, label: unknown, count: number): TemplateResult =>
  html`<p class="tray" data-spot=${spot}><span>${label}</span> <b>${count}</b></p>`;

/** The core marks harm only once the incident is closed. */
const harmedIn = ({ dots }: Screen, place: string): number =>
  dots.reduce((sum, run) => sum + (run.is_harmed && run.place === place ? run.ids.length : 0), 0);

/** Harmed messages lie on top. */
function pile(screen: Screen): unknown {
  const scale = Math.min(1, PILE_SIZE / screen.dots.reduce((sum, { ids }) => sum + ids.length, 0));
  const length = Math.ceil(screen.counts.succeeded * scale);
  const unharmed = length - Math.ceil(harmedIn(screen, 'succeeded') * scale);
  const draw = (_: unknown, index: number) =>
    envelope({ ...(index < unharmed ? { kind: 'other', tone: 'good' } : { kind: 'poison' }), ...onPile(PILE_AREA, index) });
  return guard(
    [length, unharmed],
    () =>
      html`<svg class="envelopes" viewBox="0 0 288 196" preserveAspectRatio="xMidYMax" aria-hidden="true">${Array.from({ length }, draw)}</svg>`,
  );
}

function road(context: ConsoleContext): TemplateResult {
  const { screen } = context;
  const words = context.words.scene;
  const { counts, progress, debrief, new_failures_per_minute: rate } = screen;
  const isPassing = Boolean(progress?.is_running);
  const isSkipped = progress?.has_gates === false && (isPassing || debrief);
  const gates = isSkipped ? 'skipped' : isPassing ? 'passing' : 'shut';
  const isRedriveFailing = hasOpenFailure(screen) || (isPassing && Boolean(progress?.failed));
  const isWorried = debrief ? !debrief.is_passed : rate > 0 || hasKnownHarm(screen) || isRedriveFailing;
  const flying = Math.min(counts.redriven, MAX_IN_FLIGHT);
  return html`<div class="road">
    <p class="failing">${rate > 0 ? html`<span>${words.failing(rate)}</span>` : nothing}</p>
    <p class="in-flight" data-spot="redriven">
      ${guard([flying], () => Array(flying).fill(envelopeIcon({ kind: 'other' })))}
    </p>
    <p class="gate-sign ${gates}" data-spot="gates">${icon(GATE_ICONS[gates === 'shut' ? gates : 'open'])}</p>
    <p class="consumer" data-spot="consumer">${cast('worker', 60, isWorried && 'worried')}</p>
    <p class="label">${isSkipped ? words.noGates : words.gates}</p>
    <p class="label">${words.consumer}</p>
    <p class="label redriven">${counts.redriven > 0 ? `REDRIVEN ${counts.redriven}` : nothing}</p>
    ${provider(context)}
  </div>`;
}

export function scene(context: ConsoleContext, headline: unknown, footer: unknown = nothing): TemplateResult {
  const { screen, isNarrow, words } = context;
  const { counts } = screen;
  const harmed = (place: string): string => (harmedIn(screen, place) > 0 ? 'harmed' : '');
  return html`<div class="card scene ${hasThinLanes(context) ? 'thin' : ''}">
    ${headline}
    <div class="dlq">
      ${tray('dlq', isNarrow ? words.counts.dlq : words.scene.dlq(counts.held > 0), counts.quarantined + counts.held)}${lanes(context)}
    </div>
    ${road(context)}
    <div class="ends">
      <div class="succeeded ${harmed('succeeded')}" data-spot="succeeded">${tray('', words.counts.succeeded, counts.succeeded)}${isNarrow ? nothing : pile(screen)}</div>
      <div class="archived ${harmed('archived')}">${tray('archived', words.counts.archived, counts.archived)}</div>
    </div>
    ${footer}${flyers}
  </div>`;
}
