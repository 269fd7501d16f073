// What every panel of the triage page is given.
import type { Text } from '../../ui/text/en.ts';
import type { FileKind, Output } from './protocol.ts';
import type { RefusedFile } from './refused-files.ts';
import type { Session } from './session.ts';
import type { BenchText } from './words.en.ts';

/** A refused file, or a pasted report that has not been added. */
export interface UnusedFile extends RefusedFile {
  /** Opens the pasted report. */
  show?(): void;
  remove(): void;
}

export interface Context {
  session: Session;
  words: BenchText;
  text: Text;
  unusedFiles: UnusedFile[];
  addFiles(files: File[], kind?: FileKind): void;
  save(output: Output, name: string, type: string): void;
  copy(output: Output): void;
  /** Reveals and focuses the first element that matches a CSS selector. */
  focus(selector: string): void;
}
