// The fields of links and codes, as crates/base/machine/src/link.rs and crates/labs/exercises/src/code.rs define them. Only the Rust core validates them.

const FIELDS = ['version', 'lab', 'steps', 'position', 'options', 'rules', 'start', 'name'] as const;

type Field = (typeof FIELDS)[number];

/** A field and all that follow it, as far as the link has them. */
export const fieldsFrom = (link: string, first: Field): string[] => link.split('.').slice(FIELDS.indexOf(first));

/** Undefined if the link ends before that field. */
export const fieldOf = (link: string, field: Field): string | undefined => fieldsFrom(link, field)[0];

/** Replaces fields, and adds empty ones where the link is too short. */
export function withFields(link: string, changes: Partial<Record<Field, string>>): string {
  const fields = link.split('.');
  for (const [field, value] of Object.entries(changes)) fields[FIELDS.indexOf(field as Field)] = value;
  return fields.join('.');
}

/** Whether a link is `story`, `storyN` or `story-NAME`. */
export const isTourLink = (link: string): boolean => /^story(\d*|-[\w-]+)$/.test(link);

/** Whether a link starts like one that contains an author's exercise. A cut one must not open the course's. */
export const isExerciseLink = (link: string): boolean => /^\d+(\.|$)/.test(link) && 'exercise'.startsWith(fieldOf(link, 'lab') ?? '');

/** The exercise of a completion code, `dlq1.EXERCISE.…`, or the task of a coding pass. */
export const exerciseOf = (code: string): string => code.split('.')[1] ?? '';

/** A drill's code is `dlq1.DRILL.VERSION.STEPS.VARIANT.CHECKSUM`. */
export const drillVariantOf = (code: string): string | undefined => /^(?:[^.]*\.){4}(\d+)\./.exec(code)?.[1];
