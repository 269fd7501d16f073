// The hand-in's fold that exports a learner's codes and ticks, and imports them from a link, pasted text or a file.
import { html, nothing, type TemplateResult } from 'lit';
import { track } from '../../core/pending-work.ts';
import { readSource } from '../../core/source-file.ts';
import { download } from '../../ui/download.ts';
import type { SiteContext } from '../context.ts';
import { isEmpty, progressFile, progressVersion, type Work } from './format.ts';
import { type CopiedLink, contents, copyProgressLink, describeCopy, linkField, revealLinkField } from './link-copy.ts';
import { mergeTicks } from './ticks.ts';
import { type TransferText, transferTexts } from './words.en.ts';
import { findWork, type ImportResult, verifyEntries } from './work.ts';

export interface TransferHost {
  redraw(): void;
  /** Reads the stored progress again, and redraws. */
  refresh(): void;
}

/** A function, so that the message follows a change of language. */
type Message = (words: TransferText) => string;

const describe = ({ added, known, rejected, pending, unsaved }: ImportResult, words: TransferText): string =>
  [unsaved && words.unsaved(unsaved), words.result(added, known, rejected), pending && words.pending(pending), rejected && words.rejected]
    .filter(Boolean)
    .join(' ');

/** Adds the work in a text to this browser's. It rejects if the core does not load. */
async function importText(text: string): Promise<{ message: Message; isStored: boolean }> {
  const work = await findWork(text);
  if (isEmpty(work)) return { message: (words) => words.noCodes, isStored: true };
  const storeEntries = await verifyEntries(work.entries);
  // Nothing is awaited from here on, so a page that closes has stored all of the work or none of it.
  const result = storeEntries();
  const areTicksStored = mergeTicks(work.ticks);
  const message: Message = (words) =>
    [
      work.entries.length && describe(result, words),
      work.ticks.length && (areTicksStored ? words.ticked(work.ticks.length) : words.ticksUnsaved),
    ]
      .filter(Boolean)
      .join('\n');
  return { message, isStored: areTicksStored && result.unsaved === 0 };
}

const find = <Found extends HTMLElement>(selector: string) => document.querySelector<Found>(`#codes ${selector}`);

const removeCodesFromAddress = (): void => history.replaceState(history.state, '', location.href.replace(/#.*/s, '#codes'));

export class TransferPanel {
  readonly #host: TransferHost;
  #message: Message | undefined;
  #copied: CopiedLink | undefined;
  /** The work in an opened progress link, until the learner accepts or declines it. */
  #offered: Work | undefined;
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
    const work = version === 'known' ? await findWork(fragment).catch(() => undefined) : undefined;
    if (fragment !== location.hash.slice(1)) return;
    this.#offered = work && !isEmpty(work) ? work : undefined;
    if (!version || this.#offered) this.#say(undefined);
    else this.#say((words) => (version === 'newer' ? words.newerLink : work ? words.noCodes : words.failed));
    find('.offer b')?.focus();
  };

  #say(message: Message | undefined): void {
    this.#message = message;
    this.#copied = undefined;
    this.#host.redraw();
    if (message) find('[role=status]')?.scrollIntoView({ block: 'nearest' });
  }

  async copyLink(site: SiteContext, work: Work): Promise<void> {
    if (isEmpty(work)) return this.#say((words) => words.empty);
    const copied = await copyProgressLink(site, work);
    this.#message = (words) => describeCopy(copied, words);
    this.#copied = copied;
    this.#host.redraw();
    revealLinkField(copied);
  }

  #download(work: Work): void {
    if (!isEmpty(work)) download('dlq-lab-progress.txt', 'text/plain', progressFile(work));
    this.#say((words) => (isEmpty(work) ? words.empty : words.downloaded(contents(work, words))));
  }

  /** Resolves to whether the learner no longer needs the text. */
  async #import(text: string): Promise<boolean> {
    if (this.#isImporting) return false;
    this.#isImporting = true;
    this.#say((words) => words.verifying);
    const result = await importText(text).catch(() => undefined);
    this.#isImporting = false;
    this.#say(result?.message ?? ((words) => words.failed));
    this.#host.refresh();
    return result?.isStored ?? false;
  }

  async #answerOffer(work: Work | undefined): Promise<void> {
    this.#offered = undefined;
    find('h1')?.focus();
    if (!work) {
      removeCodesFromAddress();
      return this.#say((words) => words.declined);
    }
    // Until the work is stored, a reload or a restored tab offers it again.
    const { hash } = location;
    if (await this.#import(progressFile(work))) {
      if (location.hash === hash) removeCodesFromAddress();
      return;
    }
    // The codes are left where the learner can copy them or try again.
    const field = find<HTMLTextAreaElement>('.transfer textarea');
    if (field) field.value = progressFile(work);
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

  /** Asks before it adds the work in an opened progress link. */
  offer({ language }: SiteContext): TemplateResult | typeof nothing {
    const [work, words] = [this.#offered, transferTexts[language]];
    if (!work) return nothing;
    return html`<div class="offer" role="group" aria-labelledby="offer">
      <b id="offer" tabindex="-1">${words.offer(contents(work, words))}</b>
      <p class="note">${words.offerNote}</p>
      <div class="buttons">
        <button class="primary" @click=${() => this.#answerOffer(work)}>${words.add}</button>
        <button @click=${() => this.#answerOffer(undefined)}>${words.decline}</button>
      </div>
    </div>`;
  }

  render(site: SiteContext, work: () => Work): TemplateResult {
    const words = transferTexts[site.language];
    const importPasted = () => this.#import(find<HTMLTextAreaElement>('.transfer textarea')?.value ?? '');
    return html`<details class="transfer">
        <summary class="text-link">${words.move}</summary>
        <div class="buttons">
          <button @click=${() => this.copyLink(site, work())}>${words.copyLink}</button>
          <button @click=${() => this.#download(work())}>${words.download}</button>
        </div>
        <p><b>${words.import}</b><br /><small>${words.importLead}</small></p>
        <label class="field">${words.paste}<textarea rows="2" spellcheck="false" autocomplete="off" autocapitalize="off"></textarea></label>
        <button @click=${importPasted}>${words.add}</button>
        <label class="field">${words.file}<input type="file" @change=${this.#importFile} /></label>
      </details>
      <div role="status">${this.#message?.(words)}</div>
      ${linkField(this.#copied, words)}`;
  }
}
