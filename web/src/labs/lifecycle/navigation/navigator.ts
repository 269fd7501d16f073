// Which case, challenge or example is open, and what follows it. It loads after the first screen.
//
// The anchor `story` opens the main lab's first case, `story1` to `story8` the case of that gate, and `story9` that of the
// final gates. The other cases are `story-no-effect`, `story-near-expiry` and `story-same-hash`, and the challenges
// `story-refused`, `story-expires-in-flight` and `story-transient`. `story-recap` opens the recap, `story-continue` the
// first unanswered case of the six, `story-free` Free play, and an unknown anchor the first case.
import type { CSSResult } from 'lit';
import { isTourLink } from '../../../core/links.ts';
import type { Challenge } from '../../../core/view.ts';
import { decisionStyles } from '../../../ui/decision/styles.ts';
import { gateNumber } from '../../../ui/picture/gate-number.ts';
import type { LabAction } from '../../../ui/shell/control-bar.ts';
import type { LabShell } from '../../../ui/shell/lab-shell.ts';
import type { MenuEntry } from '../../../ui/shell/picker.ts';
import { layoutOf } from '../../../ui/shell/stop-layout.ts';
import { toolsTexts } from '../../../ui/text/tools.ts';
import type { CaseStep } from '../views/cases/case-step.ts';
import type { PanelContext } from '../context.ts';
import { freePlayStep } from '../views/free-play/view.ts';
import { advisedStep } from '../guide/advice.ts';
import { asksTimeout, optionsIn, withOptions } from '../engine/link-options.ts';
import { entryOf, FIRST_CASE, FREE_PLAY, firstEntry, isCustom, modeEntries } from './menu.ts';
import type { LabRun } from '../run.ts';
import { COURSE, withSteps } from '../scenario/link.ts';
import { stepsToRedrive, trial } from '../scenario/trial.ts';
import situations from '../situations.json';
import { labWords } from '../words.en.ts';
import { Attempt } from '../views/cases/attempt.ts';
import { cases, extraCases, gateOf, mainCases, timeoutCase } from '../views/cases/cases.ts';
import { askToClear, clearDialog } from '../views/cases/clear-dialog.ts';
import { exhibitStyles } from '../views/cases/exhibit.ts';
import { FirstDecision } from '../views/cases/first-decision.ts';
import { type Choice, clearAnswers, isComplete, markOver, RESUME, saveAnchor, saveAnswers, savedAnswers } from '../views/cases/progress.ts';
import { firstCase, gradeOf, recap, recapStyles, score } from '../views/cases/recap.ts';
import { type CasesText, casesTexts } from '../views/cases/words.en.ts';

export const styles: CSSResult[] = [decisionStyles, exhibitStyles, recapStyles];

const RECAP = 'story-recap';

/** The course's example, quarantined, fixed and approved. */
const READY = withSteps(COURSE, 'c~s1-2~f~a');

const challenges = [
  { name: 'refused', anchor: 'story-refused', link: READY },
  { name: 'expires_in_flight', anchor: 'story-expires-in-flight', link: READY },
  { name: 'transient', anchor: 'story-transient', link: COURSE },
] as const satisfies { name: Challenge; anchor: string; link: string }[];

/** Only a link can put a message back into the DLQ. The gate controls reach every other prepared situation. */
const examples = situations.filter(({ name }) => name === 'budget_used');

interface Opened {
  id: string | undefined;
  attempt: Attempt | undefined;
  /** The run's counts of opened links and of results at that time. */
  links: number;
  results: number;
}

export class CaseNavigator {
  readonly firstDecision: FirstDecision;
  readonly #host: LabShell;
  readonly #run: LabRun;
  readonly #answers = savedAnswers();
  readonly #sentBody = trial(undefined, (engine) => engine.run('show').view.record.body.canonical);
  #last: Opened | undefined;
  /** The anchor that *Cases* returns to from another mode; at first, the first unanswered case. */
  lastCase: string = RESUME;
  /** The run that the learner left in Free play. */
  #freeRun = '';
  /** The steps after which the last scenario's message can be redriven, if it ever can. */
  #ready: { home: string; steps: string | undefined } | undefined;

  constructor(host: LabShell, run: LabRun) {
    this.#host = host;
    this.#run = run;
    this.firstDecision = new FirstDecision(host, run);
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

  /** What is on screen but not in the link. */
  get omitted(): string {
    return this.firstDecision.closeCopy ? this.#words.first.notShared : '';
  }

  get caseName(): string | undefined {
    return this.current === FIRST_CASE ? firstCase.name : this.attempt?.case.name;
  }

  entries(): MenuEntry[] {
    const words = this.#words;
    const lab = labWords[this.#host.language];
    const text = toolsTexts[this.#host.language];
    const status = (it: { name: string; correct: Choice }) => (gradeOf(it, this.#answers) === 'correct' ? '✓' : undefined);
    const entry = (it: (typeof cases)[number]) => ({ id: it.anchor, title: words.cases[it.name].title, status: status(it) });
    return [
      { ...firstEntry(lab), status: status(firstCase) },
      ...mainCases.map(entry).map((it, index) => ({ ...it, title: `${lab.menu.number(index + 2)}: ${it.title}` })),
      { id: RECAP, title: words.recap },
      ...modeEntries(this.#run, lab),
      ...examples.map(({ link }) => ({ id: link, title: text.situations.names.budget_used, group: lab.modes.free })),
      ...extraCases.map((it) => ({
        ...entry(it),
        status: `${words.aboutGate(gateNumber[gateOf(it)])} ${status(it) ?? ''}`.trim(),
        group: words.groups.more,
      })),
      ...challenges.map(({ name, anchor }) => ({ id: anchor, title: words.challenges[name].title, group: words.groups.challenges })),
    ];
  }

  /** Opens an entry at its start. An unknown anchor opens case 1. */
  readonly open = (wanted: string): void => {
    const run = this.#run;
    const id = wanted === RESUME ? this.#firstUnanswered() : wanted;
    const decided = cases.find(({ anchor }) => anchor === id);
    const challenge = challenges.find(({ anchor }) => anchor === id);
    if (run.options.isFreePlay) this.#freeRun = run.link;
    if (isTourLink(id) && id !== RECAP && id !== FREE_PLAY) saveAnchor(id);
    else markOver();
    if (isTourLink(id) && id !== FREE_PLAY) this.lastCase = id;
    if (id === FREE_PLAY) {
      this.#playFreely();
      return;
    }
    run.options = { ...run.options, isAgent: false, isFreePlay: examples.some(({ link }) => link === id) };
    if (decided) {
      this.#mark(id, new Attempt(decided, run, (choice) => this.#record(decided.name, choice)));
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
  reset(): void {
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
  }

  #clear({ focusTask }: PanelContext): void {
    this.#answers.clear();
    clearAnswers();
    this.open(FIRST_CASE);
    focusTask();
  }

  readonly #restartScenario = (): void => {
    this.#last = undefined;
    this.#run.reset(this.#run.home);
  };

  #mark(id: string | undefined, attempt?: Attempt): void {
    this.#last = { id, attempt, links: this.#run.opened, results: this.#run.count };
  }

  #firstUnanswered(): string {
    // Another embedded lab may have had a later case alone.
    const hasMissedFirst = !this.#host.layout && !this.#answers.has(firstCase.name) && !isComplete();
    if (this.#answers.size === 0 || hasMissedFirst) return FIRST_CASE;
    return mainCases.find(({ name }) => !this.#answers.has(name))?.anchor ?? RECAP;
  }

  /** Only the first choice in a case is scored. */
  #record(name: string, choice: Choice): void {
    // Another tab may have answered since this one opened.
    for (const [answered, saved] of savedAnswers()) this.#answers.set(answered, saved);
    if (!this.#answers.has(name)) this.#answers.set(name, choice);
    saveAnswers(this.#host, this.#answers, this.#answers.size > cases.length);
  }

  /** Stores that case 1 is finished, if it is. */
  recordFirstCase(): void {
    const { screen } = this.#run;
    if (this.current === FIRST_CASE && screen?.task === 'done' && screen.charged === 1) this.#record(firstCase.name, 'redrive');
  }

  /** The next entry of the same group; after its last, the site's next page. */
  #onward(context: PanelContext): LabAction {
    const { text, hasCases, focusTask } = context;
    const { nextPage } = this.#host;
    const { current } = this;
    const again = {
      name: 'again',
      label: text.actions.again,
      run: isTourLink(this.#run.anchor ?? '') && current !== RECAP ? context.reset : this.#restartScenario,
    };
    const end = nextPage ? { name: 'next-page', label: nextPage.label, run: () => location.assign(nextPage.href) } : again;
    if (!hasCases) return again;
    if (entryOf(this.#run) !== FIRST_CASE) {
      const open = this.#timeout();
      const run = () => {
        if (open) this.#navigate(open);
        focusTask();
      };
      return open ? { name: 'next', label: this.#words.actions.next, run } : end;
    }
    const entries = this.entries();
    const [here, next] = entries.slice(entries.findIndex(({ id }) => id === current));
    if (!next || next.group !== here?.group) return end;
    const run = () => {
      this.recordFirstCase();
      this.visit(next.id);
      focusTask();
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
    return () => this.#mark(this.current, new Attempt(timeoutCase(home, steps, view.policy), run, () => undefined));
  }

  step(context: PanelContext): CaseStep {
    const { screen, run, text } = context;
    const { id, attempt, results } = this.#opened ?? {};
    const words = this.#words;
    const onward = () => this.#onward(context);
    if (attempt) return attempt.step(context, words, onward(), this.#sentBody);
    if (id === RECAP) {
      const result = { code: '', words: score(this.#answers, words), tone: '' } as const;
      const outlook = this.#host.nextPage?.outlook;
      const open = (anchor: string): void => {
        this.visit(anchor);
        context.focusTask();
      };
      const parts = [recap(this.#answers, words, open), clearDialog(words, () => this.#clear(context))];
      return { recap: parts, result, outlook, forward: onward(), actions: [] };
    }
    const challenge = challenges.find(({ anchor }) => anchor === id)?.name;
    if (challenge) {
      const { goal, lesson } = words.challenges[challenge];
      if (screen.solved === challenge) return { task: [words.solved, lesson], forward: onward(), actions: [] };
      const retry = { name: 'again', label: text.actions.again, run: context.reset };
      return { task: [words.challenge, goal], ...(screen.forecasts.length > 0 ? { due: words.solve } : { forward: retry }) };
    }
    if (run.options.isFreePlay) return { ...freePlayStep(context), ...(results === run.count && { task: ['', text.situations.lead] }) };
    return this.firstDecision.step(context, words, advisedStep(context, onward));
  }
}
