// A lab's heading: the title that names its concept, one sentence of setup, and choices for the whole lab.
import { css, html, nothing } from 'lit';
import { type ChildPart, Directive, directive } from 'lit/directive.js';
import type { StopLayout } from './stop-layout.ts';

export const headingStyles = css`
  .lab-heading {
    display: flex;
    flex-wrap: wrap;
    gap: 0.4rem 0.6rem;
    align-items: center;
  }
  .lab-heading hgroup {
    flex: 1 1 30rem;
  }
  .lab-heading h2 {
    font-size: clamp(1.1rem, 3cqi, 1.45rem);
    line-height: 1.35;
  }
  .lab-heading h2:lang(th) {
    line-height: 1.6;
  }
  .lab-heading p {
    margin: 0;
    font-size: clamp(0.85rem, 2cqi, 0.95rem);
    color: var(--ink-soft);
  }
`;

class LabHeading extends Directive {
  render(title: string, setup: unknown, choices: unknown = nothing): unknown {
    return html`<div class="lab-heading"><hgroup><h2>${title}</h2>${setup ? html`<p>${setup}</p>` : nothing}</hgroup>${choices}</div>`;
  }

  override update({ options }: ChildPart, [title, setup, choices = nothing]: [string, unknown, unknown?]): unknown {
    const layout = (options?.host as { layout?: StopLayout } | undefined)?.layout;
    if (!layout?.setHeading) return this.render(title, setup, choices);
    layout.setHeading(title, String(setup));
    return html`<h2 class="unseen">${title}</h2>${choices === nothing ? nothing : html`<div class="lab-heading">${choices}</div>`}`;
  }
}

/** A compact lab has no heading, but a scenario that asks no question needs its opening sentence. */
export const compactSetup = (setup: string | undefined): unknown =>
  setup ? html`<div class="lab-heading"><p>${setup}</p></div>` : nothing;

/** On the site, the bar has the title and the panel has the setup, so only the choices stay in the picture. */
export const labHeading = directive(LabHeading);
