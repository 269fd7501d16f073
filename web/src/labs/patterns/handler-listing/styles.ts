// The handler listing's styles: the rules beside the code, or above it in a narrow column.
import { css } from 'lit';
import { base } from '../../../ui/base.ts';
import { controlStyles } from '../../../ui/controls.ts';
import { segmentStyles } from '../../../ui/shell/segments.ts';
import { sourceStyles } from '../../../ui/source.ts';

const listingStyles = css`
  .card {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 25rem), 1fr));
    gap: 0.75rem 2rem;
    align-items: start;
  }
  .rules :is(p, li) {
    margin-block: 0.5rem 0;
  }
  ol {
    margin: 0;
    padding-inline-start: 1.4rem;
  }
  .toolbar {
    display: flex;
    flex-wrap: wrap;
    gap: 0.4rem 0.6rem;
    align-items: center;
  }
  .source {
    max-height: min(34rem, 70vh);
    overflow-y: auto;
    /* The longest line has 46 characters. */
    font-size: clamp(0.7rem, 3.2cqi, 0.9rem);
    line-height: 1.5;
    tab-size: 2;
  }
  .source code {
    font-size: 1em;
  }
  .source .code {
    padding-inline: clamp(0.4rem, 2cqi, 1rem);
  }
  .comment {
    color: #9fd8a8;
  }
  @media print {
    .source {
      max-height: none;
    }
  }
`;

export const styles = [base, controlStyles, segmentStyles, sourceStyles, listingStyles];
