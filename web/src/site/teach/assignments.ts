// What a teacher can assign at once: the graded exercises of the whole path, of each part, or of the course's rubric.
import { type Assignment, exerciseKey, type GradedSet } from '../../teach/gradebook/sets.ts';
import type { SiteContext } from '../context.ts';
import { partsOf } from '../course.ts';
import { lessonExercises, type Stop } from '../path.ts';
import { teachWords } from './cards.ts';

const RUBRIC = ['schema-three', 'last-tick', 'changed-later', 'hold-note'];

function exercisesAt({ id, page, entries = [] }: Stop): string[] {
  // Classes have been graded without it, so a teacher assigns it separately.
  if (id === 'agent-tool') return [];
  if (page === 'lesson') return lessonExercises.map((name) => exerciseKey('levels', name));
  return entries.map((name) => exerciseKey(page === 'incident' ? 'incident-v2' : page, name));
}

/** The whole course comes first. */
export function assignmentsOf(site: SiteContext, sets: Pick<GradedSet, 'name' | 'exercises'>[]): Assignment[] {
  const words = teachWords[site.language];
  const graded = new Set(sets.flatMap((set) => set.exercises.map(({ name }) => exerciseKey(set.name, name))));
  const parts = partsOf(site).map(({ label, title, stops }) => ({ title: `${label}: ${title}`, exercises: stops.flatMap(exercisesAt) }));
  const course = { title: words.course, exercises: parts.flatMap(({ exercises }) => exercises) };
  const rubric = { title: words.rubric, exercises: RUBRIC.map((name) => exerciseKey('levels', name)) };
  return [course, ...parts, rubric]
    .map(({ title, exercises }) => ({ title, exercises: exercises.filter((key) => graded.has(key)) }))
    .filter(({ exercises }) => exercises.length > 0);
}
