// A save that Moodle confirms and never receives: the packages' code against a model of its player, without a browser.
import { expect, test } from '@playwright/test';
import { Backup } from '../../../web/src/entries/scorm/backup.ts';
import { Platform, type SaveState } from '../../../web/src/entries/scorm/platform.ts';
import { Runtime } from '../../../web/src/entries/scorm/runtime.ts';
import { type Version, versions } from '../../../web/src/entries/scorm/versions.ts';
import { useBrowser } from '../scorm-browser.ts';
import { openPlayer, players, type Values } from '../scorm-players.ts';

const code = (name: string): string => `dlq1.${name}.1.t.7.AAAAAAA`;
const MINUTE = 60_000;
const browser = useBrowser();

/** A launch of a set of three exercises. `isLost` gets the number of each request, from 0. */
function launch(version: Version, server: Values, learner: string, isLost = (_request: number) => !browser.onLine, set = 'levels') {
  const codes = new Set<string>();
  const session = { requests: 0, state: { kind: 'loading' } as SaveState };
  const {
    api,
    written,
    requests: sent,
  } = openPlayer(version, players['like Moodle'], server, () => (isLost(session.requests++) ? 'silent' : 'ok'));
  const listener = {
    restore(lines: string[]) {
      for (const line of lines) if (line.startsWith('dlq1.')) codes.add(line);
    },
    show(state: SaveState) {
      session.state = state;
    },
  };
  const platform = new Platform(new Runtime(api, version), set, listener, Backup.open(learner, set));
  const solve = (...names: string[]) => {
    for (const name of names) codes.add(code(name));
    platform.report({ solved: codes.size, total: 3, codes: [...codes] });
  };
  platform.load();
  solve();
  return Object.assign(session, { api, written, sent, platform, solve });
}

for (const version of versions) {
  const score = (server: Values) => Number(server[`${version.score}.raw`] ?? 0);
  /** Moodle's gradebook keeps five decimals. */
  const grade = (server: Values) => Number(score(server).toFixed(5));
  const isComplete = (server: Values) => version.statuses.every(([element, , done]) => server[element] === done);

  test(`${version.api}: whichever requests are lost, the next launch gives the right grade, and only to that learner`, () => {
    // The launch, each solved exercise and the exit make one request each, and the exit may make two more.
    for (const names of ['a', 'ab', 'abc']) {
      for (let lost = 0; lost < 2 ** (names.length + 4); lost++) {
        browser.reset();
        const [server, other]: [Values, Values] = [{}, {}];
        const first = launch(version, server, 'learner-a', (request) => Boolean((lost >> request) & 1));
        for (const name of names) first.solve(name);
        first.platform.end();
        expect(first.requests).toBeGreaterThanOrEqual(names.length + 2);

        const stranger = launch(version, other, 'learner-b');
        expect([stranger.platform.offered, score(other)]).toEqual([[], 0]);

        const [before, hasRecord] = [grade(server), 'cmi.suspend_data' in server];
        const next = launch(version, server, 'learner-a');
        expect(score(server)).toBeGreaterThanOrEqual(before);
        expect(next.platform.offered).toHaveLength(hasRecord ? 0 : names.length);
        next.platform.answerOffer(true);
        next.solve();
        expect([score(server), isComplete(server)], `${names} ${lost}`).toEqual([Math.round((100 * names.length) / 3), names === 'abc']);
      }
    }
  });

  test(`${version.api}: the exit repeats a lost save, so the grade needs no relaunch`, () => {
    for (const names of ['a', 'ab', 'abc']) {
      for (let lost = 0; lost < 2 ** (names.length + 1); lost++) {
        browser.reset();
        const server: Values = {};
        const session = launch(version, server, 'learner-a', (request) => Boolean((lost >> request) & 1));
        for (const name of names) session.solve(name);
        browser.now += 4 * MINUTE;
        session.platform.end();
        const expected = [Math.round((100 * names.length) / 3), names === 'abc'];
        expect([score(server), isComplete(server)], `${names} ${lost}`).toEqual(expected);
        expect(server['cmi.suspend_data']?.split('\n')).toEqual([...[...names].map(code), expect.stringMatching(/^dlqm1/)]);
      }
    }
  });

  test(`${version.api}: whichever request of the exit arrives last, the grade is not lower, and the next launch makes it exact`, () => {
    for (const names of ['ab', 'abc']) {
      browser.reset();
      const server: Values = {};
      const session = launch(version, server, 'learner-a');
      for (const name of names) session.solve(name);
      const [saved, before] = [{ ...server }, session.sent.length];
      session.platform.end();
      for (const request of session.sent.slice(before)) {
        const record = { ...saved, ...request };
        expect(grade(record)).toBe(score(saved));
        for (const [element] of version.statuses)
          expect([saved[element], ...(names === 'abc' ? ['passed'] : [])]).toContain(record[element]);
        launch(version, record, 'learner-a');
        expect([score(record), isComplete(record)]).toEqual([score(saved), names === 'abc']);
      }
    }
  });

  test(`${version.api}: the exit repeats neither an old save, nor one that another part of the package has followed`, () => {
    const since = [
      () => (browser.now += 6 * MINUTE),
      () => (browser.now -= MINUTE),
      () => launch(version, {}, 'learner-a', undefined, 'other').solve('b'),
    ];
    for (const pass of since) {
      browser.reset();
      const session = launch(version, {}, 'learner-a');
      session.solve('a');
      pass();
      session.written.length = 0;
      session.platform.end();
      expect(session.written).toEqual([version.sessionTime, version.exit]);
    }
  });

  test(`${version.api}: codes that a later launch found in their own record are not offered elsewhere, but later ones are`, () => {
    const course: Values = {};
    launch(version, course, 'learner-a').solve('a', 'b');
    const later = launch(version, course, 'learner-a', () => true);
    expect(launch(version, {}, 'learner-a').platform.offered).toEqual([]);
    later.solve('c');
    expect(launch(version, {}, 'learner-a').platform.offered).toEqual([code('c')]);
    launch(version, course, 'learner-a');
    launch(version, course, 'learner-a');
    expect([launch(version, {}, 'learner-a').platform.offered, score(course)]).toEqual([[], 100]);
  });

  test(`${version.api}: a code that one record has is still offered to another that lost it`, () => {
    const [course, other]: [Values, Values] = [{}, {}];
    launch(version, course, 'learner-a').solve('a');
    launch(version, course, 'learner-a');
    launch(version, other, 'learner-a', () => true).solve('a');
    launch(version, course, 'learner-a');
    expect(launch(version, other, 'learner-a').platform.offered).toEqual([code('a')]);
  });

  test(`${version.api}: a frame that is loaded again reads the player's copy, which does not prove that the record has a code`, () => {
    const server: Values = {};
    const first = launch(version, server, 'learner-a', () => true);
    first.solve('a');
    first.platform.end();
    new Platform(new Runtime(first.api, version), 'levels', { restore() {}, show() {} }, Backup.open('learner-a', 'levels')).load();
    expect(launch(version, server, 'learner-a').platform.offered).toEqual([code('a')]);
  });

  test(`${version.api}: a page that comes back into view adds to the work that was saved meanwhile`, () => {
    const server: Values = {};
    const first = launch(version, server, 'learner-a');
    first.solve('a');
    first.platform.end();
    launch(version, server, 'learner-a').solve('b');
    const before = first.requests;
    first.platform.resume();
    first.solve();
    expect([first.state, first.requests]).toEqual([{ kind: 'outdated', score: 67 }, before]);
    first.solve('c');
    expect([first.state.kind, score(server), isComplete(server)]).toEqual(['saved', 100, true]);
  });

  test(`${version.api}: another course only gets an offer, and a refusal is remembered without costing the first its work`, () => {
    const [course, other]: [Values, Values] = [{}, {}];
    const first = launch(version, course, 'learner-a', (request) => request > 1);
    for (const name of 'ab') first.solve(name);
    const second = launch(version, other, 'learner-a');
    expect([second.platform.offered, score(other)]).toEqual([[code('a'), code('b')], 0]);
    second.platform.answerOffer(false);
    second.solve('c');
    expect([launch(version, course, 'learner-a').platform.offered, score(course)]).toEqual([[code('c')], 67]);
    expect([launch(version, other, 'learner-a').platform.offered, score(other)]).toEqual([[], 33]);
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
    const keys = Object.keys(localStorage);
    browser.storage = undefined;
    launch(version, blocked, 'learner-a').solve('a');
    expect([keys, anonymous['cmi.suspend_data'], blocked['cmi.suspend_data']]).toEqual([[], code('a'), code('a')]);
  });
}
