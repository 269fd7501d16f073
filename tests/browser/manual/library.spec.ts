// The npm package's `Lifecycle` and `check`, as a program uses them.
import { execFileSync } from 'node:child_process';
import { copyFileSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { expect, test } from '@playwright/test';
import ts from 'typescript';
import type * as Engine from '../../../web/src/entries/engine/headless.ts';
import { archive } from '../installed-package.ts';

const inCheckout = (path: string) => fileURLToPath(new URL(`../../../${path}`, import.meta.url));

let project: string;
let engine: typeof Engine;

test.beforeAll(async () => {
  project = mkdtempSync(`${tmpdir()}/dlq-lab-`);
  writeFileSync(`${project}/package.json`, '{ "name": "project", "private": true, "type": "module" }');
  execFileSync('npm', ['install', archive, '--offline', '--no-audit', '--no-fund'], { cwd: project });
  mkdirSync(`${project}/node_modules/@types`);
  symlinkSync(inCheckout('node_modules/@types/node'), `${project}/node_modules/@types/node`);
  engine = await import(pathToFileURL(`${project}/node_modules/dlq-lab/engine.js`).href);
});

test.afterAll(() => rmSync(project, { recursive: true, force: true }));

/** What a strict compiler reports for a file of the project. */
function typeErrors(file: string): string[] {
  const options = {
    strict: true,
    noEmit: true,
    module: ts.ModuleKind.NodeNext,
    typeRoots: [`${project}/node_modules/@types`],
    types: ['node'],
  };
  const program = ts.createProgram([`${project}/${file}`], options);
  const found = ts.getPreEmitDiagnostics(program, program.getSourceFile(`${project}/${file}`));
  return found.map(({ messageText }) => ts.flattenDiagnosticMessageText(messageText, ' '));
}

test('the example checks the chapter and each hold reason, in 40 lines of strict TypeScript without a cast', async () => {
  copyFileSync(inCheckout('web/example-library/chapter.ts'), `${project}/chapter.ts`);
  const source = readFileSync(`${project}/chapter.ts`, 'utf8');
  expect(source.trimEnd().split('\n').length).toBeLessThanOrEqual(40);
  expect(source).not.toMatch(/\b(as|any)\b|@ts-|\w!/);
  expect(typeErrors('chapter.ts')).toEqual([]);
  const lines = execFileSync('node', ['chapter.ts'], { cwd: project, encoding: 'utf8' }).trim().split('\n');
  expect(new Set(lines).size).toBe(8);
  const lab = await engine.Lifecycle.load();
  for (const [outcome, link = ''] of lines.map((line) => line.split(' ')))
    expect(`HELD:${lab.open(link).record.hold?.reason}`).toBe(outcome);
});

test('the example in the declarations returns what its comments say', () => {
  const declarations = readFileSync(`${project}/node_modules/dlq-lab/engine/lifecycle.d.ts`, 'utf8');
  const example = (/```js\n(.*?) \* ```/s.exec(declarations)?.[1] ?? '').replace(/^ \* /gm, '');
  const program = example.replace(/^(.*); \/\/ '.*'$/gm, 'console.log($1);');
  writeFileSync(`${project}/declared.js`, `import { Lifecycle } from 'dlq-lab/engine';\n${program}`);
  const printed = execFileSync('node', ['declared.js'], { cwd: project, encoding: 'utf8' }).trim().split('\n');
  expect(printed).toEqual(example.match(/(?<=\/\/ ').*(?=')/g));
  expect(declarations).not.toMatch(/\b(story|prospects|moment)\b/i);
});

test('the calls that earlier manuals teach return the same', async () => {
  const lab = await engine.Lifecycle.load();
  expect(lab.act('receive_cycle').answer).toEqual({ moved: 'QUARANTINED' });
  expect(lab.view().record.state).toBe('QUARANTINED');
  expect(lab.link('')).toBe('1.lifecycle.c');
  lab.act({ approved: true });
  lab.run('effect_happened');
  expect(lab.run('hold')).toMatchObject({ link: lab.link(), is_holding: true, guide: { advice: 'keep_holding' } });
  expect(lab.run('undo').is_holding).toBe(false);
  expect(lab.act('redrive').answer).toEqual({ held: { at: 'redrive', reason: 'unfixed' } });
  expect(lab.restart().record.state).toBe('READY');
});

test('a link has every decision, and opens alone, as a fragment or in a URL', async () => {
  const lab = await engine.Lifecycle.load();
  for (const action of ['receive_cycle', 'effect_happened', 'hold', 'tick'] as const) lab.act(action);
  const link = lab.link();
  expect(link).toBe('5.lifecycle.c~happened~hold~t');
  expect(lab.note()).toMatchObject({ decision: 'QUARANTINED', effect: 'happened', decided_at: 0 });
  const url = `https://lab.example/index.html?lang=th#${link}`;
  for (const address of [link, `#${link}`, url, `${url}\n`, new URL(url)]) {
    const other = await engine.Lifecycle.load();
    expect(other.open(address)).toEqual(lab.view());
    expect(other.note()).toEqual(lab.note());
  }
  expect(() => lab.open('https://lab.example/')).toThrow('link_');
  expect(lab.link()).toBe(link);
});

test('act holds, undoes and redoes, and says when that does not apply', async () => {
  const lab = await engine.Lifecycle.load();
  expect(lab.act('undo').answer).toEqual({ unchanged: 'READY' });
  expect(lab.act('hold').answer).toEqual({ unchanged: 'READY' });
  lab.act('receive_cycle');
  expect(lab.act('hold')).toMatchObject({ answer: 'hold', outcome: 'QUARANTINED' });
  expect(lab.run('show').is_holding).toBe(true);
  expect(lab.act('undo').outcome).toBe('QUARANTINED');
  expect(lab.note()).toBeNull();
  lab.act('redo');
  expect(lab.note()?.decision).toBe('QUARANTINED');
  lab.act('redrive');
  expect(lab.act('tick').outcome).toBe('HELD:approval_required');
  expect(lab.act('undo').outcome).toBe('HELD:approval_required');
});

test('several inputs are all set, or none if one is invalid', async () => {
  const lab = await engine.Lifecycle.load();
  expect(() => lab.act({ approved: true, clock: -1 })).toThrow('clock must be an integer');
  expect(lab.act({}).view.request.approved).toBe(false);
  expect(lab.act({ approved: true, remediation_fixed: true }).view.request).toMatchObject({ approved: true, remediation_fixed: true });
  expect(lab.run({ act: { clock: 3, supported: [2] } }).view).toMatchObject({ now: 3, supported: [2] });
});

test('a body can be JSON text, which keeps every digit', async () => {
  const body = '{"id":9007199254740993,"name":"ส้มตำ","schema_version":2}';
  const [text, bytes] = await Promise.all([body, new TextEncoder().encode(body)].map((body) => engine.Lifecycle.load({ body })));
  expect(text?.view().record.body.canonical).toBe(body);
  expect(text?.view()).toEqual(bytes?.view());
});

test('an error names the wrong key or value, and the valid ones', async () => {
  const { Lifecycle, check } = engine;
  for (const [call, argument, message] of [
    [Lifecycle.load, { operationId: 'x' }, /unknown key "operationId"; use operation_id, body, policy,/],
    [Lifecycle.load, { policy: { tll: 3 } }, /unknown key "tll"; use receive_budget, redrive_budget or ttl/],
    [Lifecycle.load, { policy: { receive_budget: 0 } }, /receive_budget must be an integer from 1 to 255/],
    [Lifecycle.load, { body: { schema_version: 2 } }, /body must be JSON text/],
    [check, { gatesOff: ['age'] }, /unknown key "gatesOff"; use .* gates_off or final_gates_off/],
    [check, { gates_off: [5] }, /gates_off must be a list with any of quarantined, approval, .* redrive_budget$/],
    [check, { final_gates_off: ['approval'] }, /final_gates_off must be a list with any of known_effect, age, identity, body, schema$/],
    [check, { ttl: 121 }, /receive_budget 30, redrive_budget 10 and ttl 120/],
    [check, null, /the rules must be an object/],
  ] as const) {
    const error = await call(argument as never).catch((error) => error);
    expect(engine.isRefused(error), JSON.stringify(argument)).toBe(true);
    expect(error.message).toMatch(message);
  }
});

test('check takes a policy and the gates that are off', async () => {
  const { check } = engine;
  expect(await check({ ttl: 12 })).toEqual(await check());
  const report = await check({ receive_budget: 2, redrive_budget: 2, ttl: 5, gates_off: ['age'], final_gates_off: ['age', 'schema'] });
  expect(report).toEqual(await check('p2-2-5~r5~f25'));
  expect(report.invariants.some(({ run }) => run !== null)).toBe(true);
});

test('each step’s outcome is what the chapter’s Python returned, in all 600 traces', async () => {
  const traces = JSON.parse(readFileSync(inCheckout('tests/vectors/lifecycle.json'), 'utf8'));
  expect(traces).toHaveLength(600);
  for (const { policy, record, supported_schemas, steps } of traces) {
    const lab = await engine.Lifecycle.load({
      ...record,
      body: JSON.stringify(record.body),
      supported: supported_schemas,
      policy: { receive_budget: policy.max_receives, redrive_budget: policy.max_redrives, ttl: policy.ttl_ticks },
    });
    const outcomes = [];
    for (const { action } of steps) {
      const { do: name, approved, remediation_fixed, candidate } = action;
      if (name === 'redrive') {
        lab.act({ approved, remediation_fixed });
        lab.act(candidate ? { candidate: JSON.stringify(candidate) } : 'no_candidate');
      }
      const inputs: Record<string, Engine.Action> = {
        set_clock: { clock: action.now },
        set_supported_schemas: { supported: action.schemas },
        set_unknown_effect: { effect_unknown: action.value },
        set_body: { body: JSON.stringify(action.body) },
        set_operation_id: { operation_id: action.operation_id },
        set_state: { state: action.state },
      };
      const { outcome } = lab.act(inputs[name] ?? name);
      // The lab also gives the reason for a refused receive, which the chapter does not.
      outcomes.push(name in inputs ? null : name === 'receive_cycle' ? outcome.split(':')[0] : outcome);
    }
    expect(outcomes).toEqual(steps.map((step: { expect: { returned: string | null } }) => step.expect.returned));
  }
});
