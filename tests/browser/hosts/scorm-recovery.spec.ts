// A save that Moodle confirms and never receives: the packages' code against a model of its player, without a browser.
import { expect, test } from '@playwright/test';
import { Backup } from '../../../web/src/entries/scorm/backup.ts';
import { Platform, type SaveState } from '../../../web/src/entries/scorm/platform.ts';
import { Runtime } from '../../../web/src/entries/scorm/runtime.ts';
import { type Version, versions } from '../../../web/src/entries/scorm/versions.ts';
import { openPlayer, players, type Values } from '../scorm-players.ts';

const code = (name: string): string => `dlq1.${name}.1.t.7.AAAAAAA`;
const storage = new Map<string, string>();
const browser = { onLine: true };
const globals = {
  navigator: browser,
  localStorage: { getItem: (key: string) => storage.get(key) ?? null, setItem: (key: string, value: string) => storage.set(key, value) },
};
const originals = Object.keys(globals).map((name) => [name, Object.getOwnPropertyDescriptor(globalThis, name)] as const);

test.beforeEach(() => {
  storage.clear();
  browser.onLine = true;
  for (const [name, value] of Object.entries(globals)) Object.defineProperty(globalThis, name, { value, configurable: true });
});

test.afterEach(() => {
  for (const [name, original] of originals) Object.defineProperty(globalThis, name, original ?? { value: undefined, configurable: true });
});

/** A launch of a set of three exercises. `isLost` gets the number of each request, from 0. */
function launch(version: Version, server: Values, learner: string, isLost = (_request: number) => !browser.onLine) {
  const codes = new Set<string>();
  const session = { requests: 0, state: { kind: 'loading' } as SaveState };
  const { api } = openPlayer(version, players['like Moodle'], server, () => (isLost(session.requests++) ? 'silent' : 'ok'));
  const listener = {
    restore(lines: string[]) {
      for (const line of lines) if (line.startsWith('dlq1.')) codes.add(line);
    },
    show(state: SaveState) {
      session.state = state;
    },
  };
  const platform = new Platform(new Runtime(api, version), 'levels', listener, Backup.open(learner, 'levels'));
  const solve = (...names: string[]) => {
    for (const name of names) codes.add(code(name));
    platform.report({ solved: codes.size, total: 3, codes: [...codes] });
  };
  platform.load();
  solve();
  return Object.assign(session, { platform, solve });
}

for (const version of versions) {
  const score = (server: Values) => Number(server[`${version.score}.raw`] ?? 0);
  const isComplete = (server: Values) => version.statuses.every(([element, , done]) => server[element] === done);

  test(`${version.api}: whichever requests are lost, the next launch gives the right grade, and only to that learner`, () => {
    // The launch, each solved exercise and the exit make one request each.
    for (const names of ['a', 'ab', 'abc']) {
      for (let lost = 0; lost < 2 ** (names.length + 2); lost++) {
        storage.clear();
        const [server, other]: [Values, Values] = [{}, {}];
        const first = launch(version, server, 'learner-a', (request) => Boolean((lost >> request) & 1));
        for (const name of names) first.solve(name);
        first.platform.end();
        expect(first.requests).toBeGreaterThanOrEqual(names.length + 2);

        const stranger = launch(version, other, 'learner-b');
        expect([stranger.platform.offered, score(other)]).toEqual([[], 0]);

        const [before, hasRecord] = [score(server), 'cmi.suspend_data' in server];
        const next = launch(version, server, 'learner-a');
        expect(score(server)).toBeGreaterThanOrEqual(before);
        expect(next.platform.offered).toHaveLength(hasRecord ? 0 : names.length);
        next.platform.answerOffer(true);
        next.solve();
        expect([score(server), isComplete(server)], `${names} ${lost}`).toEqual([Math.round((100 * names.length) / 3), names === 'abc']);
      }
    }
  });

  test(`${version.api}: another course only gets an offer, and a refusal is remembered without costing the first its work`, () => {
    const [course, other]: [Values, Values] = [{}, {}];
    const first = launch(version, course, 'learner-a', (request) => request > 1);
    for (const name of 'ab') first.solve(name);
    const second = launch(version, other, 'learner-a');
    expect([second.platform.offered, score(other)]).toEqual([[code('a'), code('b')], 0]);
    second.platform.answerOffer(false);
    second.solve('c');
    expect([launch(version, other, 'learner-a').platform.offered, score(other)]).toEqual([[], 33]);
    expect([launch(version, course, 'learner-a').platform.offered, score(course)]).toEqual([[code('c')], 67]);
  });

  test(`${version.api}: an accepted offer whose save is lost too is offered again`, () => {
    const server: Values = {};
    launch(version, server, 'learner-a', () => true).solve('a');
    const second = launch(version, server, 'learner-a', () => true);
    second.platform.answerOffer(true);
    second.solve();
    expect(launch(version, server, 'learner-a').platform.offered).toEqual([code('a')]);
  });

  test(`${version.api}: work done offline is not called saved, and is sent when the connection returns`, () => {
    const server: Values = {};
    const session = launch(version, server, '');
    browser.onLine = false;
    session.solve('a', 'b', 'c');
    session.platform.retry();
    expect([session.state.kind, score(server)]).toEqual(['unsaved', 0]);
    browser.onLine = true;
    session.platform.retry();
    expect([session.state.kind, score(server), isComplete(server)]).toEqual(['saved', 100, true]);
  });

  test(`${version.api}: without a learner ID or storage, nothing is copied or marked`, () => {
    const [anonymous, blocked]: [Values, Values] = [{}, {}];
    launch(version, anonymous, '').solve('a');
    Object.defineProperty(globalThis, 'localStorage', { value: undefined, configurable: true });
    launch(version, blocked, 'learner-a').solve('a');
    expect([storage.size, anonymous['cmi.suspend_data'], blocked['cmi.suspend_data']]).toEqual([0, code('a'), code('a')]);
  });
}
