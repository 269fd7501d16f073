// The Teach page's gradebook: its input, its controls and its results.
import { html, LitElement, nothing, type TemplateResult } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import { guard } from 'lit/directives/guard.js';
import { live } from 'lit/directives/live.js';
import { exerciseOf } from '../../core/links.ts';
import type { Options } from '../../core/types/gradebook.ts';
import { download } from '../../ui/download.ts';
import { fileButton } from '../../ui/shell/file-button.ts';
import type { Language } from '../../ui/text/language.ts';
import { levelsTexts } from '../../ui/text/levels.ts';
import { takeLongPaste } from '../long-paste.ts';
import { assignmentPanel, bonusQuestion } from './assignment.ts';
import { findings, warnings } from './findings.ts';
import { gradesCsv } from './grades-csv.ts';
import { gradesTable } from './grades-table.ts';
import { type Grades, Grading } from './grading.ts';
import { OwnExercises } from './own-exercises.ts';
import type { Paging } from './pages.ts';
import { checkbox, readingPanel } from './reading.ts';
import { type Course, EXCLUDED_SET, type GradedSet, gradedSets, titlesOf } from './sets.ts';
import { storeAssignment, storedAssignment } from './stored-assignment.ts';
import { type GradebookWords, gradebookWords } from './words.en.ts';

const DETECTED = { is_sheet: null, has_header: null, roles: [] };

@customElement('dlq-gradebook')
export class GradebookElement extends LitElement {
  @property({ attribute: false }) course!: Course;
  @property({ attribute: false }) language: Language = 'en';

  @state() private text = '';
  /** A file or a long paste, which replaces the field's text. */
  @state() private attachment: Blob | undefined;
  @state() private options: Options = { ...DETECTED, class_list: '', answers: [] };
  @state() private assigned = storedAssignment();
  /** Whether the teacher has checked the owners that were guessed from this input. */
  @state() private isConfirmed = false;
  /** Whether any input has had a code of the course's earlier set. */
  @state() private hasEarlierCodes = false;
  @state() private search = '';
  @state() private pages: Paging['pages'] = {};

  readonly #bonusCheckbox = { countsBonus: false };
  readonly #grading = new Grading(() => this.requestUpdate());
  readonly #own = new OwnExercises({ redraw: () => this.requestUpdate(), regrade: () => this.#regrade() });

  /** The page's style sheet applies. */
  protected override createRenderRoot(): HTMLElement {
    return this;
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    this.#grading.clear();
  }

  get #sets(): GradedSet[] {
    return gradedSets(this.course, this.#own.list, this.language);
  }

  get #assigned(): ReadonlySet<string> {
    return this.assigned ?? new Set(this.course.assignments[0]?.exercises);
  }

  async #grade(): Promise<void> {
    const { attachment, text, options } = this;
    const focused = document.activeElement;
    await this.#grading.run({ input: attachment ?? text, options, assigned: this.#assigned, sets: this.#sets, own: this.#own.list });
    this.#noteEarlierCodes();
    await this.updateComplete;
    // The results are inert during a run, which takes the focus from their controls.
    if (focused instanceof HTMLElement && document.activeElement === document.body) focused.focus({ preventScroll: true });
  }

  /** Grades at the teacher's request, and then shows the outcome, unless they have cancelled or moved on. */
  async #gradeAndShow(): Promise<void> {
    const focused = document.activeElement;
    await this.#grade();
    const { outcome, progress } = this.#grading;
    const hasMovedOn = document.activeElement !== focused && document.activeElement !== document.body;
    if (outcome && !progress && !hasMovedOn) this.#showOutcome();
  }

  #showOutcome(): void {
    const target = this.querySelector<HTMLElement>('.bonus-question, .refusal') ?? this.querySelector<HTMLElement>('.grades-summary');
    target?.focus({ preventScroll: true });
    this.querySelector('.actions')?.scrollIntoView();
  }

  #noteEarlierCodes(): void {
    const { outcome } = this.#grading;
    const submitted = new Set(outcome && 'grades' in outcome ? outcome.grades.codes.map(exerciseOf) : []);
    const set = this.course.sets.find(({ name }) => name === this.course.earlier.name);
    this.hasEarlierCodes ||= set?.exercises.some(({ name }) => submitted.has(name)) ?? false;
  }

  #regrade(): void {
    if (this.#grading.outcome || this.#grading.progress) this.#grade();
    else this.requestUpdate();
  }

  #setInput(text: string, attachment?: Blob): void {
    this.text = text;
    this.attachment = attachment;
    this.options = { ...this.options, ...DETECTED };
    this.isConfirmed = false;
    this.search = '';
    this.pages = {};
    this.#grading.clear();
    if (attachment) void this.#gradeAndShow();
  }

  readonly #onPaste = (event: ClipboardEvent): void => {
    const text = takeLongPaste(event);
    if (text !== undefined) this.#setInput('', new Blob([text]));
  };

  readonly #onDrag = (event: DragEvent): void => {
    if (!event.dataTransfer?.types.includes('Files')) return;
    event.preventDefault();
    if (event.type === 'drop') this.#setInput('', event.dataTransfer.files[0]);
  };

  readonly #correct = (change: Partial<Options>, regrades = true): void => {
    this.options = { ...this.options, ...change };
    // Any other change gives other rows.
    this.isConfirmed &&= 'answers' in change;
    if (regrades) this.#grade();
  };

  async #downloadDetails(grades: Grades): Promise<void> {
    const titled = (name: string, code: string) =>
      this.#own.list.find(({ id }) => id === name)?.title[this.language] ?? this.course.titled(name, code);
    const csv = await this.#grading.details(grades, this.#sets, titled, levelsTexts[this.language]);
    if (csv) download('dlq-lab-codes.csv', 'text/csv', csv);
  }

  #input(words: GradebookWords): TemplateResult {
    const { attachment } = this;
    const type = ({ target }: Event) => this.#setInput((target as HTMLTextAreaElement).value);
    return html`<label class="field" @dragover=${this.#onDrag} @drop=${this.#onDrag}><span>${words.field}</span>
        <textarea rows="5" wrap="off" autocomplete="off" spellcheck="false" placeholder=${attachment ? '' : words.placeholder}
          .value=${live(this.text)} @input=${type} @paste=${this.#onPaste}></textarea>
      </label>
      ${attachment ? html`<p class="attachment">${attachment instanceof File ? words.file(attachment.name) : words.longPaste}</p>` : nothing}`;
  }

  readonly #assign = (assigned: ReadonlySet<string>): void => {
    this.assigned = assigned;
    storeAssignment(assigned);
    this.#regrade();
  };

  /** The pressed button goes away, and so would the focus. */
  readonly #answerBonus = (assigned: ReadonlySet<string>): void => {
    this.querySelector<HTMLElement>('.grades-summary')?.focus({ preventScroll: true });
    this.assigned = assigned;
    storeAssignment(assigned);
    void this.#gradeAndShow();
  };

  #assignment(words: GradebookWords): TemplateResult {
    const { earlier } = this.course;
    const sets = this.#sets.flatMap((set) => {
      if (set.name === EXCLUDED_SET) return [];
      if (set.name !== earlier.name) return [set];
      return earlier.isOffered || this.hasEarlierCodes ? [{ ...set, title: earlier.title }] : [];
    });
    return assignmentPanel(this.course.assignments, sets, this.#assigned, this.#assign, this.#bonusCheckbox, words);
  }

  #actions(grades: Grades | undefined, words: GradebookWords): TemplateResult {
    const { progress } = this.#grading;
    const bar = progress?.total
      ? html`<label>${words.progress(progress.done, progress.total)}<progress max=${progress.total} value=${progress.done}></progress></label>`
      : html`<progress aria-label=${words.running}></progress>`;
    // One button for both actions, so that it keeps the focus.
    return html`<div class="buttons actions">
        <button class="primary" @click=${() => (progress ? this.#grading.clear() : this.#gradeAndShow())}>${progress ? words.cancel : words.grade}</button>
        ${fileButton(words.open, false, ([file]) => this.#setInput('', file))} ${progress ? bar : nothing}
      </div>
      <p class="grades-summary" role="status" tabindex="-1"><b>${progress ? words.running : grades && words.summary(grades.table)}</b></p>`;
  }

  #error(words: GradebookWords): unknown {
    const { outcome, progress } = this.#grading;
    if (!outcome || progress || 'grades' in outcome) return nothing;
    if ('error' in outcome) return html`<p class="refusal" role="alert" tabindex="-1">${words.failed} <code>${outcome.error}</code></p>`;
    return html`<p class="refusal" role="alert" tabindex="-1">${words.refusals(...outcome.limits)[outcome.refusal]}</p>`;
  }

  #results(grades: Grades, words: GradebookWords): TemplateResult {
    const { table } = grades;
    const titles = titlesOf(this.#sets);
    const turn: Paging['turn'] = (list, page) => {
      this.pages = { ...this.pages, [list]: page };
    };
    const paging = { pages: this.pages, turn };
    const find = ({ target }: Event) => {
      this.search = (target as HTMLInputElement).value;
      turn('students', 0);
    };
    const save = () => download('dlq-lab-grades.csv', 'text/csv', gradesCsv(table, this.isConfirmed, titles, words));
    const hasStudents = table.students.length > 0;
    const guessed = table.students.filter(({ guessed_lines }) => guessed_lines.length > 0).length;
    const confirm = (isConfirmed: boolean) => {
      this.isConfirmed = isConfirmed;
    };
    const merging = { answers: new Map(this.options.answers), change: (answers: [string, boolean][]) => this.#correct({ answers }) };
    return html`${warnings(table, words)}
      ${guessed > 0 ? html`<p class="warning">${words.guessedLead(guessed)}</p>${checkbox(words.confirm, this.isConfirmed, confirm)}` : nothing}
      <div class="buttons">
        ${hasStudents ? html`<button @click=${save}>${words.downloadGrades}</button>` : nothing}
        ${table.found > 0 ? html`<button @click=${() => this.#downloadDetails(grades)}>${words.downloadDetails}</button>` : nothing}
        ${hasStudents ? html`<input type="search" aria-label=${words.search} placeholder=${words.search} .value=${this.search} @input=${find} />` : nothing}
      </div>
      ${hasStudents ? gradesTable(table, this.isConfirmed, this.search, paging, titles, words) : nothing} ${findings(table, merging, paging, titles, words)}`;
  }

  protected override render(): TemplateResult {
    const words = gradebookWords[this.language];
    const { outcome, progress } = this.#grading;
    const grades = outcome && 'grades' in outcome ? outcome.grades : undefined;
    const [whole] = this.course.assignments;
    const question = () => grades && whole && !this.assigned && bonusQuestion(whole, grades.codes, this.#answerBonus, words);
    const results = () => question() || (grades ? this.#results(grades, words) : nothing);
    return html`<h2>${words.title}</h2>
      <p>${words.lead}</p>
      ${this.#input(words)} ${this.#assignment(words)} ${this.#own.render(this.language)} ${this.#actions(grades, words)} ${this.#error(words)}
      ${grades ? readingPanel(grades.reading, this.options, this.#correct, words) : nothing}
      <div class="results" ?inert=${Boolean(progress)}>${guard([grades, words, this.isConfirmed, this.search, this.pages], results)}</div>
      <p class="note">${words.limits}</p>`;
  }
}
