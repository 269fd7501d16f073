// The course as one build offers it: its chapters, and each step's name and address.
import { namesIn } from '../labs/names.ts';
import { navigationTexts } from '../text/navigation.ts';
import type { SiteContext } from './context.ts';
import { type ChapterId, type CourseStep, chapters, type ExerciseSet, isExerciseSet } from './structure.ts';

export interface Chapter {
  id: ChapterId;
  number: number;
  title: string;
  summary: string;
  steps: CourseStep[];
}

export const chaptersOf = ({ labs, language }: SiteContext): Chapter[] =>
  chapters
    .map(({ id, steps }, index) => ({
      id,
      number: index + 1,
      ...navigationTexts[language].chapters[id],
      steps: steps.filter((step) => step === 'tour' || step === 'lesson' || labs.includes(step)),
    }))
    .filter(({ steps }) => steps.length > 0);

export const exerciseSetsOf = ({ labs }: SiteContext): ExerciseSet[] => labs.filter(isExerciseSet);

export const stepName = ({ language }: SiteContext, step: CourseStep): string =>
  ({ ...namesIn(language), ...navigationTexts[language].steps })[step];

export const stepHref = ({ href }: SiteContext, step: CourseStep): string => (step === 'tour' ? `${href('lifecycle')}#story` : href(step));

/** A page on the Next path. The `id` of a page in Learn is its fragment. */
interface CoursePage {
  id: string;
  name: string;
  href: string;
  chapter?: Chapter;
}

/** Each chapter's introduction, steps and recap, then the production checklist. */
export function coursePath(site: SiteContext): CoursePage[] {
  const words = navigationTexts[site.language];
  const inLearn = (id: string, name: string) => ({ id, name, href: `${site.href('learn')}#${id}` });
  const pagesOf = (chapter: Chapter) =>
    [
      inLearn(chapter.id, words.intro(chapter.number)),
      ...chapter.steps.map((id) => ({ id, name: stepName(site, id), href: stepHref(site, id) })),
      inLearn(`${chapter.id}-recap`, words.recap(chapter.number)),
    ].map((page) => ({ ...page, chapter }));
  return [...chaptersOf(site).flatMap(pagesOf), inLearn('end', words.end)];
}
