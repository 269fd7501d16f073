// The drill's dock: one question and its buttons. The story column adds the title, the latest post and the result.
import { css, html, nothing, type TemplateResult } from 'lit';
import type { Announcement } from '../../../ui/answer.ts';
import { withCast } from '../../../ui/picture/cast.ts';
import type { Control } from '../../../ui/shell/control-bar.ts';
import { dock } from '../../../ui/shell/dock.ts';
import { renamedRegion } from '../../../ui/shell/renamed.ts';
import { spoken } from '../../../ui/shell/spoken.ts';
import { latestPost, postStyles } from '../channel/channel.ts';
import { isFullDrill, isUntouched } from '../context.ts';
import { type ConsoleContext, hasKnownHarm } from './context.ts';
import { brief, goalStyles, showsBrief } from './goals.ts';
import { decisionStyles, decisions, offersDecisions } from './group-actions.ts';
import { holdWarningStyles, standingWarning } from './holds.ts';
import { closeFailedLink, incidentLinks, linkStyles } from './links.ts';
import { playbackActions, runningRedrive } from './playback.ts';
import { redriveOffer } from './redrive-offer.ts';
import { type DrillAction, introduction, nextStep, rowQuestions, taskLine } from './task-line.ts';

export const drillDockStyles = css`
  ${decisionStyles}
  ${goalStyles}
  ${holdWarningStyles}
  ${linkStyles}
  ${postStyles}
  /* The result is announced here, and shown only where the story column has room for it. */
  .dock:has(.drill-controls) .messages {
    position: relative;
    min-height: 1px;
    & > .banner span {
      white-space: pre-line;
    }
    &:not(:has(.with-result)) > .banner,
    & > :is(.drill-question:empty, .latest-post:not(:has(p))) {
      position: absolute;
      top: 0;
      width: 1px;
      height: 1px;
      padding: 0;
      overflow: hidden;
      clip-path: inset(50%);
    }
  }
  /* In a host page the buttons follow the question, which must not move them. */
  .embedded .dock:has(.drill-question.due) .messages {
    min-height: 2lh;
    & > .banner + .drill-question {
      margin-block-start: 0;
    }
  }
  .dock .messages > .close-failed {
    min-height: 44px;
  }
  .drill-controls {
    display: flex;
    flex: none;
    flex-wrap: wrap;
    gap: 0 var(--space-4);
    align-items: center;
    & > :is(.drill-row, .choice) {
      flex: 1 1 20rem;
      min-height: 3rem;
    }
    & > .choice {
      display: grid;
    }
    & > .hold-warning {
      flex-basis: 100%;
      margin-block-end: var(--space-1);
    }
  }
  /* In a host page, it would otherwise move the buttons. */
  .embedded .drill-controls > .hold-warning {
    order: 1;
    margin-block: var(--space-2) 0;
  }
  .drill-row {
    display: flex;
    gap: var(--space-2);
    & button {
      flex: 0 0 6.5rem;
      min-height: 3rem;
      padding: 0 var(--space-1);
      font-size: var(--text-md);
      font-weight: 600;
      line-height: 1.3;
      color: var(--hand);
      border-color: var(--hand);
    }
    & small {
      display: block;
      font-size: var(--text-xs);
      font-weight: 400;
    }
    & [data-action='hint'] {
      flex-basis: 3.5rem;
    }
    & [aria-pressed='true'] {
      background: var(--hand-soft);
    }
    & [data-forward],
    &:not(:has([data-forward])) > [data-action='switch-pane'],
    &.playback button {
      flex: 1;
    }
    & [data-action='stop'] {
      color: var(--held-ink);
      background: var(--held-soft);
      border-color: var(--held);
    }
    & button.primary {
      color: var(--on-strong);
      background: var(--strong);
      border-color: var(--strong);
    }
  }
  /* It stays clear of Look up, which takes time without a dialog. */
  :host(:not([column])) .choice > .playback {
    width: 70%;
  }
  /* The controls are at the bottom and keep their room, so that no text moves them. */
  :host([column]) .drill-controls {
    gap: var(--space-2);
    padding-inline: var(--gutter);
    & > .drill-row {
      justify-content: end;
    }
    & > .choice {
      min-height: 6.5rem;
      align-content: start;
    }
    & > .links {
      flex-basis: 100%;
      margin: 0 calc(-1 * var(--space-1)) calc(-1 * var(--space-2));
    }
    &.at-brief > .links {
      visibility: hidden;
    }
    & .decisions {
      grid-template: 3rem 3rem / 1fr 1fr;
      gap: var(--space-2);
    }
    & .decisions button {
      padding-inline: var(--space-3);
      text-align: start;
    }
  }
`;

const button = ({ name, label, subject, run, isPrimary }: DrillAction, isForward = false, isRefocused = false): TemplateResult =>
  html`<button data-action=${name} class=${(isPrimary ?? isForward) ? 'primary' : ''} ?data-forward=${isForward} ?data-refocus=${isRefocused} @click=${run}>${label}${subject ? html` <small>${subject}</small>` : nothing}</button>`;

/** Stop is last whether or not there is a warning. */
function playback(context: ConsoleContext): TemplateResult {
  const { nextMinute, play, stop } = playbackActions(context);
  const isWarned = redriveOffer(context.screen) === 'stop';
  return html`<div class="drill-row playback" role="group" aria-label=${context.words.progress.title}>
    ${button(nextMinute, !isWarned)}${button(play)}${button(stop, isWarned, true)}
  </div>`;
}

/** On a narrow screen, Stop's place and focus go to the button that switches panes. */
function mainRow(context: ConsoleContext): TemplateResult {
  const { screen, view, isNarrow, hasColumn, words, goTo, toggleHint } = context;
  if (showsBrief(context) && !hasColumn)
    return html`<div class="drill-row">${button({ name: 'start', label: words.brief.start, run: () => goTo('groups') }, true)}</div>`;
  if (runningRedrive(context)) return isNarrow ? playback(context) : html`<div class="drill-row"></div>`;
  const { forward, instead, due } = nextStep(context);
  const otherPane = view.pane === 'groups' ? 'evidence' : 'groups';
  const isPrimary = view.pane === 'evidence' && !forward && !due && !instead;
  return html`<div class="drill-row">
    ${forward ? button(forward, true) : nothing}
    ${isFullDrill(screen) ? html`<button data-action="hint" aria-pressed=${view.isHintShown} @click=${toggleHint}>${words.hint}</button>` : nothing}
    ${isNarrow ? button({ name: 'switch-pane', label: words.panes[otherPane], run: () => goTo(otherPane), isPrimary }, false, true) : nothing}
    ${forward ? renamedRegion(forward.label) : nothing}
  </div>`;
}

export interface DockView {
  result: Announcement;
  isResultShown: boolean;
  /** A new value announces the result again. */
  count: number;
  share: Control | undefined;
}

export function drillDock(context: ConsoleContext, { result, isResultShown, count, share }: DockView): unknown {
  const { screen, hasColumn, isNarrow, isEmbedded, text, words } = context;
  const isBrief = showsBrief(context);
  const sentence = isBrief ? '' : taskLine(context);
  // Beside the decisions, the question alone would not say that its answer is on the card.
  const where = isBrief || runningRedrive(context) ? undefined : nextStep(context).due;
  const isCrowded = isResultShown && hasKnownHarm(screen);
  // At the start, the column has the brief, and the empty card has the introduction.
  const introduced = isUntouched(screen) ? '' : introduction(context);
  const hint = hasColumn && !isCrowded && (introduced || rowQuestions(context) || (where !== sentence && where));
  const title = html`<p class="story-title" aria-hidden="true">${words.drills[screen.drill]}</p>`;
  const messages = html`<p class="drill-question ${sentence ? 'due' : ''} ${hasColumn && isResultShown ? 'with-result' : ''}" aria-live="polite">${sentence ? html`<span ${spoken(sentence)}>${withCast(sentence)}</span>` : nothing}</p>
    ${hint ? html`<p class="note" role="note">${withCast(hint)}</p>` : nothing}${hasColumn ? closeFailedLink(context) : nothing}`;
  const choice = () => (runningRedrive(context) ? playback(context) : offersDecisions(context) ? decisions(context) : nothing);
  const footer = html`<div class="drill-controls ${isBrief ? 'at-brief' : ''}">
    ${standingWarning(context, nextStep(context).forward?.sends)}${mainRow(context)}${isNarrow ? nothing : html`<div class="choice">${choice()}</div>`}
    ${hasColumn || (isEmbedded && !isBrief) ? incidentLinks(context) : nothing}
  </div>`;
  const header = hasColumn ? [title, isBrief ? brief(context) : nothing, latestPost(context)] : undefined;
  return dock(result, count, { share }, text, { header, messages, footer, styles: drillDockStyles });
}
