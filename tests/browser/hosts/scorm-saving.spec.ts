// Saving to a platform that fails or is full: the packages' code against the scorm-again runtime, without a browser.
import { expect, test } from '@playwright/test';
import { Scorm12API, Scorm2004API } from 'scorm-again';
import { Platform, type SaveState } from '../../../web/src/entries/scorm/platform.ts';
import { Runtime } from '../../../web/src/entries/scorm/runtime.ts';
import { type Version, versions } from '../../../web/src/entries/scorm/versions.ts';
import storedRecords from '../../stored/scorm-data/1/five-sets.json' with { type: 'json' };

type Method = (...values: string[]) => unknown;
/** Replaces a method of the API; `real` calls the original. */
type Fault = (real: Method, ...values: string[]) => unknown;

const DATA = 'cmi.suspend_data';
const code = (name: string, steps = 1): string => `dlq1.${name}.1.${'t'.repeat(steps)}.7.AAAAAAA`;

/** A launch of a set of three exercises. Like a lab, it accepts the stored codes of its own exercises. */
function launch(version: Version, data = '', raw = '', faults: Partial<Record<keyof Version['methods'], Fault>> = {}) {
  const lms = new (version.api === 'API' ? Scorm12API : Scorm2004API)({ logLevel: 'NONE' });
  const score = raw ? { score: { raw } } : {};
  const learner = version.api === 'API' ? { core: { student_id: 'learner-a', ...score } } : { learner_id: 'learner-a', ...score };
  lms.loadFromJSON({ cmi: { ...(data && { suspend_data: data }), ...learner } });
  const api: Record<string, Method> = {};
  for (const [method, name] of Object.entries(version.methods) as [keyof Version['methods'], string][]) {
    const real: Method = (...values) => (lms as unknown as Record<string, Method>)[name]?.(...values);
    api[name] = (...values) => (faults[method] ?? ((call, ...rest) => call(...rest)))(real, ...values);
  }
  const codes = new Set<string>();
  const states: SaveState[] = [];
  const platform = new Platform(new Runtime(api, version), 'incident', {
    restore(lines) {
      for (const line of lines) if (/^dlq1\.[abc]\./.test(line)) codes.add(line);
    },
    show: (state) => states.push(state),
  });
  platform.load();
  const solve = (...solved: string[]) => {
    for (const it of solved) codes.add(it);
    platform.report({ solved: codes.size, total: 3, codes: [...codes] });
    return states.at(-1);
  };
  const record = () => {
    const cmi = lms.renderCMIToJSONObject()['cmi'] as { suspend_data: string; score?: { raw: string }; core?: { score: { raw: string } } };
    return { data: cmi.suspend_data, raw: (cmi.core ?? cmi).score?.raw };
  };
  return { platform, faults, states, solve, record };
}

const throwing: Fault = () => {
  throw new Error('offline');
};

const failOn =
  (element: RegExp, fault: Fault): Fault =>
  (real, ...values) =>
    element.test(values[0] ?? '') ? fault(real, ...values) : real(...values);

const failures: [string, keyof Version['methods'], Fault][] = [
  ['Initialize returns "false"', 'initialize', () => 'false'],
  ['Commit returns "false"', 'commit', () => 'false'],
  ['Commit returns false', 'commit', () => false],
  ['Commit throws', 'commit', throwing],
  ['the error code is set', 'lastError', () => '101'],
  ['the codes are refused', 'set', failOn(/suspend_data/, () => 'false')],
  ['the score is refused', 'set', failOn(/raw/, () => 'false')],
  ['the status is refused', 'set', failOn(/status/, throwing)],
  ['the score cannot be read', 'get', failOn(/raw/, throwing)],
  ['the codes cannot be read', 'get', failOn(/suspend_data/, throwing)],
];

for (const version of versions) {
  const [limit = 0] = version.limits;

  test(`${version.api}: every failure is reported, loses nothing, and is retried at exit`, () => {
    for (const [name, method, fault] of failures) {
      const { platform, faults, states, solve, record } = launch(version, code('a'), '33', { [method]: fault });
      expect(solve(code('b')), name).toMatchObject({ kind: expect.stringMatching(/^un/), codes: expect.arrayContaining([code('b')]) });
      expect(record().data, name).toContain(code('a'));
      delete faults[method];
      platform.retry();
      expect(states.at(-1)?.kind, name).toBe('saved');
      faults[method] = fault;
      solve(code('c'));
      delete faults[method];
      platform.end();
      expect(record().data.split('\n').sort(), name).toEqual(['a', 'b', 'c'].map((it) => code(it)));
      expect(record().raw, name).toBe('100');
    }
  });

  test(`${version.api}: a read that fails with only an error code overwrites nothing`, () => {
    let error: string | undefined;
    const data = `${code('a')}\n${code('b')}`;
    const { platform, solve, record } = launch(version, data, '67', {
      get(real, element = '') {
        error = element === DATA ? '301' : undefined;
        return error ? '' : real(element);
      },
      lastError(real) {
        const result = error ?? real();
        error = undefined;
        return result;
      },
    });
    expect(solve(code('c'))).toEqual({ kind: 'unread', codes: [code('c')] });
    platform.end();
    expect(record()).toEqual({ data, raw: '67' });
  });

  test(`${version.api}: a value that suddenly reads as empty is not erased`, () => {
    const { faults, solve, record } = launch(version, 'dlq2.later');
    faults.get = failOn(/suspend_data/, () => '');
    expect(solve(code('a'))?.kind).toBe('unsaved');
    expect(record().data).toBe(`${code('a')}\ndlq2.later`);
  });

  test(`${version.api}: a value that the platform cuts without an error is reported and undone`, () => {
    const set = failOn(/suspend_data/, (real, element = '', value = '') => real(element, value.slice(0, 30)));
    const { solve, record } = launch(version, code('a'), '33', { set });
    expect(solve(code('b'))).toEqual({ kind: 'unsaved', codes: [code('a'), code('b')] });
    expect(record()).toEqual({ data: code('a'), raw: '67' });
  });

  test(`${version.api}: boolean results count as success`, () => {
    const toBoolean: Fault = (real, ...values) => real(...values) === 'true';
    const { solve } = launch(version, '', '', { initialize: toBoolean, set: toBoolean, commit: toBoolean });
    expect(solve(code('a'))).toEqual({ kind: 'saved', score: 33, omitted: [], receipts: 0 });
  });

  test(`${version.api}: a code that does not fit is reported, and still scores after a relaunch`, () => {
    const long = code('a', limit - 100);
    const other = `dlq2.${'x'.repeat(200)}`;
    const first = launch(version, other);
    expect(first.solve(long)).toEqual({ kind: 'saved', score: 33, omitted: [long], receipts: 0 });
    expect(first.record().data).toBe(`dlqr1.incident.a\n${other}`);
    const second = launch(version, first.record().data, '33');
    expect(second.solve(code('b'))).toEqual({ kind: 'saved', score: 67, omitted: [], receipts: 1 });
    expect(second.solve(code('a', 2))).toEqual({ kind: 'saved', score: 67, omitted: [], receipts: 0 });
    expect(second.record().data).toBe([code('b'), code('a', 2), other].join('\n'));
  });

  test(`${version.api}: stored data is written back whole, even by another set`, () => {
    for (const { suspend_data } of storedRecords) {
      const { solve, record } = launch(version, suspend_data);
      solve(code('a'));
      expect(record().data).toBe(`${code('a')}\n${suspend_data}`);
    }
  });
}

test('SCORM 2004 stores more than 4,000 characters, unless the platform refuses them', () => {
  const [scorm2004] = versions as [Version];
  const long = code('a', 5000);
  expect(launch(scorm2004).solve(long)).toMatchObject({ kind: 'saved', omitted: [] });
  const set: Fault = (real, element = '', value = '') => (value.length > 4000 ? 'false' : real(element, value));
  expect(launch(scorm2004, '', '', { set }).solve(long)).toMatchObject({ kind: 'saved', score: 33, omitted: [long] });
});
