// The text of the Learn, Practice, Tools and Teach pages, in English.
export const words = {
  leads: {
    learn: 'Four chapters on what goes wrong in queues and schedulers and how to fix it, and then an outage to handle.',
    practice: 'Exercises that earn a mark say so, and the rest are extra practice. Your progress is stored in this browser.',
    tools: 'Check your own dead letters, queue configuration and crontab. Nothing you paste leaves your browser.',
    teach: 'Send the course to your class, then grade what they hand in. Students need no account.',
  },
  singleFile:
    'This single-file edition has part of the course. The full site adds more labs and exercises, the tools, the class poll and SCORM packages.',
  coding: {
    code: {
      name: 'Coding assignment',
      description: 'Write the redrive state machine in Python or JavaScript. A model checker finds the shortest run that breaks it.',
    },
    handlers: {
      name: 'Handler exercises',
      description:
        'Fix handlers that lose work, duplicate it or deadlock, in Python, JavaScript or TypeScript. The last runs the chapter’s SQL.',
    },
  },
  minutes: (minutes: number) => `${minutes} min`,
  start: 'Start practicing',
  continue: 'Continue',
  completed: 'Completed',
  noMark: 'No mark yet',
  marks: { course: { open: 'Earns a mark', earned: 'Mark earned' }, bonus: { open: 'Earns a bonus mark', earned: 'Bonus mark earned' } },
  bonusMarks: (marks: number, total: number) => `Bonus: ${marks} of ${total}`,
  solved: 'Solved',
  solvedOf: (solved: number, total: number) => `${solved} of ${total} solved`,
  reviewed: 'Reviewed',
  reviewedCount: (count: number) => `${count} reviewed`,
  selfReportedOf: (passed: number, total: number) => `${passed} of ${total} passed (self-reported)`,
  codePasses: { own: 'Self-reported', 'after-solution': 'Passed after viewing the solution' },
  moreCases: (count: number) => `${count} more cases (optional)`,
  ungraded:
    'The coding assignment and the handler exercises earn no mark. A coding pass is self-reported; your downloaded file is the proof.',
  allSolved: 'You have solved every exercise.',
  allAnswered: 'You have finished every exercise. Some triage cases are reviewed, but have no completion code.',
  verifierFailed:
    'Completion codes could not be verified. Check your connection and that WebAssembly is allowed, then try again or reload. Stored progress is unchanged.',
  retry: 'Try again',
  questions: {
    bench: 'Which messages are safe to redrive?',
    settings: 'Can this queue lose or duplicate messages?',
    crontab: 'Which jobs run at the same time?',
  },
  exampleResult: 'Example result',
  results: {
    bench: '300 messages: 170 can be redriven, 130 held',
    settings: 'A message that keeps failing is deleted after 4 days, and no DLQ keeps it.',
    crontab: 'Minute is *, so the job runs every minute: 60 times in each selected hour.',
  },
  drills: {
    lead: 'You are on call, and the side effects are hidden until the debrief.',
    earlier: { name: 'Earlier incident drills', description: 'Three more incidents, with no time limit for stopping the failures.' },
    assign: 'Assign an incident drill',
    assignLead:
      'A variant is one generated incident. Enter any number to give the whole class the same one and discuss it afterwards. Leave it empty to give each student a random one, so that one student’s decisions do not fit another’s incident.',
    drill: 'Drill',
    variant: 'Variant number (optional)',
    sameLink: 'Link to the same variant for everyone',
    ownLink: 'Link to a random variant for each student',
    limits:
      'A pass on the first attempt at a variant gives a completion code. The gradebook replays the run and shows its variant; its CSV of every code has the minutes used on the incident’s clock. A code cannot prove who played, or how often.',
    variantOf: (variant: string) => `variant ${variant}`,
  },
  poll: 'Start a poll',
  verify: 'Verify completion codes',
  offline: {
    title: 'Offline use',
    lead: 'One HTML file contains every lab, exercise and tool. Students open it from disk, with no server or network.',
    download: 'Download the whole course',
    onSiteOnly: 'This is the offline edition. To embed a lab or download a SCORM package, use the Teach page of the DLQ Lab site.',
  },
};
