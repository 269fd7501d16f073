// The levels of the lifecycle as a lab: moves to play or to foretell, a note to write, or rules to mend.
import { html, type LitElement, nothing, type TemplateResult } from 'lit';
import { customElement, state } from 'lit/decorators.js';
import { keyed } from 'lit/directives/keyed.js';
import { type Level, LevelsEngine, levels, type NamedLevel, type NoteForm } from '../../engine/levels.ts';
import type { Grade } from '../../engine/types/levels.ts';
import type { Fault, Step } from '../../lab.ts';
import type { Rest } from '../../parts/level.ts';
import { type Levels, LevelsElement, type Standing } from '../../parts/levels-element.ts';
import { checkTexts } from '../check/texts.ts';
import { type LevelsText, levelsTexts } from '../../text/levels.ts';
import { stories } from './stories.ts';
import type { RuleChoice } from '../check/rules.ts';
import '../lifecycle/lifecycle-lab.ts';
import { Attempt } from './attempt.ts';
import { limits, movesOf } from './limits.ts';
import { noteForm, openPart, type Part } from './note-form.ts';
import { rulesTask } from './rules-task.ts';
import { styles } from './styles.ts';
import { tracePanel } from './trace.ts';
import { goalState, goalWords } from './wording.ts';

@customElement('dlq-lab-levels')
export class LevelsLabElement extends LevelsElement<Level> {
  static override styles = styles;

  @state() private attempt!: Attempt;
  /** The part of the note that is written now; none while the message is led. */
  @state() private field: Part | undefined;

  #engine!: LevelsEngine;
  /** What a lab that crashed has left to the next. */
  #kept: unknown;

  protected async load(): Promise<Levels<Level>> {
    const engine = await LevelsEngine.load();
    this.#engine = engine;
    return { place: 'dlq-lab-levels', all: levels, stories, roster: (list) => engine.roster(list) };
  }

  protected begin(chosen: NamedLevel): void {
    this.#kept = undefined;
    this.field = undefined;
    this.attempt = new Attempt(chosen, this.#engine, this.learner, (name, code) => this.pass(name, code));
  }

  protected standing({ level }: NamedLevel): Standing {
    const { text } = this;
    const { grade } = this.attempt;
    const words = levelsTexts[this.language];
    const outside = grade?.outside ?? 'not_replayed';
    return {
      grade,
      goals: level.goal.map((goal, at) => {
        const isTold = grade?.goals[at] || !level.untold || goal === 'predicted';
        return isTold ? goalWords(goal, text, words) : words.untold;
      }),
      rest: level.kind === 'note' ? this.#rest(grade, words) : undefined,
      refusal: outside === 'not_replayed' ? words.notReplayed : words.notAllowed(words.control[outside.not_allowed]),
    };
  }

  /** The part of the task that is written, once the message was led. */
  #rest(grade: Grade | undefined, words: LevelsText): Rest {
    const rubric = grade?.rubric ?? [];
    return {
      said: words.noteMet(rubric.filter(({ met }) => met).length, rubric.length),
      label: words.writeNote,
      isNext: grade?.goals.every((met) => met) ?? false,
      go: this.field ? undefined : () => this.#write(openPart(rubric)),
    };
  }

  /** Goes to a part of the note. */
  #write(part: Part): void {
    this.field = part;
    void this.updateComplete.then(() => this.renderRoot.querySelector<HTMLElement>('.note-form input')?.focus());
  }

  /** Goes back to the message; what was written stays. */
  #lead(): void {
    this.field = undefined;
    void this.updateComplete.then(() => this.renderRoot.querySelector<HTMLElement>('dlq-lab-lifecycle')?.focus());
  }

  /** Does something in the present attempt, and shows what came of it. */
  #try(doing: (attempt: Attempt) => void): void {
    doing(this.attempt);
    this.requestUpdate();
  }

  protected override startOver(fault: Fault): void {
    super.startOver(fault);
    this.#kept = fault.kept;
  }

  /** The lab of a level shows what the level allows. */
  protected override async updated(): Promise<void> {
    const lab = this.renderRoot.querySelector<LitElement>('dlq-lab-lifecycle');
    if (!lab || lab.dataset['limits'] === String(this.machine)) return;
    lab.dataset['limits'] = String(this.machine);
    const { level } = this.attempt;
    await lab.updateComplete;
    lab.shadowRoot?.adoptedStyleSheets.push(limits(level));
  }

  #say(code: string): void {
    this.#try((attempt) => attempt.say(code));
    void this.updateComplete.then(() => this.renderRoot.querySelector<HTMLElement>('.ask')?.focus());
  }

  #play(link: string): void {
    this.machine += 1;
    this.#try((attempt) => {
      attempt.begin = { link };
    });
    void this.updateComplete.then(() => this.renderRoot.querySelector('dlq-lab-lifecycle')?.scrollIntoView());
  }

  protected within({ level }: NamedLevel): TemplateResult {
    const { attempt, text, language } = this;
    const { grade, trace } = attempt;
    const words = levelsTexts[language];
    const ruling = {
      switch: (rules: RuleChoice) => this.#try((attempt) => attempt.switch(rules)),
      tryAll: (rules: string) => this.#try((attempt) => attempt.tryAll(rules)),
      play: (link: string) => this.#play(link),
    };
    const { note, evidence } = attempt;
    const { field } = this;
    const writing = {
      change: (note: NoteForm, evidence: string[]) => this.#try((attempt) => attempt.write(note, evidence)),
      go: (part: Part) => this.#write(part),
      leave: () => this.#lead(),
    };
    return html`${trace ? tracePanel(trace, level, (code) => this.#say(code), text, words) : nothing}
      ${level.kind === 'rules' ? rulesTask(attempt.rules, grade, ruling, text, words, checkTexts[language]) : nothing}
      <div class=${field ? 'beside' : ''}>
        ${level.kind === 'rules' && !attempt.begin.link ? nothing : this.#lab(attempt)}
        ${field ? noteForm({ note, evidence, rubric: grade?.rubric ?? [], part: field }, writing, text, words) : nothing}
      </div>`;
  }

  #lab({ level, begin }: Attempt): TemplateResult {
    const load = () => Promise.resolve(this.#engine.lab(level));
    return html`${keyed(
      this.machine,
      html`<dlq-lab-lifecycle
        class=${this.field ? 'read' : ''}
        .text=${this.text}
        .language=${this.language}
        .load=${load}
        .start=${begin}
        .kept=${this.#kept}
        .compact=${this.compact && level.kind !== 'note'}
        .allowed=${movesOf(level)}
        .goal=${goalState(level)}
        @dlq-lab-step=${({ detail }: CustomEvent<Step>) => this.#try((attempt) => attempt.hear(detail))}
      ></dlq-lab-lifecycle>`,
    )}`;
  }
}
