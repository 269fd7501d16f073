// The levels in a course platform: it gets score and completion, and gives back what was solved (SCORM 1.2 and 2004).
//
// One script, without imports: it is copied into the packages beside the lab.

/** What a platform of either version offers to the pages that it opens; everything is text. */
type Runtime = Record<string, (...words: string[]) => string>;

interface Version {
  /** How the runtime is called in a window. */
  name: string;
  begin: string;
  get: string;
  set: string;
  keep: string;
  end: string;
  /** What keeps the codes of solved levels, and how many characters of it a platform must take. */
  codes: string;
  room: number;
  learner: string;
  score: string;
  /** What is said of a whole: how it is named, and the words for "not yet" and "all is solved". */
  states: [name: string, open: string, done: string][];
  exit: string;
  sessionTime: string;
  formatTime(hours: number, minutes: number, seconds: number): string;
}

const versions: Version[] = [
  {
    name: 'API_1484_11',
    begin: 'Initialize',
    get: 'GetValue',
    set: 'SetValue',
    keep: 'Commit',
    end: 'Terminate',
    codes: 'cmi.suspend_data',
    room: 4000,
    learner: 'cmi.learner_id',
    score: 'cmi.score',
    states: [
      ['cmi.completion_status', 'incomplete', 'completed'],
      ['cmi.success_status', 'unknown', 'passed'],
    ],
    exit: 'cmi.exit',
    sessionTime: 'cmi.session_time',
    formatTime: (hours, minutes, seconds) => `PT${hours}H${minutes}M${seconds}S`,
  },
  {
    name: 'API',
    begin: 'LMSInitialize',
    get: 'LMSGetValue',
    set: 'LMSSetValue',
    keep: 'LMSCommit',
    end: 'LMSFinish',
    codes: 'cmi.suspend_data',
    room: 4096,
    learner: 'cmi.core.student_id',
    score: 'cmi.core.score',
    states: [['cmi.core.lesson_status', 'incomplete', 'completed']],
    exit: 'cmi.core.exit',
    sessionTime: 'cmi.core.session_time',
    formatTime: (...parts) => parts.map((part) => String(part).padStart(2, '0')).join(':'),
  },
];

/** The windows around this one and around the one that opened it, the nearest first. */
function* around(): Generator<Window> {
  for (const from of [window, window.opener as Window | null]) {
    for (let at = from; at; at = at === at.parent ? null : at.parent) yield at;
  }
}

/** The runtime of the nearest window that has one. */
function find(): { runtime: Runtime; version: Version } | undefined {
  for (const at of around()) {
    for (const version of versions) {
      try {
        const runtime = (at as unknown as Record<string, Runtime | undefined>)[version.name];
        if (runtime) return { runtime, version };
      } catch {
        // A window of another origin shows nothing.
      }
    }
  }
  return undefined;
}

interface Progress {
  solved: number;
  total: number;
  codes: string[];
}

/** The platform as the lab uses it. */
class Platform {
  readonly #runtime: Runtime;
  readonly #version: Version;
  readonly #startedAt = performance.now();
  #isOpen: boolean;

  constructor({ runtime, version }: { runtime: Runtime; version: Version }) {
    this.#runtime = runtime;
    this.#version = version;
    this.#isOpen = this.#call(version.begin, '') === 'true';
  }

  #call(name: string, ...words: string[]): string {
    // The runtime's functions may use their own object.
    return String(this.#runtime[name]?.(...words) ?? '');
  }

  #set(name: string, value: string): void {
    this.#call(this.#version.set, name, value);
  }

  get isOpen(): boolean {
    return this.#isOpen;
  }

  /** The learner's ID; empty if the platform provides none. */
  get learner(): string {
    return this.#call(this.#version.get, this.#version.learner);
  }

  /** The codes that were kept, one a line. */
  get codes(): string {
    return this.#call(this.#version.get, this.#version.codes);
  }

  report({ solved, total, codes }: Progress): void {
    if (!this.#isOpen || total === 0) return;
    const { score, states, room } = this.#version;
    const points = Math.round((100 * solved) / total);
    // A score that was reached stays, also where not all codes had room.
    if (points >= Number(this.#call(this.#version.get, `${score}.raw`))) {
      for (const [name, value] of [['min', 0], ['max', 100], ['raw', points]] as const) this.#set(`${score}.${name}`, String(value));
      if (this.#version.name === 'API_1484_11') this.#set(`${score}.scaled`, String(points / 100));
      for (const [name, open, done] of states) {
        // An LMS sets `passed` itself when the score reaches its mastery score.
        if (this.#call(this.#version.get, name) !== 'passed') this.#set(name, solved === total ? done : open);
      }
    }
    this.#set(this.#version.codes, fitting(codes, room));
    this.#commit();
  }

  /** Without `suspend`, an LMS may start the next session with an empty record, even if the lab never loaded in this one. */
  #commit(): void {
    const { sessionTime, formatTime, exit, keep } = this.#version;
    const seconds = Math.round((performance.now() - this.#startedAt) / 1000);
    this.#set(sessionTime, formatTime(Math.floor(seconds / 3600), Math.floor(seconds / 60) % 60, seconds % 60));
    this.#set(exit, 'suspend');
    this.#call(keep, '');
  }

  end(): void {
    if (!this.#isOpen) return;
    this.#commit();
    this.#call(this.#version.end, '');
    this.#isOpen = false;
  }
}

/** As many codes as have room, the shortest first. */
function fitting(codes: string[], room: number): string {
  let kept = '';
  for (const code of codes.toSorted((a, b) => a.length - b.length)) {
    if (kept.length + 1 + code.length <= room) kept += kept ? `\n${code}` : code;
  }
  return kept;
}

const found = find();
const session = found && new Platform(found);
// A platform that refuses the session saves nothing, so the page behaves as it does without one.
const platform = session?.isOpen ? session : undefined;
const told = new URLSearchParams(location.search);
const lab = Object.assign(document.createElement('dlq-lab'), { lab: told.get('lab') ?? 'levels', lang: told.get('lang') ?? '', solved: platform?.codes ?? '', learner: platform?.learner });
lab.addEventListener('dlq-lab-progress', (event) => platform?.report((event as CustomEvent<Progress>).detail));
addEventListener('pagehide', () => platform?.end());
document.querySelector('main')?.append(lab);
if (platform) document.querySelector('[role=note]')?.remove();
