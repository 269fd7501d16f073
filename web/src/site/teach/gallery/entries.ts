// What the embed gallery offers: each chapter's topics from the course's path, and then every other lab and exercise.
import { outline } from '../../../../build/outline.ts';
import { RESUME } from '../../../labs/lifecycle/views/cases/progress.ts';
import type { Embed } from '../../../ui/embed/snippet.ts';
import type { Language } from '../../../ui/text/language.ts';
import { assigned } from '../../assigned.ts';
import lessonEn from '../../lesson/words.en.json' with { type: 'json' };
import lessonTh from '../../lesson/words.th.json' with { type: 'json' };
import { furtherTopics, type Place, path } from '../../path.ts';
import { type ChapterId, type EmbeddableLab, type LabName, order } from '../../structure.ts';
import { stopName } from '../../text/navigation.ts';

export interface Entry {
  /** `LAB:NAME`, where the name is empty for a whole lab. */
  id: string;
  embed: Omit<Embed, 'language' | 'title'> & { lab: EmbeddableLab };
  title(language: Language): string;
  /** Only a stop of the path has an estimate. */
  minutes?: number | undefined;
}

export interface Group {
  id: ChapterId | 'rest';
  entries: Entry[];
}

const exercisesOf = (lab: LabName, language: Language = 'en') => outline[language][lab]?.exercises ?? [];

const partsOf = (lab: LabName, language: Language = 'en') => [...exercisesOf(lab, language), ...(outline[language][lab]?.topics ?? [])];

function embedOf(lab: LabName, name: string): Entry['embed'] {
  // Without `story`, a compact lab would have the agent's call but not its cases.
  if (lab === 'lifecycle' && name === 'agent') return { lab, isCompact: true, subject: 'agent', story: true };
  return { lab, isCompact: true, [exercisesOf(lab).length > 0 ? 'level' : 'start']: name };
}

const part = (lab: LabName, name: string): Entry => ({
  id: `${lab}:${name}`,
  embed: embedOf(lab, name),
  title: (language) => partsOf(lab, language).find((it) => it.name === name)?.title ?? name,
});

const scene = (level: keyof typeof lessonEn.scenes): Entry => ({
  id: `lesson:${level}`,
  embed: { lab: 'lesson', isCompact: true, level },
  title: (language) => ({ en: lessonEn, th: lessonTh })[language].scenes[level],
});

const wholeLab = (lab: LabName): Entry => ({
  id: `${lab}:`,
  embed: { lab, isCompact: false },
  title: (language) => outline[language][lab]?.name ?? lab,
});

function placeEntries({ id, page, entries = [page === 'lifecycle' ? RESUME : ''], minutes }: Place & { minutes?: number }): Entry[] {
  return entries.map((name, index) => ({
    // The refund is a whole lab and a stop.
    id: `${page}:${name || id}`,
    embed: embedOf(page as LabName, name),
    title: (language) => stopName(id, language) + (entries.length > 1 ? ` (${index + 1}/${entries.length})` : ''),
    minutes: entries.length > 1 ? undefined : minutes,
  }));
}

const chapter = (id: ChapterId, ...more: Entry[]): Group => ({
  id,
  entries: [...[...path[id], ...furtherTopics[id].filter(({ page }) => page !== 'learn')].flatMap(placeEntries), ...more],
});

/** The source chapters have sections that the path has no stop for. Chapter 1's drills belong to no section. */
export const chapterGroups: Group[] = [
  {
    id: 'dlq',
    entries: [
      ...path.dlq.filter(({ page }) => page === 'lifecycle').flatMap(placeEntries),
      part('lifecycle', 'agent'),
      part('lifecycle', 'story-free'),
      scene('last-tick'),
      scene('hold-note'),
      ...assigned.rubric.map((name) => part('levels', name)),
      part('code', 'state-machine'),
    ],
  },
  chapter(
    'idempotency',
    part('code', 'inbox-sql'),
    part('crash-levels', 'unstable-key'),
    part('crash-levels', 'late-copy'),
    part('code', 'agent-tool'),
  ),
  chapter('streams'),
  chapter('schedulers'),
];

export function allGroups(offersEarlierDrills: boolean): Group[] {
  const listed = new Set(chapterGroups.flatMap(({ entries }) => entries.map(({ id }) => id)));
  const labs = order.filter((lab) => lab !== 'incident' || offersEarlierDrills);
  const rest = labs.flatMap((lab) => [wholeLab(lab), ...partsOf(lab).map(({ name }) => part(lab, name))]);
  return [...chapterGroups, { id: 'rest', entries: rest.filter(({ id }) => !listed.has(id)) }];
}
