// The exercise sets that the gradebook knows: the course's, the teacher's own, and the self-reported coding tasks.

import type { Catalog } from '../../core/types/gradebook.ts';
import type { Verifier } from '../../core/verifier.ts';
import type { Titled } from '../../ui/shell/csv.ts';
import type { Language } from '../../ui/text/language.ts';
import { gradebookWords } from './words.en.ts';

export interface OwnExercise {
  /** The name in its codes. */
  id: string;
  title: Record<Language, string>;
  /** Whether the teacher has cleared its checkbox. */
  isExcluded: boolean;
  verifier: Verifier;
}

/** The set of the teacher's excluded exercises. Like unassigned ones, they are verified but are in no total. */
export const EXCLUDED_SET = 'excluded';

export interface GradedSet {
  name: string;
  title: string;
  exercises: { name: string; title: string }[];
  /** Only the course's sets have one. */
  verifier?: Verifier;
}

/** A coding task can have the name of an exercise. */
export const exerciseKey = (set: string, exercise: string): string => `${set} ${exercise}`;

export interface Assignment {
  title: string;
  /** By {@link exerciseKey}. */
  exercises: string[];
  /** The exercises that one checkbox adds. */
  bonus?: string[];
}

/** What the site gives the gradebook, in the page's language. */
export interface Course {
  sets: GradedSet[];
  /** A set that a newer one replaces. Its codes are always graded, but the menu of assignments may leave it out. */
  earlier: { name: string; title: string; isOffered: boolean };
  codingTasks: GradedSet['exercises'];
  titled: Titled;
  /** The first is the default. */
  assignments: Assignment[];
}

/** In the order of their columns. */
export function gradedSets(course: Course, own: OwnExercise[], language: Language): GradedSet[] {
  const words = gradebookWords[language];
  const ownSet = (name: string): GradedSet => ({
    name,
    title: words.own.set,
    exercises: own
      .filter(({ isExcluded }) => isExcluded === (name === EXCLUDED_SET))
      .map(({ id, title }) => ({ name: id, title: title[language] })),
  });
  const sets: GradedSet[] = [
    ...course.sets,
    ownSet('own'),
    ownSet(EXCLUDED_SET),
    { name: 'code', title: words.codingSet, exercises: course.codingTasks },
  ];
  return sets.filter(({ exercises }) => exercises.length > 0);
}

/** The teacher added their own exercises in order to grade them, so those are part of every assignment. */
export const isAssignedIn = (assigned: ReadonlySet<string>, set: string, exercise: string): boolean =>
  set === 'own' ? assigned.size > 0 : assigned.has(exerciseKey(set, exercise));

/** Each set is split into its assigned and its other exercises. With nothing assigned, whatever was submitted counts. */
export const catalogOf = (sets: GradedSet[], assigned: ReadonlySet<string>): Catalog => ({
  sets: sets.flatMap(({ name, exercises }) => {
    return [true, false]
      .map((is_assigned) => ({
        name,
        exercises: exercises.map((exercise) => exercise.name).filter((exercise) => isAssignedIn(assigned, name, exercise) === is_assigned),
        is_assigned,
        is_self_reported: name === 'code',
        is_excluded: name === EXCLUDED_SET,
      }))
      .filter((part) => part.exercises.length > 0);
  }),
});

export interface Titles {
  set(name: string): string;
  /** With its number in the set. An unknown exercise keeps its name. */
  exercise(name: string, set?: string): string;
}

export function titlesOf(sets: GradedSet[]): Titles {
  const titles = new Map<string, string>();
  // A coding task may have the name of an exercise, which wins where no set is given.
  for (const set of [...sets].reverse()) {
    for (const [index, { name, title }] of set.exercises.entries()) {
      titles.set(`${set.name} ${name}`, `${index + 1}. ${title}`).set(name, title);
    }
  }
  return {
    set: (name) => sets.find((set) => set.name === name)?.title ?? name,
    exercise: (name, set) => titles.get(set ? `${set} ${name}` : name) ?? name,
  };
}
