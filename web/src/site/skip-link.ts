// The first Tab stop of every page. It has no fragment of its own, because the address's fragment is the lab's state.
import { html, type TemplateResult } from 'lit';
import type { Language } from '../ui/text/language.ts';
import { headerTexts } from './text/header.ts';

function focusContent(event: Event): void {
  event.preventDefault();
  const main = document.querySelector('main');
  main?.setAttribute('tabindex', '-1');
  main?.focus({ preventScroll: true });
  // Otherwise, a click on its text would focus it too.
  main?.addEventListener('blur', () => main.removeAttribute('tabindex'), { once: true });
}

export const skipLink = (language: Language): TemplateResult =>
  html`<a class="skip-link" href="#" @click=${focusContent}>${headerTexts[language].skip}</a>`;
