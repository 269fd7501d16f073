// The styles of the incident channel.
import { css } from 'lit';

export const styles = css`
  /* A new post moves nothing else on the page. */
  :host {
    display: block;
    height: 3.9rem;
    contain: strict;
    container-type: size;
  }
  [role='log'] {
    box-sizing: border-box;
    height: 100%;
    overflow: hidden auto;
    overflow-anchor: none;
    scrollbar-width: thin;
    font-size: clamp(0.75rem, 3.4cqi, 0.85rem);
    line-height: 1.4;
    background: var(--card);
    border: 1px solid var(--line);
    border-radius: var(--radius-control);
  }
  [lang='th'] {
    line-height: 1.6;
  }
  :focus-visible {
    outline: 3px solid var(--focus);
    outline-offset: -3px;
  }
  .post {
    margin: 0;
    padding: 1px var(--space-2);
    border-inline-start: 4px solid var(--strong);
  }
  .post + .post {
    color: var(--ink-soft);
    border-top: 1px solid var(--line);
    border-inline-start-color: transparent;
  }
  .post.complaint {
    color: var(--held-ink);
    background: var(--held-soft);
    border-inline-start: 4px double var(--held);
  }
  .post.complaint:first-child {
    color: var(--card);
    background: var(--held);
  }
  /* One whole post at a time, of up to three lines. */
  @container (height < 5rem) {
    [role='log'] .post {
      min-height: 100%;
      align-content: center;
      padding-block: 0;
      font-size: min(1em, 0.78rem);
      line-height: calc((100cqb - 2px) / 3);
      border-top: 0;
    }
  }
`;
