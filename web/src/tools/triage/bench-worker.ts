// The triage worker: it reads files, runs the analysis and writes downloads while the page stays responsive.
import source from 'core:triage';
import init, { TriageSession, TriageSetup } from 'bindings/triage.js';
import { type Zippable, zipSync } from 'fflate';
import { isRefused } from '../../core/refused.ts';
import type { TermEdit, TriageScreen } from '../../core/types/triage.ts';
import { expose } from '../../core/worker-replies.ts';
import { bytesOf, changeFiles, Rejection } from './files.ts';
import type { Bytes, Change, Display, Inputs, Output, Progress, Result, State, Systems } from './protocol.ts';
import { encode, ofKind } from './protocol.ts';

/** The limit of a zip archive without the ZIP64 extension. */
const MAX_ZIP_ENTRIES = 65_535;

/** The upper half of a zip entry's attributes is its Unix mode. A plan has message bodies, so only its owner may read it. */
const UNIX = 3;
const PRIVATE_FOLDER = 0o40700;
const PRIVATE_FILE = 0o100600;

/** The latest analysis, and the keys of what it was computed from. */
let cache: { session: TriageSession; exportsKey: string; inputsKey: string } | undefined;

const keyOf = ({ files, terms, now }: Inputs) => JSON.stringify([files.map(({ id }) => id), terms, now]);

/** Analyzes the inputs. A terms file among them, and the edits, become part of the returned terms. */
async function analyze(given: Inputs, edits: TermEdit[], { language }: Display): Promise<{ inputs: Inputs; session?: TriageSession }> {
  if (edits.length === 0 && cache?.inputsKey === keyOf(given)) return { inputs: given, session: cache.session };
  const setup = new TriageSetup(given.now, language);
  try {
    const [termsFile] = ofKind(given.files, 'terms');
    const terms = setup.terms(termsFile?.name ?? '', termsFile ? await bytesOf(termsFile) : encode(given.terms), edits);
    const inputs = { ...given, terms, files: given.files.filter((file) => file !== termsFile) };
    for (const kind of ['evidence', 'ledger'] as const)
      for (const file of ofKind(inputs.files, kind)) setup[kind](file.name, await bytesOf(file));
    const exported = ofKind(inputs.files, 'export');
    const exportsKey = JSON.stringify([exported.map(({ id }) => id), setup.system()]);
    if (cache?.exportsKey === exportsKey) {
      cache.session.update(setup);
      cache.inputsKey = keyOf(inputs);
    } else {
      cache?.session.free();
      cache = undefined;
      if (exported.length === 0) return { inputs };
      const names = exported.map(({ name }) => name);
      const contents = await Promise.all(exported.map((file) => bytesOf(file)));
      const session = new TriageSession(names, contents, setup, (messages: number) => postMessage({ messages } satisfies Progress));
      cache = { session, exportsKey, inputsKey: keyOf(inputs) };
    }
    return { inputs, session: cache.session };
  } finally {
    setup.free();
  }
}

async function screen(before: Inputs, expanded: State['expanded'], change: Change | null, display: Display): Promise<State> {
  const changed = change ? { ...(await changeFiles(before, change)), now: Math.floor(Date.now() / 1000) } : before;
  const edits = change?.edits ?? [];
  // An approval covers the result that was on screen. Only a terms file brings its own.
  const keepsApproval = !change || ofKind(before.files, 'export').length === 0 || ofKind(changed.files, 'terms').length > 0;
  const { inputs, session } = await analyze(
    changed,
    keepsApproval ? edits : [{ term: 'approved', value: '', selector: null }, ...edits],
    display,
  );
  return { inputs, expanded, screen: session ? (session.screen(expanded, display) as TriageScreen) : null };
}

function zipPlan(session: TriageSession, display: Display): Bytes {
  const files: Zippable = { 'redrive-plan/': [new Uint8Array(), { os: UNIX, attrs: PRIVATE_FOLDER << 16 }] };
  session.plan(display, (path: string, bytes: Bytes) => {
    files[`redrive-plan/${path}`] = [bytes, { os: UNIX, attrs: PRIVATE_FILE << 16 }];
  });
  if (Object.keys(files).length > MAX_ZIP_ENTRIES) throw new Rejection({ code: 'planTooLarge' });
  return zipSync(files) as Bytes;
}

async function write(inputs: Inputs, output: Output, display: Display): Promise<string | Bytes | undefined> {
  if (output.kind === 'script') return TriageSession.script();
  const { session } = await analyze(inputs, [], display);
  if (output.kind === 'plan') return session && zipPlan(session, display);
  if (output.kind === 'body') return session?.body(output.number) as Bytes | undefined;
  return output.kind === 'ids' ? session?.ids(output.filter) : session?.report(output.kind, display);
}

async function toResult<Value>(work: Promise<Value>): Promise<Result<Value>> {
  try {
    return { ok: await work };
  } catch (error) {
    if (error instanceof Rejection) return { problem: error.problem };
    if (isRefused(error) && error.code !== 'bad_argument') return { problem: { ...error.detail, message: error.message } };
    throw error;
  }
}

const methods = {
  systems: (): Systems => TriageSession.systems(),
  screen: (...args: Parameters<typeof screen>) => toResult(screen(...args)),
  output: (...args: Parameters<typeof write>) => toResult(write(...args)),
};

export type TriageWorker = typeof methods;

expose(init({ module_or_path: source() }), methods);
