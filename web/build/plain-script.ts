// Compiles a TypeScript file that has no imports, and is served as a script of its own.
import { readFileSync } from 'node:fs';
import ts from 'typescript';

export const plainScript = (path: string): string =>
  ts.transpile(readFileSync(path, 'utf8'), { target: ts.ScriptTarget.ES2023, module: ts.ModuleKind.ESNext, removeComments: true });
