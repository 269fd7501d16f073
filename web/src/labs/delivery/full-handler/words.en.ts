// The offer of the complete handler, in English.
import type { Shape } from '../../../ui/text/en.ts';
import { translated } from '../../../ui/text/language.ts';

export const words = {
  offer: 'Full handler: TypeScript, Python, Go, Rust',
  failed: 'The code could not be loaded. Check your connection and reload the page.',
};

export type FullHandlerText = Shape<typeof words>;
export const texts = translated<FullHandlerText>(words);
