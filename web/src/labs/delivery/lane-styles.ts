// How a consumer in the picture looks, and how it moves.
import { css } from 'lit';

export const laneStyles = css`
  .atomic {
    font-weight: inherit;
  }
  @container (width < 900px) {
    .atomic {
      display: none;
    }
  }
  .lane {
    grid-column: 1 / -1;
    display: grid;
    grid-template-columns: subgrid;
    padding-block: 0.25rem;
  }
  .lane + .lane {
    border-block-start: 1px solid var(--line);
    margin-block-start: 0.6rem;
    padding-block-start: 0.5rem;
  }
  .lane h3 {
    grid-column: 1 / -1;
    display: flex;
    gap: 0.75rem;
    align-items: center;
    justify-content: space-between;
    min-height: 1.9rem;
    margin-block-end: 0.2rem;
    line-height: 1.4;
  }
  /* The path of the bolt runs behind what is to be read. */
  .lane h3 > :first-child {
    background: var(--card);
  }
  .lane h3 > span,
  .ids {
    position: relative;
    z-index: 2;
  }
  .ending {
    padding: 0.05rem 0.6rem;
    border-radius: 8px;
    font-size: 0.95rem;
    white-space: nowrap;
    color: var(--on-strong);
    background: var(--held);
  }
  .exact .ending {
    background: var(--pass);
  }
  .lane.held .ending {
    background: var(--aside);
  }
  .running .ending {
    visibility: hidden;
  }
  .box {
    position: relative;
    box-sizing: border-box;
    border: 2px solid var(--strong);
    border-radius: 14px;
    min-width: 0;
  }
  .lane .caption {
    position: absolute;
    inset: 0.2rem auto auto 0.65rem;
    font-size: 0.82rem;
    line-height: 1.5;
    color: var(--ink-soft);
    white-space: nowrap;
  }
  .short {
    display: none;
  }
  .broker,
  .account {
    height: 160px;
    display: grid;
    justify-items: center;
    align-content: center;
    gap: 0.4rem;
    padding-block-start: 1.2rem;
  }
  .post {
    display: grid;
    place-items: center;
    width: 52px;
    height: 40px;
    border: 2px dashed transparent;
    border-radius: 8px;
  }
  .post.taken {
    border-color: var(--line-strong);
  }
  /* The envelope does not fill its square. */
  :is(.post, .held-letter, .item) > .cast {
    display: block;
    margin: -7px -1px;
  }
  .post.taken .cast {
    opacity: 0.4;
  }
  .post.done {
    color: var(--pass);
  }
  .post.held {
    border: 2px solid var(--aside);
  }
  .two .post {
    height: 36px;
  }
  .two .post .cast {
    scale: 0.8;
  }
  .fetch .post.taken {
    animation: wake 500ms;
  }
  @keyframes wake {
    50% {
      scale: 1.2;
      border-color: var(--hand);
    }
  }
  .sent {
    font-size: 0.9rem;
    font-weight: 700;
    line-height: 1.4;
    text-align: center;
  }
  .memory {
    height: 112px;
    border: 2px dashed var(--line-strong);
    background: var(--page);
    overflow: clip;
  }
  /* What was in memory, as dust. */
  .crashed .memory::after {
    content: '';
    position: absolute;
    inset: -30px 0 0;
    background:
      radial-gradient(circle, var(--ink) 1.7px, transparent 2.1px) 13px 26px / 41px 53px,
      radial-gradient(circle, var(--ink) 1.2px, transparent 1.6px) 9px 33px / 29px 67px,
      radial-gradient(circle, var(--held) 1.6px, transparent 2.0px) 23px 21px / 71px 43px,
      radial-gradient(circle, var(--ink) 1.5px, transparent 1.9px) 19px 15px / 59px 31px,
      radial-gradient(circle, var(--ink) 1.1px, transparent 1.5px) 12px 23px / 37px 47px,
      radial-gradient(circle, var(--held) 1.2px, transparent 1.6px) 32px 30px / 97px 61px,
      radial-gradient(circle, var(--ink) 1.9px, transparent 2.3px) 27px 36px / 83px 73px;
    opacity: 0;
    animation: dust 1100ms ease-in;
  }
  @keyframes dust {
    from {
      opacity: 0.95;
    }
    25% {
      opacity: 0.8;
    }
    to {
      opacity: 0;
      translate: 0 30px;
    }
  }
  .crashed .memory {
    animation: struck 1100ms;
  }
  @keyframes struck {
    from,
    60% {
      border-color: var(--held);
    }
  }
  .columns {
    position: absolute;
    inset: 0;
    display: grid;
    grid-auto-flow: column;
    grid-auto-columns: minmax(0, 1fr);
    list-style: none;
    margin: 0;
    padding: 0;
  }
  .columns li {
    position: relative;
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    justify-items: center;
    align-content: end;
    gap: 0.2rem;
    padding-block-end: 0.35rem;
    font-weight: 700;
    font-size: 0.95rem;
    line-height: 1.5;
    color: var(--ink-soft);
    white-space: nowrap;
  }
  .columns li::before {
    content: '';
    position: absolute;
    inset-block-end: calc(0.55rem + 1.5em + 6px);
    inset-inline: 0;
    height: 2px;
    background: var(--idle);
  }
  .columns li:first-child::before {
    inset-inline-start: 50%;
  }
  .columns li:last-child::before {
    inset-inline-end: 50%;
  }
  .dot {
    position: relative;
    box-sizing: border-box;
    width: 14px;
    height: 14px;
    border: 2.5px solid var(--line-strong);
    border-radius: 7px;
    background: var(--card);
  }
  .whole .dot {
    width: 3.2rem;
  }
  .columns .did {
    color: var(--ink);
  }
  .did .dot {
    border-color: var(--strong);
    background: var(--strong);
  }
  .held-letter,
  .dead {
    position: absolute;
    inset-block-start: 24px;
    translate: -50% 0;
    color: var(--ink);
  }
  .held-letter {
    transition: inset-inline-start 380ms cubic-bezier(0.4, 0.1, 0.3, 1);
    animation: arrive 500ms;
  }
  @keyframes arrive {
    from {
      translate: -12rem 0;
      opacity: 0;
    }
  }
  .held-letter small {
    position: absolute;
    inset-block-start: 100%;
    inset-inline-start: 50%;
    translate: -50% 0;
    padding-inline: 0.2rem;
    line-height: 1.2;
    white-space: nowrap;
    background: var(--page);
  }
  /* Where a letter turned to dust. */
  .dead {
    display: grid;
    place-items: center;
    color: var(--held);
    width: 46px;
    height: 34px;
    box-sizing: border-box;
    border: 2.5px dotted var(--held);
    border-radius: 6px;
  }
  .dead::after {
    content: '';
    position: absolute;
    inset: calc(100% + 4px) 3px -12px;
    background: radial-gradient(circle, var(--held) 1.2px, transparent 1.6px) 0 0 / 6px 5px;
  }
  .disk {
    height: 40px;
    margin-block-start: 8px;
    display: flex;
    align-items: center;
    gap: 0.5rem;
    padding-inline: 0.65rem;
    font-size: 0.82rem;
    color: var(--ink-soft);
    white-space: nowrap;
  }
  .ids {
    display: inline-flex;
    align-items: center;
    gap: 0.4rem;
    color: var(--pass);
    background: var(--card);
    font-weight: 700;
  }
  .ids .sign {
    padding: 0 0.4rem;
    border-radius: 7px;
    background: var(--pass-soft);
  }
  .kept {
    padding: 0 0.4rem;
    border-radius: 7px;
    background: var(--pass-soft);
  }
  .items {
    display: flex;
    gap: 0.4rem;
    align-items: center;
    height: 46px;
  }
  .item {
    display: grid;
    place-items: center;
    box-sizing: border-box;
    width: 40px;
    height: 40px;
    border-radius: 50%;
    font-size: 0.85rem;
    font-weight: 700;
  }
  .item.letter {
    width: 52px;
    border-radius: 8px;
  }
  .item.missing {
    border: 2.5px dashed var(--line-strong);
    color: transparent;
  }
  .lost .item.missing {
    border-color: var(--held);
  }
  .item.missing .cast {
    visibility: hidden;
  }
  .item.money:not(.missing) {
    color: #3d2800;
    background: var(--coin);
    border: 2px solid var(--coin-edge);
  }
  .item:not(.missing) {
    animation: land 620ms cubic-bezier(0.3, 0.1, 0.3, 1.2);
  }
  .item.extra:not(.missing) {
    outline: 4px solid var(--held);
  }
  @keyframes land {
    from {
      translate: -12rem 1rem;
    }
  }
  .sum {
    font-size: 2.3rem;
    font-weight: 750;
    line-height: 1.1;
    font-variant-numeric: tabular-nums;
  }
  .should {
    font-size: 0.85rem;
    line-height: 1.4;
    min-height: 1.4em;
    color: var(--ink-soft);
    text-align: center;
  }
  :is(.running, .exact) .should {
    visibility: hidden;
  }
  :is(.lost, .doubled, .stuck, .unapproved) .account {
    border-color: var(--held);
    background: var(--held-soft);
  }
  :is(.lost, .doubled, .stuck, .unapproved) .sum {
    color: var(--held-ink);
  }
  .exact .account {
    border-color: var(--pass);
    background: var(--pass-soft);
  }
  .exact .sum {
    color: var(--pass);
  }
  .ending:lang(th) {
    padding-block-start: 0.25rem;
  }
  @container (width < 1200px) {
    .many .columns li {
      font-size: 0.75rem;
    }
    .crowd .columns {
      inset: 0 10px 12px;
    }
    .crowd li:nth-child(even) > span:last-child {
      translate: 0 14px;
    }
  }
  @container (width < 700px) {
    .lane {
      padding-block: 0;
    }
    .lane + .lane {
      margin-block-start: 0.3rem;
      padding-block-start: 0.2rem;
    }
    .lane h3 {
      gap: 0.3rem;
      font-size: 0.82rem;
      min-height: 1.7rem;
    }
    .ending {
      padding-inline: 0.35rem;
      font-size: 0.75rem;
    }
    .sent {
      font-size: 0.75rem;
    }
    .account {
      gap: 0;
    }
    .long {
      display: none;
    }
    .short {
      display: inline;
    }
    .lane .caption {
      inset-inline-start: 0.4rem;
    }
    .broker,
    .account {
      height: 136px;
    }
    .memory {
      height: 102px;
    }
    .disk {
      height: 28px;
      margin-block-start: 6px;
      padding-inline: 0.4rem;
    }
    .columns li {
      font-size: 0.82rem;
    }
    /* So many steps need the whole width: the broker and the account stand below them. */
    .many .middle {
      grid-column: 1 / -1;
      grid-row: 2;
    }
    .lane.many {
      grid-template-columns: minmax(0, 2fr) minmax(0, 3fr);
      column-gap: 6px;
    }
    .many :is(.broker, .account) {
      display: flex;
      justify-content: center;
      align-items: center;
      gap: 0.4rem;
      height: 68px;
      margin-block-start: 6px;
    }
    .many :is(.caption, .should) {
      font-size: 0.75rem;
    }
    .many :is(.sent, .should) {
      position: absolute;
      inset: 0.3rem 0.4rem auto auto;
    }
    .many .post {
      scale: 0.85;
    }
    .many .sum {
      font-size: 1.3rem;
    }
    .many .columns li {
      font-size: 0.75rem;
    }
    .crowd .memory {
      height: 112px;
    }
    .whole .dot {
      width: 2.4rem;
    }
    .items {
      gap: 0;
    }
    .item {
      width: 34px;
      height: 34px;
    }
    .item + .item {
      margin-inline-start: -6px;
    }
    .item.letter {
      width: 40px;
    }
    .sum {
      font-size: 1.7rem;
    }
    .should {
      font-size: 0.75rem;
    }
  }
  @container (width < 350px) {
    .columns li,
    .many .columns li,
    .disk {
      font-size: 0.65rem;
      font-weight: 400;
    }
    .disk {
      gap: 0.2rem;
    }
    .ids .sign {
      width: 14px;
      padding: 0;
    }
  }
`;
