// Tabs, failed commits and relaunches never lower what a SCORM package reported as saved: its code against models of players.
import { expect, test } from '@playwright/test';
import { Backup } from '../../../web/src/entries/scorm/backup.ts';
import { Platform, type SaveState } from '../../../web/src/entries/scorm/platform.ts';
import { Runtime } from '../../../web/src/entries/scorm/runtime.ts';
import { type Version, versions } from '../../../web/src/entries/scorm/versions.ts';
import { useBrowser } from '../scorm-browser.ts';
import { openPlayer, players, sendsOnce, type Values } from '../scorm-players.ts';

const browser = useBrowser();
const EXERCISES = ['a', 'b', 'c'];
const code = (name: string, steps = 3): string => `dlq1.${name}.1.${'t'.repeat(steps)}.7.AAAAAAA`;
const namesIn = (text = ''): string[] => [...text.matchAll(/dlq1\.(\w+)\./g)].map(([, name]) => name ?? '');

/** A package's page in a player's frame. Like a lab, it accepts the stored codes of its own exercises. Without a learner, it has no backup. */
function launch(version: Version, api: ReturnType<typeof openPlayer>['api'], exercises = EXERCISES, learner = '') {
  const codes = new Map<string, string>();
  let isVerifying = false;
  const frame = {
    codes,
    state: { kind: 'loading' } as SaveState,
    platform: new Platform(
      new Runtime(api, version),
      exercises.join(''),
      {
        restore(lines) {
          isVerifying = true;
          for (const line of lines) for (const name of namesIn(line)) if (exercises.includes(name)) codes.set(name, line);
        },
        show(state) {
          frame.state = state;
        },
      },
      Backup.open(learner, exercises.join('')),
    ),
    report() {
      isVerifying = false;
      frame.platform.report({ solved: codes.size, total: exercises.length, codes: [...codes.values()] });
    },
    solve(name: string, steps?: number) {
      while (isVerifying) frame.report();
      codes.set(name, code(name, steps));
      frame.report();
    },
  };
  frame.platform.load();
  return frame;
}

/** Runs a sequence of 40 steps, and returns the first violation. */
function violationIn(version: Version, player: (typeof players)[keyof typeof players], seed: number, learner: string): string | undefined {
  browser.reset();
  let state = seed;
  const pick = (count: number): number => {
    state = (Math.imul(state, 1664525) + 1013904223) >>> 0;
    return Math.floor((state / 2 ** 32) * count);
  };
  let failureRate = seed % 4;
  const deliver = () => (pick(5) >= failureRate ? 'ok' : pick(4) ? 'lost' : 'no-reply');
  const server: Values = {};
  const open = () => {
    const { api, written } = openPlayer(version, player, server, deliver);
    return {
      api,
      written,
      frame: launch(version, api, EXERCISES, learner),
      namesAtLaunch: namesIn(server['cmi.suspend_data']),
      hasWorked: false,
      isOutdated: false,
    };
  };
  const tabs: ReturnType<typeof open>[] = [];
  let saved = { names: new Set<string>(), score: 0 };
  const steps: string[] = [];
  const shortfall = (score: number): string | undefined => {
    const lost = [...saved.names].filter((name) => !namesIn(server['cmi.suspend_data']).includes(name));
    if (lost.length > 0) return `${lost} is lost`;
    if (Number(server[`${version.score}.raw`] ?? 0) < score) return `the score is below ${score}`;
    if (version.hasScaledScore && Number(server[`${version.score}.scaled`] ?? 0) < Math.round(score * 100) / 10_000)
      return 'the scaled score is lower';
    // No other exit is safe to commit, so a player that sends only changes gets one chance to deliver it.
    if (saved.names.size > 0 && !sendsOnce(version, player) && server[version.exit] !== 'suspend') return 'the attempt is not suspended';
    return undefined;
  };
  let problem: string | undefined;
  for (let step = 0; step < 40 && !problem; step++) {
    if (tabs.length === 0 || (tabs.length < 3 && pick(5) === 0)) tabs.push(open());
    const index = pick(tabs.length);
    const tab = tabs[index] as (typeof tabs)[number];
    const name = EXERCISES[pick(3)] ?? '';
    const action = ['report', 'report', 'solve', 'retry', 'retry', 'reload frame', 'close'][pick(7)];
    const isWork = action === 'solve' && !tab.frame.codes.has(name);
    // The documented exception, that two tabs both did work, is left out: a tab whose copy another has outdated adds nothing.
    const isRivalled = tab.isOutdated || tabs.some((other) => other !== tab && other.hasWorked && other.frame.state.kind !== 'saved');
    if (isWork && isRivalled && player.reads !== 'server') continue;
    steps.push(`${index}: ${action} ${name}`);
    tab.hasWorked ||= isWork;
    const before = tab.frame.state;
    const progress = JSON.stringify([server['cmi.suspend_data'], server[`${version.score}.raw`]]);
    if (action === 'solve') tab.frame.solve(name, 1 + pick(5));
    else if (action === 'report') tab.frame.report();
    else tab.frame.platform[action === 'retry' ? 'retry' : 'end']();
    // The backup gives a tab the work that the record lacks, and the tab then saves it as its own.
    tab.hasWorked ||= learner !== '' && [...tab.frame.codes.keys()].some((it) => !tab.namesAtLaunch.includes(it));
    if (progress !== JSON.stringify([server['cmi.suspend_data'], server[`${version.score}.raw`]])) {
      for (const other of tabs) other.isOutdated ||= other !== tab;
    }
    const shown = tab.frame.state;
    if (shown !== before && shown.kind === 'saved') {
      saved = { names: new Set([...saved.names, ...tab.frame.codes.keys()]), score: Math.max(saved.score, shown.score) };
    }
    if (action === 'reload frame') tab.frame = launch(version, tab.api, EXERCISES, learner);
    if (action === 'close') tabs.splice(index, 1);
    // An interrupted retry can leave 99.99 in place of 100, until the next retry or launch.
    problem = shortfall(Math.min(saved.score, 99.99));
    if (!tab.hasWorked && tab.written.includes('cmi.suspend_data')) problem ??= 'an idle tab wrote progress';
  }
  failureRate = 0;
  for (const { frame } of tabs) frame.platform.end();
  const { frame } = open();
  frame.report();
  frame.platform.end();
  problem ??= shortfall(saved.score);
  if (saved.score === 100 && version.statuses.some(([element, , done]) => server[element] !== done)) problem ??= 'it is not completed';
  if (frame.state.kind !== 'saved') problem ??= 'the relaunch warns';
  return problem && `seed ${seed}: ${problem} after ${steps.join(', ')}: ${JSON.stringify(server)}`;
}

for (const version of versions) {
  const raw = `${version.score}.raw`;

  for (const [name, player] of Object.entries(players)) {
    test(`${version.api}, ${name}: generated sessions never end below what was reported as saved`, () => {
      // Only the browser's backup tells a tab that another has saved, which matters where every commit sends the tab's work again.
      const learners = player.sends === 'moodle' && !sendsOnce(version, player) ? ['learner-a'] : ['learner-a', ''];
      for (const learner of learners) {
        for (let seed = 1; seed <= 50; seed++)
          expect(violationIn(version, player, Math.imul(seed, 2654435761) >>> 0, learner)).toBeUndefined();
      }
    });
  }

  test(`${version.api}: a session that adds nothing only suspends`, () => {
    for (const player of Object.values(players)) {
      const server: Values = {};
      launch(version, openPlayer(version, player, server, () => 'ok').api).solve('a');
      delete server[version.exit];
      const { api, written } = openPlayer(version, player, server, () => 'ok');
      const idle = launch(version, api);
      idle.report();
      idle.solve('a', 1);
      idle.platform.end();
      expect(idle.state).toMatchObject({ kind: 'saved', score: 33 });
      expect(new Set(written)).toEqual(new Set([version.sessionTime, version.exit]));
      expect(server[version.exit]).toBe('suspend');
    }
  });

  test(`${version.api}: once another tab has saved, an older one sends nothing, whether it did work or not`, () => {
    for (const player of Object.values(players)) {
      browser.reset();
      const server: Values = {};
      const open = () => {
        const { api, requests } = openPlayer(version, player, server, () => 'ok');
        const frame = launch(version, api, EXERCISES, 'learner-a');
        frame.report();
        return Object.assign(frame, { requests });
      };
      const [idle, older] = [open(), open()];
      older.solve('a');
      open().solve('b');
      const [record, counts] = [{ ...server }, [idle.requests.length, older.requests.length]];
      older.solve('a', 1);
      for (const tab of [idle, older]) tab.platform.end();
      expect([server, server[raw], [idle.requests.length, older.requests.length]]).toEqual([record, '67', counts]);
    }
  });

  test(`${version.api}: a retry delivers every value to a player that sends only changes`, () => {
    const server: Values = {};
    let outcome: 'ok' | 'lost' = 'lost';
    const frame = launch(version, openPlayer(version, players['like Moodle'], server, () => outcome).api, ['a']);
    frame.solve('a');
    expect([frame.state.kind, server]).toEqual(['unsaved', {}]);
    outcome = 'ok';
    frame.platform.retry();
    expect(frame.state.kind).toBe('saved');
    const statuses = Object.fromEntries(version.statuses.map(([element, , done]) => [element, done]));
    expect(server).toMatchObject({ 'cmi.suspend_data': code('a'), [raw]: '100', ...statuses });
  });

  test(`${version.api}: a score that reads as empty is not lowered by a larger set or another part`, () => {
    const server: Values = {};
    const open = (exercises: string[]) => launch(version, openPlayer(version, players['like Open edX'], server, () => 'ok').api, exercises);
    open(['a']).solve('a');
    open(['a', 'b', 'c']).solve('b');
    open(['x', 'y']).solve('x');
    expect(namesIn(server['cmi.suspend_data']).sort()).toEqual(['a', 'b', 'x']);
    expect(server[raw]).toBe('100');
    for (const [element, , done] of version.statuses) expect(server[element]).toBe(done);
  });

  test(`${version.api}: work done offline in a player that confirms everything is reported, and sent later`, () => {
    const server: Values = {};
    const copy: Values = {};
    browser.onLine = false;
    let queue: [string, string][] = [];
    const send = ([element, value]: [string, string]) => {
      copy[element] = value;
      if (browser.onLine) server[element] = value;
    };
    const drain = () => {
      queue.slice(1).forEach(send);
      queue = [];
    };
    const { initialize, commit, get, set } = version.methods;
    const frame = launch(version, {
      [initialize]: () => 'true',
      [commit]: () => 'true',
      [get]: (element = '') => (/score|status/.test(element) ? '' : (copy[element] ?? '')),
      // Like Open edX, it sends the first value at once. The others wait for that request, and reads do not show them yet.
      [set]: (element = '', value = '') => {
        if (queue.push([element, value]) === 1) send([element, value]);
        return 'true';
      },
    });
    for (const name of ['a', 'b']) {
      frame.solve(name);
      drain();
      expect(frame.state.kind).toBe('unsaved');
    }
    browser.onLine = true;
    frame.platform.retry();
    drain();
    expect(frame.state.kind).toBe('saved');
    expect(server).toMatchObject({ 'cmi.suspend_data': `${code('a')}\n${code('b')}`, [raw]: '67', [version.location]: 'dlqg1.67' });
  });

  test(`${version.api}: of two tabs that both did work on a copy, the last to solve wins, and closing changes nothing`, () => {
    const server: Values = {};
    const open = () => launch(version, openPlayer(version, players['like Open edX'], server, () => 'ok').api);
    const [first, second] = [open(), open()];
    first.solve('a');
    second.solve('b');
    second.solve('c');
    first.platform.end();
    expect([namesIn(server['cmi.suspend_data']), server[raw]]).toEqual([['b', 'c'], '67']);
  });
}
