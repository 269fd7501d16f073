// The types of modules that the build generates.
declare module 'virtual:rules' {
  const rules: Record<import('../../build/rules.ts').RuleName, import('../../build/rules.ts').Rule>;
  export default rules;
}

declare module 'virtual:elements' {
  const elements: Record<string, () => Promise<unknown>>;
  export default elements;
}

/** `virtual:verifiers` for the page, and `virtual:headless-verifiers` for Node.js. */
declare module 'virtual:*verifiers' {
  const verifiers: Record<string, () => Promise<{ loadVerifier(): Promise<import('../core/verifier.ts').Verifier> }>>;
  export default verifiers;
}

declare module 'virtual:sandbox-runner' {
  /** A script that assigns the exports of `labs/code/sandbox/runner.ts` to the variable `runner`. */
  const script: string;
  export default script;
}

declare module 'virtual:sandbox-interpreter' {
  /** A script that assigns the exports of `labs/code/sandbox/python-runner.ts` to the variable `runner`. */
  export const runner: string;
  export const manifest: import('../labs/code/sandbox/python-files.ts').PythonManifest;
}

declare module '*.py?raw' {
  const source: string;
  export default source;
}

declare module 'core:*-worker' {
  /** The address of the worker's script. */
  const url: () => string;
  export default url;
}

/** A module of the core: its address, or itself. */
declare module 'core:*' {
  const source: () => string | Response;
  export default source;
}

declare module 'virtual:forms' {
  /** The folder of the build's forms, as its scripts find it. */
  export const folder: string;
  /** The address of the lab's own site, as the build was told; empty when it was not. */
  export const site: string;
  /** The labs that `dlq-lab.js` and `embed.html` contain. */
  export const inlineLabs: string[];
}

/** Not yet in TypeScript's own DOM types. */
interface Window {
  readonly trustedTypes?: {
    createPolicy<Rule extends string>(name: string, rules: Record<Rule, (input: string) => string>): Record<Rule, (input: string) => unknown>;
  };
}

/** A library's style sheet as a text. */
declare module '*.css?inline' {
  const sheet: string;
  export default sheet;
}
