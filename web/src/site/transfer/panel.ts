// The hand-in's fold that exports a learner's codes, and imports them from a link, pasted text or a file.
import { html, nothing, type TemplateResult } from 'lit';
import { track } from '../../core/pending-work.ts';
import { readSource } from '../../core/source-file.ts';
import { copy } from '../../ui/clipboard.ts';
import { download } from '../../ui/download.ts';
import { findEntries } from '../../ui/hand-in-form/client.ts';
import type { SiteContext } from '../context.ts';
import { progressFile, progressFragment, progressVersion } from './format.ts';
import { type TransferText, transferTexts } from './words.en.ts';
import { type ImportResult, mergeWork } from './work.ts';

export interface TransferHost {
  redraw(): void;
  /** Reads the stored progress again, and redraws. */
  refresh(): void;
}

/** A function, so that the message follows a change of language. */
type Message = (words: TransferText) => string;

const describe =
  ({ added, known, rejected, pending, unsaved }: ImportResult): Message =>
  (words) =>
    [unsaved && words.unsaved(unsaved), words.result(added, known, rejected), pending && words.pending(pending), rejected && words.rejected]
      .filter(Boolean)
      .join(' ');

const find = <Found extends HTMLElement>(selector: string) => document.querySelector<Found>(`#codes ${selector}`);

const removeCodesFromAddress = (): void => history.replaceState(history.state, '', location.href.replace(/#.*/s, '#codes'));

export class TransferPanel {
  readonly #host: TransferHost;
  #message: Message | undefined;
  #link: string | undefined;
  /** The entries of an opened progress link, until the learner accepts or declines them. */
  #offered: string[] | undefined;
  #isImporting = false;

  constructor(host: TransferHost) {
    this.#host = host;
  }

  /** Offers the progress link in the address, now and whenever the address changes. */
  watchAddress(): void {
    addEventListener('hashchange', this.#readAddress);
    void track(this.#readAddress());
  }

  readonly #readAddress = async (): Promise<void> => {
    const fragment = location.hash.slice(1);
    const version = progressVersion(fragment);
    const entries = version === 'current' ? await findEntries(fragment).catch(() => undefined) : [];
    if (fragment !== location.hash.slice(1)) return;
    this.#offered = entries?.length ? entries : undefined;
    if (!version || this.#offered) this.#say(undefined);
    else this.#say((words) => (version === 'newer' ? words.newerLink : entries ? words.noCodes : words.failed));
    find('.offer b')?.focus();
  };

  #say(message: Message | undefined): void {
    this.#message = message;
    this.#link = undefined;
    this.#host.redraw();
    if (message) find('[role=status]')?.scrollIntoView({ block: 'nearest' });
  }

  async copyLink(site: SiteContext, entries: string[]): Promise<void> {
    if (entries.length === 0) return this.#say((words) => words.empty);
    const link = `${new URL(site.href('practice'), location.href)}#${progressFragment(entries)}`;
    const isCopied = (await copy(link)) === 'copied';
    const isLocal = location.protocol === 'file:';
    this.#message = (words) => `${isCopied ? words.copiedLink(entries.length) : words.notCopied} ${isLocal ? words.localLink : ''}`;
    this.#link = link;
    this.#host.redraw();
    const field = find<HTMLTextAreaElement>('textarea.link');
    field?.scrollIntoView({ block: 'nearest' });
    if (isCopied) return;
    field?.focus();
    field?.select();
  }

  #download(entries: string[]): void {
    if (entries.length > 0) download('dlq-lab-progress.txt', 'text/plain', progressFile(entries));
    this.#say((words) => (entries.length > 0 ? words.downloaded(entries.length) : words.empty));
  }

  /** Resolves to whether the learner no longer needs the text. */
  async #import(text: string): Promise<boolean> {
    if (this.#isImporting) return false;
    this.#isImporting = true;
    this.#say((words) => words.verifying);
    const result = await findEntries(text)
      .then(mergeWork)
      .catch(() => undefined);
    this.#isImporting = false;
    const hasCodes = result && Object.values(result).some(Boolean);
    this.#say(hasCodes ? describe(result) : (words) => (result ? words.noCodes : words.failed));
    this.#host.refresh();
    return result?.unsaved === 0;
  }

  async #answerOffer(entries: string[] | undefined): Promise<void> {
    this.#offered = undefined;
    removeCodesFromAddress();
    find('h1')?.focus();
    if (!entries) return this.#say((words) => words.declined);
    if (await this.#import(entries.join('\n'))) return;
    // The address no longer has the codes, so they are left where the learner can copy them or try again.
    const field = find<HTMLTextAreaElement>('.transfer textarea');
    if (field) field.value = entries.join('\n');
    find('.transfer')?.setAttribute('open', '');
  }

  readonly #importFile = async ({ target }: Event): Promise<void> => {
    const input = target as HTMLInputElement;
    const [file] = input.files ?? [];
    if (!file) return;
    const read = await readSource(file);
    // Choosing the same file again must fire another change event.
    input.value = '';
    if ('source' in read) await this.#import(read.source);
    else this.#say((words) => words.unreadable);
  };

  /** Asks before it adds the codes of an opened progress link. */
  offer({ language }: SiteContext): TemplateResult | typeof nothing {
    const [entries, words] = [this.#offered, transferTexts[language]];
    if (!entries) return nothing;
    return html`<div class="offer" role="group" aria-labelledby="offer">
      <b id="offer" tabindex="-1">${words.offer(entries.length)}</b>
      <p class="note">${words.offerNote}</p>
      <div class="buttons">
        <button class="primary" @click=${() => this.#answerOffer(entries)}>${words.add}</button>
        <button @click=${() => this.#answerOffer(undefined)}>${words.decline}</button>
      </div>
    </div>`;
  }

  render(site: SiteContext, entries: () => string[]): TemplateResult {
    const words = transferTexts[site.language];
    const importPasted = () => this.#import(find<HTMLTextAreaElement>('.transfer textarea')?.value ?? '');
    return html`<details class="transfer">
        <summary class="text-link">${words.move}</summary>
        <div class="buttons">
          <button @click=${() => this.copyLink(site, entries())}>${words.copyLink}</button>
          <button @click=${() => this.#download(entries())}>${words.download}</button>
        </div>
        <p><b>${words.import}</b><br /><small>${words.importLead}</small></p>
        <label class="field">${words.paste}<textarea rows="2" spellcheck="false" autocomplete="off" autocapitalize="off"></textarea></label>
        <button @click=${importPasted}>${words.add}</button>
        <label class="field">${words.file}<input type="file" @change=${this.#importFile} /></label>
      </details>
      <div role="status">${this.#message?.(words)}</div>
      ${this.#link ? html`<label class="field">${words.link}<textarea class="link" rows="3" readonly .value=${this.#link}></textarea></label>` : nothing}`;
  }
}
