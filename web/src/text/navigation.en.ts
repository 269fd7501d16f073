// The text of the catalog and of Previous and Next, in English.
export const words = {
  course: 'Course',
  prev: 'Previous',
  next: 'Next',
  end: 'Production checklist',
  intro: (chapter: number) => `Chapter ${chapter} introduction`,
  recap: (chapter: number) => `Chapter ${chapter} recap`,
  position: (chapter: number, page: number, pages: number) => `Chapter ${chapter}, page ${page} of ${pages}`,
  chapters: {
    dlq: { title: 'Dead-letter queues', summary: 'Quarantine, redrive gates, and an agent that refunds twice' },
    idempotency: { title: 'Idempotent consumers', summary: 'How a crash between two steps loses or duplicates a payment' },
    streams: { title: 'Queues, streams and schedulers', summary: 'Poison messages, consumer lag, leases, clock skew and workflows' },
  },
  steps: { tour: 'Why each gate exists', lesson: 'Lesson: hold or redrive' },
  exercises: (count: number) => `${count} exercises`,
  practice: 'See your progress and continue where you left off',
  code: 'Write the state machine and fix six handlers',
  cases: 'Read an export, then hold or redrive',
  teach: { name: 'Use it in a class', summary: 'Resources for teachers, including code verification' },
  tools: {
    bench: 'Paste a DLQ export and see what is safe to redrive',
    settings: 'Find settings that lose or duplicate messages',
    crontab: 'Find colliding jobs and spread them out',
  },
};
