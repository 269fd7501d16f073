// The layout of the exercise frame: the brief, the goals, the lab, and the dock below the lab's own.
import { css } from 'lit';
import { answerStyles } from './answer.ts';
import { controlBarStyles } from './control-bar.ts';
import { dockStyles } from './dock.ts';
import { handInStyles } from './hand-in.ts';
import { pickerStyles } from './picker.ts';

export const levelStyles = css`
  ${answerStyles}
  ${controlBarStyles}
  ${dockStyles}
  ${handInStyles}
  ${pickerStyles}
  /* An author's text may have a long word or a URL. */
  :is(.brief, .goals) [lang],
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
    display: flex;
    flex-direction: column;
  }
  .frame {
    --frame-dock-bottom: var(--dock-bottom, var(--bar, 0px));
  }
  .played {
    --bar: calc(var(--frame-dock-height, 0px) + var(--frame-dock-bottom) + 0.4rem);
    isolation: isolate;
  }
  .brief {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    gap: 0 0.75rem;
    align-items: center;
    font-size: clamp(0.85rem, 2cqi, 0.95rem);
  }
  .brief h2 {
    font-size: clamp(1.05rem, 3cqi, 1.35rem);
    outline: none;
  }
  .brief :is(.story, [role='status']) {
    grid-column: 1 / -1;
    margin: 0;
  }
  .brief .buttons {
    flex-wrap: nowrap;
    gap: 0.3rem;
  }
  .brief button {
    flex: none;
    padding-inline: 0.6rem;
  }
  .brief .picker {
    width: clamp(10rem, 30cqi, 23rem);
  }
  .hints {
    margin: 0.25rem 0 0;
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
  .frame > .dock .banner {
    min-height: 44px;
    padding-block: 0.1rem;
  }
  .frame > .dock:not(:has([data-forward])) {
    bottom: var(--frame-dock-bottom);
  }
  .frame > .dock:not(:has(button)) .control-bar {
    display: none;
  }
  /* It has nothing to show yet, but stays a live region. */
  .frame > .dock:has(.quiet):not(:has(button)) {
    height: 0;
    padding: 0;
    overflow: hidden;
    opacity: 0;
  }
  @container (width < 560px) {
    .brief:has(.picker) > * {
      grid-column: 1 / -1;
    }
    .brief .story {
      grid-row: 2;
    }
    /* The goals already show it, and the lab needs the room. */
    .dock:has([data-forward]) .quiet {
      position: absolute;
      clip-path: inset(50%);
    }
  }
  /* One row, because the lab's own dock is above it. */
  @container (width >= 590px) {
    .frame > .dock {
      display: flex;
      align-items: end;
    }
    .frame > .dock .control-bar {
      display: contents;
    }
    .frame > .dock [data-forward] {
      max-width: 40%;
    }
    .frame > .dock .own {
      flex: 0 1 auto;
    }
    .frame > .dock .banner {
      flex: 1 1 0;
      min-width: 40%;
    }
    .frame > .dock :is(.banner, .standard) {
      order: 1;
    }
    .compact > .dock [data-forward] {
      min-width: 5rem;
      max-width: 25%;
    }
  }
  /* A compact exercise fits one screen. Its lab gets the attribute "dense" where it must save height too. */
  .frame.compact > .dock {
    gap: 0.25rem;
    padding: 0.25rem;
  }
  .compact :is(.story, .goals) {
    line-height: 1.5;
  }
  .compact .played > .note {
    font-size: 0.75rem;
  }
`;
