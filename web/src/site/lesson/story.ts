// What the panel shows for the lesson's list: its title and sentences, and in the story column the links to the folds.
import { css, html, type TemplateResult } from 'lit';
import type { DockOptions } from '../../ui/shell/dock.ts';
import { stopWindow } from '../stop-window.ts';

const styles = css`
  :host([column]) .dock:has(.fold-links) .messages {
    flex-grow: 0;
  }
  .fold-links {
    display: grid;
    margin-block-start: auto;
    padding-inline: var(--gutter);
    & button {
      display: flex;
      align-items: center;
      gap: var(--space-1);
      min-height: 2rem;
      padding: 0;
      font-size: 0.875rem;
      font-weight: 600;
      color: var(--hand);
      text-align: start;
      background: none;
      border: 0;
      @media (any-pointer: coarse) {
        min-height: 44px;
      }
    }
    & [aria-expanded='true'] span {
      rotate: 90deg;
    }
  }
`;

export const storyTitle = (title: string): TemplateResult => html`<p class="story-title" aria-hidden="true">${title}</p>`;

export interface Folds {
  all: HTMLDetailsElement[];
  /** The one that is shown in place of the step. */
  shown: HTMLDetailsElement | undefined;
  toggle(fold: HTMLDetailsElement): void;
}

function foldLinks({ all, shown, toggle }: Folds): TemplateResult {
  const link = (fold: HTMLDetailsElement): TemplateResult =>
    html`<button aria-expanded=${fold === shown} @click=${() => toggle(fold)}><span aria-hidden="true">▸</span>${fold.querySelector('summary')?.textContent}</button>`;
  return html`<div class="fold-links">${all.map(link)}</div>`;
}

/** The bottom panel has room for the last paragraph only. */
export function storyOf(step: Element, title: string, folds: Folds): DockOptions {
  const paragraphs = [...step.querySelectorAll('.story > p')].map((paragraph) => paragraph.cloneNode(true));
  if (!stopWindow.hasColumn) return { messages: paragraphs.slice(-1) };
  return { header: storyTitle(title), messages: paragraphs, footer: foldLinks(folds), styles };
}
