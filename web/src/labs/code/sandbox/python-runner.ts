// Runs in the sandbox's worker: starts Pyodide, and answers each batch of request lines with reply lines.
//
// Every check starts from a copy of the interpreter's memory that was taken before any learner's code ran. Code that
// reaches outside that memory is reported as `TAINTED` before it has an effect, and the checker then replaces the worker.
import type { loadPyodide } from 'pyodide';
import { info } from 'pyodide/pyodide-lock.json';
import handler from '../../../../../crates/tools/codecheck/runtime/handler.py?raw';
import lifecycle from '../../../../../crates/tools/codecheck/runtime/lifecycle.py?raw';
import setOrder from '../../../../../crates/tools/codecheck/runtime/set_order.py?raw';
import driver from '../../../../../crates/tools/codecheck/runtime/sql.py?raw';
import unitTests from '../../../../../crates/tools/codecheck/runtime/unit_tests.py?raw';
import { type PythonBinaries, type PythonJob, TAINTED } from './messages.ts';
import host from './python_host.py?raw';
import { watchImports } from './python-imports.ts';

/** The driver extends the handler's runtime, and the two form one module. */
const sources = { handler: handler + driver.replace(/^from \.handler .*/m, ''), lifecycle, set_order: setOrder, unit_tests: unitTests };

type Options = NonNullable<Parameters<typeof loadPyodide>[0]>;

interface Pyodide {
  loadPyodide: typeof loadPyodide;
  createPyodideModule: NonNullable<Options['createPyodideModule']>;
}

/** The part of Python's C API that is used here. Pyodide's own proxies would keep state in JavaScript. */
interface CApi {
  memory: WebAssembly.Memory;
  PyBytes_FromStringAndSize(bytes: number, size: number): number;
  PyBytes_AsString(object: number): number;
  PyBytes_Size(object: number): number;
  PyObject_CallOneArg(callable: number, argument: number): number;
  Py_DecRef(object: number): void;
}

class Interpreter {
  readonly #api: CApi;
  readonly #serve: number;
  readonly #snapshot: Uint8Array;

  /** `serve` is the address of the function that `prepare` in `python_host.py` returned. */
  constructor(api: CApi, serve: number) {
    this.#api = api;
    this.#serve = serve;
    this.#snapshot = this.#heap.slice();
  }

  get #heap(): Uint8Array {
    return new Uint8Array(this.#api.memory.buffer);
  }

  reset(): void {
    this.#heap.fill(0, this.#snapshot.length).set(this.#snapshot);
  }

  call(message: string): string {
    const api = this.#api;
    const bytes = new TextEncoder().encode(message);
    const argument = api.PyBytes_FromStringAndSize(0, bytes.length);
    if (!argument) throw new RangeError('MemoryError');
    this.#heap.set(bytes, api.PyBytes_AsString(argument));
    const result = api.PyObject_CallOneArg(this.#serve, argument);
    if (!result) throw new Error('SystemError');
    const start = api.PyBytes_AsString(result);
    const text = new TextDecoder().decode(this.#heap.subarray(start, start + api.PyBytes_Size(result)));
    api.Py_DecRef(argument);
    api.Py_DecRef(result);
    return text;
  }
}

function start({ loadPyodide, createPyodideModule }: Pyodide, { wasm, library }: PythonBinaries, onEffect: () => void) {
  return new Promise<Interpreter>((resolve, reject) => {
    let api: unknown;
    // Pyodide refuses to start where `importScripts` works. Its only requests are for these two files.
    Object.assign(globalThis, {
      importScripts: undefined,
      fetch: async (url: URL) => new Response(String(url).endsWith('.zip') ? library : null),
    });
    WebAssembly.instantiateStreaming = (_, imports = {}) => {
      const instantiated = WebAssembly.instantiate(wasm, watchImports(imports, onEffect));
      // Pyodide would only log the error, and wait forever.
      instantiated.then(({ instance }) => (api = instance.exports), reject);
      return instantiated;
    };
    loadPyodide({
      indexURL: 'memory://python/',
      createPyodideModule,
      lockFileContents: JSON.stringify({ info, packages: {} }),
      jsglobals: Object.create(null),
      // The hash of a string must not depend on the worker.
      env: { PYTHONHASHSEED: '0' },
      stdin: () => null,
      stdout: () => {},
      stderr: () => {},
    })
      .then((pyodide) => {
        const globals = pyodide.toPy({ __name__: 'dlq_lab_host', sources: JSON.stringify(sources) });
        const serve = pyodide.runPython(`${host}\nserve = prepare(sources)\nid(serve)`, { globals });
        resolve(new Interpreter(api as CApi, serve));
      })
      .catch(reject);
  });
}

function listen(port: MessagePort, pyodide: Pyodide): void {
  const send: (message: unknown) => void = port.postMessage.bind(port);
  let isWatching = false;
  const taint = () => {
    if (isWatching) send(TAINTED);
    isWatching = false;
  };

  function answer(interpreter: Interpreter, message: PythonJob | string): void {
    try {
      if (typeof message !== 'string') interpreter.reset();
      const reply = interpreter.call(typeof message === 'string' ? message : JSON.stringify(message));
      const [code, line, ...text] = reply.startsWith('=') ? [] : reply.split('\n');
      send(code ? { code, line: Number(line), message: text.join('\n') } : reply.slice(1));
    } catch (error) {
      taint();
      send({ code: 'exception', message: String(Object(error).message) });
    }
  }

  for (const method of Object.keys(console)) Reflect.set(console, method, () => {});
  // A finalizer would free an object in the middle of a later check.
  FinalizationRegistry.prototype.register = () => {};
  port.onmessage = async ({ data }) => {
    try {
      const interpreter = await start(pyodide, data, taint);
      isWatching = true;
      port.onmessage = ({ data }) => answer(interpreter, data);
      send('');
    } catch (error) {
      send({ code: 'python_start', message: String(error) });
    }
  };
}

/** Waits for the checker's port, and then for the binaries. */
export function serve(pyodide: Pyodide): void {
  addEventListener('message', ({ ports: [port] }) => port && listen(port, pyodide), { once: true });
}
