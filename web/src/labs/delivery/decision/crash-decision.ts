// The crash decision: the learner moves the bolt until the consumer pays twice, and then chooses the fix.
import { html, nothing, type TemplateResult } from 'lit';
import type { LabAction } from '../../../ui/control-bar.ts';
import { headline } from '../../../ui/decision/headline.ts';
import { snippet } from '../../../ui/decision/snippet.ts';
import { captionOf, DecisionStep } from '../../../ui/decision/step.ts';
import { type Choice, isRight, linkOf, startOf } from '../../../ui/decision/table.ts';
import { tell } from '../../../ui/lab.ts';
import { decisionPace } from '../../../ui/player.ts';
import { layoutOf } from '../../../ui/stop-layout.ts';
import { crash, decisions } from '../decisions.ts';
import { durationsOf, lastScene } from '../frames.ts';
import { lanes } from '../lane.ts';
import type { Bolt } from '../rail.ts';
import type { Session } from '../session.ts';
import { baht } from '../wording.ts';
import { allRuns, type CrashRun, crashPointsOf, crashState } from './outcomes.ts';
import { ONE_TRANSACTION } from './snippets.ts';
import { decisionTexts } from './words.en.ts';

export class CrashDecision {
  readonly step: DecisionStep;

  readonly #session: Session;
  #runs: CrashRun[] = [];
  /** The link of step 1: the topic's name, or empty as the lab's first screen. */
  #name = '';

  constructor(session: Session) {
    this.#session = session;
    this.step = new DecisionStep(session.host, decisions, (link, choice) => this.open(link, choice), session.player);
  }

  /** This changes the core's state, so it comes before anything is opened. */
  load(): void {
    const runs = this.#session.core.ask(allRuns);
    if (Array.isArray(runs)) this.#runs = runs;
  }

  begin(name = this.#name): void {
    this.#name = name;
    this.open(linkOf(startOf(crash)));
  }

  /** Plays the learner's choice, or shows a link's run at its end. Returns whether the decision has that run. */
  open(link: string, chosen?: Choice): boolean {
    const session = this.#session;
    const found = this.#runs.find(({ choice }) => choice.link === link);
    if (!found) return false;
    const choice = chosen ?? found.choice;
    const isStart = choice.phase === 'start';
    // After a harmless crash, the bolt waits at the next point.
    const wasHarmless = session.mode.name === 'decision' && session.mode.choice.phase === 'harmless';
    session.bolt = wasHarmless ? (lastScene(session.screen.run).died_before ?? 0) + 1 : 1;
    session.screen = found.screen;
    session.enter({ name: 'decision', controls: 'options', choice }, [found.screen.run]);
    session.player[chosen && !isStart ? 'play' : 'show'](decisionPace(durationsOf(session.runs)));
    session.link.set(isStart ? this.#name : link);
    if (!isStart) tell.step(session.host, { answer: 'crashed', link, summary: { fixed: isRight(choice) } });
    return true;
  }

  render(choice: Choice, onward: LabAction, share: () => void): TemplateResult {
    const { host, player, screen, words, played } = this.#session;
    const own = decisionTexts[host.language];
    const [run = screen.run] = played;
    const { balance, expected_balance, verdict } = lastScene(run);
    const isStart = choice.phase === 'start';
    const figure = {
      label: own.headline(baht(expected_balance)),
      value: baht(balance),
      tone: verdict === 'running' ? undefined : verdict === 'exact' ? 'good' : 'bad',
      caption: captionOf(choice, own.crash),
    } as const;
    const state = crashState(run);
    const points = crashPointsOf(choice.option, this.#runs, own, words.column);
    const facts = { balance: baht(lastScene(screen.run).balance) };
    const fix = isRight(choice) && this.step.isAnswered(choice) ? snippet(ONE_TRANSACTION) : nothing;
    return html`<div class="simulation">
      <div class="card stage" @click=${player.onTap}>
        ${headline(figure, host.text, player)}
        ${lanes(played, { isPlaying: player.isPlaying, bolt: isStart ? this.#bolt() : undefined, note: state ? `#1: ${own.crashed[state]}` : '' }, words)}
        ${this.step.crashPoints(choice, points)} ${layoutOf(host) ? fix : nothing}
      </div>
      ${this.step.dock({ choice, words: own.crash, facts, points, onward, share })} ${layoutOf(host) ? nothing : fix}
    </div>`;
  }

  #bolt(): Bolt {
    const session = this.#session;
    const { crashHere } = session.host.text.decision;
    const found = this.#runs.find(({ choice, screen }) => !choice.option && lastScene(screen.run).died_before === session.bolt);
    return {
      before: session.bolt,
      cause: { label: crashHere, isHinted: !found?.choice.phase && this.step.isHinting(crash) },
      move: (bolt) => session.update({ bolt }),
      crash: () => found && this.step.cause(found.choice),
    };
  }
}
