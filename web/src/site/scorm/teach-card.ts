// The Teach page's card for SCORM: choose an exercise set and a version, and download the package.
import { html, LitElement, type TemplateResult } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import type { Language } from '../../ui/text/language.ts';
import type { SiteContext } from '../context.ts';
import { namesIn } from '../lab-names.ts';
import { releaseDownload } from '../teach/cards.ts';
import { type PackagedSet, packagedSets, packageFile, type ScormVersion, scormVersions } from './sets.ts';
import { scormWords } from './texts.ts';

/** The earlier drills, like the five-part package, are still built for the courses that have them. */
const offeredSets = packagedSets.filter((set) => set !== 'incident');

const valueIn = ({ target }: Event): string => (target as HTMLSelectElement).value;

@customElement('dlq-scorm-download')
export class ScormDownloadElement extends LitElement {
  @property({ attribute: false }) language: Language = 'en';

  @state() private chosenSet: PackagedSet = 'levels';
  @state() private version: ScormVersion = '1.2';

  /** The page's styles apply. */
  protected override createRenderRoot(): HTMLElement {
    return this;
  }

  protected override render(): TemplateResult {
    const { chosenSet, version } = this;
    const { card, selfReportedTitle } = scormWords[this.language];
    const names = namesIn(this.language);
    const title = (set: PackagedSet) => (set === 'code' ? selfReportedTitle(names[set]) : names[set]);
    const notes: Partial<Record<PackagedSet, string>> = card.notes;
    return html`<div class="buttons">
        <label class="field"><span>${card.set}</span>
          <select @change=${(event: Event) => (this.chosenSet = valueIn(event) as PackagedSet)}>
            ${offeredSets.map((set) => html`<option value=${set} ?selected=${set === chosenSet}>${title(set)}</option>`)}
          </select>
        </label>
        <label class="field"><span>${card.version}</span>
          <select @change=${(event: Event) => (this.version = valueIn(event) as ScormVersion)}>
            ${scormVersions.map((it) => html`<option>${it}</option>`)}
          </select>
        </label>
      </div>
      ${releaseDownload(packageFile(version, chosenSet), card.download(version), this.language)}
      <p class="note" aria-live="polite">${notes[chosenSet]}</p>`;
  }
}

export function scormCard({ language }: SiteContext): TemplateResult {
  const { card } = scormWords[language];
  const advice = (name: string, { settings, evidence }: typeof card.moodle) =>
    html`<p><b>${name}:</b> ${settings} <span class="note">${evidence}</span></p>`;
  return html`<section class="site-card" id="scorm">
    <h2>${card.title}</h2>
    <p>${card.lead}</p>
    ${advice('Moodle', card.moodle)} ${advice('Open edX', card.openEdx)}
    <p>${card.oneTab}</p>
    <p>${card.carryOver}</p>
    <dlq-scorm-download .language=${language}></dlq-scorm-download>
  </section>`;
}
