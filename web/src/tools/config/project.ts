// What the user gave the checker. A project is immutable, so Undo keeps earlier ones as they are.
import type { ConfigOptions, FileChange, SharedConfig } from '../../core/types/config.ts';
import { example } from './example.ts';

export interface SourceFile {
  /** Empty for pasted text. */
  name: string;
  /** With LF line ends, as in a text area. */
  text: string;
  /** The file as it was opened or last fixed, which has its encoding and line ends. */
  bytes?: Uint8Array;
  /** Found in a folder, rather than selected by name. */
  isDiscovered?: boolean;
  /** Too large to be read whole, so it must not be edited and saved. */
  isTruncated?: boolean;
  isModified?: boolean;
}

/** The assumptions that a user can change, in hours. */
export const defaultHours = { outage: 96, review: 72, throttling: 1 };

export interface Project {
  files: SourceFile[];
  /** By question ID. */
  answers: Record<string, number>;
  hours: typeof defaultHours;
  /** Files and folders that the browser could not read. */
  unreadable: string[];
}

export const newProject = (files: SourceFile[], hours = defaultHours): Project => ({ files, hours, answers: {}, unreadable: [] });

export const exampleProject = newProject([{ name: '', text: example }]);

const HOUR_SECONDS = 3600;

export function sharedProject(shared: SharedConfig): Project {
  const hours = {
    outage: shared.outage_seconds / HOUR_SECONDS,
    review: shared.dlq_review_seconds / HOUR_SECONDS,
    throttling: shared.throttling_seconds / HOUR_SECONDS,
  };
  return { ...newProject([{ name: '', text: shared.text }], hours), answers: Object.fromEntries(shared.answers) };
}

/** A link from the CLI can have a part of an hour. */
const toSeconds = (hours: number): number => Math.round(hours * HOUR_SECONDS);

export const toOptions = ({ files, answers, hours }: Project): Partial<ConfigOptions> => ({
  answers,
  outage_seconds: toSeconds(hours.outage),
  dlq_review_seconds: toSeconds(hours.review),
  throttling_seconds: toSeconds(hours.throttling),
  discovered: files.filter((file) => file.isDiscovered).map((file) => file.name),
  roots: ['', ...files.filter((file) => !file.isDiscovered).map((file) => file.name)],
});

/** Whether at most half of the text was kept, as when another config is pasted over it. */
export function isReplacement(before: string, after: string): boolean {
  const length = Math.min(before.length, after.length);
  let [prefix, suffix] = [0, 0];
  while (prefix < length && before[prefix] === after[prefix]) prefix++;
  while (prefix + suffix < length && before.at(-1 - suffix) === after.at(-1 - suffix)) suffix++;
  return prefix + suffix <= before.length / 2;
}

export const splitLines = (text: string): string[] => text.split(/\r\n?|\n/);

/** The numbers of the lines that a change wrote, in the changed file. */
export function changedLines({ edits }: FileChange): number[] {
  let shift = 0;
  return edits.flatMap(({ location, replacement }) => {
    const [first, lines] = [location.line + shift, splitLines(replacement)];
    shift += lines.length - 1 - (location.end_line - location.line);
    const written = lines.flatMap((line, index) => (line.trim() ? [first + index] : []));
    return written.length > 0 ? written : [first];
  });
}
