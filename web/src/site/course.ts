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
