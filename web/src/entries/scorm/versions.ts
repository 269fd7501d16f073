// What differs between the run-time APIs of SCORM 1.2 and SCORM 2004.

export interface Version {
  /** The name of the API object in the platform's window. */
  api: string;
  methods: Record<'initialize' | 'get' | 'set' | 'commit' | 'terminate' | 'lastError', string>;
  /** Error codes that report no failure. */
  harmlessErrors: string[];
  /** The error of a session that is open already. */
  alreadyOpen: string;
  /** How many characters `cmi.suspend_data` takes, in the order to try them. */
  limits: number[];
  learner: string;
  language: string;
  location: string;
  score: string;
  hasScaledScore: boolean;
  /** Whether Moodle sends a value only once. In SCORM 2004, each commit has everything that differs from the launch. */
  sendsOnce: boolean;
  /** Each status element, with its values before and after the last exercise is solved. */
  statuses: [element: string, open: string, done: string][];
  exit: string;
  sessionTime: string;
  formatTime(hours: number, minutes: number, seconds: number): string;
}

export const versions: Version[] = [
  {
    api: 'API_1484_11',
    methods: {
      initialize: 'Initialize',
      get: 'GetValue',
      set: 'SetValue',
      commit: 'Commit',
      terminate: 'Terminate',
      lastError: 'GetLastError',
    },
    // 403: the element has no value yet, as on a first launch.
    harmlessErrors: ['0', '403'],
    alreadyOpen: '103',
    // The second limit is that of the 2nd edition.
    limits: [64_000, 4000],
    learner: 'cmi.learner_id',
    language: 'cmi.learner_preference.language',
    location: 'cmi.location',
    score: 'cmi.score',
    hasScaledScore: true,
    sendsOnce: false,
    statuses: [
      ['cmi.completion_status', 'incomplete', 'completed'],
      ['cmi.success_status', 'unknown', 'passed'],
    ],
    exit: 'cmi.exit',
    sessionTime: 'cmi.session_time',
    formatTime: (hours, minutes, seconds) => `PT${hours}H${minutes}M${seconds}S`,
  },
  {
    api: 'API',
    methods: {
      initialize: 'LMSInitialize',
      get: 'LMSGetValue',
      set: 'LMSSetValue',
      commit: 'LMSCommit',
      terminate: 'LMSFinish',
      lastError: 'LMSGetLastError',
    },
    harmlessErrors: ['0'],
    alreadyOpen: '101',
    limits: [4096],
    learner: 'cmi.core.student_id',
    language: 'cmi.student_preference.language',
    location: 'cmi.core.lesson_location',
    score: 'cmi.core.score',
    hasScaledScore: false,
    sendsOnce: true,
    statuses: [['cmi.core.lesson_status', 'incomplete', 'completed']],
    exit: 'cmi.core.exit',
    sessionTime: 'cmi.core.session_time',
    formatTime: (...parts) => parts.map((part) => String(part).padStart(2, '0')).join(':'),
  },
];
