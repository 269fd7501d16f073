// The frame of every exercise set: the current exercise, its goals and feedback, hints, progress and completion codes.
import { html, nothing, type PropertyValues, type TemplateResult } from 'lit';
import { property, state } from 'lit/decorators.js';
import type { Named } from '../../core/level-files.ts';
import type { Grade, GradeView, Row } from '../../core/types/exercises.ts';
import { type Fault, tell } from '../lab.ts';
import { withCast, withoutMarks } from '../picture/cast.ts';
import { type Control, type Controls, icons, type LabAction } from '../shell/control-bar.ts';
import { composedDock, type Dock, DockSlot, slottedDock } from '../shell/dock.ts';
import { labHeading } from '../shell/heading.ts';
import { LabShell } from '../shell/lab-shell.ts';
import { isPinned, type Menu } from '../shell/picker.ts';
import type { Language } from '../text/language.ts';
import { type LevelsText, levelsTexts, type Story } from '../text/levels.ts';
import { HandIn } from './hand-in.ts';
import { type Feedback, feedbackLine, goalList, HINT_ICON, hintList, isUnsaved, storageNote } from './level.ts';
import { SetProgress } from './set-progress.ts';

/** The levels of a lab. */
export interface Levels<Level> {
  /** Names the place where progress is kept. */
  place: string;
  all: Named<Level>[];
  stories: Record<Language, Record<string, Story>>;
  /** One exercise from the host page. No link opens it, and it belongs to no set. */
  isCustom?: boolean;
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
  /** Grades the learner's answer. Undefined while there is none, and where every step is graded. */
  check?: (() => void) | undefined;
  /** Leads to the menus of a design that was checked as it is. After a failure, it takes the place of Check. */
  revise?: (() => void) | undefined;
  /** What to do now, where the first open goal does not say it. */
  due?: string | undefined;
  /** Whether `due` asks for an input before any button, so that none is highlighted. */
  isInputDue?: boolean | undefined;
  /** Whether the lab's own result would contradict the task or the feedback. */
  hidesResult?: boolean;
  /** Buttons beside the forward button. */
  actions?: LabAction[] | undefined;
  /** Why what was done counts for nothing. */
  refusal: string;
  /** Whether nothing was done yet, so that no way is wrong. */
  isUntried?: boolean;
  /** What is said while it is judged. */
  judging?: string | undefined;
  /** Whether the lab's own Reset returns to the start of the exercise, so that the frame needs none. */
  hasOwnReset?: boolean;
  /** Replaces the story's closing words, where this solution needs others. */
  done?: string | undefined;
  /** Replaces the sentence that compares a solution with the shortest one. */
  score?: string | undefined;
  /** Replaces the dock of the lab inside. The exercise then shows its story and its goals itself. */
  dock?: Dock | undefined;
}

/** What the lab within says of itself is not said of the levels. */
const stop = (event: Event): void => event.stopPropagation();

/** A solved exercise has Undo and Reset instead. */
const WAYS_BACK = ['rewind', 'again'];

/** Starts the key of feedback on a state that a correct solution can pass through. */
const GUIDANCE = 'next:';

function feedback({ grade, refusal, judging, check, isUntried, done }: Standing, story: Story, words: LevelsText): Feedback {
  if (judging) return { tone: '', text: judging };
  if (!grade) return { tone: 'quiet', text: words.notTried };
  if (grade.passed) return { tone: 'good', text: done ?? story.done, lang: story.lang };
  if (grade.outside) return { tone: 'held', text: refusal };
  if (grade.distractor && !isUntried) {
    const text = story.wrong[grade.distractor.replace(GUIDANCE, '')] ?? '';
    return { tone: grade.distractor.startsWith(GUIDANCE) ? '' : 'held', text, lang: story.lang };
  }
  return { tone: check && !isUntried ? '' : 'quiet', text: words.goalsMet(grade.goals.filter((met) => met).length, grade.goals.length) };
}

/** Empty while the feedback says what to do, or there is nothing left. */
function dueOf({ grade, goals, check, due, judging, isUntried }: Standing, words: LevelsText): string {
  if (judging || grade?.passed) return '';
  if (due !== undefined) return due;
  if (check && (!grade || isUntried)) return words.adjust;
  const open = goals.find((_, index) => !grade?.goals[index]);
  return open ? words.due(open) : '';
}

export abstract class LevelsElement<Level extends { par: number }> extends LabShell {
  /** The level's name; the first one that is not solved when it is none. */
  @property({ attribute: false }) level = '';
  /** Codes that the page around has kept, one a line. */
  @property({ attribute: false }) solved = '';
  /** The learner's ID under a course platform. Learners may share a browser, so its stored progress is then not used. */
  @property({ attribute: false }) learner: string | undefined;
  @property({ attribute: false }) predicting = false;

  /** The dock of the lab inside, which becomes part of the exercise's. */
  readonly nestedDock = new DockSlot();

  /** Counts the labs that were begun: each level, and each new try, has its own. */
  @state() protected machine = 0;
  @state() private present: Named<Level> | undefined;
  @state() private hints = 0;
  @state() private isHintNew = false;

  #levels: Levels<Level> | undefined;
  readonly #set = new SetProgress(this);
  readonly #handIn = new HandIn(this);
  /** The action of the dock's button that had the focus when the lab around that dock was replaced. */
  #lostFocus: string | undefined;
  // These events do not bubble: they are heard on their way to the lab within.
  readonly #failed = { capture: true, handleEvent: ({ detail }: CustomEvent<Fault>) => tell.failed(this, detail.error) };
  readonly #crashed = { capture: true, handleEvent: ({ detail }: CustomEvent<Fault>) => this.startOver(detail) };

  /** Loads what grades them. */
  protected abstract load(): Promise<Levels<Level>>;

  /** A level, or a new try of it, begins. */
  protected abstract begin(chosen: Named<Level>): void;

  protected abstract standing(chosen: Named<Level>): Standing;

  /** What is done in the level. `dock` goes after the picture, or into a lab that has a `dockOutlet`. It is empty on the site. */
  protected abstract within(chosen: Named<Level>, dock: unknown): TemplateResult;

  /** What follows the exercise, above its completion code. */
  protected afterwards(_chosen: Named<Level>, _isSolved: boolean): unknown {
    return nothing;
  }

  override focus(options?: FocusOptions): void {
    const heading = this.renderRoot.querySelector<HTMLElement>('.brief h2');
    heading?.setAttribute('tabindex', '-1');
    heading?.focus(options);
  }

  protected async boot(): Promise<void> {
    const levels = await this.load();
    this.#levels = levels;
    await this.#set.load(levels.place, levels.all.length, levels);
    this.#choose(this.start.link || this.level);
  }

  protected override willUpdate(changed: PropertyValues<this>): void {
    if (!this.present) return;
    const { name } = this.present;
    const wanted = changed.has('start') ? this.start.link : changed.has('level') ? this.level : name;
    if (wanted !== name && !this.#levels?.isCustom) this.#choose(wanted);
    // A corrected name may be that of the exercise on screen.
    else if ((changed.has('start') || changed.has('level')) && !this.#levels?.isCustom) this.setLink(name);
    if (changed.has('solved')) void this.#set.takeHostCodes();
  }

  /** Begins an exercise, by default the first unsolved one. An unknown name keeps the current attempt. */
  #choose(wanted: string): void {
    const all = this.#levels?.all ?? [];
    const open = all.find(({ name }) => !this.#set.progress?.solved.has(name)) ?? all[0];
    const named = all.find(({ name }) => name === wanted);
    const chosen = named ?? open;
    if (!chosen) return;
    const isCustom = this.#levels?.isCustom;
    const isUnknown = wanted && !named && !isCustom;
    if (!isUnknown || !this.present) {
      this.hints = 0;
      this.again(chosen);
      this.setLink(isCustom ? '' : chosen.name);
    }
    if (isUnknown) this.rejectExercise(wanted);
  }

  /** Begins a level anew. */
  protected again(chosen: Named<Level>): void {
    this.machine += 1;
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
    this.#set.pass(level, code);
  }

  #isSolved(name: string): boolean {
    return this.#set.progress?.solved.has(name) ?? false;
  }

  protected override menu(): Menu | undefined {
    const levels = this.#levels;
    if (!levels || levels.isCustom) return undefined;
    const entries = levels.all.map(({ name }, index) => ({
      id: name,
      title: levelsTexts[this.language].level(index + 1, levels.stories[this.language][name]?.title ?? name),
      status: this.#isSolved(name) ? '✓' : undefined,
    }));
    return { kind: 'exercise', entries, current: this.present?.name, open: (name) => this.#choose(name) };
  }

  /** Without a next page, the last exercise leads back to a skipped one. A compact set continues too, since it has no picker. */
  #onward(present: Named<Level>): LabAction {
    const entries = isPinned(this) ? [] : (this.menu()?.entries ?? []);
    const index = entries.findIndex(({ id }) => id === present.name);
    const next = entries[index + 1] ?? entries.slice(0, index).find(({ id }) => !this.#isSolved(id));
    const action =
      next && !this.nextPage
        ? { name: 'next-entry', label: this.text.actions.next(next.title), run: () => this.#choose(next.id) }
        : this.onward(() => this.again(present));
    const run = () => {
      action.run();
      void this.updateComplete.then(() => this.focus());
    };
    return { ...action, run };
  }

  readonly #showHint = (): void => {
    this.hints += 1;
    this.isHintNew = true;
    if (!this.layout) void this.updateComplete.then(() => this.renderRoot.querySelector('.hints')?.scrollIntoView({ block: 'nearest' }));
    // After the next press, the picture follows the lab again.
    addEventListener('click', () => (this.isHintNew = false), { capture: true, once: true });
  };

  /** A run that plays has a Skip of its own. */
  protected get isRunPlaying(): boolean {
    return false;
  }

  #help(story: Story, onward: LabAction): NonNullable<Controls['help']> {
    const words = levelsTexts[this.language];
    const count = story.hints.length;
    const hint = { name: 'hint', label: words.hint(Math.min(this.hints + 1, count), count), icon: HINT_ICON, run: this.#showHint };
    const skip = { name: 'skip', label: words.skip, icon: icons.skip, run: onward.run };
    const canSkip = !this.compact && !this.isRunPlaying && onward.name !== 'again';
    return [...(count > 0 ? [hint] : []), ...(canSkip ? [skip] : [])];
  }

  #controls(present: Named<Level>, standing: Standing, story: Story, lab: Controls): Controls {
    const isPassed = standing.grade?.passed && !standing.judging;
    const onward = this.#onward(present);
    const revise = standing.revise && { name: 'revise', label: levelsTexts[this.language].revise, run: standing.revise };
    const check = isPassed
      ? undefined
      : (revise ?? (standing.check && { name: 'check', label: this.text.actions.check, run: standing.check }));
    // Check or Next is the only highlighted button.
    const plain = <Button extends Control>(button: Button): Button =>
      check || isPassed || standing.isInputDue ? { ...button, isPrimary: false } : button;
    const actions = [...(lab.forward ? [{ ...lab.forward, isPrimary: true }] : []), ...(lab.actions ?? []), ...(standing.actions ?? [])];
    const remedy = standing.actions?.find(({ isPrimary }) => isPrimary);
    const controls = {
      forward: isPassed ? onward : check,
      due: lab.due ?? dueOf(standing, levelsTexts[this.language]),
      actions: actions.map((action) => plain(remedy && action !== remedy ? { ...action, isPrimary: false } : action)),
      play: lab.play && plain(lab.play),
      step: lab.step && plain(lab.step),
      help: isPassed ? [] : this.#help(story, onward),
      undo: lab.undo,
      reset: (standing.hasOwnReset ? lab.reset : undefined) ?? { run: () => this.again(present) },
      // A course platform's package has no page that a link could open.
      share: this.learner === undefined && this.menu() ? { run: this.share } : undefined,
    };
    // Nothing follows a teacher's own exercise, so it leads to the hand-in on the site too.
    const hasHandIn = this.#levels?.isCustom ? this.#handIn.isNeeded : this.#handIn.isInDock;
    const all = isPassed && hasHandIn ? this.#handIn.addTo(controls, this.#set.codes, levelsTexts[this.language]) : controls;
    return isPassed ? { ...all, actions: all.actions?.filter((action) => !WAYS_BACK.includes(action?.name ?? '')) ?? [] } : all;
  }

  #goals({ dock, goals, grade }: Standing, story: Story, due?: number): unknown {
    return dock ? nothing : goalList(goals, grade?.goals ?? [], story, levelsTexts[this.language], due);
  }

  /** An author's text is never parsed. */
  readonly #withTerms = (text: string): unknown => (this.#levels?.isCustom ? text : withCast(text));

  /** A bottom panel would drop the story after the first action, so it is in the picture. */
  #brief(standing: Standing, { title, story, lang }: Story): TemplateResult {
    const { layout, compact } = this;
    const setup = standing.dock ? '' : story;
    const description = this.#levels?.isCustom ? setup : withoutMarks(setup);
    const isTitleInBar = layout?.setHeading !== undefined;
    // A new exercise focuses this heading, which comes after the story column.
    return html`<section class="brief" aria-label=${title} aria-description=${(layout?.hasColumn && description) || nothing} lang=${lang ?? nothing}>
      ${labHeading(title, isTitleInBar || !setup ? '' : this.#withTerms(setup), compact ? nothing : this.picker())}
      ${isTitleInBar && setup && !layout.hasColumn ? html`<p>${this.#withTerms(setup)}</p>` : nothing}
    </section>`;
  }

  /** The lab's dock, with the exercise's feedback and controls. */
  #dock(present: Named<Level>, standing: Standing, story: Story, result: Feedback): Dock {
    const lab = standing.dock ?? this.nestedDock.dock;
    if (!this.layout) this.#prepareInPlace(lab);
    const words = levelsTexts[this.language];
    // In the story column, the closing feedback takes the room of the story and the hints.
    const isSolved = result.tone === 'good';
    const setup = isSolved ? nothing : html`<p class="setup" lang=${story.lang ?? nothing}>${this.#withTerms(story.story)}</p>`;
    const hints = this.layout?.hasColumn ? hintList(story, isSolved ? 0 : this.hints, false) : nothing;
    const controls = this.#controls(present, standing, story, lab?.controls ?? {});
    // The column highlights the open goal, instead of repeating it.
    const dueGoal = this.layout?.hasColumn && !standing.dock ? standing.goals.findIndex((goal) => words.due(goal) === controls.due) : -1;
    return {
      ...lab,
      story: standing.dock ? standing.dock.story : [setup, this.#goals(standing, story, dueGoal)],
      result: standing.hidesResult ? undefined : lab?.result,
      count: lab?.count ?? 0,
      text: this.text,
      messages: [lab?.messages, feedbackLine(result, words, this.#withTerms), hints],
      controls: dueGoal < 0 ? controls : { ...controls, due: undefined },
    };
  }

  /** Does what the site's panel does: adopts the lab's styles, and keeps the focus when the button that has it is used up. */
  #prepareInPlace(lab: Dock | undefined): void {
    const root = this.renderRoot as ShadowRoot;
    const sheet = lab?.styles?.styleSheet;
    if (sheet && !root.adoptedStyleSheets.includes(sheet)) root.adoptedStyleSheets.push(sheet);
    const focused = root.activeElement?.closest<HTMLElement>('.dock button');
    if (!focused) return;
    queueMicrotask(() => {
      if (!focused.checkVisibility()) super.focus({ preventScroll: true });
      this.#lostFocus = root.activeElement ? undefined : focused.dataset['action'];
    });
  }

  #onLabReady(event: Event): void {
    stop(event);
    const action = this.#lostFocus;
    this.#lostFocus = undefined;
    if (!action || document.activeElement !== document.body || !document.hasFocus()) return;
    const button = this.renderRoot.querySelector<HTMLElement>(`.dock [data-action="${action}"]`);
    if (button) button.focus({ preventScroll: true });
    else super.focus({ preventScroll: true });
  }

  #codes({ name, level }: Named<Level>, { grade, score }: Standing, total: number): unknown {
    const words = levelsTexts[this.language];
    const { progress } = this.#set;
    // On the course's path, Practice has the codes.
    if (this.nextPage?.isOnPath && !isUnsaved(progress)) return nothing;
    const steps = grade?.passed ? (score ?? words.used(grade.used, Math.min(grade.used, level.par))) : '';
    const own = { codes: this.#set.codes, isOnPlatform: this.learner !== undefined, language: this.language };
    const view = { ...own, code: grade?.code ?? progress?.solved.get(name), note: `${steps} ${words.codeLead}` };
    if (this.compact) return this.#handIn.render(view, words);
    const footer = storageNote(progress, () => this.#set.forget(), words);
    return this.#handIn.render({ ...view, count: words.solvedOf(progress?.solved.size ?? 0, total), footer }, words);
  }

  protected content(): TemplateResult | undefined {
    const { present, language, compact, layout } = this;
    const levels = this.#levels;
    const story = levels?.stories[language][present?.name ?? ''];
    if (!levels || !present || !story) return undefined;
    const words = levelsTexts[language];
    const entries = this.menu()?.entries;
    const standing = this.standing(present);
    const result = feedback(standing, story, words);
    if (result.tone === 'good' && entries?.every(({ id }) => this.#isSolved(id))) result.text += ` ${words.allSolved}`;
    // Without a panel, the hints are below their button.
    const hints = hintList(story, this.hints, this.isHintNew);
    const dock = composedDock(() => this.#dock(present, standing, story, result), this.nestedDock);
    return html`<div class="frame ${compact ? 'compact' : ''}" @dlq-lab-link=${stop} @dlq-lab-ready=${this.#onLabReady} @dlq-lab-failed=${this.#failed} @dlq-lab-crashed=${this.#crashed}>
        ${this.#brief(standing, story)}
        ${isPinned(this) && this.#isSolved(present.name) && result.tone !== 'good' ? html`<p class="note">${words.alreadySolved}</p>` : nothing}
        ${layout?.hasColumn ? nothing : [this.#goals(standing, story), layout && hints]}
        <div class="played">${this.within(present, layout ? nothing : slottedDock([dock, hints]))}</div>
        ${layout ? dock : nothing}
      </div>
      ${this.afterwards(present, result.tone === 'good')} ${this.#codes(present, standing, levels.all.length)}`;
  }
}
