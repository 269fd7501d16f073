// The embed gallery: find a lab for a section of a course, try it, and copy its HTML.
import { html, LitElement, nothing, type TemplateResult } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import { type CodeLanguage, codeLanguages } from '../../../core/code-language.ts';
import { pageFile, pageLab } from '../../../core/manifest.ts';
import { fragment } from '../../../ui/address.ts';
import { type Copied, copy, toldCopied } from '../../../ui/clipboard.ts';
import { checkbox } from '../../../ui/controls.ts';
import { embedWarnings, hostingNotes } from '../../../ui/embed/notes.ts';
import { type Embed, type EmbedFormat, embedSnippet, frameAddress, loaderSnippet } from '../../../ui/embed/snippet.ts';
import { embedTexts } from '../../../ui/embed/words.en.ts';
import { isDevelopmentServer, snippetFolder } from '../../../ui/shell/published.ts';
import { type Language, languages, texts } from '../../../ui/text/language.ts';
import { isExerciseSet } from '../../registry.ts';
import { overviewTexts } from '../../text/overview.ts';
import { teachWords } from '../cards.ts';
import '../link-field.ts';
import { differenceNotes } from './differences.ts';
import { allGroups, chapterGroups, type Entry } from './entries.ts';
import { entryList } from './list.ts';
import './preview.ts';
import { type GalleryText, galleryTexts } from './words.en.ts';

const valueIn = ({ target }: Event): string => (target as HTMLInputElement).value;

const select = (label: string, options: string[][], current: string, choose: (value: string) => void): TemplateResult =>
  html`<select aria-label=${label} @change=${(event: Event) => choose(valueIn(event))}>
    ${options.map(([value, title]) => html`<option value=${value ?? ''} .selected=${value === current}>${title}</option>`)}
  </select>`;

@customElement('dlq-embed-gallery')
export class GalleryElement extends LitElement {
  @property({ attribute: false }) language: Language = 'en';
  @property({ attribute: false }) offersEarlierDrills = false;
  /** The address of the production checklist, which is a page and has no embed. */
  @property({ attribute: false }) checklist = '';

  @state() private entry = chapterGroups[0]?.entries[0] as Entry;
  @state() private query = '';
  /** Of the embedded lab. Until the author chooses one, it is the page's. */
  @state() private labLanguage: Language | undefined;
  @state() private codeLanguage: CodeLanguage = 'javascript';
  @state() private format: EmbedFormat = 'element';
  @state() private collectsHandIns = false;
  /** Where the author publishes their own copy; empty uses this site. */
  @state() private ownFolder = '';
  @state() private showsHosting = false;
  @state() private lastCopy: { code: string; result: Copied } | undefined;

  /** The page's styles apply. */
  protected override createRenderRoot(): HTMLElement {
    return this;
  }

  /** In a narrow window, the entry is below the list. */
  readonly #choose = async (entry: Entry): Promise<void> => {
    this.entry = entry;
    await this.updateComplete;
    const stage = this.querySelector<HTMLElement>('.gallery-stage');
    if (stage?.offsetLeft !== this.querySelector<HTMLElement>('.gallery-list')?.offsetLeft) return;
    stage?.querySelector('h2')?.focus({ preventScroll: true });
    stage?.scrollIntoView();
  };

  async #copy(code: string): Promise<void> {
    this.lastCopy = { code, result: await copy(code) };
    this.showsHosting ||= this.lastCopy.result === 'notCopied';
  }

  #hosting(embed: Embed, folder: string, code: string, words: GalleryText): TemplateResult {
    const { language, format } = this;
    return html`<div class="site-card gallery-hosting" id="hosting" ?hidden=${!this.showsHosting}>
      <label class="field"><span>HTML</span><textarea rows="5" readonly .value=${code}></textarea></label>
      ${hostingNotes(format, embed, language)}
      <dlq-link-field .words=${teachWords[language].link} .label=${words.link} .link=${frameAddress(embed, folder)}></dlq-link-field>
      <label class="field"><span>${words.folder}</span>
        <input type="text" inputmode="url" autocapitalize="off" spellcheck="false" aria-describedby="embed-files" placeholder=${snippetFolder() ?? ''}
          @input=${(event: Event) => (this.ownFolder = valueIn(event).trim())} />
      </label>
      <p class="note" id="embed-files">${isDevelopmentServer ? words.besidePage : html`${words.thisSite}<br />${words.ownFiles}`}
        ${format === 'documentation' ? embedTexts[language].loaderFile : nothing}</p>
      <p class="note">${words.state}</p>
    </div>`;
  }

  /** The step that a documentation site needs once. */
  #loader(folder: string, words: GalleryText): unknown {
    if (this.format !== 'documentation') return nothing;
    const { label, ...copying } = words.loader;
    const fieldWords = { ...teachWords[this.language].link, ...copying };
    return html`<dlq-link-field class="gallery-loader" .words=${fieldWords} .label=${label} .link=${loaderSnippet(folder)}></dlq-link-field>`;
  }

  /** The development server has no `embed.html`. */
  #preview(embed: Embed, title: string, words: GalleryText): TemplateResult {
    if (!isDevelopmentServer)
      return html`<dlq-embed-preview .address=${frameAddress(embed, './')} .label=${words.preview(title)}></dlq-embed-preview>`;
    const page = `./${pageFile(pageLab(this.entry.embed.lab))}?lang=${embed.language}${fragment(embed.level ?? embed.start ?? '')}`;
    return html`<p class="site-card">${words.noPreview} <a class="text-link" href=${page}>${words.open(title)}</a></p>`;
  }

  #stage(words: GalleryText): TemplateResult {
    const { entry, language, format, ownFolder, lastCopy, showsHosting } = this;
    const isElement = format !== 'frame';
    const selfStudy = isElement && !this.collectsHandIns;
    const labLanguage = this.labLanguage ?? language;
    const isCode = entry.embed.lab === 'code';
    const codeLanguage = isCode && this.codeLanguage !== 'javascript' ? this.codeLanguage : undefined;
    const embed = { ...entry.embed, title: entry.title(labLanguage), selfStudy, python: isCode, codeLanguage, language: labLanguage };
    const hasMarks = isExerciseSet(embed.lab) || embed.lab === 'lesson';
    // A pasted URL may be that of a file in the folder.
    const folder = ownFolder ? ownFolder.replace(/[\w-]+\.(html|js)([?#].*)?$/, '').replace(/[^/]$/, '$&/') : (snippetFolder() ?? '');
    const code = embedSnippet(format, embed, folder);
    const title = entry.title(language);
    const minutes = entry.minutes ? overviewTexts[language].minutes(entry.minutes) : '';
    const names = languages.map((it) => [it, texts[it].language]);
    const codeNames = Object.entries(codeLanguages).map(([id, { name }]) => [id, name]);
    return html`<section class="gallery-stage" aria-label=${title}>
      <div class="gallery-bar">
        <hgroup><h2 tabindex="-1">${title}</h2><p>${words.about(minutes, hasMarks && !selfStudy)}</p></hgroup>
        ${select(words.language, names, embed.language, (it) => (this.labLanguage = it as Language))}
        ${isCode ? select(words.codeLanguage, codeNames, this.codeLanguage, (it) => (this.codeLanguage = it as CodeLanguage)) : nothing}
        ${select(words.format, Object.entries(words.formats), format, (it) => (this.format = it as EmbedFormat))}
        ${isElement ? checkbox(words.collect, this.collectsHandIns, (it) => (this.collectsHandIns = it)) : nothing}
        <button class="text-link" aria-expanded=${showsHosting} aria-controls="hosting" @click=${() => (this.showsHosting = !showsHosting)}>${words.hosting}</button>
        <button class="primary" @click=${() => this.#copy(code)}>${words.copy}</button>
      </div>
      <div class="gallery-notes" aria-live="polite">
        ${embedWarnings(embed.lab, folder, language)}
        ${lastCopy?.code === code ? html`<p class="note">${toldCopied(lastCopy.result, words.copied, words.notCopied)}</p>` : nothing}
      </div>
      ${this.#loader(folder, words)} ${differenceNotes(entry.id, language)} ${this.#hosting(embed, folder, code, words)} ${this.#preview(embed, title, words)}
    </section>`;
  }

  protected override render(): TemplateResult {
    const { language, entry, query } = this;
    const words = galleryTexts[language];
    return html`<section class="gallery-list" aria-label=${words.title}>
        <h1 tabindex="-1">${words.title}</h1>
        <input type="search" aria-label=${words.find} placeholder=${words.find} maxlength="200" @input=${(event: Event) => (this.query = valueIn(event).trim())} />
        ${entryList({ groups: allGroups(this.offersEarlierDrills), chosen: entry, query, language, checklist: this.checklist, choose: this.#choose })}
        <a class="text-link" href="#differences">${words.differences}</a>
      </section>
      ${this.#stage(words)}`;
  }
}
