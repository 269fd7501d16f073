// The learner's marks, as the gradebook counts them. The bonus is apart from the course's.
import { html } from 'lit';
import { courseExercises } from './assigned.ts';
import { exercisesOf } from './completion.ts';
import type { SiteContext } from './context.ts';
import { type Completion, exerciseStatus } from './status.ts';
import { overviewTexts } from './text/overview.ts';

export const marksOf = (exercises: string[], completion: Completion): [earned: number, total: number] => [
  exercises.filter((name) => exerciseStatus(name, completion) === 'credited').length,
  exercises.length,
];

/** The small single file lacks most of the graded exercises. */
export const hasEveryMark = (site: SiteContext): boolean =>
  exercisesOf(site, undefined).filter(({ name }) => courseExercises.includes(name)).length === courseExercises.length;

export const courseScore = (site: SiteContext, completion: Completion, sentence: (earned: number, total: number) => string): unknown =>
  hasEveryMark(site) ? html`<b>${sentence(...marksOf(courseExercises, completion))}</b>` : overviewTexts[site.language].singleFile;
