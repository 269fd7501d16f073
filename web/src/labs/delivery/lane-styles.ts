// The styles of the lane. A part's --at is the column before which it is drawn.
import { css } from 'lit';

export const laneStyles = css`
  .card.stage {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    padding: clamp(var(--space-2), 1.5cqi, var(--space-4));
    gap: clamp(var(--space-1), 1.2cqi, var(--space-3));
  }
  .lane {
    --track: clamp(2rem, 6cqi, 3.5rem);
    --coin-size: clamp(1.375rem, 3.6cqi, 2rem);
    --column: calc(100% / var(--columns));
    display: grid;
    grid-template-columns: 1fr 1fr 1.2fr;
    gap: inherit;
    font-size: clamp(var(--text-xs), 1.8cqi, var(--text-md));
    line-height: 1.6;
    &:is(.lost, .doubled, .stuck, .unapproved) {
      --result: var(--held-ink);
      --result-fill: var(--held-soft);
    }
    &:has(.record + .record) {
      grid-template-columns: 1fr 1.4fr 1.4fr;
    }
    &.exact {
      --result: var(--pass);
      --result-fill: var(--pass-soft);
    }
    &.held {
      --result: var(--ink);
      --result-fill: var(--aside-soft);
    }
    & :is(.ending, .account) {
      color: var(--result);
      background: var(--result-fill, var(--page));
    }
    &.running .ending {
      visibility: hidden;
    }
  }
  .consumer {
    grid-column: 1 / -1;
    min-width: 0;
    padding: clamp(2px, 1cqi - 2px, var(--space-3));
    border: 1px solid var(--line);
    border-radius: var(--radius-control);
    & h3 {
      display: flex;
      gap: var(--space-1);
      align-items: center;
      margin: 2px var(--space-1);
      font-size: inherit;
      line-height: 1.45;
    }
  }
  .ending {
    flex: none;
    margin-inline-start: auto;
    padding: 2px var(--space-2);
    border-radius: var(--radius-small);
  }
  .tracks {
    position: relative;
    display: grid;
    align-content: center;
    height: calc(2 * var(--track));
  }
  .attempt, .columns {
    position: relative;
    display: grid;
    grid-template-columns: repeat(var(--columns), minmax(0, 1fr));
    justify-items: center;
    white-space: nowrap;
  }
  .attempt {
    align-items: center;
    height: var(--track);
    background: linear-gradient(var(--idle) 0 0) center / calc(100% - var(--column)) 2px no-repeat;
  }
  .columns {
    align-items: center;
    margin: 0;
    padding: 0;
    font-weight: 600;
    list-style: none;
  }
  .step-mark {
    display: grid;
    place-items: center;
    min-width: 1.35em;
    min-height: 1.35em;
    line-height: 1.35;
    background: var(--card);
    border: 1.5px solid var(--line-strong);
    border-radius: 1em;
    &[data-mark='done'] {
      background: var(--sky);
    }
    &:is([data-mark='saved'], [data-mark='skipped']) {
      padding-inline: 0.4em;
      color: var(--pass);
      background: var(--pass-soft);
      border-color: currentColor;
    }
    &:is([data-mark='rolledBack'], [data-mark='held']) {
      padding-inline: 2px;
      background: var(--aside-soft);
      border: 1.5px dashed var(--aside);
    }
    &[data-mark='failed'] {
      color: var(--held-ink);
      border-color: currentColor;
    }
    & b {
      padding: 1px 3px;
      font-weight: 400;
    }
  }
  .transaction, .crash-line, .crash-mark, .in-flight {
    position: absolute;
    inset-inline-start: calc(var(--at) * var(--column));
    display: grid;
    place-items: center;
    translate: -50% 0;
  }
  .transaction {
    inset-block: 0;
    box-sizing: border-box;
    width: calc((var(--span) - 0.2) * var(--column));
    margin-inline-start: calc(0.1 * var(--column));
    background: var(--page);
    border: 1.5px dashed var(--line-strong);
    border-radius: var(--radius-control);
    translate: none;
  }
  .crash-line {
    inset-block: 0 50%;
    border-inline-start: 2px dashed var(--hand);
  }
  .crash-mark {
    width: var(--coin-size);
    height: var(--coin-size);
    color: var(--card);
    background: var(--held);
    border-radius: 50%;
  }
  .dropped {
    position: relative;
    align-content: center;
    height: var(--track);
    margin: 0;
    font-weight: 600;
    color: var(--held-ink);
    text-align: center;
  }
  .actor {
    display: grid;
    grid-template: auto 1fr / auto 1fr;
    column-gap: var(--space-1);
    align-items: center;
    padding: 2px 6px;
    background: var(--page);
    border-radius: var(--radius-control);
    & p {
      display: flex;
      flex-wrap: wrap;
      grid-column: 1 / -1;
      gap: 2px var(--space-1);
      align-items: center;
      min-height: calc(var(--coin-size) + 6px);
      margin: 0;
    }
    & span {
      display: flex;
      gap: 2px;
      align-items: center;
    }
    & .record {
      padding-inline: var(--space-1);
      background: var(--card);
      border: 1px solid var(--line-strong);
      border-radius: var(--radius-small);
    }
    & .sum {
      margin-inline-start: 2px;
      font-size: 1.2em;
    }
    & :is([data-place='taken'], [data-outcome='missing']) > * {
      color: transparent;
      background: none;
      border-color: var(--line-strong);
      stroke: var(--line-strong);
      stroke-dasharray: 3 5;
    }
    & [data-outcome='missing'] .coin {
      border-style: dashed;
    }
    & [data-place='held'] .cast {
      stroke: var(--aside);
    }
  }
  .lane.running .expected {
    display: none;
  }
  @container (width < 700px) {
    .stage:has(.lane + .lane) .lane {
      --track: 1.625rem;
      --coin-size: 1.125rem;
    }
    .stage:has(.lane + .lane) .expected,
    .lane .long {
      display: none;
    }
    [data-crowded] .columns {
      margin-block-end: 1.1em;
    }
    [data-crowded] li:nth-child(even) {
      translate: 0 1.1em;
    }
  }
  @container (width >= 700px) {
    .actor {
      column-gap: var(--space-3);
      padding: var(--space-2) var(--space-3);
      & p {
        grid-column: 2;
        column-gap: var(--space-2);
      }
    }
    :is(.actor, .in-flight, .consumer h3) > .cast {
      grid-row: span 2;
      width: 2.5rem;
      height: 2.5rem;
      stroke-width: 1.8;
    }
    .stage:has(.lane + .lane, .moved) .lane {
      --track: 2.375rem;
    }
  }
  @media (prefers-reduced-motion: no-preference) {
    .in-flight {
      transition: inset-inline-start 300ms;
    }
    [data-playing] :is(.attempt .coin, .crash-mark, .in-flight, .record) {
      animation: lane-appear 300ms;
    }
  }
  @keyframes lane-appear {
    from {
      opacity: 0;
      scale: 1.8;
    }
  }
`;
