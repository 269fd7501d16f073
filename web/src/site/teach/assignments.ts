// What a teacher can assign at once: the graded exercises of the whole course, of each part, or of the course's rubric.
import { type Assignment, exerciseKey } from '../../teach/gradebook/sets.ts';
import { assigned, assignedCodingTasks, courseExercises } from '../assigned.ts';
import { exercisesOf } from '../completion.ts';
import type { SiteContext } from '../context.ts';
import { navigationTexts } from '../text/navigation.ts';
import { teachWords } from './cards.ts';

/** The whole course comes first. Chapter 4 has no graded stop. */
export function assignmentsOf(site: SiteContext): Assignment[] {
  const [words, { parts }] = [teachWords[site.language], navigationTexts[site.language]];
  const all = exercisesOf(site, undefined);
  const keysOf = (names: string[]) => all.filter(({ name }) => names.includes(name)).map(({ set, name }) => exerciseKey(set, name));
  const part = (id: keyof typeof assigned & keyof typeof parts) => ({
    title: `${parts[id].label}: ${parts[id].title}`,
    exercises: keysOf(assigned[id]),
  });
  const [bonus, coding] = [keysOf(assigned.bonus), assignedCodingTasks.map((task) => exerciseKey('code', task))];
  const withExtras = ({ title, exercises }: Assignment) => ({ title, exercises: [...exercises, ...coding], bonus });
  return [
    withExtras({ title: words.course, exercises: keysOf(courseExercises) }),
    part('dlq'),
    withExtras(part('idempotency')),
    part('streams'),
    part('project'),
    { title: words.rubric, exercises: keysOf(assigned.rubric) },
  ];
}
