// The questions: one at a time, each followed by its verdict, and then the ending.
import { html, nothing, type TemplateResult } from 'lit';
import type { QuizAnswer, QuizVerdict } from '../../../core/types/incident.ts';
import { Player } from '../../../ui/picture/player.ts';
import type { Controls } from '../../../ui/shell/control-bar.ts';
import type { DrillContext } from '../context.ts';
import type { Ending } from '../ending.ts';
import type { DrillHost, DrillView } from '../view.ts';
import type { QuizContext } from './context.ts';
import { quizDock } from './dock.ts';
import { endingScreen } from './ending.ts';
import { quizPicture } from './picture.ts';
import { stageOf } from './stage.ts';

/** How long an answer plays before its verdict. Harm is reported only after its messages have succeeded. */
function durationsOf({ answer, grade }: QuizVerdict): number[] {
  if (answer.type === 'start') return [];
  if (answer.type === 'get_evidence') return [1800];
  return [grade === 'harmful' ? 2400 : 1200];
}

export class QuizView implements DrillView {
  readonly #host: DrillHost;
  readonly #player: Player;
  /** The learner has not left the latest answer's verdict. */
  #showsVerdict = false;
  #announcements = 0;

  constructor(host: DrillHost) {
    this.#host = host;
    this.#player = new Player(host.element);
  }

  reset(): void {
    this.#showsVerdict = false;
    this.#announcements += 1;
    this.#player.show([]);
  }

  render(drill: DrillContext, menu: Controls, ending: Ending | undefined): TemplateResult {
    const quiz = this.#host.session.view?.quiz;
    if (!quiz) return html`${nothing}`;
    const context: QuizContext = {
      ...drill,
      quiz,
      stage: stageOf(quiz, this.#showsVerdict),
      player: this.#player,
      answer: (answer) => this.#answer(answer),
      next: () => this.#next(),
      retry: () => this.#host.leaveFor(this.#host.session.newVariant()),
    };
    if (context.stage.type === 'ending' && ending) return endingScreen(context, ending);
    return html`${quizPicture(context)}${quizDock(context, menu, this.#announcements)}`;
  }

  #answer(answer: QuizAnswer): void {
    const { session, focus } = this.#host;
    if (this.#host.wasBehind()) return;
    session.answer(answer);
    const quiz = session.view?.quiz;
    if (!quiz?.verdict || session.view?.refusal) return;
    this.#announcements += 1;
    this.#showsVerdict = true;
    // A tried deploy keeps its button, and so the focus.
    const isNewQuestion = stageOf(quiz, true).type === 'question' && answer.type !== 'roll_back';
    if (isNewQuestion || answer.type === 'start') focus.showQuestion();
    this.#player.play(durationsOf(quiz.verdict));
    this.#host.reportSteps(quiz.verdict.actions);
  }

  #next(): void {
    this.#showsVerdict = false;
    this.#host.focus.showQuestion();
  }
}
