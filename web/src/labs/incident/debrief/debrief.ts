// The debrief of a closed incident: the verdict, what went wrong, the truth, and what to do next.
import { html, LitElement, nothing, type PropertyValues, type TemplateResult } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import { keyed } from 'lit/directives/keyed.js';
import type { Debrief, DrillView } from '../../../core/types/incident.ts';
import { base } from '../../../ui/base.ts';
import { type Copied, copy, toldCopied } from '../../../ui/clipboard.ts';
import { controlStyles } from '../../../ui/controls.ts';
import { download } from '../../../ui/download.ts';
import { foldStyles } from '../../../ui/fold.ts';
import { HandIn, handInStyles } from '../../../ui/hand-in.ts';
import { icon } from '../../../ui/icon.ts';
import type { Language } from '../../../ui/text/language.ts';
import { levelsTexts } from '../../../ui/text/levels.ts';
import { variantName } from '../address.ts';
import type { IncidentRun } from '../client.ts';
import { triageHandoff } from '../handoff.ts';
import { comparisonPanel } from './comparison.ts';
import { findingsPanel } from './findings.ts';
import type { Way } from './lessons.ts';
import { followUps, incidentNote } from './note.ts';
import { debriefStyles } from './styles.ts';
import { runbookPanel, truthPanel } from './truth.ts';
import { type Criterion, criteriaOf, headline, isLuckyGuess } from './verdict.ts';
import { type DebriefText, debriefTexts } from './words.en.ts';

const criterionIcons = { met: 'M4 12.5l5 5L20 7', notMet: 'M6 6l12 12M18 6L6 18' };

function criterion({ isMet, name, counts }: Criterion, words: DebriefText): TemplateResult {
  const status = isMet ? 'met' : 'notMet';
  return html`<li class=${status}>
    ${icon(criterionIcons[status])}
    <div><span class="unseen">${words.criteria[status]}</span> <b>${name}</b><p class="note">${counts}</p></div>
  </li>`;
}

@customElement('dlq-incident-debrief')
export class IncidentDebriefElement extends LitElement {
  static override styles = [base, controlStyles, foldStyles, handInStyles, debriefStyles];

  @property({ attribute: false }) view!: DrillView;
  @property({ attribute: false }) language!: Language;
  @property({ attribute: false }) run!: IncidentRun;
  @property({ attribute: false }) way: Way;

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

  readonly #showRunbook = (): void => {
    const heading = this.renderRoot.querySelector<HTMLElement>('.runbook h3');
    heading?.parentElement?.scrollIntoView({ block: 'start' });
    heading?.focus({ preventScroll: true });
  };

  #verdict(debrief: Debrief): TemplateResult {
    const words = this.#words;
    const { screen, code } = this.view;
    const { is_passed } = debrief;
    const remaining = is_passed && followUps(screen, debrief, words).join(' ');
    return html`<section class="card verdict ${is_passed ? 'passed' : ''}">
      <h2 tabindex="-1">${words.title(headline(debrief, words))}</h2>
      <p><b class="badge">${is_passed ? words.passed : words.notPassed}</b> ${words.summary(variantName(screen), screen.elapsed)}</p>
      ${isLuckyGuess(debrief) ? html`<p>${words.headlines.luckyWhy}</p>` : nothing}
      <ul class="criteria" aria-label=${words.criteria.title}>${criteriaOf(screen, debrief, words).map((it) => criterion(it, words))}</ul>
      ${remaining ? html`<p><b>${words.note.followUp}:</b> ${remaining}</p>` : nothing}
      ${is_passed && !code ? html`<p class="no-code">${words.noCode[screen.is_practice ? 'practice' : 'tooLong']}</p>` : nothing}
      <div class="buttons">
        <button @click=${() => this.dispatchEvent(new CustomEvent('incident-new-variant'))}>${words.newVariant}</button>
        ${is_passed ? nothing : html`<button @click=${this.#showRunbook}>${words.routine.show}</button>`}
      </div>
      ${this.#handIn.render({ code: code ?? undefined, note: words.codeNote(variantName(screen)), way: this.way }, levelsTexts[this.language])}
    </section>`;
  }

  #note(debrief: Debrief): TemplateResult {
    const words = this.#words.note;
    const { screen } = this.view;
    const note = incidentNote(screen, debrief, this.language);
    const copyNote = async () => {
      this.noteCopied = await copy(note);
    };
    return html`<section class="card incident-note">
      <h3>${words.title}</h3>
      <p class="note">${words.lead}</p>
      <div class="buttons">
        <button @click=${copyNote}>${words.copy}</button>
        <button @click=${() => download(`incident-${variantName(screen)}.md`, 'text/markdown', note)}>${words.download}</button>
        <span role="status">${toldCopied(this.noteCopied, levelsTexts[this.language].copied, words.notCopied)}</span>
      </div>
      <details class="more" ?open=${this.noteCopied === 'notCopied'}><summary>${words.preview}</summary><pre>${note}</pre></details>
    </section>`;
  }

  protected override render(): unknown {
    const { view, language, way, run } = this;
    const { screen } = view;
    const { debrief } = screen;
    if (!debrief) return nothing;
    const words = this.#words;
    const content = html`<div class="debrief">
      ${this.#verdict(debrief)}
      ${findingsPanel(debrief, { language, way, open: this.#open })}${truthPanel(screen, debrief, words)}
      ${runbookPanel(screen, debrief, words)}
      ${comparisonPanel(debrief, screen.elapsed, language)}
      ${this.#note(debrief)}
      <section class="card">${triageHandoff(run, language)}</section>
    </div>`;
    // Another run starts with its own sections expanded.
    return keyed(run, content);
  }
}
