// The core's finder of codes, and its writer of hand-ins.
import source from 'core:exercises';
import initLevels, { LevelsLab } from 'bindings/exercises.js';
import { compile } from '../../core/core.ts';

/** Every distinct code and coding pass, damaged ones too, so that they can be counted. None is verified. */
export async function findEntries(text: string): Promise<string[]> {
  await compile(initLevels, source);
  return [...new Set(LevelsLab.findCodes(text).split('\n'))].filter(Boolean);
}

/** The lines of a hand-in; undefined if the core refuses the name or the ID. */
export async function writeHandIn(name: string, id: string, entries: string[], seed: number): Promise<string | undefined> {
  await compile(initLevels, source);
  return LevelsLab.handIn(name, id, entries.join('\n'), seed);
}
