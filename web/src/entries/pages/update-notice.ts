// Announces a new version of the site, and applies it on request. Only the tab that asks is reloaded: others may hold unsaved input.
import { css, html, render } from 'lit';
import { updateTexts } from '../../site/text/update.ts';
import { languageFor } from '../../ui/text/language.ts';

const styles = css`
  section {
    position: fixed;
    inset: 3.5rem 0.75rem auto auto;
    z-index: 100;
    max-width: 22rem;
    margin-inline-start: 0.75rem;
    padding: var(--space-3) var(--space-4);
    background: var(--card);
    border: 1px solid var(--ink-soft);
    border-radius: var(--radius-card);
    box-shadow: 0 4px 20px #0004;
  }
  p { margin: 0 0 0.5rem; font-size: 0.9rem; }
  b { display: block; font-size: 1rem; }
  button { min-height: 44px; padding-inline: 0.9rem; font: inherit; color: inherit; background: none; border: 1px solid transparent; border-radius: var(--radius-control); cursor: pointer; }
  button:focus-visible { outline: 3px solid var(--focus); outline-offset: 2px; }
  .primary { font-weight: 600; color: var(--card); background: var(--strong); }
  @media print { section { display: none; } }
`;

function applyUpdate({ waiting }: ServiceWorkerRegistration): void {
  if (waiting) {
    waiting.addEventListener('statechange', () => location.reload(), { once: true });
    waiting.postMessage('apply-update');
  } else {
    // Another tab has applied it.
    location.reload();
  }
}

function showNotice(registration: ServiceWorkerRegistration): void {
  if (document.querySelector('.site-update')) return;
  const notice = Object.assign(document.createElement('div'), { className: 'site-update' });
  const root = notice.attachShadow({ mode: 'open' });
  if (styles.styleSheet) root.adoptedStyleSheets = [styles.styleSheet];
  const draw = () => {
    const words = updateTexts[languageFor([document.documentElement.lang])];
    render(
      html`<section aria-label=${words.available}>
        <p role="alert"><b>${words.available}</b> ${words.effect}</p>
        <button class="primary" @click=${() => applyUpdate(registration)}>${words.reload}</button>
        <button @click=${dismiss}>${words.later}</button>
      </section>`,
      root,
    );
  };
  const languageObserver = new MutationObserver(draw);
  const dismiss = () => {
    languageObserver.disconnect();
    notice.remove();
  };
  languageObserver.observe(document.documentElement, { attributeFilter: ['lang'] });
  document.body.prepend(notice);
  draw();
}

export function watchForUpdate(registration: ServiceWorkerRegistration): void {
  const check = () => {
    // A first installation also waits for an instant, but replaces nothing.
    if (registration.waiting && registration.active) showNotice(registration);
    registration.installing?.addEventListener('statechange', check);
  };
  registration.addEventListener('updatefound', check);
  check();
  registration.active?.postMessage('page-loaded');
}
