// What differs between the single-file forms, which share their compiled code. `web/build/chunks.ts` provides it.

/** A script in `labs/` with code that the form does not contain. */
export interface LabFile {
  /** Relative to the form. */
  path: string;
  /** Its digest, for Subresource Integrity. */
  integrity: string;
  /** Chunks that exist once it has run. */
  chunks: string[];
  /** Imports it by a literal path, which bundlers follow. Only the npm package has this. */
  load?: () => Promise<unknown>;
}

export interface Form {
  /** The labs that it offers; the first is the default. */
  labs: string[];
  /** Its file name and address. A bundler changes the address. */
  file: string;
  url: string;
  /** The files that each lab needs. */
  files: Record<string, LabFile[]>;
  /** Only in the `--embed` build, which can load no other lab: what it says instead, by language. */
  needsFullBuild?: Record<string, string>;
  hasChunk(name: string): boolean;
}

declare const FORM: Form | undefined;

/** Undefined on the site. */
export const form = typeof FORM === 'undefined' ? undefined : FORM;

/** Whether this is the npm package's module, which a bundler can move. */
export const isPackage = (): boolean => Object.values(form?.files ?? {}).some(([file]) => file?.load);
