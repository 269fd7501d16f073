// What a view of an overview page shows, and the layout that the endings and the hand-in share.
import { html, type TemplateResult } from 'lit';
import type { Link } from './course.ts';
import type { Position } from './stop-bar.ts';

export interface Screen {
  /** The classes of the page's `main`. */
  layout: string;
  content: unknown;
  /** Only a screen with a stop's bar has one. */
  position?: Position;
}

export const plainScreen = ({ title, lead }: { title: string; lead: string }, content: unknown): Screen => ({
  layout: 'overview',
  content: html`<h1 tabindex="-1">${title}</h1><p class="lead">${lead}</p>${content}`,
});

/** A wide window has the stage beside the other three. On a phone the actions are a panel, and the rest scrolls above it. */
export const splitScreen = ({
  heading,
  stage,
  later,
  actions,
}: Record<'heading' | 'stage' | 'later' | 'actions', unknown>): TemplateResult =>
  html`<div class="split-body">
      <div class="split-heading">${heading}</div><div class="split-stage">${stage}</div><div class="split-later">${later}</div>
    </div>
    <div class="split-actions">${actions}</div>`;

export const textLink = ({ name, href }: Link): TemplateResult => html`<a class="text-link" href=${href}>${name}</a>`;
