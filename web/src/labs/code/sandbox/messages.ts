// What the checker and the sandbox's runners exchange, besides request and reply lines.
import type { PythonFiles } from './python-files.ts';

/** The languages that the sandbox runs. */
export type CodeLanguage = 'javascript' | 'python';

/** `sql` is the handler's runtime with a database driver. */
export type RuntimeName = 'lifecycle' | 'handler' | 'sql';

export type PythonBinaries = Pick<PythonFiles, 'wasm' | 'library'>;

/** Starts a Python check, and undoes the previous one. */
export interface PythonJob {
  runtime: RuntimeName;
  source: string;
}

/** From the Python runner: the code is about to do something that cannot be undone. Not a string, so that it is no reply. */
export const TAINTED = 0;
