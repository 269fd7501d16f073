// Removes the types from TypeScript. Every line keeps its number.
import type { Position } from 'acorn';
import { transform } from 'sucrase';
import { SandboxError } from './failure.ts';

/** Throws a {@link SandboxError} for a syntax error. Like Node.js, it removes only the imports that say `type`. */
export function stripTypes(source: string): string {
  try {
    return transform(source, { transforms: ['typescript'], disableESTransforms: true, keepUnusedImports: true }).code;
  } catch (error) {
    const { message, loc } = error as Error & { loc?: Position };
    throw new SandboxError({ code: 'syntax', line: loc?.line, column: loc?.column, message: message.replace(/ \(\d+:\d+\)$/, '') });
  }
}
