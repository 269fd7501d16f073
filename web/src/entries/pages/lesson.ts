// Starts the lesson, if the page has it: its scenes, its forward button and its copyable brief.
import '../../site/lesson/whole-lab.ts';
import './brief.ts';
import { LessonSteps } from '../../site/lesson/steps.ts';
import type { DlqLab } from '../element/dlq-lab.ts';
import { showFailuresAbove } from './lesson-trouble.ts';

const article = document.querySelector<HTMLElement>('article.lesson');

if (article) {
  for (const lab of article.querySelectorAll<DlqLab>('dlq-lab')) lab.isNested = true;
  showFailuresAbove(article);
  new LessonSteps(article).start();
}
