// Renders the inline code in the text of the code lab.
import { html } from 'lit';

/** Shows the parts between backticks as code, and formats the rest with `prose`. */
export const withCode = (sentence: string, prose: (text: string) => unknown = String): unknown[] =>
  sentence.split('`').map((part, index) => (index % 2 === 0 ? prose(part) : html`<code>${part}</code>`));
