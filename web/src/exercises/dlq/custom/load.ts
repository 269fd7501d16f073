// Loads an author's exercise: the core checks it, and its verifier accepts only that exercise's completion codes.

import { isRefused } from '../../../core/refused.ts';
import type { Verifier } from '../../../core/verifier.ts';
import { type Language, languages } from '../../../ui/text/language.ts';
import { LevelsEngine, type NamedLevel } from '../levels-client.ts';
import type { LifecycleStory } from '../stories.ts';
import type { LinkProblem } from './link.ts';
import { type CustomWords, customWords } from './words.en.ts';

export interface CustomExercise {
  /** The name in its completion codes: `custom-NAME-DIGEST`. */
  id: string;
  title: Record<Language, string>;
  /** The JSON as its author wrote it. */
  source: string;
  verifier: Verifier;
  engine: LevelsEngine;
  named: NamedLevel;
  /** A language that the author left out has the other one's story. */
  story: Record<Language, LifecycleStory>;
}

export interface ExerciseError {
  /** Names the field, what is wrong and what to do. */
  error: Record<Language, string>;
  /** A path such as `goal[1].ends`; empty if the whole exercise is at fault. */
  field: string;
  /** The line and column of a syntax error, from 1. */
  position?: number[];
  /** Set if the link could not be read. */
  linkProblem?: LinkProblem;
}

type Problem = keyof CustomWords['problems'];

export const inEachLanguage = <Value>(value: (language: Language) => Value) =>
  Object.fromEntries(languages.map((language) => [language, value(language)])) as Record<Language, Value>;

function refusal(problem: Problem, field = '', detail = ''): ExerciseError {
  const sentence = ({ invalid, problems }: CustomWords) => `${invalid(field)} ${problems[problem](detail)}`;
  return { error: inEachLanguage((language) => sentence(customWords[language])), field };
}

/** Undefined for an object that JSON cannot express, such as one with a cycle. */
function toBytes(source: Uint8Array | string | object): Uint8Array | undefined {
  if (source instanceof Uint8Array) return source;
  try {
    return new TextEncoder().encode(typeof source === 'string' ? source : JSON.stringify(source));
  } catch {
    return undefined;
  }
}

/** Checks an exercise, given as JSON or as an object. Rejects only if the core does not load. */
export async function loadCustomExercise(source: Uint8Array | string | object): Promise<{ exercise: CustomExercise } | ExerciseError> {
  const bytes = toBytes(source);
  if (!bytes) return refusal('not_object');
  // UTF-16 has zero bytes, and JSON in UTF-8 has none.
  if (bytes.includes(0)) return refusal('not_utf8');
  try {
    const { engine, named, text } = await LevelsEngine.custom(bytes);
    const story = inEachLanguage((language) => {
      const lang = text[language] ? language : (Object.keys(text)[0] as Language);
      const own = text[lang] as LifecycleStory;
      return { ...own, lang };
    });
    const title = inEachLanguage((language) => story[language].title);
    return { exercise: { id: named.name, title, source: new TextDecoder().decode(bytes), verifier: engine, engine, named, story } };
  } catch (error) {
    if (!isRefused(error)) throw error;
    const { problem, field, detail } = error.detail as unknown as { problem: Problem; field: string; detail: string };
    return { ...refusal(problem, field, detail), ...(problem === 'not_json' && { position: detail.split(':').map(Number) }) };
  }
}

/** Checks the exercise that a link contains; `link` is the part after the `#`. */
export async function loadLinkedExercise(link: string): ReturnType<typeof loadCustomExercise> {
  const source = await (await import('./link.ts')).readExerciseLink(link);
  if (typeof source !== 'string') return loadCustomExercise(source);
  return { error: inEachLanguage((language) => customWords[language].links[source]), field: '', linkProblem: source };
}
