// The marks that the gradebook will credit, with the missing ones first.
import { html, nothing, type TemplateResult } from 'lit';
import { exerciseOf } from '../../core/links.ts';
import { verifiedCodes } from '../../ui/exercise/verified-codes.ts';
import { assigned, courseExercises } from '../assigned.ts';
import { type Exercise, exercisesOf } from '../completion.ts';
import type { SiteContext } from '../context.ts';
import { lessonExercises } from '../path.ts';
import { allTasksOf } from '../progress.ts';
import { courseScore, marksOf } from '../score.ts';
import type { Completion } from '../status.ts';
import { navigationTexts } from '../text/navigation.ts';
import { overviewTexts } from '../text/overview.ts';
import { storedCustomCodes } from '../transfer/custom-codes.ts';
import { marksTexts } from './words.en.ts';

const isCredited = ({ status }: Exercise): boolean => status === 'credited';

function row(site: SiteContext, { name, title, href, status }: Exercise): TemplateResult {
  const [words, { solved, noMark }] = [marksTexts[site.language], overviewTexts[site.language]];
  const isInLesson = lessonExercises.includes(name);
  const action = status === 'done' ? words.playNew : words.start;
  const link = html`<a class="text-link" href=${isInLesson ? `${site.href('lesson')}#${name}` : href} aria-label="${action}: ${title}">${action}</a>`;
  return html`<li class=${status}>
    <span class="tick" role="img" aria-label=${status === 'credited' ? solved : noMark}>${status === 'credited' ? '✓' : ''}</span>
    <span>
      <span class="name">${title}</span>
      ${isInLesson ? html`<small>${words.inStop(navigationTexts[site.language].stops.lesson)}</small>` : nothing}
      ${status === 'done' ? html`<small class="no-mark">${noMark}: ${words.replayed}</small>` : nothing}
    </span>
    ${status === 'credited' ? nothing : link}
  </li>`;
}

function card(site: SiteContext, title: string, exercises: Exercise[]): TemplateResult | typeof nothing {
  if (exercises.length === 0) return nothing;
  const credited = exercises.filter(isCredited);
  return html`<section class="site-card marks">
    <h2>${title}</h2>
    <ul>${[...exercises.filter((it) => !isCredited(it)), ...credited].map((it) => row(site, it))}</ul>
  </section>`;
}

/** How many of a teacher's own exercises are solved, and how many more have a code that they have not accepted. */
function ownExercises(): Record<'solved' | 'unverified', number> {
  const [codes, verified] = [storedCustomCodes(), verifiedCodes()];
  const count = (some: string[]): number => new Set(some.map(exerciseOf)).size;
  const solved = count(codes.filter((code) => verified.includes(code)));
  return { solved, unverified: count(codes) - solved };
}

function otherWork(site: SiteContext, exercises: Exercise[]): TemplateResult | typeof nothing {
  const [words, { codePasses }] = [marksTexts[site.language], overviewTexts[site.language]];
  const coding = ['code', 'handlers'].flatMap((set) => allTasksOf(site, set, undefined));
  const titles = [
    ...exercises.filter(isCredited).map(({ title }) => title),
    ...coding.flatMap(({ title, pass }) => (pass ? `${title} (${codePasses[pass]})` : [])),
    ...Array.from({ length: ownExercises().unverified }, () => words.unverifiedOwn),
  ];
  if (titles.length === 0) return nothing;
  return html`<details class="other-solved">
    <summary class="text-link">${words.others(titles.length)}</summary>
    <small>${words.othersNote}</small>
    <ul>${titles.map((title) => html`<li>${title}</li>`)}</ul>
  </details>`;
}

/** Someone who has solved only a teacher's own exercises may not be taking the course, so its score of 0 is left out. */
function headline(site: SiteContext, completion: Completion): unknown {
  const words = marksTexts[site.language];
  const score = courseScore(site, completion, words.total);
  const own = ownExercises().solved;
  if (own === 0) return score;
  const [earned] = marksOf(courseExercises, completion);
  return html`<b class="solved">✓ ${words.teachersOwn(own)}</b>${earned > 0 ? score : nothing}`;
}

export function marks(site: SiteContext, completion: Completion): Record<'total' | 'lists', unknown> {
  const { language } = site;
  const words = marksTexts[language];
  const all = exercisesOf(site, completion);
  const named = (names: string[]) => names.flatMap((name) => all.filter((it) => it.name === name));
  const [course, bonus] = [named(courseExercises), named(assigned.bonus)];
  const others = all.filter((it) => ![...course, ...bonus].includes(it));
  const bonusTitle = overviewTexts[language].bonusMarks(...marksOf(assigned.bonus, completion));
  return {
    total: headline(site, completion),
    lists: [card(site, words.course, course), card(site, bonusTitle, bonus), otherWork(site, others)],
  };
}
