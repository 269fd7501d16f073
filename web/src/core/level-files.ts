// What the level files of every lab have in common: their names and their order.
export type { Submission } from './types/exercises.ts';

/** A level with the name that codes and addresses know it by. */
export interface Named<Level> {
  name: string;
  level: Level;
}

/** Level files by their paths, in the order of the numbers in front of their names. */
export const sorted = <Level>(files: Record<string, Level>): Named<Level>[] =>
  Object.keys(files)
    .sort()
    .map((path) => ({ name: path.replace(/^.*\/\d+-|\.json$/g, ''), level: files[path] as Level }));
