// The element of the levels, whatever lab they are played in: which level it is, how it stands, hints, codes, and a teacher's list.
import { html, LitElement, nothing, type PropertyValues, type TemplateResult } from 'lit';
import { property, state } from 'lit/decorators.js';
import type { Named } from '../engine/level-files.ts';
import type { Grade, GradeView, Row } from '../engine/types/levels.ts';
import { type Fault, tell } from '../lab.ts';
import type { Text } from '../text/en.ts';
import type { Language } from '../text/language.ts';
import { type LevelsText, levelsTexts, type Story } from '../text/levels.ts';
import { type Copied, copy } from './clipboard.ts';
import { bar, codePanel, listPanel, type Rest, taskPanel } from './level.ts';
import { Progress } from './progress.ts';
import { teacherPanel } from './teacher.ts';

/** The levels of a lab. */
export interface Levels<Level> {
  /** Names the place where progress is kept. */
  place: string;
  all: Named<Level>[];
  stories: Record<Language, Record<string, Story>>;
  /** A teacher's list, a row for each line. */
  roster(list: string): Row[] | Promise<Row[]>;
}

/** What the grades of every lab have. */
type AnyGrade = Pick<GradeView<Grade>, 'passed' | 'goals' | 'used' | 'distractor' | 'code'> & { outside: unknown };

/** How the present level stands, and the words that only its lab has for that. */
export interface Standing {
  /** None before anything was judged. */
  grade: AnyGrade | undefined;
  /** Each goal as a sentence. */
  goals: string[];
  /** What the goals do not say: a part of the task that is done elsewhere. */
  rest?: Rest | undefined;
  /** Why what was done counts for nothing. */
  refusal: string;
  /** Whether nothing was done yet, so that no way is wrong. */
  isUntried?: boolean;
  /** What is said while it is judged. */
  judging?: string | undefined;
}

type Part = TemplateResult | typeof nothing;

/** What a level's screen is made of. */
export interface Parts {
  list: Part;
  task: Part;
  within: Part;
  bar: Part;
  code: Part;
}

/** What the lab within says of itself is not said of the levels. */
const stop = (event: Event): void => event.stopPropagation();

function verdict({ grade, refusal, judging, rest }: Standing, isWrong: boolean, par: number, story: Story, words: LevelsText): string {
  if (judging) return judging;
  if (!grade) return words.notTried;
  if (grade.passed) return [words.passed, words.used(grade.used, par), story.done].join(' ');
  if (grade.outside) return refusal;
  if (isWrong) return `${words.wrongWay} ${story.wrong[grade.distractor ?? ''] ?? ''}`;
  const goals = words.goalsMet(grade.goals.filter((met) => met).length, grade.goals.length);
  return rest ? `${goals} · ${rest.said}` : goals;
}

export abstract class LevelsElement<Level extends { par: number }> extends LitElement {
  @property({ attribute: false }) text!: Text;
  @property({ attribute: false }) language!: Language;
  /** The level's name; the first one that is not solved when it is none. */
  @property({ attribute: false }) level = '';
  /** The level that the page's address names, which goes before. */
  @property({ attribute: false }) start = { link: '' };
  /** Codes that the page around has kept, one a line. */
  @property({ attribute: false }) solved = '';
  /** The learner's ID under a course platform. Learners may share a browser, so its stored progress is then not used. */
  @property({ attribute: false }) learner: string | undefined;
  @property({ attribute: false }) compact = false;
  @property({ attribute: false }) predicting = false;

  /** Counts the labs that were begun: each level, and each new try, has its own. */
  @state() protected machine = 0;
  @state() private present: Named<Level> | undefined;
  @state() private failed = false;
  @state() private hints = 0;
  @state() private isFolded = true;
  @state() private list = '';
  @state() private rows: Row[] | undefined;
  @state() private copied: Copied;

  #levels: Levels<Level> | undefined;
  #progress: Progress | undefined;
  // These events do not bubble: they are heard on their way to the lab within.
  readonly #failed = { capture: true, handleEvent: ({ detail }: CustomEvent<Fault>) => tell.failed(this, detail.error) };
  readonly #crashed = { capture: true, handleEvent: ({ detail }: CustomEvent<Fault>) => this.startOver(detail) };

  /** Loads what grades them. */
  protected abstract load(): Promise<Levels<Level>>;

  /** A level, or a new try of it, begins. */
  protected abstract begin(chosen: Named<Level>): void;

  protected abstract standing(chosen: Named<Level>): Standing;

  /** What is done in the level. */
  protected abstract within(chosen: Named<Level>): TemplateResult;

  /** Task and verdict stand beside what is done, so that a level is one view. */
  protected arrange({ list, task, within, bar, code }: Parts): TemplateResult {
    return html`<div class="frame"><div class="asked">${task} ${bar} ${code}</div><div class="played">${within}</div></div> ${list}`;
  }

  override focus(): void {
    this.renderRoot.querySelector<HTMLElement>('.task h2')?.focus();
  }

  override connectedCallback(): void {
    super.connectedCallback();
    if (!this.#levels) void this.#load();
    addEventListener('storage', this.#syncProgress);
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    removeEventListener('storage', this.#syncProgress);
  }

  readonly #syncProgress = async (event: StorageEvent): Promise<void> => {
    if (!(await this.#progress?.sync(event))) return;
    this.requestUpdate();
    this.#report();
  };

  async #load(): Promise<void> {
    try {
      const levels = await this.load();
      this.#levels = levels;
      const progress = await Progress.read(this.learner === undefined ? levels.place : undefined, (list) => levels.roster(list));
      await progress.take(this.solved);
      this.#progress = progress;
      this.#choose(this.start.link || this.level);
      await this.updateComplete;
      tell.ready(this);
      this.#report();
    } catch (error) {
      this.failed = true;
      tell.failed(this, error);
    }
  }

  protected override willUpdate(changed: PropertyValues<this>): void {
    if (!this.present) return;
    const { name } = this.present;
    const wanted = changed.has('start') ? this.start.link : changed.has('level') ? this.level : name;
    if (wanted !== name) this.#choose(wanted);
    if (changed.has('solved')) void this.#take();
  }

  async #take(): Promise<void> {
    await this.#progress?.take(this.solved);
    this.requestUpdate();
    this.#report();
  }

  /** Tells those around how much is solved, and by which codes. */
  #report(): void {
    const codes = [...(this.#progress?.solved.values() ?? [])];
    const detail = { solved: codes.length, total: this.#levels?.all.length ?? 0, codes };
    this.dispatchEvent(new CustomEvent('dlq-lab-progress', { detail, bubbles: true, composed: true }));
  }

  /** Begins a level; the first one that is open when there is none of this name. */
  #choose(wanted: string): void {
    const all = this.#levels?.all ?? [];
    const open = all.find(({ name }) => !this.#progress?.solved.has(name)) ?? all[0];
    const named = all.find(({ name }) => name === wanted);
    const chosen = named ?? open;
    if (!chosen) return;
    if (wanted && !named) tell.refused(this, 'unknown_level', wanted);
    this.hints = 0;
    this.again(chosen);
    tell.link(this, chosen.name);
  }

  /** Begins a level anew. */
  protected again(chosen: Named<Level>): void {
    this.machine += 1;
    this.copied = undefined;
    this.present = chosen;
    this.begin(chosen);
    this.requestUpdate();
  }

  /** A machine that crashed is replaced by one at the level's start. */
  protected startOver({ error, link }: Fault): void {
    if (this.present) this.again(this.present);
    tell.crashed(this, { error, link });
  }

  /** A level is solved. */
  protected pass(level: string, code: string): void {
    this.#progress?.add(level, code);
    this.dispatchEvent(new CustomEvent('dlq-lab-level-passed', { detail: { level, code }, bubbles: true, composed: true }));
    this.#report();
  }

  #go(name: string): void {
    this.#choose(name);
    void this.updateComplete.then(() => this.focus());
  }

  #copy(field: HTMLInputElement): void {
    field.select();
    void copy(field.value).then((copied) => {
      this.copied = copied;
    });
  }

  protected override render(): TemplateResult {
    const { present, text, language } = this;
    const levels = this.#levels;
    const story = levels?.stories[language][present?.name ?? ''];
    if (this.failed) return html``;
    if (!levels || !present || !story) return html`<p class="card" role="status" aria-busy="true">${text.chrome.loading}</p>`;
    const words = levelsTexts[language];
    const names = levels.all.map(({ name }) => name);
    const titled = (name: string) => {
      const named = levels.stories[language][name];
      return named ? words.level(names.indexOf(name) + 1, named.title) : name;
    };
    const standing = this.standing(present);
    const { grade } = standing;
    const { par } = present.level;
    const isWrong = Boolean(grade?.outside || (grade?.distractor && !standing.isUntried));
    const task = {
      title: titled(present.name),
      story,
      goals: standing.goals.map((words, at) => ({ words, met: grade?.goals[at] ?? false })),
      used: words.used(grade?.used ?? 0, par),
      isFolded: this.isFolded,
    };
    const kind = grade?.passed ? 'passed' : isWrong ? 'wrong' : '';
    const said = verdict(standing, isWrong, par, story, words);
    const trying = { hint: () => (this.hints += 1), again: () => this.again(present), fold: () => (this.isFolded = !this.isFolded) };
    const next = names[names.indexOf(present.name) + 1];
    return html`<div
      class="lab"
      @dlq-lab-link=${stop}
      @dlq-lab-ready=${stop}
      @dlq-lab-failed=${this.#failed}
      @dlq-lab-crashed=${this.#crashed}
    >
      ${this.arrange({
        list: this.compact ? nothing : this.#listed(names, present.name, titled, words),
        task: taskPanel(task, this.hints, trying, words),
        within: this.within(present),
        bar: bar({ kind, said, next: next === undefined ? undefined : () => this.#go(next), rest: standing.rest }, words),
        code: codePanel(grade?.code ?? this.#progress?.solved.get(present.name), this.copied, (field) => this.#copy(field), words),
      })}
      ${this.compact ? nothing : this.#checked(levels, titled, words)}
    </div>`;
  }

  #listed(names: string[], present: string, titled: (name: string) => string, words: LevelsText): TemplateResult {
    const doing = {
      go: (name: string) => this.#go(name),
      forget: () => {
        this.#progress?.forget();
        this.requestUpdate();
        this.#report();
      },
    };
    return listPanel({ names, present, titled }, this.#progress, doing, words);
  }

  #checked(levels: Levels<Level>, titled: (name: string) => string, words: LevelsText): TemplateResult {
    const doing = {
      type: (list: string) => {
        this.list = list;
        this.rows = undefined;
      },
      check: async () => {
        this.rows = await levels.roster(this.list);
      },
    };
    return teacherPanel(this.list, this.rows, doing, titled, words);
  }
}
