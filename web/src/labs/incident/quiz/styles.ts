// The styles of a quiz: its picture, and its answers in the dock.
import { css } from 'lit';
import { postStyles } from '../channel/channel.ts';
import { goalStyles } from '../console/goals.ts';

export const quizDockStyles = css`
  ${goalStyles}
  ${postStyles}
  .brief p.post {
    font-size: inherit;
  }
  .quiz-answers {
    display: grid;
    gap: var(--option-gap, var(--space-1));
    & button {
      padding: 0 var(--space-3);
      font-size: var(--text-md);
      line-height: 1.3;
      color: var(--hand);
      text-align: start;
      border-color: color-mix(in srgb, var(--hand) 55%, transparent);
    }
    & b + span {
      font-size: 0.875rem;
      font-weight: 400;
      color: var(--ink-soft);
    }
    & button[aria-disabled='true'] {
      color: var(--ink-soft);
      text-decoration: line-through;
      border-color: var(--line);
    }
  }
  /* A phone needs the height for the card. */
  @media (width < 600px), (height < 520px) {
    .quiz-answers:is([data-drill='payments-v2'], [data-drill='agent-v2']):has(> :nth-child(3) b) {
      grid-template-columns: 1fr 1fr;
      /* Archive keeps its place, and never takes that of a Redrive. */
      & > :first-child:nth-last-child(3) {
        grid-column: span 2;
      }
      & button {
        display: grid;
        align-content: center;
        padding: 0 var(--space-2);
        font-size: 0.875rem;
      }
      & b + span {
        font-size: var(--text-xs);
      }
    }
  }
  @media (width < 600px) and (height < 620px) {
    .quiz-answers:has(b):not([data-drill='payments-v2'], [data-drill='agent-v2']) {
      grid-auto-columns: 1fr;
      grid-auto-flow: column;
      & button {
        display: grid;
        align-content: start;
        padding: var(--space-1) var(--space-2);
      }
      & b + span {
        font-size: var(--text-xs);
      }
    }
  }
  /* Thai has no full stop between a result and its reason. */
  .dock:has(.quiz-answers, [data-action='next-question'], [data-action='redrive-part'], [data-action='retry']) .banner b {
    display: block;
  }
  .dock .messages > .post.complaint {
    margin-block-end: var(--space-1);
    padding-inline-start: var(--space-2);
    border-inline-start: 3px solid var(--held);
  }
`;

const picture = css`
  .card.quiz {
    display: flex;
    flex-direction: column;
    gap: var(--space-1);
    box-sizing: border-box;
    min-height: max(17rem, 100cqh);
    padding: var(--space-1) var(--space-2) var(--space-2);
    & > .brief {
      margin-block-start: var(--space-2);
    }
  }
  .embedded .card.quiz {
    min-height: 20rem;
  }
  .embedded .quiz:is([data-drill='missing-row'], [data-drill='payments-v2']) {
    @container (width < 30rem) {
      min-height: 25rem;
    }
  }
  /* In a host page, the verdict on a wrong rollback must not move the other deploys. */
  .embedded .dock:has([data-option^='deploy']) .messages {
    min-height: 3.5lh;
  }
  @container (width >= 560px) {
    .embedded .quiz-answers {
      grid-auto-columns: 1fr;
      grid-auto-flow: column;
      & b {
        display: block;
      }
    }
  }
  .wide .card.quiz {
    gap: var(--space-3);
    padding: var(--space-3) var(--space-4);
    & .group-card {
      --text-xs: 0.875rem;
      --text-sm: var(--text-md);
    }
    & .attempt {
      --row-height: 3.5rem;
      --face: 2.25rem;
    }
    & .group-card,
    & .sources {
      row-gap: var(--space-2);
    }
    & .excerpt p,
    & .time-bar {
      line-height: 1.35rem;
    }
  }
  .quiz-status {
    margin: 0;
    font-size: var(--text-sm);
    line-height: 1.6rem;
    color: var(--ink-soft);
    & time {
      margin-inline-end: var(--space-1);
      font-size: var(--text-lg);
      font-weight: 700;
      color: var(--ink);
    }
    & .problem {
      font-size: inherit;
    }
    &.harm {
      font-size: clamp(var(--text-sm), 4cqi, var(--text-lg));
      color: var(--held-ink);
    }
  }
  .whole-report .time-bar {
    gap: var(--space-2) 0;
    margin-block-start: var(--space-2);
    font-size: var(--text-sm);
    line-height: 2rem;
    & .track > span {
      padding-block-end: 0;
    }
  }
  .quiz-card .fact b {
    font-size: 1.1em;
  }
  .quiz-card h3 {
    font-size: var(--text-md);
  }
  /* The report needs this line's height, and the call names the group too. */
  .narrow :is([data-drill='missing-row'], [data-drill='payments-v2']) :is([data-subject='group'], [data-subject='part']) > #group-name {
    position: absolute;
    clip-path: inset(50%);
  }
  /* The final's card has more lines, so a phone leaves out the lanes that have no bar, or that a lookup has superseded. */
  .narrow [data-drill='payments-v2'] {
    & .time-bar:not(:has(.calls)),
    & .quiz-card:has([data-fact='lookup'] b:not(.problem)) .time-bar:not(.marked),
    & .calls-label + .account,
    & .calls-label + .account + .track {
      display: none;
    }
  }
  .quiz-card .facts {
    column-gap: var(--space-4);
    & > p:not([data-fact='message']) {
      flex-basis: auto;
    }
  }
  .evidence-sources {
    display: grid;
    gap: var(--space-2);
    margin: var(--space-2) 0 0;
    padding: 0;
    font-size: var(--text-md);
    line-height: 1.6;
    list-style: none;
    & li {
      display: flex;
      gap: var(--space-2);
      align-items: center;
    }
    & .cast {
      flex: none;
    }
    & p {
      margin: 0;
    }
    & .arrived b {
      color: var(--pass);
    }
  }
  .handover {
    margin-block-start: var(--space-2);
    padding: var(--space-1) var(--space-2);
    font-size: var(--text-sm);
    line-height: 1.6;
    background: var(--aside-soft);
    border-radius: var(--radius-control);
    & :is(h4, ul) {
      margin: 0;
      padding: 0;
      font-size: inherit;
      list-style: none;
    }
    & h4 {
      color: color-mix(in srgb, var(--aside) 70%, var(--ink));
    }
    & b {
      display: block;
    }
  }
  /* Sideways, the log is beside its attempt. */
  @media (width >= 600px) and (height < 520px) {
    .narrow:not(.embedded) .quiz-card {
      & #group-name {
        position: absolute;
        clip-path: inset(50%);
      }
      & .group-card {
        grid-template: none / minmax(0, 1fr) minmax(0, 1.05fr);
        column-gap: var(--space-1);
      }
      & .sources {
        display: contents;
      }
      & :is(.report, .facts) {
        grid-column: 1 / -1;
      }
      & .excerpt .source {
        display: none;
      }
    }
  }
  .quiz-ending {
    & p {
      margin: 0 0 var(--space-1);
      font-size: var(--text-md);
    }
    & dl {
      display: grid;
      grid-template-columns: auto minmax(0, 1fr);
      gap: 0 var(--space-2);
      margin: 0;
      font-size: var(--text-sm);
    }
    & dd {
      margin: 0;
      white-space: nowrap;
    }
    & i {
      display: inline-block;
      height: 0.5rem;
      background: var(--line-strong);
      border-radius: 4px;
      forced-color-adjust: none;
    }
  }
`;

const piles = css`
  .piles {
    --amber: color-mix(in srgb, var(--aside) 75%, var(--ink));
    position: relative;
    display: grid;
    flex: none;
    grid-template: 1fr 1fr / minmax(0, 1fr) 2.75rem 7.25rem;
    gap: 2px 0;
    /* It follows the window, because the picture's height changes with the dock's. */
    height: clamp(4.5rem, 100svh - var(--below-piles, 35.5rem), 18rem);
    font-size: var(--text-xs);
    line-height: 1rem;
    & :is(p, ul) {
      margin: 0;
      padding: 0;
    }
    & .envelopes {
      flex: 1 1 0;
      min-width: 0;
      min-height: 0;
    }
  }
  [data-drill='missing-row'] > .piles {
    --below-piles: 36.25rem;
  }
  .narrow :is([data-drill='payments-v2'], [data-drill='agent-v2']) > .piles {
    --below-piles: 37rem;
  }
  .narrow [data-drill='payments-v2'][data-stage='brief'] > .piles {
    --below-piles: 32rem;
  }
  .wide .quiz > .piles {
    --below-piles: 26rem;
  }
  /* The ending has the same numbers, and its handover note needs the height. */
  .narrow .quiz:has(.handover) > .piles {
    display: none;
  }
  /* The story column has the brief. */
  .quiz > .piles:last-child {
    flex: 1 0 auto;
  }
  .embedded .piles {
    height: 5.5rem;
  }
  .in-dlq {
    display: grid;
    grid-row: span 2;
    grid-template-rows: auto minmax(0, 1fr);
    padding: 2px var(--space-1) var(--space-1);
    background: var(--aside-soft);
    border-radius: var(--radius-control);
    & > p {
      padding-inline: var(--space-1);
      font-weight: 700;
      color: var(--amber);
    }
    & ul {
      display: flex;
      gap: 2px;
      list-style: none;
    }
  }
  .pile {
    display: flex;
    flex: 0 1 45%;
    flex-direction: column;
    min-width: 0;
    text-align: center;
    border: 1.5px solid transparent;
    border-radius: var(--radius-small);
    & small {
      display: inline-block;
      font-size: inherit;
    }
    & .envelopes {
      contain: size;
      width: 100%;
    }
    &[aria-current='true'] {
      background: var(--card);
      border-color: var(--ink);
    }
    &[data-key='held'] {
      flex-basis: 30%;
      color: var(--amber);
    }
  }
  .wide [data-drill='payments-v2'] .pile small {
    font-size: var(--text-sm);
    line-height: 1.15rem;
  }
  /* While the evidence splits them, the piles have the whole picture. */
  .quiz[data-stage='evidence'] > .piles {
    flex: 1 0 11rem;
    grid-template: 1fr / minmax(0, 1fr);
    & > :is(.way, .end) {
      display: none;
    }
    & ul {
      display: grid;
      grid-auto-rows: minmax(0, 7.5rem);
      align-content: center;
      grid-template-columns: repeat(4, minmax(0, 1fr));
    }
    & small {
      display: block;
      min-height: 2lh;
    }
  }
  .way {
    position: relative;
    display: grid;
    grid-row: span 2;
    place-items: center;
    background: linear-gradient(var(--line-strong) 0 0) center / 100% 2px no-repeat;
    & span .cast {
      display: block;
      width: 100%;
      max-width: 4rem;
      height: auto;
    }
    & span {
      width: 70%;
      max-width: 4rem;
    }
    /* A new failure on its way into the DLQ. */
    & > .cast {
      position: absolute;
      inset: calc(50% - 2.25rem) auto auto 0;
      stroke: var(--held);
    }
  }
  .piles .end {
    display: flex;
    grid-column: 3;
    padding: 2px var(--space-1);
    & p {
      display: grid;
      align-content: center;
      text-align: end;
      white-space: nowrap;
    }
    & b {
      font-size: var(--text-md);
    }
    & .envelopes {
      height: 100%;
    }
    &.harmed {
      color: var(--held-ink);
      background: var(--held-soft);
    }
  }
  .wide .piles {
    grid-template: 1.5fr 1fr / minmax(0, 1fr) 8rem 28%;
    gap: var(--space-1) 0;
    font-size: var(--text-md);
    line-height: 1.5rem;
    & .end {
      padding: var(--space-1) var(--space-3);
    }
    & b {
      font-size: var(--text-lg);
    }
  }
  .wide.embedded .piles {
    height: 8.5rem;
  }
  @media (prefers-reduced-motion: no-preference) {
    .way > .cast {
      animation: new-failure 1.2s ease-in 4;
    }
    [data-stage='evidence'] .pile {
      animation: pile-splits 500ms ease-out;
    }
    .end.harmed .poison {
      animation: harm-lands 500ms ease-in;
    }
  }
  @keyframes new-failure {
    from {
      translate: 1.5rem 0.5rem;
    }
    to {
      opacity: 0;
      translate: -2.5rem 0.75rem;
    }
  }
  @keyframes pile-splits {
    from {
      opacity: 0;
      translate: -40% 0;
    }
  }
  @keyframes harm-lands {
    from {
      opacity: 0;
      translate: 0 -60px;
    }
  }
`;

export const quizStyles = css`
  ${quizDockStyles}
  ${picture}
  ${piles}
`;
