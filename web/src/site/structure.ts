// The structure of the site as data: its sections, the chapters of the course in reading order, and the tools.

/** A step is a lab's folder name, the lesson or the tour. Learn, Practice, the catalog and Previous/Next follow this order. */
export const chapters = [
  { id: 'dlq', steps: ['lifecycle', 'tour', 'lesson', 'refund', 'check', 'walls', 'levels', 'walls-levels'] },
  { id: 'idempotency', steps: ['delivery', 'crash-levels'] },
  { id: 'streams', steps: ['flow', 'flow-levels', 'periodic', 'timers', 'clocks', 'workflow', 'schedule-levels'] },
] as const;

/** Practice without completion codes, which does not count toward progress. */
export const ungraded = ['cases', 'code'] as const;

export const tools = ['bench', 'settings', 'crontab'] as const;

/** The sections that have an overview page. The Lab section is the main lab itself. */
export const overviews = ['learn', 'practice', 'tools', 'teach'] as const;

export type ChapterId = (typeof chapters)[number]['id'];
export type CourseStep = (typeof chapters)[number]['steps'][number];
export type ExerciseSet = Extract<CourseStep, `${string}levels`>;
export type Ungraded = (typeof ungraded)[number];
export type Tool = (typeof tools)[number];
export type Overview = (typeof overviews)[number];
export type Section = 'lifecycle' | Overview;
export type LabName = Exclude<CourseStep, 'tour' | 'lesson'> | Ungraded | Tool | 'class';

/** Everything that has a page of its own. */
export type PageName = LabName | Overview | 'lesson';

/** Everything that navigation can link to. */
export type Destination = PageName | 'tour';

/** All labs; the main lab is first. */
export const order: LabName[] = [
  ...chapters.flatMap(({ steps }) => steps.filter((step) => step !== 'tour' && step !== 'lesson')),
  ...ungraded,
  ...tools,
  'class',
];

export const isExerciseSet = (name: string): name is ExerciseSet => name.endsWith('levels');

export const isOverview = (name: string): name is Overview => overviews.some((it) => it === name);

/** Whether a link is `story`, `storyN` or `story-NAME`. */
export const isTourLink = (link: string): boolean => /^story(\d*|-[\w-]+)$/.test(link);

/** The section that the header marks as current. */
export function sectionOf(page: Destination): Section {
  if (isOverview(page)) return page;
  if (isExerciseSet(page) || ungraded.some((lab) => lab === page)) return 'practice';
  if (tools.some((tool) => tool === page)) return 'tools';
  if (page === 'class') return 'teach';
  return ['lifecycle', 'check', 'walls'].includes(page) ? 'lifecycle' : 'learn';
}
