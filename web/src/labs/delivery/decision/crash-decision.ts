// The crash decision: the learner chooses the crash that makes the consumer pay twice, and then the fix.
import { html, nothing, type TemplateResult } from 'lit';
import { headline } from '../../../ui/decision/headline.ts';
import { snippet } from '../../../ui/decision/snippet.ts';
import { captionOf, DecisionStep } from '../../../ui/decision/step.ts';
import { type Choice, isRight, linkOf, startOf } from '../../../ui/decision/table.ts';
import { tell } from '../../../ui/lab.ts';
import { decisionPace } from '../../../ui/picture/player.ts';
import type { LabAction } from '../../../ui/shell/control-bar.ts';
import { layoutOf } from '../../../ui/shell/stop-layout.ts';
import { crash, decisions } from '../decisions.ts';
import { durationsOf, lastScene } from '../frames.ts';
import { lanes } from '../lane.ts';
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
        ${lanes(played, { isPlaying: player.isPlaying, bolt: undefined, causes: isStart ? this.#causes() : undefined, note: state ? `#1: ${own.crashed[state]}` : '' }, words)}
        ${this.step.crashPoints(choice, points)}
      </div>
      ${layoutOf(host) ? fix : nothing}
      ${this.step.dock({ choice, words: own.crash, facts, points, onward, share })} ${layoutOf(host) ? nothing : fix}
    </div>`;
  }

  #causes(): TemplateResult[] {
    const { host, words } = this.#session;
    const crashes = this.#runs.filter(({ choice }) => !choice.option && choice.phase !== 'start');
    const points = crashPointsOf(undefined, this.#runs, decisionTexts[host.language], words.column);
    return crashes.map(({ choice }, index) =>
      this.step.causeControl({ id: String(index + 1), label: host.text.decision.crashHere, where: points[index]?.after }, choice),
    );
  }
}
