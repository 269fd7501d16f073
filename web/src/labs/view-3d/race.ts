// The flat timeline above the 3D view: the check, what changed in the queue, and the use.
import { css, html, type TemplateResult } from 'lit';
import type { WallsScreen } from '../../core/types/walls.ts';
import { keepInView } from '../../ui/shell/stop-layout.ts';
import type { WallsText } from './words.en.ts';

export const raceStyles = css`
  .race {
    display: grid;
    grid-template-columns: repeat(3, minmax(0, 1fr));
    gap: 1.2em;
    margin: 0;
    padding: 0;
    list-style: none;
    font-size: clamp(0.75rem, 2cqi, 1.05rem);
    line-height: 1.5;
  }
  .race li {
    position: relative;
    padding: 0.3em 0.2em;
    text-align: center;
    background: var(--card);
    border: 2px solid;
    border-radius: 10px;
  }
  .race li + li::before {
    content: '→' / '';
    position: absolute;
    inset: calc(50% - 0.75em) calc(100% + 2px) auto auto;
    width: 1.2em;
    color: var(--ink);
  }
  .race span {
    color: var(--ink);
  }
  .race b {
    display: block;
    align-content: center;
  }
  .race .pending {
    color: var(--ink-soft);
    border-style: dashed;
  }
  .race .safe {
    border-color: var(--pass);
  }
  .race .unsafe {
    color: var(--held-ink);
  }
  @container (max-width: 799px) {
    .race b {
      min-height: 2lh;
    }
  }
`;

type Phase = [tone: 'pending' | 'safe' | 'unsafe', outcome: string];

/** A message that waits for a consumer has passed this many walls. */
const QUEUED = 2;

/** The part of the path that starts just before the last redrive. */
function sinceRedrive({ way }: WallsScreen): WallsScreen['way'] {
  return way.slice(Math.max(0, way.map(({ passed }) => passed < QUEUED).lastIndexOf(true)));
}

/** The path to draw. It leaves out what happened before the message was ready for its redrive. */
export function trail({ way }: WallsScreen): WallsScreen['way'] {
  const ready = way.findIndex(({ passed, lane }) => passed === QUEUED - 1 && lane === 'well');
  return way.slice(Math.max(0, ready));
}

/** What changed since the redrive: a condition, or the expiry of the message. */
export function changeInQueue(screen: WallsScreen, words: WallsText): string | undefined {
  const queued = sinceRedrive(screen).filter(({ passed }) => passed === QUEUED);
  const [first, last] = [queued[0], queued.at(-1)];
  if (!first || !last) return undefined;
  if (last.lane !== first.lane && last.lane !== 'well')
    return last.lane === 'wrong_schema' ? words.race.rolledBack : words.lanes[last.lane];
  return screen.rows[last.row]?.is_old && !screen.rows[first.row]?.is_old ? words.left(0) : undefined;
}

function phases(screen: WallsScreen, words: WallsText, isGuided: boolean): Phase[] {
  const { race } = words;
  const last = screen.way.at(-1);
  const unreached: Phase = ['pending', race.unreached];
  if (!last || last.passed < QUEUED) {
    return [last?.is_held && last.passed === QUEUED - 1 ? ['unsafe', race.refused] : unreached, unreached, unreached];
  }
  const change = changeInQueue(screen, words);
  const use: Record<WallsScreen['ending'], Phase> = {
    open: unreached,
    held: ['safe', race.held],
    caught: ['safe', race.held],
    slipped: ['unsafe', isGuided ? race.twice : race.slipped],
    done: ['safe', race.done],
  };
  return [
    ['safe', isGuided ? race.unpaid : race.passed],
    change ? ['unsafe', isGuided ? race.paid : change] : ['pending', race.unchanged],
    use[screen.ending],
  ];
}

/** The guided example describes each phase in terms of its payment. */
export function raceTimeline(screen: WallsScreen, words: WallsText, isGuided: boolean, isChanged: boolean): TemplateResult {
  return html`<ol class="race" ${keepInView(isChanged)} aria-label=${words.race.title}>
    ${phases(screen, words, isGuided).map(([tone, outcome], index) => html`<li class=${tone}><span>${words.race.phases[index]}</span> <b>${outcome}</b></li>`)}
  </ol>`;
}
