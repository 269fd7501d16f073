// The row of small links that leads to everything that is not the next step.
import { css, html, nothing, type TemplateResult } from 'lit';
import type { LabAction } from '../../../ui/shell/control-bar.ts';
import { type ConsoleContext, hasKnownHarm } from './context.ts';
import { runningRedrive } from './playback.ts';

export const linkStyles = css`
  .links {
    display: flex;
    flex-wrap: wrap;
    gap: 0 var(--space-2);
  }
  button.link {
    padding: 0 var(--space-1);
    font-size: 0.875rem;
    font-weight: 600;
    color: var(--hand);
    background: none;
    border: 0;
  }
  .close-failed {
    text-align: start;
  }
`;

export const links = (actions: LabAction[]): TemplateResult =>
  html`<div class="links">${actions.map(({ name, label, run }) => html`<button class="link" data-action=${name} @click=${run}>${label}</button>`)}</div>`;

/** While a redrive runs, stopping it comes first. */
export function closeFailedLink(context: ConsoleContext): unknown {
  const { screen, words, openDialog } = context;
  if (!hasKnownHarm(screen) || runningRedrive(context)) return nothing;
  return html`<button class="link close-failed" data-action="close-failed" aria-haspopup="dialog" @click=${() => openDialog('close')}>${words.close.failed}</button>`;
}

export const incidentLinks = ({ screen, words, act, openDialog }: ConsoleContext): TemplateResult =>
  links([
    { name: 'goals', label: words.goals, run: () => openDialog('goals') },
    { name: 'wait', label: words.wait(screen.durations.wait), run: () => act({ type: 'wait' }) },
    { name: 'close-incident', label: words.close.link, run: () => openDialog('close') },
    { name: 'more-options', label: words.more, run: () => openDialog('more') },
  ]);
