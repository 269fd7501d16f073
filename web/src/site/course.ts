// The course as one build offers it: its parts, and each stop's name and address.
import type { NextPage } from '../ui/lab.ts';
import type { SiteContext } from './context.ts';
import { type PartId, type Place, path, type Stop } from './path.ts';
import { isExerciseSet } from './registry.ts';
import type { LabName } from './structure.ts';
import { navigationTexts } from './text/navigation.ts';
import { lastPosition } from './visits.ts';

export interface Link {
  name: string;
  href: string;
}

export type CourseStop = Stop & Link;

/** A chapter, or the final project. */
export interface Part {
  id: PartId;
  /** Such as "Chapter 2". */
  label: string;
  title: string;
  summary: string;
  /** What a chapter is about, in one sentence. */
  intro?: string;
  stops: CourseStop[];
}

export const exerciseSetsOf = ({ labs }: SiteContext): LabName[] => labs.filter(isExerciseSet);

/** Leaves out the places that this build does not have. */
export const linked = <Item extends Place>({ labs, language, href }: SiteContext, places: Item[]): (Item & Link)[] =>
  places
    .filter(({ page, needs = page }) => [...labs, 'lesson', 'learn'].includes(needs))
    .map((it) => ({ ...it, name: navigationTexts[language].stops[it.id], href: href(it.page) + (it.entries ? `#${it.entries[0]}` : '') }));

export function partsOf(site: SiteContext): Part[] {
  const words = navigationTexts[site.language];
  return (Object.keys(path) as PartId[])
    .map((id) => ({ id, ...words.parts[id], stops: linked(site, path[id]) }))
    .filter(({ id, stops }) => id === 'project' || stops.some(({ page }) => page !== 'learn'));
}

export const coursePath = (site: SiteContext): CourseStop[] => partsOf(site).flatMap(({ stops }) => stops);

/** The stop that an entry of the current page belongs to. */
export const stopAt = (site: SiteContext, entry = ''): CourseStop | undefined =>
  coursePath(site).find(({ page, entries }) => page === site.current && (entries?.includes(entry) ?? true));

export const partOf = (site: SiteContext, stop: Stop): Part | undefined =>
  partsOf(site).find(({ stops }) => stops.some(({ id }) => id === stop.id));

/** Off the path, the next stop is the learner's position. */
export function neighborsOf(site: SiteContext, stop: Stop | undefined): Record<'previous' | 'next', CourseStop | undefined> {
  const stops = coursePath(site);
  if (!stop) return { previous: undefined, next: stops.find(({ id }) => id === lastPosition()) ?? stops[0] };
  const index = stops.findIndex(({ id }) => id === stop.id);
  return { previous: stops[index - 1], next: stops[index + 1] };
}

/** Where the forward button finally leads. Within a stop, the lab itself leads from entry to entry. */
export function nextPageOf(site: SiteContext, stop: Stop | undefined, entry?: string): NextPage {
  const words = navigationTexts[site.language];
  const { name, href } = neighborsOf(site, stop).next ?? { name: words.progress, href: site.href('learn') };
  const isOnPath = entry !== undefined && entry === stop?.entries?.at(-1);
  return { label: `${stop ? words.next : words.backToCourse}: ${name}`, href, isOnPath };
}
