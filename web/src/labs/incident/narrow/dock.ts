// A narrow drill's dock: one question and one row of buttons.
import { css, html, nothing, type TemplateResult } from 'lit';
import type { LabAction } from '../../../ui/control-bar.ts';
import { dock } from '../../../ui/dock.ts';
import type { DockView } from '../action-dock.ts';
import { type DrillContext, isFullDrill } from '../context.ts';
import { playbackActions, runningRedrive } from '../playback.ts';
import { redriveOffer } from '../redrive-offer.ts';
import { nextStep, question } from '../task-line.ts';
import { showsBrief } from './brief.ts';

export const narrowDockStyles = css`
  /* The picture shows the result. Only a warning during a redrive is read here, in place of the question. */
  .dock:has(.drill-row) .messages > .banner:not(.held),
  .dock:has(.drill-row:not(.playback)) .messages > .banner,
  .dock:has(.drill-row.playback) .messages > .banner.held + .due {
    position: absolute;
    top: 0;
    width: 1px;
    height: 1px;
    padding: 0;
    overflow: hidden;
    clip-path: inset(50%);
  }
  .dock:has(.drill-row) .messages {
    position: relative;
    min-height: 1px;
    & .banner span {
      white-space: pre-line;
    }
  }
  .drill-row {
    display: flex;
    flex: none;
    gap: var(--space-2);
  }
  .drill-row button {
    flex: 0 0 6.5rem;
    height: 3rem;
    padding: 0 var(--space-1);
    font-size: var(--text-md);
    font-weight: 600;
    line-height: 1.3;
    color: var(--hand);
    border-color: var(--hand);
  }
  .drill-row [data-action='hint'] {
    flex-basis: 3.5rem;
    &[aria-pressed='true'] {
      background: var(--hand-soft);
    }
  }
  .drill-row [data-forward],
  .drill-row:not(:has([data-forward])) > :last-child {
    flex: 1;
  }
  .drill-row [data-action='stop'] {
    color: var(--held-ink);
    background: var(--held-soft);
    border-color: var(--held);
  }
  .drill-row button.primary {
    color: var(--on-strong);
    background: var(--strong);
    border-color: var(--strong);
  }
  .drill-row.playback button {
    flex: 1;
  }
`;

const button = ({ name, label, run, isPrimary }: LabAction, isForward = false, isRefocused = false): TemplateResult =>
  html`<button data-action=${name} class=${isForward || isPrimary ? 'primary' : ''} ?data-forward=${isForward} ?data-refocus=${isRefocused} @click=${run}>${label}</button>`;

type Content = [question: string, row: TemplateResult];

function beforeStart({ words, goTo }: DrillContext): Content {
  return ['', html`<div class="drill-row">${button({ name: 'start', label: words.brief.start, run: () => goTo('groups') }, true)}</div>`];
}

/** Stop is last whether or not there is a warning. Afterwards its place and its focus go to the button that switches panes. */
function duringRedrive(context: DrillContext): Content {
  const { screen, autoplay, words } = context;
  const { nextMinute, play, stop } = playbackActions(context);
  const isWarned = redriveOffer(screen) === 'stop';
  return [
    autoplay.isPlaying ? words.tasks.watch : words.progress.paused,
    html`<div class="drill-row playback" role="group" aria-label=${words.progress.title}>
      ${button(nextMinute, !isWarned)}${button(play)}${button(stop, isWarned, true)}
    </div>`,
  ];
}

function betweenRedrives(context: DrillContext): Content {
  const { screen, pane, isHintShown, words, goTo, toggleHint } = context;
  const { forward, due, instead, isInEvidence } = nextStep(context);
  const otherPane = pane === 'groups' ? 'evidence' : 'groups';
  const needsGroups = pane === 'evidence' && !forward && !isInEvidence && !instead;
  const fallback = isInEvidence ? due : !forward && words.forward.whatNow;
  return [
    instead || question(context) || fallback || words.tasks[screen.task],
    html`<div class="drill-row">
      ${forward ? button(forward, true) : nothing}
      ${isFullDrill(screen) ? html`<button data-action="hint" aria-pressed=${isHintShown} @click=${toggleHint}>${words.hint}</button>` : nothing}
      ${button({ name: 'switch-pane', label: words.panes[otherPane], run: () => goTo(otherPane), isPrimary: needsGroups }, false, true)}
    </div>`,
  ];
}

export function narrowDock(context: DrillContext, { result, count, share }: DockView): unknown {
  const compose = showsBrief(context) ? beforeStart : runningRedrive(context) ? duringRedrive : betweenRedrives;
  const [asked, inputs] = compose(context);
  const messages = html`<p class="drill-question ${asked ? 'due' : ''}" aria-live="polite">${asked}</p>`;
  return dock(result, count, { share }, context.text, { messages, inputs, styles: narrowDockStyles });
}
