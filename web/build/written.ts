// A template of the page as text, for what is read before, and without, a script.
import type { TemplateResult } from 'lit';

export const escaped = (text: string) => text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('"', '&quot;');

const BOOLEAN_ATTRIBUTE = /\s\?([\w-]+)=$/;

const isTemplate = (value: unknown): value is TemplateResult => typeof value === 'object' && value !== null && 'strings' in value;

/** It may listen to nothing: only texts, attributes and other templates can be written. */
export function written(value: unknown): string {
  if (Array.isArray(value)) return value.map(written).join('');
  if (!isTemplate(value)) return typeof value === 'string' || typeof value === 'number' ? escaped(String(value)) : '';
  return value.strings
    .map((text, at) => {
      if (at === value.values.length) return text;
      if (BOOLEAN_ATTRIBUTE.test(text)) return text.replace(BOOLEAN_ATTRIBUTE, value.values[at] ? ' $1' : '');
      const filled = written(value.values[at]);
      return text + (text.endsWith('=') ? `"${filled}"` : filled);
    })
    .join('')
    .replace(/\n\s+/g, '\n');
}
