// Why the sandbox could not run the learner's code to the end. Each of these means "could not check".

export const failureCodes = [
  'syntax',
  'text_around_code',
  'other_language',
  'import',
  'exception',
  'loop',
  'memory',
  'timeout',
  'stray_output',
  'too_large',
  'blocked',
  'python_missing',
  'python_start',
] as const;

export interface SandboxFailure {
  code: (typeof failureCodes)[number];
  /** In the learner's source, counted from 1. */
  line?: number | undefined;
  column?: number | undefined;
  /** From the parser or the learner's code: untrusted text. */
  message?: string | undefined;
}

export const isSyntaxError = (error: unknown): boolean => error instanceof SandboxError && error.failure.code === 'syntax';

export class SandboxError extends Error {
  readonly failure: SandboxFailure;

  constructor(failure: SandboxFailure) {
    super(failure.code);
    this.failure = failure;
  }
}
