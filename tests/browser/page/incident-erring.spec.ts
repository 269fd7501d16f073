// What the task line and the verdict say to learners who err, from the core and without a page. The judge follows each message's ID.
import { fileURLToPath } from 'node:url';
import { expect, test } from '@playwright/test';
import { runnerImport } from 'vite';
import { translations } from '../../../web/build/translations.ts';
import { type Debrief, drills, type Screen } from '../../../web/src/core/types/incident.ts';
import { type ConsoleContext, INITIAL_VIEW } from '../../../web/src/labs/incident/console/context.ts';
import { headline } from '../../../web/src/labs/incident/debrief/verdict.ts';
import { words as debriefWords } from '../../../web/src/labs/incident/debrief/words.en.ts';
import { spotsOf } from '../../../web/src/labs/incident/scene/trips.ts';
import { words as english, type IncidentWords } from '../../../web/src/labs/incident/words.en.ts';
import { words as thai } from '../../../web/src/labs/incident/words.th.ts';
import { erringMoves, type Move } from '../drill-learners.ts';

const RUNS = 1000;
/** Every currency, and every service that has a deploy. */
const ANSWERS = /THB|USD|SGD|orders-consumer|orders-config|customer-api|agent-runner|agent-config|help-center/;

/** Only the build gives a module its languages. */
async function built<Module>(path: string): Promise<Module> {
  const file = fileURLToPath(new URL(`../../../web/src/labs/incident/${path}`, import.meta.url));
  return (await runnerImport<Module>(file, { plugins: [translations] })).module;
}
type TaskLine = typeof import('../../../web/src/labs/incident/console/task-line.ts');
type Causes = typeof import('../../../web/src/labs/incident/debrief/causes.ts');

const idsIn = ({ dots }: Screen, ...places: string[]) => dots.flatMap(({ ids, place }) => (places.includes(place) ? ids : []));

/** The group of each message that failed again, by its ID. */
function failedAgain(screen: Screen) {
  const spots = spotsOf(screen);
  const ids = idsIn(screen, 'held').filter((id) => !screen.refused.includes(id));
  return new Map(ids.map((id) => [id, screen.groups.find(({ key }) => key === spots.get(id))]));
}

/** The rate and the messages of each redrive, by the time of its start. */
function redrivesOf(moves: Move[]) {
  const redrives = new Map<string, { rate: number; ids: number[] }>();
  for (const { before, after } of moves) {
    const start = after.timeline.findLast(({ event }) => event.type === 'redrive_started');
    if (start?.event.type !== 'redrive_started') continue;
    const redrive = redrives.get(start.time) ?? { rate: start.event.rate, ids: [] };
    const [waiting, gone] = [new Set(idsIn(before, 'quarantined')), new Set(idsIn(before, 'redriven', 'held'))];
    const sent = idsIn(after, 'redriven', 'held').filter((id) => !gone.has(id));
    redrive.ids.push(...sent, ...idsIn(after, 'succeeded').filter((id) => waiting.has(id)));
    redrives.set(start.time, redrive);
  }
  return redrives;
}

/** What is wrong with the task line after a move in which messages failed again, on a phone that shows the groups. */
function taskLineFaults({ taskLine, nextStep }: TaskLine, screen: Screen, sent: number[], words: IncidentWords): string[] {
  const query = { groups: screen.selection?.groups ?? [] };
  const view = { ...INITIAL_VIEW, isHintShown: true };
  const context = {
    screen,
    query,
    view,
    words,
    language: words === thai ? 'th' : 'en',
    isNarrow: true,
    autoplay: { isPlaying: false },
    latestComplaint: () => undefined,
    look: (change: object) => Object.assign(query, change),
    goTo: (pane: string) => Object.assign(view, { pane }),
  } as unknown as ConsoleContext;
  const failed = failedAgain(screen);
  const groups = sent.flatMap((id) => failed.get(id) ?? []);
  const [line, { forward }] = [taskLine(context), nextStep(context)];
  const [rate, limit] = [screen.progress?.rate ?? 0, screen.provider.rate_limit];
  const numbers = line.match(/\d+/g)?.map(Number) ?? [];
  const isRunning = screen.progress?.is_running;
  if (!isRunning && forward?.name === 'show-failure') forward.run();
  const opensError = view.pane === 'evidence' && groups.some(({ key }) => query.groups.includes(key));
  const namesError = groups.some(({ error }) => line.includes(error));
  const faults = [
    rate > limit && !(numbers.includes(rate) && numbers.includes(limit)) && 'omits the rate or the limit',
    rate <= limit && !(isRunning ? namesError : opensError) && 'does not lead to the error',
    ANSWERS.test(`${line} ${taskLine(context)}`) && 'gives an answer away',
  ];
  return faults.flatMap((fault) => (fault ? `${screen.link} ${fault}: ${line}` : []));
}

const FAILURES = {
  'timed out': (error: string) => error.includes('Timeout'),
  'failed on a second bug': (error: string) => error.includes('FX rate'),
  'failed again': (error: string) => !error.includes('Timeout') && !error.includes('FX rate'),
};

/** Each number of a sentence, beside the count of what its words name. A count that the screens cannot show has only a bound. */
function sentenceNumbers(sentence: string, screen: Screen, debrief: Debrief, redrives: ReturnType<typeof redrivesOf>) {
  const pairs: [name: string, stated: number, counted: number][] = [];
  const check = (name: string, pattern: RegExp, counted: number, isBound = false) => {
    const stated = Number(pattern.exec(sentence)?.[1]);
    if (!Number.isNaN(stated)) pairs.push([name, stated, isBound ? Math.min(Math.max(stated, 1), counted) : counted]);
  };
  const time = /^At (\d\d:\d\d)/.exec(sentence)?.[1] ?? '';
  const { rate = 0, ids = [] } = redrives.get(time) ?? {};
  const total = /whole run had (\d+)/;
  const failed = failedAgain(screen);
  check('sent', /redrove (\d+) message/, ids.length);
  check('rate', /at (\d+) a minute/, rate);
  check('limit', /limit of (\d+)/, screen.provider.rate_limit);
  for (const [words, isKind] of Object.entries(FAILURES)) {
    const among = (some: number[]) => some.filter((id) => failed.has(id) && isKind(failed.get(id)?.error ?? '')).length;
    check(words, new RegExp(`(\\d+) \\([^)]*\\) ${words}`), among(ids));
    if (sentence.includes(words)) check('total', total, among([...failed.keys()]));
  }
  const harmed = screen.dots.flatMap(({ ids, is_harmed }) => (is_harmed ? ids : [])).filter((id) => ids.includes(id)).length;
  const { duplicated, unwanted } = debrief.score.tally;
  check('duplicated', /(\d+) operations? \w+ duplicated/, harmed, unwanted > 0);
  check('unwanted', /(\d+) operations? \([^)]*\) ran although/, harmed, duplicated > 0);
  if (sentence.includes('duplicated')) check('total', total, duplicated);
  check('guessed', /evidence for (\d+)/, ids.length, true);
  const batch = (type: string) =>
    screen.timeline.reduce(
      (sum, it) => sum + (it.time === time && it.event.type === type && 'messages' in it.event ? it.event.messages : 0),
      0,
    );
  check('held', /held a batch in which (\d+)/, batch('held'), true);
  check('archived', /archived a batch that included (\d+)/, batch('archived'), true);
  check('undecided', /no decision for (\d+)/, screen.undecided, debrief.complications.includes('copies'));
  return pairs;
}

/** The same for the headline of a run that recovered too little, and the line under it. */
function shortfallNumbers(screen: Screen, debrief: Debrief): [string, number, number][] {
  const stated = Number(/(\d+) recoverable/.exec(headline(screen, debrief, debriefWords))?.[1]);
  if (Number.isNaN(stated)) return [];
  const { fates, message_rows, findings } = debrief;
  const undone = fates.filter(({ before, result }) => before !== 'unwanted' && (result === 'waiting' || result === 'not_run'));
  const unknowable = findings.find(({ kind }) => kind === 'held_unknowable')?.operations ?? 0;
  const ran = message_rows.filter(
    ({ destination, fate }) => destination === 'dlq' && fate.type === 'operation' && fate.result === 'recovered',
  );
  const total = undone.reduce((sum, { operations }) => sum + operations, 0);
  const { waiting, executed, others, archived } = debrief.shortfall;
  return [
    // Work that nobody could know about was not recoverable, and the rows do not say which that is.
    ['not recovered', stated, Math.min(Math.max(stated, total - unknowable), total)],
    ['their places', waiting + archived, stated],
    ['done despite a timeout', executed, ran.reduce((sum, { messages }) => sum + messages, 0)],
    ['in the DLQ', waiting + executed + others, idsIn(screen, 'quarantined', 'held').length],
  ];
}

for (const drill of drills) {
  test(`in ${RUNS} erring runs of ${drill}, the task line explains each failure, and the verdict counts what it names`, async () => {
    const [tasks, { describeWithTotal }] = [await built<TaskLine>('console/task-line.ts'), await built<Causes>('debrief/causes.ts')];
    const faults: string[] = [];
    const seen = new Set<string>();
    for (let seed = 1; seed <= RUNS; seed++) {
      const moves = await erringMoves(drill, seed);
      for (const [index, { before, after }] of moves.entries()) {
        if (after.debrief || after.counts.held === before.counts.held || failedAgain(after).size === failedAgain(before).size) continue;
        const sent = [...redrivesOf(moves.slice(0, index + 1)).values()].at(-1);
        seen.add((sent?.rate ?? 0) > after.provider.rate_limit ? 'too fast' : 'another failure');
        for (const words of [english, thai]) faults.push(...taskLineFaults(tasks, after, sent?.ids ?? [], words));
      }
      const screen = moves.at(-1)?.after;
      if (!screen?.debrief) throw new Error(`${drill}-${seed} did not end`);
      const { debrief } = screen;
      const redrives = redrivesOf(moves);
      const sentences = [...debrief.causes, ...debrief.tolerated].map((cause) => describeWithTotal(cause, { screen, language: 'en' })[0]);
      const numbers = sentences.flatMap((sentence) => sentenceNumbers(sentence, screen, debrief, redrives));
      for (const [name, stated, counted] of [...numbers, ...shortfallNumbers(screen, debrief)]) {
        seen.add(name);
        if (stated !== counted) faults.push(`${screen.link} ${name}: ${stated}, not ${counted}`);
      }
    }
    expect(faults.slice(0, 5)).toEqual([]);
    const inFinalDrill = ['too fast', 'timed out', 'failed on a second bug', 'unwanted', 'done despite a timeout'];
    const expected = ['another failure', 'sent', 'duplicated', 'held', 'archived', ...(drill === 'payments-v2' ? inFinalDrill : [])];
    expect([...seen]).toEqual(expect.arrayContaining(expected));
  });
}
