// What a lab's element receives from the element around it, and the events that it sends.
import type { LitElement, TemplateResult } from 'lit';
import type { LabId, Manifest } from '../core/manifest.ts';
import type { StopLayout } from './shell/stop-layout.ts';
import type { Text } from './text/en.ts';
import type { Language } from './text/language.ts';

/** The element that a manifest names. It takes of this what it needs. */
export interface LabElement extends LitElement {
  kind?: Manifest['kind'] | undefined;
  text: Text;
  language: Language;
  /** In that language. */
  labName?: string;
  /** A link to begin at, without the `#`; a new object is opened again. */
  start: { link: string };
  level: string;
  /** Completion codes that the page around has kept, one a line. */
  solved?: string;
  /** The learner's ID under a course platform. */
  learner?: string | undefined;
  /** The folder of a copy of the Python runtime. */
  python?: string | undefined;
  /** The programming language for a learner who has not chosen one. */
  codeLanguage?: string;
  predicting: boolean;
  /** Only what the lab turns about: what can be looked up is left to the lab's own page. */
  compact: boolean;
  /** Where another lab is, with what was chosen here; none on a page that has no others. */
  way: ((lab: LabId) => string) | undefined;
  /** What its predecessor, which crashed, left to it. */
  kept: unknown;
  /** An author's exercise, for the lifecycle exercises. */
  exercise?: string | object | undefined;
  /** What a lab speaks of, where it can speak of more than one thing. */
  subject?: string;
  /** Resumes the main lab's cases. */
  story?: boolean;
  selfStudy?: boolean;
  /** The lab is in a host page's text, where it can grow: not on the site, on a slide or in a SCORM package. */
  isInText?: boolean;
  /** The page around the lab has the forward button. */
  isNested?: boolean;
  nextPage?: NextPage | undefined;
  layout?: StopLayout | undefined;
  noteInput(): void;
  /** The ID of the case, scenario, topic or exercise on screen. */
  readonly entry?: string | undefined;
}

/** The course's next page, which a lab offers once it is finished. Only the site's pages have one. */
export interface NextPage {
  label: string;
  href: string;
  /** Whether the lab's current entry is a stop of the course. If not, the lab's own next entry comes first. */
  isOnPath: boolean;
  /** For the main lab's recap, because its bar does not show the course: what follows, with a link to the map. */
  outlook?: TemplateResult | undefined;
}

/** What is told of a step: its answer, the link to the moment after it, and what was predicted. */
export interface Step {
  answer: unknown;
  link: string;
  predicted?: unknown;
  /** Present if the learner did not cause the step: the lab loaded, or the host changed it. */
  initial?: true;
  /** Documented facts, in labs whose `answer` is internal. */
  summary?: Record<string, string | number | boolean>;
}

/** A self-reported pass of a coding task. Unlike an exercise's completion code, nothing can replay it. */
export interface CodePass {
  task: string;
  language: 'javascript' | 'python';
  /** Present if the learner viewed the page's solution before passing. */
  solutionViewed?: true;
}

/** A fault, and the link to the moment before it. */
export interface Fault {
  error: unknown;
  link: string;
  /** There when the lab cannot go on by itself: it is thrown away, and this is what the next one is given. */
  kept?: unknown;
  /** Loads what failed again. Without it, another attempt loads the whole lab. */
  retry?: (() => void) | undefined;
}

/** Events that the page around a lab hears too. */
const loud = { bubbles: true, composed: true };

/** How a lab tells what happens. */
export const tell = {
  /** The core did not load: there is no lab. */
  failed: (lab: HTMLElement, error: unknown, retry?: () => void) =>
    lab.dispatchEvent(new CustomEvent<Fault>('dlq-lab-failed', { detail: { error, link: '', retry } })),
  /** The core hit a fault of its own. */
  crashed: (lab: HTMLElement, fault: Fault) => lab.dispatchEvent(new CustomEvent('dlq-lab-crashed', { detail: fault })),
  /** The lab stands whole and can be used. */
  ready: (lab: HTMLElement) => lab.dispatchEvent(new CustomEvent('dlq-lab-ready', loud)),
  /** A step that waits for a worker or an animation passes the value that `isUntouched` had when it began. */
  step: (lab: HTMLElement & { isUntouched?: boolean }, step: Step, isInitial = lab.isUntouched) =>
    lab.dispatchEvent(new CustomEvent<Step>('dlq-lab-step', { detail: isInitial ? { ...step, initial: true } : step, ...loud })),
  codePassed: (lab: HTMLElement, pass: CodePass) => lab.dispatchEvent(new CustomEvent('dlq-lab-code-passed', { detail: pass, ...loud })),
  /** The present moment has another link; it is empty when the moment has none. */
  link: (lab: HTMLElement, link: string) => lab.dispatchEvent(new CustomEvent('dlq-lab-link', { detail: { link }, ...loud })),
  /** Something that the page around asked for is not there: it hears of that, and the lab stays where it is. */
  refused: (lab: HTMLElement, code: string, link: string) => lab.dispatchEvent(new CustomEvent('dlq-lab-error', { detail: { code, link }, ...loud })),
  /** A run was found that the lab which the page's address names can play; one that nobody asked for leaves the reader where they are. */
  play: (lab: HTMLElement, link: string, isUnasked = false) =>
    lab.dispatchEvent(new CustomEvent('dlq-lab-play', { detail: { link, isUnasked }, ...loud })),
};
