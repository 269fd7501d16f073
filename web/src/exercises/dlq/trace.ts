// Foretelling a trace: each move is asked before it is shown, and a wrong answer is explained before the next one.
import { html, nothing, type TemplateResult } from 'lit';
import { fieldOf } from '../../core/links.ts';
import type { LifecycleEngine } from '../../labs/lifecycle/engine/lifecycle-client.ts';
import type { Level } from './levels-client.ts';
import type { Action, Answer, Move, ProspectView } from '../../core/view.ts';
import type { Text } from '../../ui/text/en.ts';
import type { LevelsText } from '../../ui/text/levels.ts';
import { answerCode } from '../../labs/lifecycle/parts/result/code.ts';
import { withSteps } from '../../labs/lifecycle/scenario/link.ts';

/** One question: a move, the moment before it, and what the core says it could answer. */
interface Question {
  move: Move;
  before: string;
  prospects: ProspectView[];
}

const stepsOf = (link: string): string => fieldOf(link, 'steps') ?? '';

export class Trace {
  readonly questions: Question[] = [];
  readonly #end: string;
  /** What was said rightly so far. */
  said: string[] = [];
  /** The first answer to each question. The finished trace is graded by these, so trying every option solves nothing. */
  readonly firstAnswers: string[] = [];
  /** The last answer, and whether it was right. */
  last: { code: string; right: boolean } | undefined;

  /** Walks the trace once; each question keeps the link to its own moment, with nothing ahead of it. */
  constructor(level: Level, home: string, lab: () => LifecycleEngine) {
    // They choose the message, if it is an agent's tool call.
    const options = fieldOf(home, 'options');
    const whole = lab().run({ open: withSteps(home, [stepsOf(home), level.trace].filter(Boolean).join('~'), options) });
    const walker = lab();
    let screen = walker.run({ open: home });
    const here = () => withSteps(home, stepsOf(screen.link ?? ''), options);
    const moves = screen.view.moves.map(({ name }) => name);
    for (const { action } of whole.moments.slice(screen.moments.length)) {
      const move = moves.find((name) => name === action);
      if (move) this.questions.push({ move, before: here(), prospects: walker.prospects(move) });
      // Bodies are the one thing that a timeline does not tell; a trace has none.
      if (action !== null) screen = walker.run({ act: action as Action });
    }
    this.#end = here();
  }

  get question(): Question | undefined {
    return this.questions[this.said.length];
  }

  /** The moment that the lab shows. */
  get link(): string {
    return this.question?.before ?? this.#end;
  }

  /** The core's prospects, and the answers that the level has an explanation for. */
  options(level: Level): string[] {
    const known = this.question?.prospects.map(({ answer }) => answerCode(answer)) ?? [];
    const told = level.distractors.flatMap(({ when }) =>
      when.flatMap((goal) => (typeof goal === 'object' && 'said' in goal && goal.said[0] === this.said.length ? [goal.said[1]] : [])),
    );
    return [...new Set([...known, ...told])].sort();
  }

  /** True when it was right. */
  say(code: string): boolean {
    const isRight = ({ answer, right }: { answer: Answer; right: boolean }) => right && answerCode(answer) === code;
    const right = this.question?.prospects.some(isRight) ?? false;
    this.firstAnswers[this.said.length] ??= code;
    if (right) this.said = [...this.said, code];
    this.last = { code, right };
    return right;
  }
}

/** `closing` is shown after the last question. */
export function tracePanel(trace: Trace, level: Level, closing: unknown, say: (code: string) => void, text: Text, words: LevelsText): TemplateResult {
  const { question, last } = trace;
  const result = last && (last.right ? words.traceRight(last.code) : words.traceWrong(last.code));
  const options = question ? trace.options(level) : [];
  return html`<section slot="task" class="prompt" aria-label=${words.trace}>
    <p class="ask" tabindex="-1">
      <span role="status">${result} ${question ? nothing : closing}</span>
      ${question ? html`<b>${words.traceAsk(trace.said.length + 1, trace.questions.length, text.moves[question.move])}</b>` : nothing}
    </p>
    ${options.map((code) => html`<button class="option say" @click=${() => say(code)}><code>${code}</code></button>`)}
  </section>`;
}
