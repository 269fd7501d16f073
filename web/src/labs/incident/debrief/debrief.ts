// The full debrief of a closed incident: the criteria, what went wrong, the comparison and the note.
import { html, LitElement, nothing, type TemplateResult } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import type { Debrief, Screen } from '../../../core/types/incident.ts';
import { base } from '../../../ui/base.ts';
import { type Copied, copy, toldCopied } from '../../../ui/clipboard.ts';
import { controlStyles } from '../../../ui/controls.ts';
import { download } from '../../../ui/download.ts';
import { fold, foldStyles } from '../../../ui/fold.ts';
import { icon } from '../../../ui/shell/icon.ts';
import { withoutJoiners } from '../../../ui/text/joiners.ts';
import type { Language } from '../../../ui/text/language.ts';
import { levelsTexts } from '../../../ui/text/levels.ts';
import { variantName } from '../address.ts';
import { allPosts, postStyles } from '../channel/channel.ts';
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
import { truthPanel } from './truth.ts';
import { type Criterion, criteriaOf } from './verdict.ts';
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
  return html`<div class="card conduct">
    <h3>${words.conduct.title}</h3>
    <ul>
      ${items.map(([what, instead]) => html`<li><b>${what}</b><br />${instead}</li>`)}
      ${unfixed_segment ? html`<li>${words.conduct.unfixed(unfixed_segment)}</li>` : nothing}
    </ul>
  </div>`;
}

@customElement('dlq-incident-debrief')
export class IncidentDebriefElement extends LitElement {
  static override styles = [base, controlStyles, foldStyles, postStyles, debriefStyles];

  @property({ attribute: false }) screen!: Screen;
  @property({ attribute: false }) language!: Language;
  @property({ attribute: false }) run!: DrillRun;
  @property({ attribute: false }) way: Way;
  @property({ attribute: false }) selfStudy = false;

  @state() private noteCopied: Copied;

  get #words(): DebriefText {
    return debriefTexts[this.language];
  }

  readonly #open = (link: string): void => {
    this.dispatchEvent(new CustomEvent('incident-open', { detail: { link }, bubbles: true, composed: true }));
  };

  #note(debrief: Debrief): TemplateResult {
    const words = this.#words.note;
    const { screen } = this;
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
    const { screen, language, way, run, selfStudy } = this;
    const { debrief } = screen;
    if (!debrief) return nothing;
    const words = this.#words;
    const lookups = extraLookups(screen, words);
    return html`<div class="debrief">
      <section class="card">
        <h3>${words.analysis}</h3>
        <p class="note">${words.summary(variantName(screen), screen.elapsed)}</p>
        <ul class="criteria" aria-label=${words.criteria.title}>${criteriaOf(screen, debrief, words).map((it) => criterion(it, words))}</ul>
        ${lookups ? html`<p class="lookups">${lookups}</p>` : nothing}
      </section>
      ${findingsPanel(debrief, { screen, language, way, selfStudy, open: this.#open })}${conduct(screen, debrief, words)}
      ${debrief.example ? harmExample(debrief.example, language) : nothing}${comparisonPanel(debrief, language)}
      <section class="card appendix">
        ${fold(words.truth.title, [truthPanel(screen, debrief, language), allPosts(screen, language)])}
        ${fold(words.note.title, this.#note(debrief))}
        ${fold(handoffTexts[language].title, triageHandoff(run, language))}
      </section>
    </div>`;
  }
}
