// The Teach page's card on the teacher's own exercises: the editor, its preview and link, and the saved list.
//
// The editor's draft is stored in format version 1, the query string `json=TEXT`.
import { html, LitElement, nothing, type TemplateResult } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import { live } from 'lit/directives/live.js';
import { storageKeys } from '../../core/storage.ts';
import type { CustomExercise, ExerciseError } from '../../exercises/dlq/custom/load.ts';
import { type Copied, copy, toldCopied } from '../../ui/clipboard.ts';
import { hasFailedWrite, keepTexts, keptTexts } from '../../ui/kept-texts.ts';
import { fileButton } from '../../ui/shell/file-button.ts';
import type { Language } from '../../ui/text/language.ts';
import { exerciseAddress, type Site } from './address.ts';
import { reference } from './reference.ts';
import { loader, type SavedExercise, savedExercises } from './saved-exercises.ts';
import { isTemplate, randomName, template } from './template.ts';
import { distinctTitle } from './titles.ts';
import { type AuthoringWords, authoringWords } from './words.en.ts';

const DRAFT_KEY = storageKeys.exerciseDraft;

/** The result of an action. It is shown in whichever language the page has then. */
interface Notice {
  text(language: Language): string;
  isError?: boolean;
}

const failure = (error: unknown): Notice => ({ text: (language) => `${authoringWords[language].failed} ${String(error)}`, isError: true });

const refusal = ({ error }: ExerciseError, prefix = ''): Notice => ({ text: (language) => prefix + error[language], isError: true });

const outcome = (kind: keyof AuthoringWords['outcomes'], exercise: CustomExercise): Notice => ({
  text: (language) => authoringWords[language].outcomes[kind](distinctTitle(exercise, savedExercises.list, language)),
});

/** An ID is `custom-NAME-DIGEST`. */
const nameOf = ({ id }: CustomExercise): string => id.slice(0, id.lastIndexOf('-'));

@customElement('dlq-authoring')
export class AuthoringElement extends LitElement {
  @property({ attribute: false }) site!: Site;

  /** Undefined while the template is unchanged, so that it follows the page's language. */
  @state() private draft = keptTexts(DRAFT_KEY).get('json') ?? undefined;
  @state() private templateName = randomName();
  @state() private isOpen = this.draft !== undefined;
  @state() private notices: Notice[] = [];
  // These three belong to the current draft, and an edit clears them.
  @state() private previewed: string | undefined;
  @state() private address: string | undefined;
  @state() private copied: Copied;

  @state() private pastedLink = '';
  @state() private listNotices: Notice[] = [];

  constructor() {
    super();
    savedExercises.watch(() => this.requestUpdate());
  }

  /** The page's style sheet applies. */
  protected override createRenderRoot(): HTMLElement {
    return this;
  }

  get #words(): AuthoringWords {
    return authoringWords[this.site.language];
  }

  get #source(): string {
    return this.draft ?? template(this.templateName, this.site.language);
  }

  #setDraft(draft: string | undefined, notices: Notice[] = []): void {
    keepTexts(DRAFT_KEY, { json: draft === undefined ? [] : [draft] });
    this.draft = draft;
    this.notices = notices;
    this.previewed = undefined;
    this.address = undefined;
    this.copied = undefined;
  }

  #mayReplaceDraft(): boolean {
    const { draft } = this;
    return !draft?.trim() || savedExercises.list.some(({ source }) => source === draft) || confirm(this.#words.replaceDraft);
  }

  #reset(): void {
    if (!this.#mayReplaceDraft()) return;
    this.templateName = randomName();
    this.#setDraft(undefined);
  }

  async #edit({ source }: SavedExercise): Promise<void> {
    if (!this.#mayReplaceDraft()) return;
    this.#setDraft(source);
    this.isOpen = true;
    await this.updateComplete;
    this.querySelector('textarea')?.focus();
    await this.#check(() => {});
  }

  /** Runs `use` if the draft is valid and has not changed meanwhile. */
  async #check(use: (source: string, exercise: CustomExercise) => void | Promise<void>): Promise<void> {
    const source = this.#source;
    this.notices = [];
    try {
      const loaded = await (await loader()).loadCustomExercise(source);
      if (source !== this.#source) return;
      if ('exercise' in loaded) return await use(source, loaded.exercise);
      this.notices = [refusal(loaded)];
      if (loaded.position) this.#moveCaret(loaded.position);
    } catch (error) {
      this.notices = [failure(error)];
    }
  }

  /** The field has no line numbers. */
  #moveCaret([line = 1, column = 1]: number[]): void {
    const field = this.querySelector('textarea');
    const start = this.#source.split('\n', line - 1).reduce((offset, text) => offset + text.length + 1, column - 1);
    field?.setSelectionRange(start, start + 1);
    field?.focus();
  }

  readonly #preview = async (source: string): Promise<void> => {
    this.previewed = source;
    await this.updateComplete;
    const heading = this.querySelector<HTMLElement>('.preview h3');
    heading?.focus();
    heading?.scrollIntoView();
  };

  readonly #create = async (source: string, exercise: CustomExercise): Promise<void> => {
    const address = await exerciseAddress(source, this.site);
    const same = savedExercises.find(exercise);
    // A teacher who only tries the button must not raise their class's maximum.
    if (!same && isTemplate(source)) {
      this.address = source === this.#source ? address : undefined;
      this.notices = [{ text: (language) => authoringWords[language].unedited }];
      return;
    }
    const isRevision = savedExercises.list.some((saved) => saved.exercise && nameOf(saved.exercise) === nameOf(exercise));
    await savedExercises.save(source, exercise);
    if (source !== this.#source) return;
    this.#setDraft(source);
    this.address = address;
    const earlier = same?.exercise;
    this.notices = [
      earlier ? outcome(same.source === source ? 'known' : 'reworded', earlier) : outcome(isRevision ? 'revised' : 'added', exercise),
    ];
    if (!address) this.notices.push({ text: (language) => authoringWords[language].tooLong, isError: true });
  };

  /** An exercise that is already saved keeps its text, which may be newer. */
  async #import(input: File | string): Promise<Notice> {
    const isFile = input instanceof File;
    try {
      const { loadCustomExercise, loadLinkedExercise } = await loader();
      const loaded = await (isFile
        ? loadCustomExercise(new Uint8Array(await input.arrayBuffer()))
        : loadLinkedExercise(input.replace(/^[^#]*#|\s/g, '')));
      if ('error' in loaded) return refusal(loaded, isFile ? `${input.name}: ` : '');
      const { exercise } = loaded;
      const known = savedExercises.find(exercise)?.exercise;
      if (!known) await savedExercises.save(exercise.source, exercise);
      if (input === this.pastedLink) this.pastedLink = '';
      return outcome(known ? 'known' : 'added', known ?? exercise);
    } catch (error) {
      return failure(error);
    }
  }

  async #add(inputs: (File | string)[]): Promise<void> {
    this.listNotices = [];
    const notices: Notice[] = [];
    for (const input of inputs) notices.push(await this.#import(input));
    this.listNotices = notices;
  }

  #remove(saved: SavedExercise, title: string): void {
    if (!confirm(this.#words.confirmRemove(title))) return;
    this.querySelector<HTMLElement>('.saved h3')?.focus();
    this.listNotices = [];
    // A link on screen must be one that the gradebook can grade.
    this.notices = [];
    this.address = undefined;
    void savedExercises.remove(saved);
  }

  #notices(notices: Notice[]): TemplateResult {
    const texts = (isError: boolean) => notices.filter((it) => Boolean(it.isError) === isError).map(({ text }) => text(this.site.language));
    return html`${texts(true).map((text) => html`<p role="alert">${text}</p>`)}
      <div aria-live="polite">${texts(false).map((text) => html`<p>${text}</p>`)}</div>`;
  }

  #link(address: string, words: AuthoringWords): TemplateResult {
    const copyLink = async () => {
      this.copied = await copy(address);
    };
    return html`<label class="field"><span>${words.link}</span><input type="text" readonly .value=${address} /></label>
      <div class="buttons">
        <button @click=${copyLink}>${words.copy}</button><span role="status">${toldCopied(this.copied, words.copied, words.notCopied)}</span>
      </div>
      ${address.startsWith('file:') ? html`<p role="alert">${words.onDisk}</p>` : nothing}
      <p>${words.containsSolution}</p>`;
  }

  #editor(words: AuthoringWords): TemplateResult {
    const { address, previewed } = this;
    const toggle = ({ target }: Event) => {
      this.isOpen = (target as HTMLDetailsElement).open;
    };
    // An error stays readable while it is being fixed.
    const errors = this.notices.filter(({ isError }) => isError);
    const type = ({ target }: Event) => this.#setDraft((target as HTMLTextAreaElement).value, errors);
    const preview = () => html`<div class="preview">
      <h3 tabindex="-1">${words.previewTitle}</h3>
      <dlq-lab bare .exercise=${previewed} .lang=${this.site.language} .theme=${document.documentElement.style.colorScheme || 'auto'}></dlq-lab>
    </div>`;
    return html`<details ?open=${this.isOpen} @toggle=${toggle}>
      <summary>${words.write}</summary>
      <label class="field"><span>${words.field}</span>
        <textarea rows="24" spellcheck="false" autocapitalize="off" autocomplete="off" .value=${live(this.#source)} @input=${type}></textarea>
      </label>
      <div class="buttons">
        <button @click=${() => this.#check(this.#preview)}>${words.preview}</button>
        <button class="primary" @click=${() => this.#check(this.#create)}>${words.create}</button>
        <button @click=${this.#reset}>${words.reset}</button>
      </div>
      ${this.#notices(this.notices)} ${address ? this.#link(address, words) : nothing} ${previewed ? preview() : nothing}
      ${reference(words.reference)}
    </details>`;
  }

  #item(saved: SavedExercise, words: AuthoringWords): TemplateResult {
    const { language } = this.site;
    const title = saved.exercise ? distinctTitle(saved.exercise, savedExercises.list, language) : saved.key;
    const created = new Date(saved.created).toLocaleString(language, { dateStyle: 'medium', timeStyle: 'short' });
    return html`<li>
      <span><bdi>${title}</bdi><small>${saved.exercise ? html`${created} · <code>${saved.key}</code>` : words.unreadable}</small></span>
      <button aria-label="${words.edit}: ${title}" @click=${() => this.#edit(saved)}>${words.edit}</button>
      <button aria-label="${words.remove}: ${title}" @click=${() => this.#remove(saved, title)}>${words.remove}</button>
    </li>`;
  }

  #saved(words: AuthoringWords): TemplateResult {
    const { list, error } = savedExercises;
    const type = ({ target }: Event) => {
      this.pastedLink = (target as HTMLInputElement).value;
    };
    return html`<div class="saved">
      <h3 tabindex="-1">${words.saved} (${list.length})</h3>
      ${list.length > 0 ? html`<ul>${list.map((saved) => this.#item(saved, words))}</ul>` : nothing}
      <p>${words.savedLead}</p>
      <div class="buttons">
        <input type="text" autocomplete="off" aria-label=${words.addField} placeholder=${words.addField} .value=${live(this.pastedLink)} @input=${type} />
        <button @click=${() => this.#add([this.pastedLink])}>${words.add}</button>
        ${fileButton(words.open, true, (files) => this.#add(files))}
      </div>
      ${this.#notices(error ? [failure(error)] : this.listNotices)}
    </div>`;
  }

  protected override render(): TemplateResult {
    const words = this.#words;
    const isUnsaved = savedExercises.isUnsaved || hasFailedWrite(DRAFT_KEY);
    return html`<h2>${words.title}</h2>
      <p>${words.lead}</p>
      ${this.#editor(words)} ${this.#saved(words)} ${isUnsaved ? html`<p class="storage-warning" role="alert">${words.unsaved}</p>` : nothing}`;
  }
}
