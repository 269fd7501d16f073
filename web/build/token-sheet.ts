// Gives the site's style sheets the labs' tokens and the cast's styles, so that they apply before, and without, a script.
import type { Plugin } from 'vite';
import { castStyles } from '../src/ui/picture/cast.ts';
import { tokens } from '../src/ui/tokens.ts';

export function withTokens(sheet: string): string {
  const declarations = tokens.cssText.match(/--[\w-]+: [^;]+;/g) ?? [];
  return `${sheet}\n:root {\n${declarations.join('\n')}\n}\n${castStyles.cssText}`;
}

export const tokenSheet: Plugin = {
  name: 'token-sheet',
  enforce: 'pre',
  // The development server adds a query to a linked style sheet.
  transform: (code, id) => (/\/pages\/(page|course|overview)\.css(\?|$)/.test(id) ? withTokens(code) : undefined),
};
