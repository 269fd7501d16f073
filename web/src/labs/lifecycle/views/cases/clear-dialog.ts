// The question that Reset asks in the recap, before it clears the learner's answers.
import { html, type TemplateResult } from 'lit';
import { close } from '../../../../ui/dialog.ts';
import type { CasesText } from './words.en.ts';

/** Cancel comes first and gets the focus, so that a repeated Enter clears nothing. */
export function clearDialog({ clear: words }: CasesText, clear: () => void): TemplateResult {
  const confirm = (event: Event): void => {
    close(event);
    clear();
  };
  return html`<dialog class="clear" aria-labelledby="clear-title" aria-describedby="clear-lead">
    <h2 id="clear-title">${words.question}</h2>
    <p id="clear-lead">${words.lead}</p>
    <div class="buttons">
      <button @click=${close}>${words.cancel}</button><button data-action="confirm" @click=${confirm}>${words.confirm}</button>
    </div>
  </dialog>`;
}

/** It opens once the press has ended, because a menu that has Reset first returns the focus to its own button. */
export function askToClear(root: ParentNode): void {
  setTimeout(() => root.querySelector<HTMLDialogElement>('dialog.clear')?.showModal());
}
