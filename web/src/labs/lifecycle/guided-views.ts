// The views that load after the first screen: the later screens of the cases, and Free play. An exercise or a replay never loads them.
import type { CSSResult } from 'lit';
import { decisionStyles } from '../../ui/decision/styles.ts';
import type { LabShell } from '../../ui/shell/lab-shell.ts';
import type { LoadedContext } from './context.ts';
import { adviceOf } from './guide/advice.ts';
import { entryOf, FIRST_CASE } from './navigation/menu.ts';
import { Navigator } from './navigation/navigator.ts';
import type { Commands } from './parts/controls/commands.ts';
import { type Guidance, startAgain } from './parts/guided-parts.ts';
import type { GuidedParts } from './parts/parts.ts';
import type { LabRun } from './run.ts';
import { ScenarioForm } from './scenario/form.ts';
import { formStyles } from './scenario/styles.ts';
import { exhibitStyles } from './views/cases/exhibit.ts';
import { FirstDecision } from './views/cases/first-decision.ts';
import { recapStyles } from './views/cases/recap.ts';
import { caseScreen } from './views/cases/screens.ts';
import { casesTexts } from './views/cases/words.en.ts';
import { detourView, freePlayView } from './views/free-play/view.ts';

export const styles: CSSResult[] = [formStyles, decisionStyles, exhibitStyles, recapStyles];

/** Gives each of those views what it uses. */
export class GuidedViews {
  readonly navigator: Navigator;
  readonly form: ScenarioForm;
  readonly #firstDecision: FirstDecision;
  readonly #lab: LabShell;

  constructor(lab: LabShell, run: LabRun) {
    this.#lab = lab;
    this.navigator = new Navigator(lab, run);
    this.form = new ScenarioForm(lab);
    this.#firstDecision = new FirstDecision(lab, run);
  }

  /** What is on screen but not in the link. */
  get omitted(): string {
    return this.#firstDecision.closeCopy ? casesTexts[this.#lab.language].first.notShared : '';
  }

  onCaseResult({ last }: LabRun): void {
    this.#firstDecision.onResult();
    // Opening somebody's link to a finished run finishes nothing.
    if (typeof last === 'object' && 'moved' in last) this.navigator.recordFirstCase();
  }

  cases(context: LoadedContext): GuidedParts {
    const { navigator, form } = this;
    const { language, nextPage, share } = this.#lab;
    return caseScreen(context, { navigator, form, nextPage, share, firstDecision: this.#firstDecision, words: casesTexts[language] });
  }

  /** `form` is undefined where the learner stays in the author's scenario. */
  freePlay(context: LoadedContext, form: ScenarioForm | undefined): GuidedParts {
    const { isAtExample, reset } = this.navigator;
    const introduction = isAtExample ? ['', context.text.situations.lead] : undefined;
    return freePlayView(context, { introduction, form, reset, share: this.#lab.share });
  }

  detour(context: LoadedContext): GuidedParts {
    return detourView(context, { reset: this.navigator.reset, share: this.#lab.share }, () => {
      this.navigator.visit(entryOf(context.run) ?? FIRST_CASE);
      context.focus.onTask();
    });
  }

  singleRunAdvice(context: LoadedContext, commands: Commands): Guidance {
    return adviceOf(context, commands, () => startAgain(context, commands));
  }
}
