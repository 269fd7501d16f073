// The Teach page's card for embedding: choose a lab and a part of it, and copy the HTML.
import { html, LitElement, nothing, type TemplateResult } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import { live } from 'lit/directives/live.js';
import { outline } from '../../../build/outline.ts';
import { RESUME } from '../../labs/lifecycle/cases/progress.ts';
import { type Copied, copy, toldCopied } from '../../ui/clipboard.ts';
import { embedNotes } from '../../ui/embed/notes.ts';
import { type Embed, type EmbedFormat, embedSnippet } from '../../ui/embed/snippet.ts';
import { isDevelopmentServer, snippetFolder } from '../../ui/shell/published.ts';
import type { Language } from '../../ui/text/language.ts';
import { namesIn } from '../lab-names.ts';
import { furtherTopics, path } from '../path.ts';
import { type LabName, order } from '../structure.ts';
import { navigationTexts } from '../text/navigation.ts';
import { overviewTexts } from '../text/overview.ts';

const FORMATS: EmbedFormat[] = ['element', 'frame'];

interface Part extends Pick<Embed, 'level' | 'start'> {
  title: string;
}

/** A lab's exercises, or else its decisions and topics in the course. */
function partsOf(lab: LabName, language: Language): Part[] {
  const exercises = outline[language][lab]?.exercises ?? [];
  if (exercises.length > 0) return exercises.map(({ name, title }) => ({ title, level: name }));
  const places = [...Object.values(path), ...Object.values(furtherTopics)].flat().filter(({ page }) => page === lab);
  return places.flatMap(({ id, entries = [lab === 'lifecycle' ? RESUME : ''] }) => {
    const title = navigationTexts[language].stops[id];
    return entries.map((start, index) => ({ start, title: entries.length > 1 ? `${title} (${index + 1}/${entries.length})` : title }));
  });
}

function select(label: string, options: string[][], current: string, choose: (value: string) => void): TemplateResult {
  return html`<label class="field"><span>${label}</span>
    <select @change=${({ target }: Event) => choose((target as HTMLSelectElement).value)}>
      ${options.map(([value = '', title]) => html`<option value=${value} .selected=${live(value === current)}>${title}</option>`)}
    </select>
  </label>`;
}

@customElement('dlq-embed-card')
export class EmbedCardElement extends LitElement {
  @property({ attribute: false }) language: Language = 'en';
  @property({ attribute: false }) offersEarlierDrills = false;

  @state() private lab: LabName = 'lifecycle';
  /** The index after the last part is the whole lab. */
  @state() private partIndex = 0;
  @state() private format: EmbedFormat = 'element';
  /** Where the teacher publishes their own copy; empty uses this site. */
  @state() private ownFolder = '';
  @state() private lastCopy: { code: string; result: Copied } | undefined;

  /** The page's styles apply. */
  protected override createRenderRoot(): HTMLElement {
    return this;
  }

  #choices(parts: Part[]): TemplateResult {
    const { embed: words, drills } = overviewTexts[this.language];
    const names = { ...namesIn(this.language), incident: drills.earlier.name };
    const labs = order.filter((lab) => lab !== 'incident' || this.offersEarlierDrills).map((lab) => [lab, names[lab]]);
    const titles = Object.entries([...parts.map(({ title }) => title), words.wholeLab]);
    const formats = FORMATS.map((format) => [format, words.kinds[format]]);
    const chooseLab = (lab: string) => {
      this.lab = lab as LabName;
      this.partIndex = 0;
    };
    return html`<div class="buttons">
      ${select(words.lab, labs, this.lab, chooseLab)}
      ${parts.length > 0 ? select(words.part, titles, String(this.partIndex), (index) => (this.partIndex = Number(index))) : nothing}
      ${select(words.kind, formats, this.format, (format) => (this.format = format as EmbedFormat))}
    </div>`;
  }

  protected override render(): TemplateResult {
    const { lab, language, format, ownFolder, lastCopy } = this;
    const words = overviewTexts[language].embed;
    const parts = partsOf(lab, language);
    const part = parts[this.partIndex];
    const siteFolder = snippetFolder() ?? '';
    // A pasted URL may be that of a file in the folder.
    const folder = ownFolder ? ownFolder.replace(/[\w-]+\.(html|js)([?#].*)?$/, '').replace(/[^/]$/, '$&/') : siteFolder;
    const code = embedSnippet(format, { ...part, lab, language, isCompact: part !== undefined }, folder);
    const typeFolder = ({ target }: Event) => (this.ownFolder = (target as HTMLInputElement).value.trim());
    return html`${this.#choices(parts)}
      <label class="field"><span>${words.folder}</span>
        <input type="text" inputmode="url" autocapitalize="off" spellcheck="false" aria-describedby="embed-files" placeholder=${siteFolder} @input=${typeFolder} />
      </label>
      <p class="note" id="embed-files">${isDevelopmentServer ? words.besidePage : html`${words.thisSite}<br />${words.ownFiles}`}</p>
      <label class="field"><span>HTML</span><textarea rows="6" readonly .value=${code}></textarea></label>
      <div class="buttons">
        <button @click=${async () => (this.lastCopy = { code, result: await copy(code) })}>${words.copy}</button>
        <span role="status">${toldCopied(lastCopy?.code === code ? lastCopy.result : undefined, words.copied, words.notCopied)}</span>
      </div>
      <div aria-live="polite">${embedNotes(format, lab, folder, language)}</div>`;
  }
}

export function embedCard(language: Language, offersEarlierDrills: boolean): TemplateResult {
  const { title, lead } = overviewTexts[language].embed;
  return html`<section class="site-card" id="embed">
    <h2>${title}</h2>
    <p>${lead}</p>
    <dlq-embed-card .language=${language} .offersEarlierDrills=${offersEarlierDrills}></dlq-embed-card>
  </section>`;
}
