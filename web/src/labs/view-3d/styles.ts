// How the three walls look.
import { css } from 'lit';
import { timelineStyles } from '../../ui/timeline.ts';
import { segmentStyles } from '../../ui/shell/segments.ts';
import { shellStyles } from '../../ui/shell/shell-styles.ts';
import { labLinkStyles } from '../../ui/shell/lab-link.ts';
import { ownColours } from './colours.ts';
import { labelStyles } from './labels.ts';
import { mapStyles } from './map.ts';
import { raceStyles } from './race.ts';
import { tableStyles } from './table.ts';

const own = css`
  .run,
  .board,
  .scene {
    display: flex;
    flex-direction: column;
    gap: 0.4rem;
  }
  .card.scene {
    padding: 0.4rem;
  }
  .picture {
    position: relative;
    overflow: hidden;
    container-type: size;
    height: clamp(11rem, 100cqh - var(--rest, 11.5rem), min(70cqi, 26rem));
  }
  canvas {
    display: block;
    width: 100%;
    height: 100%;
    touch-action: pan-y;
    cursor: pointer;
    /* Its colour is the theme's: the picture hears of another one by this. */
    color: var(--ink);
    transition: color 1ms;
  }
  .sign {
    position: absolute;
    inset: 0 auto auto 0;
    padding: 0 0.4em;
    border: 1.5px solid var(--ink);
    border-radius: 8px;
    background: var(--card);
    font-weight: 700;
    font-size: clamp(0.85rem, 1.7cqi, 0.95rem);
    white-space: nowrap;
    pointer-events: none;
  }
  .sign.held {
    border-color: var(--held);
    color: var(--held-ink);
  }
  .toolbar {
    display: flex;
    flex-wrap: wrap;
    gap: 0.3rem 1rem;
    align-items: center;
  }
  .legend {
    flex: 1 1 18rem;
    margin: 0;
    font-size: 0.8rem;
  }
  .scene .buttons {
    gap: 0.25rem;
  }
  .scene button {
    padding-block: 0;
    font-size: 0.85rem;
  }
  button[aria-pressed='true']:not(.segments *) {
    color: var(--hand);
    border-color: var(--hand);
    box-shadow: inset 0 -3px 0 var(--hand);
  }
  @container (max-width: 599px) {
    .run {
      --rest: 16rem;
    }
    .guided {
      --rest: 12rem;
    }
    /* The goals track the same steps as the timeline, and the conditions need two rows. */
    .steered .race,
    .steered .scene:not(.tabled) .views {
      display: none;
    }
    .legend {
      min-height: 2lh;
    }
    /* A phone has room for one of the two. */
    .tabled .picture,
    .exercise .tabled .legend {
      display: none;
    }
    .scene .buttons {
      flex-wrap: nowrap;
      width: 100%;
    }
    .scene button {
      flex: 1 1 auto;
      min-width: 44px;
      padding: 0 0.15rem;
      font-size: 0.75rem;
    }
    .scene .world {
      flex-wrap: wrap;
    }
    .scene .world button {
      flex-basis: 30%;
      white-space: nowrap;
    }
  }
  @container (min-width: 800px) {
    .run {
      --rest: 9.5rem;
    }
    .guided {
      --rest: 7.5rem;
    }
    .scene:has(.views) {
      display: grid;
      grid-template-columns: auto minmax(0, 1fr);
    }
    .views {
      display: grid;
      grid-area: 1 / 1;
      align-self: start;
    }
    .board:not(.beside) .sign {
      inset: 0 0 auto auto;
    }
    .toolbar,
    .printed {
      grid-column: 1 / -1;
    }
    .beside {
      display: grid;
      grid-template-columns: minmax(0, 1fr) clamp(22rem, 33cqi, 25rem);
      gap: 1rem;
      align-items: start;
    }
  }
  @media print {
    .picture {
      display: none;
    }
  }
  @media not print {
    .printed {
      display: none;
    }
  }
  /* Independent of the viewport, whose height follows the content in an auto-height frame. */
  .run.compact .picture {
    height: clamp(18.5rem, 56cqi, 26rem);
  }
  :host([dense]) .run.exercise .picture {
    height: 15.5rem;
  }
  @container (600px <= width < 800px) {
    :host([dense]) .race b {
      min-height: 0;
    }
    .scene .world button {
      padding-inline: 0.5rem;
    }
    :is(.compact, :host([dense]) .run) .tabled .legend {
      display: none;
    }
    :is(.compact, :host([dense]) .run) .front {
      gap: 0.25rem;
      padding: 0.4rem;
    }
    :is(.compact, :host([dense]) .run) .scrolls {
      max-height: 19rem;
      scroll-padding-block-start: 56px;
    }
    :host([dense]) .run.steered .scrolls {
      max-height: 11rem;
    }
    .scrolls thead {
      position: sticky;
      top: 0;
      z-index: 2;
      background: var(--card);
    }
    .scrolls {
      isolation: isolate;
    }
    .compact .tabled .picture, :host([dense]) .tabled .picture {
      display: none;
    }
  }
`;

export const styles = [...shellStyles, segmentStyles, labLinkStyles, labelStyles, timelineStyles, tableStyles, mapStyles, raceStyles, ownColours, own];
