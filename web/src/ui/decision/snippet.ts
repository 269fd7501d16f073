// A short listing, such as the code of a decision's right option.
import { css, html, type TemplateResult } from 'lit';

export const snippetStyles = css`
  .snippet {
    margin: 0;
    padding: var(--space-2) 0.6rem;
    font-size: clamp(0.75rem, 1.6cqi, 0.9rem);
    line-height: 1.4;
    color: #dbe4f5;
    overflow-wrap: anywhere;
    white-space: pre-wrap;
    background: #0e1730;
    border-radius: var(--radius-control);
  }
`;

export const snippet = (code: string): TemplateResult => html`<pre class="snippet" lang="en">${code}</pre>`;
