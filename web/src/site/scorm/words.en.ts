// The text of the SCORM packages, and of their card on the Teach page, in English.
export const words = {
  noPlatform: 'No course platform was found, so no score is reported.',
  saved: 'Progress is saved by your course platform.',
  score: (percent: number) => `Score: ${percent}%.`,
  unsaved: 'Your course platform has not saved your progress. This page keeps retrying while it is open.',
  unread:
    'Your earlier progress could not be loaded from your course platform, and new progress is not saved yet. This page keeps retrying while it is open.',
  keepCodes: 'Before you leave, copy your codes. Your teacher can verify them.',
  tooLong:
    'Your score is saved, but your course platform has no room for the codes below. Copy and keep them: they will not be here next time.',
  receipts: (count: number) =>
    `It includes ${count} solved ${count === 1 ? 'exercise whose code was' : 'exercises whose codes were'} too long to store.`,
  codes: 'Your codes',
  copy: 'Copy my codes',
  copied: 'Copied.',
  notCopied: 'Copying is blocked. The codes are selected, so you can copy them manually.',
  retry: 'Retry now',
  offer: {
    question: (count: number) =>
      `This browser has ${count} ${count === 1 ? 'exercise' : 'exercises'} that you solved, but that this activity has not recorded. Add ${count === 1 ? 'it' : 'them'} only if you did that work for this activity.`,
    accept: 'Add to my score',
    refuse: 'Do not add',
  },
  selfReported: 'This score is self-reported: your code is checked in your browser. A pass after viewing the solution does not score.',
  selfReportedTitle: (name: string) => `${name} (self-reported)`,
  card: {
    title: 'SCORM packages',
    lead: 'Upload a package to your learning management system (LMS). Each exercise set is one activity with one score: the share of solved exercises. No package has the main lab or the course’s decisions.',
    set: 'Exercise set',
    version: 'SCORM version',
    notes: {
      cases:
        'Every case counts toward the score, including those that the site calls optional. This package allows no retake in one browser: a case that was first answered wrongly cannot score in a later attempt or course.',
      code: 'Coding passes are self-reported, and a pass after viewing the solution does not score. One browser keeps the learner’s code and viewed solutions across attempts and courses. The package includes Python, and is about 7 MB.',
    },
    moodle: {
      settings: 'Use SCORM 1.2 and one package per set. Keep “Grading method” at its default, “Highest grade”.',
      evidence:
        'Grading was run in Moodle 4.2. If a save is lost, the exit or the next launch in that browser sends it again; that was tested only in a model of Moodle.',
    },
    openEdx: {
      settings:
        'Use SCORM 2004 and one package per set. With SCORM 1.2, no grade is published until the whole set is solved. Set “Display height” to 900 px.',
      evidence: 'Run in Open edX’s SCORM XBlock 19.0.5, without the rest of the platform.',
    },
    oneTab: 'Ask learners to work in one tab. If they solve exercises in two, the LMS may keep only the work of the last one.',
    carryOver:
      'SCORM does not identify the course or the attempt. So a new attempt or another course in the same browser can offer learners their own work from their last session, and one press adds it to the score. Work is no longer offered once a later launch finds it in the LMS.',
    download: (version: string) => `Download SCORM ${version}`,
  },
};
