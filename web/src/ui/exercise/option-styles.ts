// The look of an answer that the learner can choose: a button, or the label of a radio button. Each question has its own layout.
import { css } from 'lit';

export const optionStyles = css`
  .option,
  [data-option] {
    font-weight: 600;
    color: var(--hand);
    text-align: start;
    background: var(--card);
    border: 1.5px solid color-mix(in srgb, var(--hand) 45%, transparent);
    border-radius: var(--radius-control);
    cursor: pointer;
  }
  .option code {
    font-weight: 700;
    color: inherit;
  }
  :is(button, label):is(.option, [data-option]):is(:hover, [aria-pressed='true'], :has(:checked)) {
    background: var(--hand-soft);
    border-color: var(--hand);
  }
  .option[aria-pressed='true'] {
    box-shadow: inset 0 0 0 1px var(--hand);
  }
`;
