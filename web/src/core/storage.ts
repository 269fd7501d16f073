// Browser storage and its keys. Storage may be blocked or full, so nothing here throws.

/** Learners of a course platform can share a browser, so each has a key of their own. */
const perLearner =
  (key: string, encode: (learner: string) => string = encodeURIComponent) =>
  (learner: string | undefined): string =>
    learner === undefined ? key : `${key}:${encode(learner)}`;

/** Every key, except each exercise set's own. Stored data depends on the spelling. The comments go into docs/reference/element.md. */
export const storageKeys = {
  /** The exercises that the teacher chose under *Assigned* in the gradebook. */
  assigned: 'dlq-lab-assigned-v1',
  /** In `sessionStorage`: the current attempt at a scene of the lesson, or at a DLQ, idempotency, messaging pattern or scheduler exercise. */
  attempt: perLearner('dlq-lab-attempt-v1', String),
  /** The first answer to each triage case. */
  caseAnswers: perLearner('dlq-lab-case-answers-v1'),
  /** The production checklist. */
  checklist: 'dlq-lab-checklist',
  /** Code drafts and the chosen programming language. */
  codeDrafts: perLearner('dlq-lab-code-v1'),
  /** Self-reported coding passes, and which solutions were viewed. */
  codePasses: perLearner('dlq-lab-code-passes-v1'),
  /** The position in the course, the visited stops and the answered decisions. */
  course: 'dlq-lab-course-v1',
  /** The completion code of an author's exercise. */
  customExercise: (exercise: string) => `dlq-lab-exercise-v1:${exercise}`,
  /** Each drill's current run, and the first attempt at the last 100 variants. */
  drills: perLearner('dlq-lab-incident-v1'),
  /** The IDs of the teacher's own exercises that the gradebook leaves out, one per line. */
  excludedExercises: 'dlq-lab-excluded-exercises-v1',
  /** The draft in the Teach page's exercise editor. */
  exerciseDraft: 'dlq-lab-exercise-draft-v1',
  /** The name and student ID of the last hand-in. */
  handIn: 'dlq-lab-hand-in-v1',
  /** The language that a SCORM learner chose. */
  learnerPreferences: (learner: string) => `dlq-lab-learner-v1:${learner}:preferences`,
  /** A draft decision note. */
  note: (exercise: string, learner: string | undefined) =>
    learner === undefined ? `dlq-lab-note-${exercise}` : `dlq-lab-learner-v1:${learner}:note-${exercise}`,
  /** The teacher's own exercises. */
  ownExercises: 'dlq-lab-own-exercises-v1',
  /** What the learner wrote in their own words after a rubric exercise. It is not graded or handed in. */
  ownWords: perLearner('dlq-lab-own-words-v1'),
  /** A student's first answer to each poll. An entry expires after 24 hours. */
  poll: 'dlq-lab-poll',
  /** The site's language and theme. The URL overrides them, and they override the browser's settings. */
  preferences: 'dlq-lab-preferences',
  /** The drills that were passed on a replay, and the learner's own latest replay of each. It affects no code or score. */
  replayPasses: perLearner('dlq-lab-replay-passes-v1'),
  /** The answers to the course's final review. They are not handed in. */
  review: 'dlq-lab-review-v1',
  /** A copy of a SCORM learner's codes, in case the LMS loses a save. */
  scormBackup: (learner: string, set: string) => `dlq-lab-scorm-backup-v1:${set}:${encodeURIComponent(learner)}`,
  /** How often *Next student* was selected. In `sessionStorage`: that number when the tab's own entries were written. */
  student: 'dlq-lab-student-v1',
  /** The first answer to each case of the lifecycle lab. */
  tourAnswers: 'dlq-lab-tour',
  /** The codes that an author's exercise has accepted. Only these make the hand-in call it solved. */
  verifiedCodes: 'dlq-lab-verified-v1',
  /** Whether the lifecycle lab's cases were finished or left. In `sessionStorage`: the open case. */
  tourPosition: 'dlq-lab-story',
} as const;

/** A page that has an earlier learner's work must not store it. */
export const storageGuard = { allowsWrites: (): boolean => true };

function area(name: 'localStorage' | 'sessionStorage') {
  function attempt<Result>(use: (storage: Storage) => Result, failed: Result): Result {
    try {
      return use(globalThis[name]);
    } catch {
      return failed;
    }
  }
  return {
    read: (key: string): string | null => attempt((storage) => storage.getItem(key), null),
    /** Whether the value was stored. A function gets the stored value, and is not called if that cannot be read. */
    write: (key: string, value: string | ((stored: string) => string)): boolean =>
      storageGuard.allowsWrites() &&
      attempt((storage) => {
        storage.setItem(key, typeof value === 'string' ? value : value(storage.getItem(key) ?? ''));
        return true;
      }, false),
    remove: (key: string): void => attempt((storage) => storage.removeItem(key), undefined),
    keys: (): string[] => attempt(Object.keys, []),
  };
}

export const localStore = area('localStorage');

export const sessionStore = area('sessionStorage');
