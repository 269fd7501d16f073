// The sandbox's error messages in English.
import messages from '../../../../../crates/tools/report/messages/check.en.json' with { type: 'json' };

export const words = {
  atLine: (line: number, text: string) => `Line ${line}: ${text}`,
  failures: {
    syntax: (message: string) => `Syntax error (${message}). Fix it and check again.`,
    text_around_code: () => messages.text_around_code,
    other_language: (name: string) =>
      `This looks like ${name}. The checker runs Python, JavaScript and TypeScript.${name === 'SQL' ? ' Send SQL from a handler, as the starter of “The same credit, in SQL” does.' : ''}`,
    import: (name: string) =>
      `${name} is not available in the page. You can import node:assert, and createHash, randomUUID and randomBytes from node:crypto. Put other code in the editor, or use dlq-lab check.`,
    exception: (message: string) => `The code threw an exception (${message}). Fix it and check again.`,
    loop: () => 'A loop or recursion did not end within the limit. Check its exit condition.',
    memory: () => 'The code allocates too much memory. Use smaller arrays and strings.',
    timeout: () => 'The code stopped responding. Look for an operation that never finishes or that uses too much memory.',
    stray_output: () => 'The code sent output that the checker did not ask for. Remove any call to postMessage.',
    too_large: () => 'The code, or a value that it returned, is too large to check. Make it smaller.',
    python_missing: () => 'The Python runtime is not loaded. Load it and check again.',
    python_start: (message: string) =>
      `Python did not start in this browser${message && ` (${message})`}. Close other tabs and check again, or use dlq-lab check.`,
    blocked: (hash: string) =>
      `The sandbox did not start, probably because of this page's Content Security Policy. Ask the site's owner to add ${hash} to script-src and blob: to worker-src.`,
  },
};
