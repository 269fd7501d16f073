// The crash decision: the learner chooses the crash that makes the consumer pay twice, and then the fix.
import { html, type TemplateResult } from 'lit';
import { captionOf, DecisionStep, type DecisionView } from '../../../ui/decision/step.ts';
import { type Choice, isRight, linkOf, startOf } from '../../../ui/decision/table.ts';
import { tell } from '../../../ui/lab.ts';
import { decisionPace } from '../../../ui/picture/player.ts';
import { crash, decisions } from '../decisions.ts';
import { runPicture } from '../diagram/picture.ts';
import { durationsOf, lastScene } from '../frames.ts';
import type { Session } from '../session.ts';
import { baht } from '../wording.ts';
import { allRuns, type CrashRun, crashPointsOf } from './outcomes.ts';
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
    this.step.pointsOf = ({ option }) => crashPointsOf(option, this.#runs, decisionTexts[session.host.language], session.words.column);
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

  render(choice: Choice, around: Pick<DecisionView<unknown>, 'onward' | 'share' | 'takeaway' | 'experiment'>): TemplateResult {
    const { host, screen } = this.#session;
    const own = decisionTexts[host.language];
    const points = this.step.pointsOf(choice);
    const facts = { balance: baht(lastScene(screen.run).balance) };
    const crashAfter = (count: number) => {
      const point = points[count - 1];
      const run = this.#runs.find((it) => it.choice.link === point?.link);
      return run && this.step.causeControl({ id: String(count), label: host.text.decision.crashHere, where: point?.after }, run.choice);
    };
    const control = choice.phase === 'start' ? crashAfter : undefined;
    return html`<div class="simulation">
      ${runPicture(this.#session, { caption: captionOf(choice, own.crash), control, footer: this.step.crashPoints(choice, points) })}
      ${this.step.dock({ ...around, choice, words: own.crash, facts, points, code: ONE_TRANSACTION })}
    </div>`;
  }
}
