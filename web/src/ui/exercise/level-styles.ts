// The layout of the exercise frame: the story, the goals, the hints and the lab.
import { css } from 'lit';
import { answerStyles } from '../answer.ts';
import { controlBarStyles } from '../shell/control-bar.ts';
import { dockStyles } from '../shell/dock.ts';
import { headingStyles } from '../shell/heading.ts';
import { pickerStyles } from '../shell/picker.ts';
import { goalStyles } from './goal-styles.ts';
import { handInStyles } from './hand-in.ts';

export const levelStyles = css`
  ${answerStyles}
  ${controlBarStyles}
  ${dockStyles}
  ${goalStyles}
  ${handInStyles}
  ${headingStyles}
  ${pickerStyles}
  /* An author's text may have a long word or a URL. */
  .frame [lang],
  .invalid {
    overflow-wrap: anywhere;
  }
  .lab,
  .frame,
  .played {
    gap: 0.4rem;
  }
  .frame,
  .played {
    position: relative;
    display: flex;
    flex-direction: column;
  }
  .played {
    isolation: isolate;
  }
  /* A lab with columns says where they go. */
  [slot='dock'] > * {
    grid-column: var(--dock-column);
  }
  [slot='dock'] > .hint-list:not(:has(li)) {
    position: absolute;
  }
  .brief h2 {
    outline: none;
  }
  .brief p {
    margin: 0;
    font-size: clamp(0.875rem, 2cqi, 1rem);
    color: inherit;
  }
  /* A compact exercise fits one screen. Its lab gets the attribute "dense" where it must save height too. */
  .compact .dock {
    gap: var(--space-1);
    padding: var(--space-1) var(--space-2);
  }
  .compact :is(.brief p, .goals) {
    font-size: 0.85rem;
    line-height: 1.5;
  }
  .compact .played > .note {
    font-size: var(--text-xs);
  }
`;
