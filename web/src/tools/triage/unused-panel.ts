// The files that the user has offered and the result does not use. Nothing can be approved while there is one.
import { html, nothing } from 'lit';
import type { Context, UnusedFile } from './context.ts';
import { problemAlert } from './problem-alert.ts';

export function unusedPanel({ words, focus, unusedFiles }: Context): unknown {
  if (unusedFiles.length === 0) return nothing;
  const item = ({ name, problem, show, remove }: UnusedFile) => {
    const removeAndFocus = () => {
      remove();
      focus(unusedFiles.length > 1 ? '.unused' : '[data-action=approve]');
    };
    return html`<li>
      <div class="buttons">
        <code>${name}</code>
        ${show ? html`<button aria-label="${words.unused.show} ${name}" @click=${show}>${words.unused.show}</button>` : nothing}
        <button aria-label="${words.files.remove} ${name}" @click=${removeAndFocus}>${words.files.remove}</button>
      </div>
      ${problemAlert(problem, words)}
    </li>`;
  };
  return html`<div class="warning unused scrolls" role="group" tabindex="-1" aria-labelledby="unused-title">
    <b id="unused-title">${words.unused.title}</b><ul>${unusedFiles.map(item)}</ul>
  </div>`;
}
