// The debrief of a closed incident: the verdict, its lesson, the harm, what went wrong, and the comparison.
import { html, LitElement, nothing, type PropertyValues, type TemplateResult } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import { keyed } from 'lit/directives/keyed.js';
import type { Debrief, DrillView, Screen } from '../../../core/types/drill.ts';
import { base } from '../../../ui/base.ts';
import { type Copied, copy, toldCopied } from '../../../ui/clipboard.ts';
import { controlStyles } from '../../../ui/controls.ts';
import { dockOutlet } from '../../../ui/dock.ts';
import { download } from '../../../ui/download.ts';
import { fold, foldStyles } from '../../../ui/fold.ts';
import { HandIn, handInStyles } from '../../../ui/hand-in.ts';
import { icon } from '../../../ui/icon.ts';
import { keepInView } from '../../../ui/stop-layout.ts';
import { withoutJoiners } from '../../../ui/text/joiners.ts';
import type { Language } from '../../../ui/text/language.ts';
import { levelsTexts } from '../../../ui/text/levels.ts';
import { variantName } from '../address.ts';
import type { DrillRun } from '../client.ts';
import { handoffTexts } from '../handoff/words.en.ts';
import { triageHandoff } from '../handoff.ts';
import { comparisonPanel } from './comparison.ts';
import { harmExample } from './example.ts';
import { findingsPanel } from './findings.ts';
import type { Way } from './lessons.ts';
import { extraLookups } from './lookups.ts';
import { incidentNote } from './note.ts';
import { describeRemarks } from './remarks.ts';
import { debriefStyles } from './styles.ts';
import { takeaway } from './takeaway.ts';
import { truthPanel } from './truth.ts';
import { type Criterion, criteriaOf, headline } from './verdict.ts';
import { type DebriefText, debriefTexts } from './words.en.ts';

const criterionIcons = { met: 'M4 12.5l5 5L20 7', notMet: 'M6 6l12 12M18 6L6 18' };

function criterion({ isMet, name, counts }: Criterion, words: DebriefText): TemplateResult {
  const status = isMet ? 'met' : 'notMet';
  return html`<li class=${status}>
    ${icon(criterionIcons[status])}
    <div><span class="unseen">${words.criteria[status]}</span> <b>${isMet ? name : counts}</b></div>
  </li>`;
}

function conduct(screen: Screen, { unfixed_segment }: Debrief, words: DebriefText): TemplateResult | typeof nothing {
  const items = describeRemarks(screen, words);
  if (items.length === 0 && !unfixed_segment) return nothing;
  return html`<div class="conduct">
    <h3>${words.conduct.title}</h3>
    <ul>
      ${items.map(([what, instead]) => html`<li><b>${what}</b><br />${instead}</li>`)}
      ${unfixed_segment ? html`<li>${words.conduct.unfixed(unfixed_segment)}</li>` : nothing}
    </ul>
  </div>`;
}

/** Its children are the channel and, after a failure, the final diagram. */
@customElement('dlq-incident-debrief')
export class IncidentDebriefElement extends LitElement {
  static override styles = [base, controlStyles, foldStyles, handInStyles, debriefStyles];

  @property({ attribute: false }) view!: DrillView;
  @property({ attribute: false }) language!: Language;
  @property({ attribute: false }) run!: DrillRun;
  @property({ attribute: false }) way: Way;
  /** The completion codes of every drill that was passed. */
  @property({ attribute: false }) codes: string[] = [];
  @property({ attribute: false }) isOnPlatform = false;
  /** The story column shows the takeaway. */
  @property({ attribute: false }) hasColumn = false;
  /** The dock directly follows the criteria. */
  @property({ attribute: false }) isEmbedded = false;
  /** Folds the analysis. */
  @property({ attribute: false }) compact = false;
  /** Shows only the failed criteria and their findings, and folds the rest of the analysis. */
  @property({ attribute: false }) isNarrow = false;

  @state() private noteCopied: Copied;

  readonly #handIn = new HandIn(this);

  get #words(): DebriefText {
    return debriefTexts[this.language];
  }

  /** Focuses the headline, so that a screen reader announces the result. */
  override focus(options?: FocusOptions): void {
    void this.updateComplete.then(() => this.renderRoot.querySelector('h2')?.focus(options));
  }

  protected override willUpdate(changed: PropertyValues<this>): void {
    if (changed.has('run')) this.noteCopied = undefined;
  }

  readonly #open = (link: string): void => {
    this.dispatchEvent(new CustomEvent('incident-open', { detail: { link }, bubbles: true, composed: true }));
  };

  #verdict(debrief: Debrief): TemplateResult {
    const words = this.#words;
    const { screen, code } = this.view;
    const { is_passed } = debrief;
    const lookups = extraLookups(screen, words);
    const criteria = criteriaOf(screen, debrief, words).filter(({ isMet }) => is_passed || !isMet || !this.isNarrow);
    const result = html`<h2 tabindex="-1" ${keepInView()}>${words.title(headline(screen, debrief, words))}</h2>
      <p><b class="badge">${is_passed ? words.passed : words.notPassed}</b> ${words.summary(variantName(screen), screen.elapsed)}</p>
      <ul class="criteria" aria-label=${words.criteria.title} ${keepInView()}>${criteria.map((it) => criterion(it, words))}</ul>`;
    const lessons = html`${conduct(screen, debrief, words)}
      ${lookups ? html`<p class="lookups">${lookups}</p>` : nothing}
      ${this.hasColumn ? nothing : takeaway(screen, words, 'verdict')}
      ${is_passed && !code ? html`<p class="no-code">${words.noCode[screen.is_practice ? 'practice' : 'tooLong']}</p>` : nothing}
      <div class="buttons">
        <button @click=${() => this.dispatchEvent(new CustomEvent('incident-new-variant'))}>${words.newVariant}</button>
      </div>
      ${this.#handIn.render({ code: code ?? undefined, note: words.codeNote(variantName(screen)), codes: this.codes, isOnPlatform: this.isOnPlatform, language: this.language }, levelsTexts[this.language])}`;
    const card = (content: unknown) => html`<section class="card verdict ${is_passed ? 'passed' : ''}">${content}</section>`;
    return this.isEmbedded ? html`${card(result)}${dockOutlet}<section class="card">${lessons}</section>` : card([result, lessons]);
  }

  #note(debrief: Debrief): TemplateResult {
    const words = this.#words.note;
    const { screen } = this.view;
    const note = withoutJoiners(incidentNote(screen, debrief, this.language));
    const copyNote = async () => {
      this.noteCopied = await copy(note);
    };
    return html`<p class="note">${words.lead}</p>
      <div class="buttons">
        <button @click=${copyNote}>${words.copy}</button>
        <button @click=${() => download(`incident-${variantName(screen)}.md`, 'text/markdown', note)}>${words.download}</button>
        <span role="status">${toldCopied(this.noteCopied, levelsTexts[this.language].copied, words.notCopied)}</span>
      </div>
      <pre>${note}</pre>`;
  }

  protected override render(): unknown {
    const { view, language, way, run } = this;
    const { screen } = view;
    const { debrief } = screen;
    if (!debrief) return nothing;
    const words = this.#words;
    const findings = findingsPanel(debrief, { screen, language, way, open: this.#open });
    const [first, later] = this.isNarrow && !this.compact && !debrief.is_passed ? [findings, nothing] : [nothing, findings];
    const analysis = html`<div class="outcome"><div class="card"><slot></slot></div>${debrief.example ? harmExample(debrief.example, language) : nothing}</div>
      ${later}
      ${comparisonPanel(debrief, language)}
      <section class="card appendix">
        ${fold(words.truth.title, truthPanel(screen, debrief, language))}
        ${fold(words.note.title, this.#note(debrief))}
        ${fold(handoffTexts[language].title, triageHandoff(run, language))}
      </section>`;
    const content = html`<div class="debrief">
      ${this.#verdict(debrief)} ${first} ${this.compact || this.isNarrow ? fold(words.analysis, html`<div class="debrief">${analysis}</div>`) : analysis}
    </div>`;
    // Another run starts with its own sections expanded.
    return keyed(run, content);
  }
}
