// The layout of the exercise frame: the story, the goals, the hints and the lab.
import { css } from 'lit';
import { answerStyles } from './answer.ts';
import { controlBarStyles } from './control-bar.ts';
import { dockStyles } from './dock.ts';
import { handInStyles } from './hand-in.ts';
import { headingStyles } from './heading.ts';
import { pickerStyles } from './picker.ts';

export const levelStyles = css`
  ${answerStyles}
  ${controlBarStyles}
  ${dockStyles}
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
  .brief h2 {
    outline: none;
  }
  .brief p,
  .hints {
    margin: 0;
    font-size: clamp(0.875rem, 2cqi, 1rem);
    color: inherit;
  }
  .hints {
    padding: 0.25rem 0.75rem 0.25rem 1.9rem;
    background: var(--aside-soft);
    border-radius: 10px;
  }
  .goals {
    display: flex;
    flex-wrap: wrap;
    gap: 0 0.9rem;
    margin: 0;
    padding: 0;
    font-size: clamp(0.85rem, 1.5cqi, 0.92rem);
    font-weight: 600;
    list-style: none;
  }
  .goals li {
    display: flex;
    gap: 0.3rem;
  }
  .goals svg {
    flex: none;
    height: 1lh;
  }
  .goals .met svg {
    color: var(--pass);
  }
  .problem.unsaved {
    font-size: 0.8rem;
  }
  /* A compact exercise fits one screen. Its lab gets the attribute "dense" where it must save height too. */
  .compact > .dock {
    gap: 0.25rem;
    padding: 0.25rem 0.5rem;
  }
  .compact :is(.brief p, .goals) {
    font-size: 0.85rem;
    line-height: 1.5;
  }
  .compact .played > .note {
    font-size: 0.75rem;
  }
`;
