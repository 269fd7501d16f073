// The graded exercises of each assignment. Classes have been graded with these lists, so they must not follow changes to the path.

export const assigned = {
  dlq: ['first-incident-v2', 'last-tick', 'hold-note', 'missing-row'],
  idempotency: ['outbox-relay'],
  streams: ['ten-thousand-letters'],
  project: ['payments-v2'],
  /** The course and chapter 2 also have these, if the teacher counts them. */
  bonus: ['expired-keys', 'agent-v2'],
  rubric: ['schema-three', 'last-tick', 'changed-later', 'hold-note'],
};

/** The course without its bonus. */
export const courseExercises = [...assigned.dlq, ...assigned.idempotency, ...assigned.streams, ...assigned.project];

/** The course and chapter 2 list these self-reported passes, which are in no total. */
export const assignedCodingTasks = ['idempotency-key', 'inbox'];
