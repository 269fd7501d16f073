// The element as a page uses it; its attributes, events and properties are documented in docs/reference/element.md.

/** The element <dlq-lab>. */
export declare class DlqLab extends HTMLElement {
  lab: LabName | (string & {});
  lang: 'th' | 'en' | (string & {});
  theme: Theme;
  /** A link to begin at, without the `#`; given again, it is opened again. */
  start: string;
  level: string;
  /** Your own exercise, as an object or as JSON; see EMBEDDING.md. While it is set, it is shown in place of `lab`. */
  exercise: string | object | null | undefined;
  /** Completion codes that the page has kept, one a line. */
  solved: string;
  /** Whether the page's address names the lab's moment. */
  addressed: boolean;
  predict: boolean;
  compact: boolean;
  /** `agent`: the lifecycle lab speaks of an agent's tool call. */
  subject: 'agent' | (string & {});
  /** The URL of a folder with the Python runtime, for the `code` lab. The package does not contain it, so `auto` does not work in a bundle. */
  python: string;
  /** The attribute `code-language`: what the `code` lab opens in, unless the learner has chosen a language. */
  codeLanguage: 'javascript' | 'python' | (string & {});
  /** Resumes the main lab's cases, unless they were finished or left, or `start` names a state. */
  story: boolean;
  /** The attribute `self-study`: nothing mentions a hand-in, a completion code, a grade or a teacher. */
  selfStudy: boolean;
  bare: boolean;
  /** The language in use: that of `lang`, the page or the browser. */
  readonly language: 'th' | 'en';
  /** Resolves when the lab has rendered. */
  readonly updateComplete: Promise<boolean>;
}

export type Theme = 'auto' | 'light' | 'dark';

/** Every lab that the element can show. */
export type LabName = '{{labs}}';

/** What is solved of a lab with levels. */
export interface Progress {
  solved: number;
  total: number;
  codes: string[];
}

/** The element's own attributes, as templates of React and Vue have them. */
export type LabAttributes = Partial<Pick<DlqLab, 'theme' | 'start' | 'level' | 'exercise' | 'solved' | 'addressed' | 'predict' | 'compact' | 'story' | 'bare'>> & {
  lab?: LabName;
  lang?: 'th' | 'en';
  subject?: 'agent';
  python?: string;
  'code-language'?: 'javascript' | 'python';
  'self-study'?: boolean;
};

/** The element's events by their names. */
export interface LabEvents {
  'dlq-lab-ready': CustomEvent<null>;
  /** The element's height in CSS pixels, whenever it changes. */
  'dlq-lab-height': CustomEvent<{ height: number }>;
  'dlq-lab-step': CustomEvent<Step>;
  'dlq-lab-link': CustomEvent<{ link: string }>;
  'dlq-lab-level-passed': CustomEvent<{ level: string; code: string }>;
  /** A coding task passed. It is self-reported: there is no completion code to replay. */
  'dlq-lab-code-passed': CustomEvent<{ task: string; language: 'javascript' | 'python'; solutionViewed?: true }>;
  'dlq-lab-progress': CustomEvent<Progress>;
  'dlq-lab-language': CustomEvent<'th' | 'en'>;
  'dlq-lab-theme': CustomEvent<Theme>;
  /**
   * `failed`, `crashed`, or what is not there: `unknown_lab`, `unknown_level`, `link_broken` …
   * `file` names a lab file that did not load. `invalid_exercise` has the path of the `field` at fault, and a `message` in the lab's language.
   */
  'dlq-lab-error': CustomEvent<{ code: string; link: string; file?: string; field?: string; message?: string }>;
}

/** What is told of a step. */
export interface Step {
  answer: unknown;
  link: string;
  predicted?: unknown;
  /** Present if the learner did not cause the step: the lab loaded, or the host changed it. */
  initial?: true;
  /** Documented facts, in labs whose `answer` is internal. */
  summary?: Record<string, string | number | boolean>;
}

declare global {
  interface HTMLElementTagNameMap {
    'dlq-lab': DlqLab;
  }
  // The events bubble and cross shadow trees, so any ancestor, the document and the window can listen.
  interface ElementEventMap extends LabEvents {}
  interface ShadowRootEventMap extends LabEvents {}
  interface GlobalEventHandlersEventMap extends LabEvents {}
}
