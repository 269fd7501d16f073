// Opens an entry of the picker, and knows which one is open and what follows it.
import { isTourLink } from '../../../core/links.ts';
import type { LabAction } from '../../../ui/shell/control-bar.ts';
import type { LabShell } from '../../../ui/shell/lab-shell.ts';
import type { MenuEntry } from '../../../ui/shell/picker.ts';
import { layoutOf } from '../../../ui/shell/stop-layout.ts';
import type { RunContext } from '../context.ts';
import { asksTimeout, optionsIn, withOptions } from '../engine/link-options.ts';
import type { LabRun } from '../run.ts';
import { COURSE, isCustom } from '../scenario/link.ts';
import { stepsToRedrive, trial } from '../scenario/trial.ts';
import { Answers } from '../views/cases/answers.ts';
import { Attempt } from '../views/cases/attempt.ts';
import { cases, mainCases, timeoutCase } from '../views/cases/cases.ts';
import { askToClear } from '../views/cases/clear-dialog.ts';
import { isComplete, markOver, RESUME, saveAnchor } from '../views/cases/progress.ts';
import { firstCase } from '../views/cases/recap.ts';
import { type CasesText, casesTexts } from '../views/cases/words.en.ts';
import { labWords } from '../words.en.ts';
import { allEntries, challengeAt, isExample, RECAP } from './entries.ts';
import { entryOf, FIRST_CASE, FREE_PLAY } from './menu.ts';

interface Opened {
  id: string | undefined;
  attempt: Attempt | undefined;
  /** The run's counts of opened links and of results at that time. */
  links: number;
  results: number;
}

export class Navigator {
  readonly answers: Answers;
  readonly #host: LabShell;
  readonly #run: LabRun;
  readonly #sentBody = trial(undefined, (engine) => engine.run('show').view.record.body.canonical);
  #last: Opened | undefined;
  /** The anchor that *Cases* returns to from another mode; at first, the first unanswered case. */
  lastCase: string = RESUME;
  /** The run that the learner left in Free play. */
  #freeRun = '';
  /** Caches the steps after which the last scenario's message can be redriven, which take a run of the core to find. */
  #ready: { home: string; steps: string | undefined } | undefined;

  constructor(host: LabShell, run: LabRun) {
    this.#host = host;
    this.#run = run;
    this.answers = new Answers(host);
  }

  /** A link that was opened since has replaced the entry. */
  get #opened(): Opened | undefined {
    return this.#last?.links === this.#run.opened ? this.#last : undefined;
  }

  get #words(): CasesText {
    return casesTexts[this.#host.language];
  }

  get current(): string | undefined {
    const run = this.#run;
    return this.#opened?.id ?? (run.options.isFreePlay && !isCustom(run.home) ? FREE_PLAY : entryOf(run));
  }

  /** The open entry, without its number. */
  get title(): string | undefined {
    const { menu, modes } = labWords[this.#host.language];
    const { current, attempt } = this;
    if (this.#run.options.isFreePlay) return modes.free;
    if (attempt?.case.anchor) return this.#words.cases[attempt.case.name].title;
    return current === FIRST_CASE ? menu.first : this.entries().find(({ id }) => id === current)?.title;
  }

  /** Undefined outside the six cases. */
  get number(): string | undefined {
    const index = [firstCase, ...mainCases].findIndex(({ anchor }) => anchor === this.current);
    return index < 0 ? undefined : labWords[this.#host.language].menu.number(index + 1);
  }

  get attempt(): Attempt | undefined {
    return this.#opened?.attempt;
  }

  /** The example of Free play is open, and nothing has been done to it. */
  get isAtExample(): boolean {
    return isExample(this.#opened?.id) && this.#opened?.results === this.#run.count;
  }

  get caseName(): string | undefined {
    return this.current === FIRST_CASE ? firstCase.name : this.attempt?.case.name;
  }

  entries(): MenuEntry[] {
    return allEntries(this.#run, this.answers.all, this.#host.language);
  }

  /** Opens an entry at its start. An unknown anchor opens case 1. */
  readonly open = (wanted: string): void => {
    const run = this.#run;
    const id = wanted === RESUME ? this.#firstUnanswered() : wanted;
    const decided = cases.find(({ anchor }) => anchor === id);
    const challenge = challengeAt(id);
    if (run.options.isFreePlay) this.#freeRun = run.link;
    if (isTourLink(id) && id !== RECAP && id !== FREE_PLAY) saveAnchor(id);
    else markOver();
    if (isTourLink(id) && id !== FREE_PLAY) this.lastCase = id;
    if (id === FREE_PLAY) {
      this.#playFreely();
      return;
    }
    run.options = { ...run.options, isAgent: false, isFreePlay: isExample(id) };
    if (decided) {
      this.#mark(id, new Attempt(decided, this.#sentBody, run, (choice) => this.answers.record(decided.name, choice)));
    } else if (challenge || id === RECAP) {
      run.present(challenge?.link ?? COURSE, id);
      this.#mark(id);
    } else if (isTourLink(id)) {
      run.present(COURSE, FIRST_CASE);
      // From its first action, the run has the core's links.
      run.anchor = undefined;
      this.#last = undefined;
    } else {
      const { opened } = run;
      run.open(id);
      this.#mark(asksTimeout(id) ? entryOf(run) : id);
      if (asksTimeout(id) && run.opened !== opened) this.#timeout()?.();
    }
  };

  /** Opens an entry that the learner chose. On the site, Back then returns to the current one. */
  readonly visit = (id: string): void => this.#navigate(() => this.open(id));

  #navigate(open: () => void): void {
    const left = this.#address;
    open();
    const opened = this.#address;
    if (left && opened) layoutOf(this.#host)?.onNavigate?.(left, opened);
  }

  /** The core's link of a case that was operated would reopen as case 1. */
  get #address(): string | null {
    const id = this.#opened?.id;
    return id && isTourLink(id) ? id : this.#run.address;
  }

  /** Returns to the run that was left there, or else takes the current one along. */
  #playFreely(): void {
    const run = this.#run;
    this.#last = undefined;
    if (this.#freeRun && !run.options.isFreePlay) {
      run.options = optionsIn(this.#freeRun) ?? run.options;
      run.present(this.#freeRun, undefined);
    }
    run.playFreely();
  }

  /** Returns to the start of the case or challenge. In the recap it offers to clear the answers. */
  readonly reset = (): void => {
    const { id, attempt } = this.#opened ?? {};
    if (attempt) {
      attempt.restart();
    } else if (id === RECAP) {
      askToClear(this.#host.renderRoot);
    } else if (id && isTourLink(id)) {
      this.open(id);
    } else {
      this.#restartScenario();
    }
  };

  readonly #restartScenario = (): void => {
    this.#last = undefined;
    this.#run.reset(this.#run.home);
  };

  #mark(id: string | undefined, attempt?: Attempt): void {
    this.#last = { id, attempt, links: this.#run.opened, results: this.#run.count };
  }

  #firstUnanswered(): string {
    // Another embedded lab may have had a later case alone.
    const hasMissedFirst = !this.#host.layout && !this.answers.all.has(firstCase.name) && !isComplete();
    if (this.answers.all.size === 0 || hasMissedFirst) return FIRST_CASE;
    return mainCases.find(({ name }) => !this.answers.all.has(name))?.anchor ?? RECAP;
  }

  /** Stores that case 1 is finished, if it is. */
  recordFirstCase(): void {
    const { screen } = this.#run;
    if (this.current === FIRST_CASE && screen?.task === 'done' && screen.charged === 1) this.answers.record(firstCase.name, 'redrive');
  }

  /** The next entry of the same group; after its last, the site's next page. */
  onward({ text, focus }: RunContext): LabAction {
    const { nextPage } = this.#host;
    const { current } = this;
    const again = {
      name: 'again',
      label: text.actions.again,
      run: isTourLink(this.#run.anchor ?? '') && current !== RECAP ? this.reset : this.#restartScenario,
    };
    const end = nextPage ? { name: 'next-page', label: nextPage.label, run: () => location.assign(nextPage.href) } : again;
    if (entryOf(this.#run) !== FIRST_CASE) {
      const open = this.#timeout();
      const run = () => {
        if (open) this.#navigate(open);
        focus.onTask();
      };
      return open ? { name: 'next', label: this.#words.actions.next, run } : end;
    }
    const entries = this.entries();
    const [here, next] = entries.slice(entries.findIndex(({ id }) => id === current));
    if (!next || next.group !== here?.group) return end;
    const run = () => {
      this.recordFirstCase();
      this.visit(next.id);
      focus.onTask();
    };
    return { name: 'next', label: next.group || next.id === RECAP ? text.actions.next(next.title) : this.#words.actions.next, run };
  }

  /** An agent's or an author's message has one more case, if it can be redriven at all. Returns what opens it. */
  #timeout(): (() => void) | undefined {
    const run = this.#run;
    const view = run.screen?.view;
    if (this.attempt || !view || view.altered) return undefined;
    const home = withOptions(run.home, run.options);
    if (this.#ready?.home !== home) this.#ready = { home, steps: stepsToRedrive(home) };
    const { steps } = this.#ready;
    if (!steps) return undefined;
    return () => this.#mark(this.current, new Attempt(timeoutCase(home, steps, view.policy), this.#sentBody, run, () => undefined));
  }
}
