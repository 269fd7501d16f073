// The hand-in: the marks that a teacher will see, the form that copies them, and the ways to move or clear the work.
import { html } from 'lit';
import { HandInForm } from '../../ui/hand-in-form/form.ts';
import type { SiteContext } from '../context.ts';
import { type Screen, splitScreen } from '../screen.ts';
import type { Completion } from '../status.ts';
import { progressVersion } from '../transfer/format.ts';
import { type TransferHost, TransferPanel } from '../transfer/panel.ts';
import { collectWork } from '../transfer/work.ts';
import { marks } from './marks.ts';
import { marksTexts } from './words.en.ts';

/** Whether a fragment of Practice opens the hand-in. A progress link does. */
export const isHandIn = (fragment: string): boolean => fragment === 'codes' || progressVersion(fragment) !== undefined;

export class HandInScreen {
  readonly transfer: TransferPanel;
  readonly #form: HandInForm;

  constructor(host: TransferHost) {
    this.transfer = new TransferPanel(host);
    this.#form = new HandInForm(host.redraw);
  }

  render(site: SiteContext, completion: Completion | undefined, error: unknown): Screen {
    const { language } = site;
    const words = marksTexts[language];
    const work = () => collectWork(completion);
    const shown = completion && marks(site, completion);
    const screen = { label: words.copy, note: words.paste, copyLink: () => this.transfer.copyLink(site, work()) };
    const content = splitScreen({
      heading: html`<h1 tabindex="-1">${words.title}</h1><p class="total">${shown?.total}</p>`,
      stage: html`${error}${this.transfer.offer(site)}${shown?.lists}`,
      actions: this.#form.render({ language, entries: () => work().entries, screen }),
      later: html`<small>${words.stored}</small>
        ${this.transfer.render(site, work)}
        <button class="text-link" data-action="next-student" @click=${this.#form.askToClear}>${words.nextStudent}</button>`,
    });
    return { layout: 'overview split hand-in-screen', content: html`<div id="codes">${content}</div>` };
  }
}
