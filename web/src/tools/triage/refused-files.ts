// Remembers the files that could not be added to an open export. A result that ignores one of them must not be approved.
import type { InputFile, Problem } from './protocol.ts';

export interface RefusedFile {
  name: string;
  /** Undefined if it was only offered together with the file that has the problem. */
  problem: Problem | undefined;
}

export class RefusedFiles {
  /** Each export has its own, so that Undo brings them back with it. */
  readonly #byExport = new Map<string, RefusedFile[]>();

  of(exportsKey: string): RefusedFile[] {
    return this.#byExport.get(exportsKey) ?? [];
  }

  /** Records an attempt to add files, which replaces earlier ones with their names. Without a problem, they were added. */
  record(exportsKey: string, files: InputFile[], problem: Problem | undefined): void {
    for (const { name } of files) this.remove(exportsKey, name);
    if (!problem) return;
    const culprit = files.find(({ name }) => name === problem.file) ?? files[0];
    const refused = files.map((file) => ({ name: file.name, problem: file === culprit ? problem : undefined }));
    this.#byExport.set(exportsKey, [...this.of(exportsKey), ...refused]);
  }

  remove(exportsKey: string, name: string): void {
    const others = this.of(exportsKey).filter((file) => file.name !== name);
    this.#byExport.set(exportsKey, others);
  }
}
