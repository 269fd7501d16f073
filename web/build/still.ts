// Writes a template as HTML when the page is built, so that a figure is a picture before, and without, a script.
//
// It knows what the templates of the lesson's figures have: texts, attributes and templates within. What only a script can
// set or hear is left out.
import { nothing, type TemplateResult } from 'lit';

const escaped = (text: string) => text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('"', '&quot;');

const isTemplate = (value: unknown): value is TemplateResult => typeof value === 'object' && value !== null && '_$litType$' in value;

export function still(value: unknown): string {
  if (value === nothing || value === undefined || value === null) return '';
  if (Array.isArray(value)) return value.map(still).join('');
  if (!isTemplate(value)) return escaped(String(value));
  const { strings, values } = value;
  const html = strings.slice(1).reduce((html, next, index) => {
    const filled = values[index];
    const [binding, kind, name] = /\s([.@?]?)([\w-]+)=$/.exec(html) ?? [];
    if (binding === undefined) return html + still(filled) + next;
    const before = html.slice(0, -binding.length);
    if (kind === '' && filled !== nothing) return `${before} ${name}="${still(filled)}"${next}`;
    return `${before}${kind === '?' && filled ? ` ${name}` : ''}${next}`;
  }, strings[0] ?? '');
  // Markdown takes an empty line for the end of the HTML.
  return html.replace(/\s*\n\s*/g, ' ').trim();
}
