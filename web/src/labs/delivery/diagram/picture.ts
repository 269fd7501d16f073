// The picture of a single run: the balance above its sequence diagram, both at the player's position.
import { html, type TemplateResult } from 'lit';
import type { Scene } from '../../../core/types/delivery.ts';
import { type Headline, headline } from '../../../ui/decision/headline.ts';
import { sequenceDiagram } from '../../../ui/picture/sequence/diagram.ts';
import { STEPPED_ROWS, sequenceSteps } from '../../../ui/picture/sequence/model.ts';
import type { Session } from '../session.ts';
import { baht, tones } from '../wording.ts';
import { actorsOf, type RunStep, rowsOf } from './sequence.ts';
import { diagramTexts } from './words.en.ts';

interface PictureParts {
  caption: string;
  /** The button that follows so many actions. */
  control?: ((count: number) => unknown) | undefined;
  footer?: unknown;
}

function figureOf({ balance, expected_balance, verdict, items, letters }: Scene, { host, isAgent }: Session): Omit<Headline, 'caption'> {
  const own = diagramTexts[host.language];
  const tone = (isRight: boolean) => (tones[verdict] === 'good' ? 'good' : tones[verdict] && !isRight ? 'bad' : undefined);
  const entries = items.filter(({ amount, outcome }) => amount === null && outcome !== 'missing').length;
  return {
    label: (isAgent ? own.refunded : own.headline)(baht(expected_balance)),
    value: baht(balance),
    tone: tone(balance === expected_balance),
    also: letters.some(({ is_poison }) => is_poison) ? { label: own.inDlq, value: String(entries), tone: tone(entries === 1) } : undefined,
  };
}

export function runPicture(session: Session, { caption, control, footer }: PictureParts): TemplateResult {
  const { host, player, words, screen, mode } = session;
  const { text } = host;
  const { view, run, trace } = screen;
  const traced = { view, run, trace, words, text, own: diagramTexts[host.language] };
  const rows = rowsOf(traced);
  const steps = sequenceSteps(rows) as RunStep[];
  // An action without a row has its button on the row before it.
  for (const [index, step] of steps.entries()) {
    const button = control?.((steps[index + 1]?.scene ?? run.scenes.length) - 1);
    if (button) step.control = { on: ['consumer'], button };
  }
  const scene = run.scenes[player.position] as Scene;
  const isStepped = mode.controls === 'steps' && !host.task;
  // The player counts scenes, and not every scene has a row.
  const position = steps.filter((step) => step.scene <= player.position).length;
  const { isAtEnd, isPlaying, duration, onTap } = player;
  const playhead = { position, isAtEnd, duration, onTap, isPlaying: isPlaying && steps[position]?.scene === player.position + 1 };
  const sequence = {
    title: caption,
    actors: actorsOf(traced, steps, isStepped ? scene : undefined),
    rows,
    minRows: isStepped && view.next !== null ? STEPPED_ROWS : 0,
  };
  const hasReplay = mode.name === 'decision' ? mode.choice.phase !== 'start' : !isStepped && !control;
  const ending = mode.name === 'decision' || scene.ending === 'open' ? '' : ` · ${words.ending[scene.ending]}`;
  // Before its first step, an exercise's story stays in view.
  const isKeptInView = trace.length > 0;
  return html`<section class="card sequence-card" data-mode=${mode.controls} data-verdict=${scene.verdict} aria-label=${caption}>
    ${headline({ ...figureOf(scene, session), caption: `${caption}${ending}`, isKeptInView }, text, hasReplay ? player : undefined)}
    ${sequenceDiagram(sequence, text, isKeptInView, playhead)} ${footer}
  </section>`;
}
