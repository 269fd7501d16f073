// The checker's connection to the sandbox. It bypasses the main thread, and treats everything it receives as untrusted.
import { failureCodes, SandboxError, type SandboxFailure } from './failure.ts';

/** A browser does not tell a page that it blocked a frame's script, so silence is the only sign. */
const START_TIMEOUT_MS = 8000;
/** For what the runner's own limits cannot see: a slow built-in, a promise that never settles, a crashed process. */
const BATCH_TIMEOUT_MS = 8000;
const MAX_BATCH_LENGTH = 32 << 20;
const MAX_MESSAGE_LENGTH = 300;

function toFailure(data: unknown): SandboxFailure {
  const { code, line, message } = Object(data) as Record<string, unknown>;
  return {
    code: failureCodes.find((known) => known === code) ?? 'stray_output',
    line: typeof line === 'number' && Number.isInteger(line) && line > 0 ? line : undefined,
    message: typeof message === 'string' ? message.slice(0, MAX_MESSAGE_LENGTH) : undefined,
  };
}

/** Its methods reject with a {@link SandboxError}, or with the signal's reason. */
export class SandboxConnection {
  readonly #frame: MessagePort;
  readonly #runner = new MessageChannel();
  #pending: { resolve(text: string): void; reject(error: unknown): void } | undefined;
  #error: unknown;

  constructor(frame: MessagePort, signal: AbortSignal) {
    this.#frame = frame;
    frame.onmessage = ({ data }) => {
      // The runner catches exceptions. The frame sees only syntax that this browser lacks, or a worker that did not load.
      this.#receive(data === 'ready' ? data : { ...data, code: data.message ? 'syntax' : 'blocked' });
    };
    this.#runner.port1.onmessage = ({ data }) => this.#receive(data);
    signal.addEventListener('abort', () => this.#close(signal.reason));
  }

  /** Starts the script as the frame's worker. */
  async start(script: string): Promise<void> {
    await this.#reply(START_TIMEOUT_MS, 'blocked');
    this.#frame.postMessage(script, [this.#runner.port2]);
  }

  /** Sends request lines, and returns the reply lines. */
  run(requests: string): Promise<string> {
    this.#runner.port1.postMessage(requests);
    return this.#reply(BATCH_TIMEOUT_MS, 'timeout');
  }

  #reply(timeout: number, code: SandboxFailure['code']): Promise<string> {
    if (this.#error) return Promise.reject(this.#error);
    const timer = setTimeout(() => this.#close(new SandboxError({ code })), timeout);
    return new Promise<string>((resolve, reject) => {
      this.#pending = { resolve, reject };
    }).finally(() => clearTimeout(timer));
  }

  #receive(data: unknown): void {
    if (typeof data !== 'string' || !this.#pending) this.#close(new SandboxError(toFailure(data)));
    else if (data.length > MAX_BATCH_LENGTH) this.#close(new SandboxError({ code: 'too_large' }));
    else this.#pending.resolve(data);
    this.#pending = undefined;
  }

  #close(error: unknown): void {
    this.#error ??= error;
    this.#pending?.reject(error);
    this.#frame.close();
    this.#runner.port1.close();
  }
}
