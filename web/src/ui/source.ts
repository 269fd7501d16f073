// The real Rust lines of the rule that has just decided, the deciding one marked, with the fact it decided on.
import { css, html, nothing, type TemplateResult } from 'lit';
import type { ToolsText } from './text/tools.ts';

export const sourceStyles = css`
  .source {
    margin: 0.5rem 0 0;
    padding: var(--space-3) 0;
    overflow-x: auto;
    background: #0e1730;
    color: #dbe4f5;
    border-radius: var(--radius-control);
    line-height: 1.6;
    font-size: 0.85rem;
  }
  .source:focus-visible {
    outline: 3px solid var(--focus);
    outline-offset: 2px;
  }
  .source .code {
    display: block;
    padding-inline: var(--space-4);
    width: max-content;
    min-width: 100%;
    box-sizing: border-box;
  }
  .source .deciding {
    background: #7d2b10;
    color: #ffffff;
  }
`;

/** A function as it stands in its file, and the line of it that decided. */
export interface RuleExcerpt {
  rule: { file: string; line: number; lines: string[] };
  /** A part of the deciding line that stands in no other; one that ends in a line feed means the last such line. */
  deciding: string;
  /** The fact that it decided on. */
  because: string;
}

export function sourcePanel(shown: RuleExcerpt | undefined, { source: words }: ToolsText): TemplateResult {
  if (!shown) return html`<p class="note">${words.none}</p>`;
  const { rule, deciding, because } = shown;
  const at = lineOf(rule.lines, deciding);
  return html`<p class="note"><code>${rule.file}:${rule.line + at}</code></p>
    <pre class="source" tabindex="0" aria-label=${words.code(rule.file)}><code>${rule.lines.map(
      (line, index) =>
        html`<span class="code ${index === at ? 'deciding' : ''}">${line}${
          index === at ? html`<span class="because"> // ${because}</span>` : nothing
        }\n</span>`,
    )}</code></pre>`;
}

function lineOf(lines: string[], part: string): number {
  const last = part.endsWith('\n');
  const wanted = part.trimEnd();
  return last ? lines.findLastIndex((line) => line.includes(wanted)) : lines.findIndex((line) => line.includes(wanted));
}
