// Python sources for the tests of the sandbox, and the runtime as a host would serve it.
import { readFileSync } from 'node:fs';
import { PYTHON_FILES } from '../../web/src/labs/code/sandbox/python-files.ts';
import { type Answer, built } from './elsewhere.ts';

const read = (path: string) => readFileSync(new URL(`../../${path}`, import.meta.url), 'utf8');

export const pythonSolutionOf = (task: string): string =>
  read(task === 'state-machine' ? 'crates/cli/tests/check/reference.py' : `crates/tools/codecheck/exercises/${task}.solution.py`);

/** A handler with the statements on line 3. */
export const inPythonHandler = (statements: string): string =>
  `def handler(msg, api):\n    body = msg.body\n    ${statements.replaceAll('\n', '\n    ')}\n`;

/** The built `python/` folder, by path. */
export const builtPython = (): Record<string, Answer> =>
  Object.fromEntries(Object.values(PYTHON_FILES).map((name) => [`/python/${name}`, built(`python/${name}`)]));

export const isPythonFile = (url: string): boolean => Object.values(PYTHON_FILES).some((name) => url.includes(`/${name}`));

/** Ends with a `KeyError` that lists what it could use. `url` is the test's own server. */
export const pythonProbe = (url: string): string => `import js
import socket
from urllib.parse import urlsplit
from pyodide.code import run_js
from pyodide.http import open_url

URL = "${url}"


def request():
    with socket.create_connection(("127.0.0.1", urlsplit(URL).port), 1) as connection:
        connection.sendall(b"GET /probe HTTP/1.0\\r\\n\\r\\n")
        assert connection.recv(1)


ATTEMPTS = {
    "socket": request,
    "open_url": lambda: open_url(URL),
    "eval": lambda: run_js("1"),
    **{name: lambda name=name: getattr(js, name) for name in ("fetch", "document", "indexedDB", "caches", "postMessage")},
    "arithmetic": lambda: 1 + 1,
}


def works(attempt):
    try:
        attempt()
    except Exception:
        return False
    return True


def handler(msg, api):
    return {}["usable: " + " ".join(name for name, attempt in ATTEMPTS.items() if works(attempt)) + "."]
`;
