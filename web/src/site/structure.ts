// The structure of the site as data: its sections, each chapter's labs, and the tools. The path through them is in path.ts.

/** Practice, the gradebook and the SCORM packages list the exercise sets in this order. */
export const chapters = {
  dlq: ['lifecycle', 'levels', 'cases', 'code', 'incident-v2', 'incident', 'check', 'walls', 'walls-levels'],
  idempotency: ['refund', 'delivery', 'crash-levels', 'pattern-exercises'],
  streams: ['flow', 'flow-levels'],
  schedulers: ['periodic', 'timers', 'clocks', 'workflow', 'schedule-levels'],
} as const;

/** Practice without completion codes. */
export const ungraded = ['code'] as const;

export const tools = ['bench', 'settings', 'crontab'] as const;

/** The sections that have an overview page. The Lab section is the main lab itself. */
export const overviews = ['learn', 'practice', 'tools', 'teach'] as const;

export type ChapterId = keyof typeof chapters;
export type Tool = (typeof tools)[number];
export type Overview = (typeof overviews)[number];
export type Section = 'lifecycle' | Overview;
export type LabName = (typeof chapters)[ChapterId][number] | Tool | 'class';

/** Everything that has a page of its own. */
export type PageName = LabName | Overview | 'lesson';

export const courseLabs: LabName[] = Object.values(chapters).flat();

/** All labs; the main lab is first. */
export const order: LabName[] = [...courseLabs, ...tools, 'class'];

/** The lesson's scenes can be embedded like a lab. On the site, they are only a part of the lesson's page. */
export type EmbeddableLab = LabName | 'lesson';

export const embeddable: EmbeddableLab[] = [...order, 'lesson'];

export const isOverview = (name: string): name is Overview => overviews.some((it) => it === name);
