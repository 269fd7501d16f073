// The bench as an engineer uses it: from a pasted or dropped export to a decision that can be defended.
import { createHash } from 'node:crypto';
import { appendFileSync, readdirSync, readFileSync, rmSync, statSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import type { Page } from '@playwright/test';
import { type Situation } from '../../web/src/labs/bench/situations.ts';
import { momentOf, termsOf } from '../../web/src/labs/bench/terms-panel.ts';
import type { Question, Why } from '../../web/src/engine/types/intake.ts';
import type { Gate } from '../../web/src/engine/view.ts';
import type { CaseName } from '../../web/src/labs/bench/texts.ts';
import { en as text } from '../../web/src/text/en.ts';
import { th } from '../../web/src/text/th.ts';
import { dist } from './elsewhere.ts';
import { seeds } from './hostile.ts';
import { expect, firsts, hearsReady, isReady, replace, testOf } from './lab.ts';
import { thaiDrawnAlike } from './thai-font.ts';
import { benchTexts } from './words.ts';

const sample = (name: string) => readFileSync(fileURLToPath(new URL(`../intake/samples/${name}`, import.meta.url)));

const test = testOf('bench', isReady).extend<{ expert(): Promise<void> }>({
  page: async ({ page }, use) => {
    await page.addInitScript(hearsReady);
    await use(page);
  },
  // Opens the page, and all fields at once.
  expert: async ({ page, opened, language }, use) => {
    await use(async () => {
      await opened();
      await page.getByText(benchTexts[language].guide.all, { exact: true }).click();
    });
  },
});

const words = benchTexts.en;

/** The core as a program has it: what needs no screen is asked there. */
const engine = async () => (await import(`${dist}/package/engine.js`)) as typeof import('../../web/src/engine/headless.ts');

async function paste(page: Page, what: string, language: 'en' | 'th' = 'en'): Promise<void> {
  await replace(page.getByRole('textbox', { name: benchTexts[language].paste, exact: true }), what);
  await page.getByRole('button', { name: benchTexts[language].read, exact: true }).click();
}

const drop = (page: Page, name: string, buffer: Buffer) =>
  page.locator('input[type=file]').setInputFiles({ name, mimeType: 'application/octet-stream', buffer });

/** A dead letter of SQS with this body. */
const letter = (body: string, id = 'm') =>
  JSON.stringify({ MessageId: id, Body: body, Attributes: { DeadLetterQueueSourceArn: 'arn:aws:sqs:eu-west-1:0:q' } });

const told = (page: Page) => page.getByRole('status', { name: words.paste });

const verdict = (page: Page, language: 'en' | 'th' = 'en') => page.getByRole('status', { name: benchTexts[language].decision, exact: true });

/** Fills a field by keyboard and leaves it. */
async function type(page: Page, label: string, value: string): Promise<void> {
  await page.locator('.fields').getByRole('textbox', { name: label, exact: true }).focus();
  await page.keyboard.press('ControlOrMeta+A');
  await page.keyboard.insertText(value);
  await page.keyboard.press('Tab');
}

/** Chooses in a closed list by keyboard: so many down from its first. */
async function down(page: Page, label: string, times: number): Promise<void> {
  await page.getByRole('combobox', { name: label, exact: true }).focus();
  await page.keyboard.press('Home');
  for (let time = 0; time < times; time++) await page.keyboard.press('ArrowDown');
}

/** The question that is asked now. */
const card = (page: Page) => page.locator('.ask');

const heading = (page: Page) => page.locator('.ask > h2');

/** Which question it is; none when a decision stands there. */
async function asked(page: Page): Promise<Question | undefined> {
  const asks = await heading(page).innerText();
  return (Object.keys(words.codes.question) as Question[]).find((question) => asks.startsWith(words.codes.question[question].ask));
}

const lineOf = async (page: Page, label: string, value: string) => {
  await card(page).getByRole('textbox', { name: label, exact: true }).fill(value);
  await page.keyboard.press('Enter');
};

const press = (page: Page, name: string) => card(page).getByRole('button', { name, exact: true }).click();

/** Answers in favour of a redrive. */
async function favour(page: Page, question: Question, hash = ''): Promise<void> {
  const { answers, hours } = words.guide;
  const by: { [question in Question]: () => Promise<void> } = {
    dead: () => press(page, answers.yes),
    approval: () => press(page, answers.approved),
    fix: () => press(page, answers.yes),
    schema: () => press(page, answers.yes),
    effect: () => press(page, answers.didNot),
    creation: () => lineOf(page, words.now, '2026-03-10T09:00:00Z'),
    time_to_live: () => lineOf(page, hours, '900000'),
    operation: () => lineOf(page, words.otherPath, 'body.operation_id'),
    encoding: () => press(page, words.encodings.text),
    original: () => lineOf(page, words.originalHash, hash),
    redrives: () => press(page, answers.never),
    redrive_budget: () => press(page, answers.times(1)),
  };
  await by[question]();
}

const soFar = (page: Page) => page.getByRole('status', { name: text.answer.title, exact: true });

test('a real case comes first: whoever sends it again sees what came of it, and whoever holds it, what did not', async ({ page, opened }) => {
  await opened();
  const { guide, cases } = words;
  const { said, after, title, lesson } = cases['timed-out-charge'];
  const told = page.getByRole('status', { name: text.answer.title, exact: true });
  await expect(page.getByText(said)).toBeInViewport({ ratio: 1 });
  await expect(page.getByText(after)).toHaveCount(0);
  await page.getByRole('button', { name: guide.redrive }).click();
  await expect(told).toHaveText(after);
  await page.getByText(guide.why, { exact: true }).click();
  await expect(page.getByText(lesson)).toBeVisible();
  await page.getByRole('button', { name: text.actions.undo }).click();
  await page.getByRole('button', { name: guide.hold }).click();
  await expect(told).toContainText(guide.held);
  await page.getByRole('button', { name: words.caseNext }).click();
  await expect(page.getByRole('region', { name: title })).toHaveCount(0);
  await expect(page.getByRole('heading', { name: guide.dead })).toBeFocused();
  // The letter can be dragged as well.
  const from = await page.locator('.envelope').boundingBox();
  const to = await page.locator('[data-side=redrive]').boundingBox();
  if (!from || !to) throw new Error('the letter and the sides are drawn');
  await page.mouse.move(from.x + from.width / 2, from.y + from.height / 2);
  await page.mouse.down();
  await page.mouse.move(to.x + to.width / 2, to.y + to.height / 2, { steps: 4 });
  await page.mouse.up();
  await expect(told).toHaveText(cases['ten-reminders'].after);
  await test.step('of a letter of one’s own one fact can end the questions, and the last answer can be changed', async () => {
    await page.getByRole('button', { name: guide.sample }).click();
    // Without a name there is no statement: the field is shown instead.
    await card(page).getByRole('button', { name: guide.answers.nobody }).press('Enter');
    await expect(card(page).getByRole('textbox', { name: guide.who })).toBeFocused();
    await page.keyboard.type('Malee');
    await card(page).getByRole('textbox', { name: guide.source }).fill('TICKET-1');
    await press(page, guide.answers.nobody);
    await expect(soFar(page)).toContainText(guide.moot(7));
    await expect(card(page)).toContainText(words.codes.why.not_approved);
    await page.getByRole('button', { name: text.actions.undo }).click();
    await expect(soFar(page)).toContainText(guide.left(8));
    expect(await asked(page)).toBe('approval');
  });
});

/** Says that the one who answered before answers this question, too, where it asks for a name. */
async function sayAgain(page: Page): Promise<void> {
  await card(page)
    .getByRole('button', { name: words.guide.same('Malee', 'TICKET-1') })
    .evaluateAll((buttons: HTMLElement[]) => buttons.forEach((button) => button.click()));
}

/** All that an export of RabbitMQ does not show. */
const questions: Question[] = ['dead', 'approval', 'fix', 'schema', 'effect', 'time_to_live', 'operation', 'original', 'redrives', 'redrive_budget'];

test('only that is asked which still decides, one question at a time: of one letter, and of ten thousand', async ({ page, opened }) => {
  test.slow();
  await opened();
  const { guide } = words;
  const begin = async () => {
    await card(page).getByRole('textbox', { name: guide.who }).fill('Malee');
    await card(page).getByRole('textbox', { name: guide.source }).fill('TICKET-1');
  };
  await test.step('one letter may go when nothing is left to ask', async () => {
    const export_ = sample('rabbitmq-1-get-string.json').toString('utf8');
    await paste(page, export_);
    await expect(page.locator('.pasted mark').first()).toBeVisible();
    await expect(heading(page)).toBeFocused();
    await begin();
    const [{ payload }] = JSON.parse(export_) as [{ payload: string }];
    for (const [at, question] of questions.entries()) {
      await expect(heading(page)).toContainText(words.codes.question[question].ask);
      await expect(soFar(page)).toContainText(guide.left(questions.length - at));
      await sayAgain(page);
      await favour(page, question, createHash('sha256').update(payload).digest('hex'));
    }
    await expect(soFar(page)).toContainText(guide.standing.redrive);
    await expect(page.locator('.lights .passed')).toHaveCount(8);
    // What there is to take away stands where the decision is.
    await expect(card(page).getByRole('button', { name: words.download })).toBeVisible();
    await card(page).locator('summary').filter({ hasText: words.take }).click();
    await expect(card(page).getByRole('textbox', { name: words.take })).toHaveValue(/Malee/);
  });
  await test.step('of many those are asked about together that the same thing stops', async () => {
    await page.getByRole('button', { name: guide.many }).click();
    await expect(told(page)).toContainText(words.records(10_000));
    await begin();
    const counts = async () => (await page.locator('.group strong').allInnerTexts()).map((count) => Number(count.replace(',', '')));
    for (let question = await asked(page); question; question = await asked(page)) {
      await sayAgain(page);
      expect((await counts()).reduce((all, count) => all + count, 0)).toBe(10_000);
      if (question === 'schema') {
        await card(page).getByRole('checkbox', { name: 'payment.v2' }).check();
        await press(page, guide.answers.these);
      } else if (question === 'time_to_live') await press(page, guide.answers.days);
      else await favour(page, question);
      await expect(heading(page)).not.toContainText(words.codes.question[question].ask);
    }
    const [may = 0, ...stay] = await counts();
    expect(may).toBeGreaterThan(9_000);
    expect(stay).toHaveLength(3);
    await expect(soFar(page)).toContainText(guide.mayGo(may.toLocaleString('en')));
    // A group lists its letters, and each of them says why.
    await page.locator('.group').last().click();
    await page.locator('.groups .list button').first().click();
    await expect(soFar(page)).toContainText(guide.standing.hold);
    await page.getByRole('button', { name: guide.back }).click();
    await expect(page.locator('.group')).toHaveCount(4);
  });
});

test.describe('in Thai', () => {
  test.use({ language: 'th' });

  test('from paste to note by keyboard: a bare export holds, and each stated fact moves it one gate on', async ({ page, expert }) => {
    await expert();
    const words = benchTexts.th;
    await paste(page, sample('sqs-1-standard.json').toString('utf8'), 'th');
    await expect(verdict(page, 'th')).toContainText(words.hold('approval_required'));
    await type(page, words.who, 'Malee');
    await type(page, words.source, 'TICKET-1');
    await down(page, words.facts.approved, 1);
    await expect(verdict(page, 'th')).toContainText(words.hold('unfixed'));
    await down(page, words.facts.fixed, 1);
    await type(page, words.supported, 'payment.v2');
    await expect(verdict(page, 'th')).toContainText(words.hold('unknown_effect'));
    await down(page, words.facts.effect_known, 1);
    await expect(verdict(page, 'th')).toContainText(words.hold('expired'));
    await type(page, words.now, '2026-03-14T12:00:00Z');
    await type(page, words.ttl, '240');
    await expect(verdict(page, 'th')).toContainText(words.hold('operation_id_changed'));
    await type(page, words.otherPath, 'body.operation_id');
    await expect(verdict(page, 'th')).toContainText(words.hold('replay_limit'));
    await type(page, words.budget, '1');
    await expect(page.getByRole('region', { name: words.resend })).toHaveCount(0);
    await type(page, words.redrives, '0');
    await expect(verdict(page, 'th')).toContainText(words.redrive);
    const commands = page.getByRole('region', { name: words.resend }).locator('pre');
    await expect(commands.first()).toContainText(`jq -Rs '{MessageBody: .} + {"MessageAttributes":{"attempt-hint":{"DataType":"Number","StringValue":"3"}}}' 'dlq-lab-body-1.bin'`);
    // What deletes the dead letter is a command of its own, for when the copy was seen to arrive.
    await expect(commands.last()).toContainText('delete-message');
    await expect(page.getByText(words.codes.caveat.new_broker_id)).toBeVisible();
    await expect(verdict(page, 'th')).toContainText(words.days(4, 2, 44));
    const note = await page.getByRole('textbox', { name: words.take }).inputValue();
    expect(note).toContain('f46ac602d992e3a1fca4cf15cfbd9e6d9ddcca4b7a4615919d22bc356ecc14a5');
    expect(note).toContain('`Malee`, `TICKET-1`');
    // What the body holds beside the operation's name is not told.
    expect(note).not.toContain('120.50');
    expect(await page.evaluate(thaiDrawnAlike)).toEqual([]);
  });
});

test('what is no export gets a clear answer each; of what is one the exact bytes are saved, and a note without personal data', async ({ page, expert }) => {
  await expert();
  const refused = async (code: keyof typeof words.codes.refusal) => {
    await expect(told(page)).toContainText(words.codes.refusal[code]);
  };
  const saved = async (name: string) => {
    const download = page.waitForEvent('download');
    await page.getByRole('button', { name }).click();
    return readFileSync(await (await download).path(), 'utf8');
  };
  await page.getByRole('button', { name: words.read, exact: true }).click();
  await refused('empty');
  await drop(page, 'a.png', Buffer.from([0x89, 0x50, 0x4e, 0x47, 0x0d, 0x0a, 0x1a, 0x0a, 0, 0]));
  await refused('picture');
  await drop(page, 'a.json', Buffer.concat([Buffer.from('{"a":"'), Buffer.from([0xff, 0xfe, 0x22, 0x7d])]));
  await refused('not_utf8');
  await paste(page, 'hello');
  await refused('not_json');
  await paste(page, '{"hello":1}');
  await refused('not_recognized');
  // UTF-16 with its mark is read.
  await drop(page, 'a.json', Buffer.concat([Buffer.from([0xff, 0xfe]), Buffer.from(sample('sidekiq-1-dead-v8.json').toString('utf8'), 'utf16le')]));
  await expect(told(page)).toContainText('Sidekiq');
  await paste(page, sample('rabbitmq-3-truncated.json').toString('utf8'));
  await expect(page.locator('.decision')).toContainText(words.codes.why.body_cut);
  await test.step('a body is saved as it is, whatever JavaScript would make of it', async () => {
    const body = ' {"n":9007199254740993,"m":12345678901234567890,"p":10.50,"f":1.0,"e":1e2,"z":-0,"a":1,"a":2,"2":0,"1":0,"u":"\\u00e9","s":"\\/","x": 0.1000000000000000055 , "t":1E400,\r\n"__proto__":{"k":1},"":[],"h":"\\ud800","c":"\\u0000","w":"\u2028\u00e9e\u0301"}\n\t';
    await drop(page, 'export.json', Buffer.from(JSON.stringify({ MessageId: 'm', Body: body })));
    await expect(page.locator('.hash').first()).toHaveText(createHash('sha256').update(body).digest('hex'));
    await expect(page.getByText(words.codes.caution.duplicate_member)).toBeVisible();
    expect(await saved(words.download)).toBe(body);
  });
  await test.step('the note hides what looks like personal data until a person wants it', async () => {
    await paste(page, letter('{"operation_id":"reader@example.invalid"}'));
    await page.getByRole('combobox', { name: words.operation }).selectOption('body.operation_id');
    const note = page.getByRole('textbox', { name: words.take });
    await expect(note).toHaveValue(/\[e-mail hidden\]/);
    expect(await saved(words.markdown)).not.toContain('reader@');
    for (const name of [words.json, words.csv]) expect(await saved(name)).toContain('reader@example.invalid');
    await page.getByRole('checkbox', { name: words.mask }).uncheck();
    await expect(note).toHaveValue(/`reader@example.invalid`/);
  });
});

/** A list of objects: one is read as the other. */
const areRecords = (value: unknown): value is object[] => Array.isArray(value) && value.every((item) => item instanceof Object && !Array.isArray(item));

/** Each place of a value in which a text stands, those of JSON within a string included, with a hostile text put there. */
function* variations(value: unknown, hostile: () => string): Generator<unknown> {
  if (typeof value === 'string') {
    yield hostile();
    if (!/^\s*[[{]/.test(value)) return;
    let inner: unknown;
    try {
      inner = JSON.parse(value);
    } catch {
      return;
    }
    for (const one of variations(inner, hostile)) yield JSON.stringify(one);
  } else if (Array.isArray(value)) {
    for (const [at, item] of (areRecords(value) ? value.slice(0, 1) : value).entries()) for (const one of variations(item, hostile)) yield value.with(at, one);
  } else if (value && typeof value === 'object') {
    yield { ...value, [hostile()]: hostile() };
    for (const [name, item] of Object.entries(value)) for (const one of variations(item, hostile)) yield { ...value, [name]: one };
  } else {
    yield hostile();
  }
}

/** Each text of a value, with the path of its place. */
function* texts(value: unknown, path = ''): Generator<[path: string, text: string]> {
  if (typeof value === 'string') yield [path, value];
  else if (value && typeof value === 'object') for (const [name, item] of Object.entries(value)) yield* texts(item, `${path}.${Array.isArray(value) ? '' : name}`);
}

test('a hostile text stays text wherever the page shows one', async ({ page, expert }) => {
  const hostile = seeds.map((seed) => seed.slice(0, 60)).join(' ');
  const varied = (text: string) => {
    const records = JSON.parse(text);
    return [...variations(areRecords(records) ? records.slice(0, 1) : records, () => hostile)].map((one) => JSON.stringify(one));
  };
  // One sample of each system: those of one system have one reader.
  const samples = readdirSync(fileURLToPath(new URL('../intake/samples', import.meta.url))).filter((file) => file !== 'index.json');
  const pastes = firsts(samples, (file) => [file.split(/-\d/)[0], file.split('.').at(-1)]).flatMap((file) => {
    const text = sample(file).toString('utf8');
    if (file.endsWith('.json')) return varied(text);
    if (file.endsWith('.jsonl')) return text.trim().split('\n').flatMap(varied);
    return [...text.matchAll(/[^\t,:=\n]+/g)].map(({ 0: part, index }) => `${text.slice(0, index)}${hostile}${text.slice(index + part.length)}`);
  });
  // The page draws what the core tells of a letter: each place that the text comes to is looked at once.
  const { readDeadLetters } = await engine();
  const reached = new Map<string, string[]>();
  for (const paste of pastes) {
    const letters = await readDeadLetters(paste);
    reached.set(paste, [...texts(letters.records)].filter(([, text]) => text.includes(seeds[0] as string)).map(([path]) => path));
    letters.free();
  }
  const telling = firsts(pastes, (paste) => reached.get(paste) ?? []);
  expect(telling.length).toBeGreaterThan(9);
  await expert();
  const untouched = async () => {
    expect(await page.locator('dlq-lab-bench').locator('script, img, svg:not([aria-hidden]), iframe, object, embed, a, [onload], [onerror]').count()).toBe(0);
    expect(await page.evaluate(() => 'owned' in window)).toBe(false);
  };
  for (const one of telling) {
    await paste(page, one);
    await expect(verdict(page)).toBeVisible();
    await page.getByRole('button', { name: words.show }).evaluateAll((buttons: HTMLElement[]) => buttons.forEach((button) => button.click()));
    await untouched();
  }
  const short = seeds.slice(0, 2).join(' ');
  await paste(page, letter(JSON.stringify({ operation_id: short })));
  await page.getByRole('combobox', { name: words.operation }).selectOption('body.operation_id');
  await page.getByRole('button', { name: words.show }).click();
  await expect(page.locator('.body pre')).toContainText(seeds[0] as string);
  for (const name of [words.who, words.source]) await page.getByRole('textbox', { name, exact: true }).fill(short);
  await down(page, words.facts.approved, 2);
  await expect(page.locator('.decision')).toContainText(seeds[0] as string);
  await untouched();
});

test('a file of 100 MB with 10,000 records is read beside a page that goes on, and one broken record costs only itself', async ({ page, expert }, info) => {
  test.setTimeout(300_000);
  await expert();
  const large = info.outputPath('large.jsonl');
  const body = (at: number) => `{"operation_id":"op-${at}","pad":"${'x'.repeat(10_000)}"}`;
  const line = (at: number) => (at === 500 ? '{"MessageId":"broken' : at % 2 ? letter(body(at)) : JSON.stringify({ MessageId: 'm', Body: body(at), Attributes: {} }));
  for (let from = 0; from < 10_000; from += 1_000) appendFileSync(large, `${Array.from({ length: 1_000 }, (_, at) => line(from + at)).join('\n')}\n`);
  expect(statSync(large).size).toBeGreaterThan(100_000_000);
  await page.evaluate(() => {
    const beats = { drawn: 0 };
    const beat = () => {
      beats.drawn += 1;
      requestAnimationFrame(beat);
    };
    beat();
    Object.assign(window, { beats });
  });
  const drawn = () => page.evaluate(() => (window as unknown as { beats: { drawn: number } }).beats.drawn);
  const before = await drawn();
  await page.locator('input[type=file]').setInputFiles(large);
  await expect(told(page)).toContainText(words.records(9_999), { timeout: 200_000 });
  rmSync(large);
  // A page that waited for the reading would have drawn its beginning and its end.
  expect((await drawn()) - before).toBeGreaterThan(10);
  await expect(page.getByText(words.broken(1))).toBeVisible();
  await expect(page.getByText('line 501')).toBeVisible();
  const gate = (number: number, name: keyof typeof text.gates.names, count: number) => `${words.stopsAt(number, text.gates.names[name])} ${count}`;
  await expect(page.getByRole('button', { name: gate(1, 'quarantined', 4_999) })).toBeVisible();
  await page.getByRole('button', { name: gate(2, 'approval', 5_000) }).click();
  await expect(page.getByText(words.page(1, 100))).toBeVisible();
  await page.getByRole('button', { name: words.later }).click();
  await expect(page.getByText(words.page(2, 100))).toBeVisible();
  await page.locator('.list button').last().click();
  await expect(page.locator('.decision')).toContainText('Attributes.DeadLetterQueueSourceArn');
  await test.step('so are one long text and one deep body', async () => {
    for (const body of [`"${'y'.repeat(5_000_000)}"`, `${'[{"a":'.repeat(100)}1${'}]'.repeat(100)}`]) {
      await drop(page, 'one.json', Buffer.from(letter(body)));
      await expect(told(page)).toContainText(words.records(1));
      await expect(page.locator('.hash').first()).toHaveText(createHash('sha256').update(body).digest('hex'));
      await page.getByRole('button', { name: words.show }).click();
      await expect(page.locator('.body pre')).toContainText(body.slice(0, 100));
    }
  });
});

/** The prepared cases, and the gate that holds each. */
const cases = {
  'still-in-the-source': 'quarantined',
  'retry-all': 'approval',
  'dropped-as-duplicate': 'remediation',
  'new-consumer': 'remediation',
  'timed-out-charge': 'known_effect',
  'ten-reminders': 'known_effect',
  'moved-today': 'age',
  'number-of-the-broker': 'identity',
  'shown-number': 'body',
  'cut-view': 'body',
  'edit-and-retry': 'body',
  'count-of-one': 'redrive_budget',
  'agent-timed-out': 'known_effect',
  'history-of-a-call': 'quarantined',
  'fridays-yes': 'age',
  'number-of-the-model': 'identity',
} as const satisfies Record<CaseName, Gate>;

/** What is said of a gate whose condition holds. */
const holding: Why[] = [
  'approved',
  'fixed_and_supported',
  'effect_known',
  'young',
  'id_stays',
  'body_has_the_digest',
  'body_is_the_original',
  'canonical_is_the_original',
  'budget_left',
];

test('every prepared case is held by one gate alone', async () => {
  const { readDeadLetters } = await engine();
  const folder = fileURLToPath(new URL('../../web/situations', import.meta.url));
  const held: Record<string, Gate | null | undefined> = {};
  for (const file of readdirSync(folder).sort()) {
    const { paste, at, typed, statement } = JSON.parse(readFileSync(`${folder}/${file}`, 'utf8')) as Situation;
    const said = Object.entries(statement).map(([fact, value]) => [fact, { value, who: 'Malee', source: 'TICKET-1', when: momentOf(typed.now) }]);
    const letters = await readDeadLetters(paste.join('\n'));
    const decision = letters.decide({ ...termsOf(typed), common: Object.fromEntries(said) })[at]?.decision;
    held[file.replace(/^\d+-|\.json$/g, '')] = decision?.stopped;
    // Every other gate would pass: of those not reached none says that something is missing.
    expect(decision?.gates.filter(({ verdict, why }) => verdict === 'not_reached' && !holding.includes(why)), file).toEqual([]);
  }
  expect(Object.entries(held)).toEqual(Object.entries(cases));
});

/** A message, and one's word that its redrive is approved. */
async function stateApproved(page: Page): Promise<void> {
  await paste(page, sample('sqs-1-standard.json').toString('utf8'));
  await type(page, words.who, 'Malee');
  await type(page, words.source, 'TICKET-1');
  await down(page, words.facts.approved, 1);
}

test('a prepared case hides its decision until it is predicted, can be mended, and leaves nothing of itself behind', async ({ page, expert }) => {
  await expert();
  await stateApproved(page);
  await type(page, words.ttl, '99');
  await page.getByRole('combobox', { name: words.realCase }).selectOption('number-of-the-broker');
  const prepared = page.getByRole('region', { name: words.realCase });
  const isOpen = async (name: CaseName) => {
    await expect(prepared.getByRole('heading', { name: words.cases[name].title })).toBeFocused();
    await expect(prepared).toContainText(words.cases[name].story);
    await expect(prepared).not.toContainText(words.cases[name].lesson);
    await expect(verdict(page)).toHaveCount(0);
    await expect(page.getByRole('region', { name: words.take })).toHaveCount(0);
  };
  await isOpen('number-of-the-broker');
  await prepared.getByRole('button', { name: text.gates.names.age }).click();
  await expect(prepared.getByRole('status')).toContainText(words.caseWrong);
  await expect(prepared.getByRole('status')).toContainText(words.caseHolds(words.stopsAt(6, text.gates.names.identity)));
  // As its lesson says: another id, and it passes; the case goes on telling what held it.
  await page.getByRole('combobox', { name: words.operation }).selectOption('body.operation_id');
  await expect(verdict(page)).toContainText(words.redrive);
  await expect(prepared.getByRole('status')).toContainText(text.gates.names.identity);
  await prepared.getByRole('button', { name: words.caseNext }).click();
  await isOpen('shown-number');
  await prepared.getByRole('button', { name: text.gates.names.body }).click();
  await expect(prepared.getByRole('status')).toContainText(words.caseRight);
  await expect(prepared).toContainText(words.cases['shown-number'].lesson);
  await expect(page.locator('.decision .stopped')).toContainText('Body');
  // A message of one's own is there again, and is judged by one's own word.
  await prepared.getByRole('button', { name: words.caseBack }).click();
  await expect(prepared).toHaveCount(0);
  await expect(page.getByRole('textbox', { name: words.paste, exact: true })).toHaveValue(sample('sqs-1-standard.json').toString('utf8'));
  await expect(verdict(page)).toContainText(words.hold('unfixed'));
  await expect(page.getByRole('textbox', { name: words.who, exact: true })).toHaveValue('Malee');
  await expect(page.getByRole('textbox', { name: words.ttl, exact: true })).toHaveValue('99');
});

test('a body that may be text or base64 is a question, whose answer gives the exact bytes; any other is read as base64 by choice alone', async ({ page, expert }) => {
  await expert();
  const panel = page.getByRole('region', { name: words.body, exact: true });
  const question = page.getByRole('combobox', { name: words.encoding });
  const hash = page.locator('.body .hash');
  const hashOf = (text: string) => createHash('sha256').update(text).digest('hex');
  await paste(page, letter('cGFy'));
  await page.getByRole('button', { name: words.show }).click();
  await expect(panel.locator('pre')).toHaveText('cGFy');
  await expect(question).toHaveCount(0);
  await panel.getByRole('button', { name: words.decode }).click();
  await expect(panel.locator('pre')).toHaveText('par');
  await expect(hash).toHaveText(hashOf('cGFy'));
  await paste(page, letter('cGFy!'));
  await page.getByRole('button', { name: words.show }).click();
  await panel.getByRole('button', { name: words.decode }).click();
  await expect(panel).toContainText(words.notBase64);
  const body = '{"operation_id":"inv-204","schema":"invoice.v1","total":120.50}';
  const printed = Buffer.from(body).toString('base64');
  const record = (value: string) => JSON.stringify({ topic: 'invoices.DLT', key: 'ay03Nw==', value, partition: 0, offset: 5 });
  await paste(page, record(printed));
  await type(page, words.who, 'Malee');
  await type(page, words.source, 'TICKET-1');
  await page.getByRole('button', { name: words.show }).click();
  await expect(page.locator('.body pre')).toHaveText(printed);
  await expect(hash).toHaveCount(0);
  await question.selectOption('base64');
  await expect(hash).toHaveText(hashOf(body));
  // The bytes of before are no longer those of the body.
  await expect(page.locator('.body pre')).toHaveCount(0);
  await page.getByRole('combobox', { name: words.operation }).selectOption('body.operation_id');
  await expect(page.locator('.decision')).toContainText('inv-204');
  const saved = page.waitForEvent('download');
  await page.getByRole('button', { name: words.download }).click();
  expect(readFileSync(await (await saved).path(), 'utf8')).toBe(body);
  await question.selectOption('text');
  await expect(hash).toHaveText(hashOf(printed));
  await question.selectOption('');
  await expect(hash).toHaveCount(0);
  await paste(page, record(body));
  await question.selectOption('base64');
  await expect(page.getByRole('alert')).toHaveText(words.codes.why.not_base64);
  await expect(hash).toHaveCount(0);
});

test('what is stated counts for one letter, for all of its export, and for another export only when a person says so', async ({ page, expert }) => {
  await expert();
  await stateApproved(page);
  await expect(verdict(page)).toContainText(words.hold('unfixed'));
  // The same export read once more is no other.
  await paste(page, sample('sqs-1-standard.json').toString('utf8'));
  await expect(verdict(page)).toContainText(words.hold('unfixed'));
  await expect(page.getByText(words.aside)).toHaveCount(0);
  await paste(page, `[${letter('{"operation_id":"a"}', 'a')},${letter('{"operation_id":"b"}', 'b')}]`);
  await expect(verdict(page)).toContainText(words.hold('approval_required'));
  await expect(page.getByText(words.aside)).toBeVisible();
  await page.getByRole('button', { name: words.takeOver }).click();
  await expect(page.getByRole('button', { name: `${words.stopsAt(3, text.gates.names.remediation)} 2` })).toBeVisible();
  await expect(page.getByText(words.aside)).toHaveCount(0);
  await page.getByRole('combobox', { name: words.scope }).selectOption('own');
  await page.getByRole('combobox', { name: words.facts.approved }).selectOption('no');
  await expect(verdict(page)).toContainText(words.hold('approval_required'));
  await page.locator('.list button').last().click();
  await expect(verdict(page)).toContainText(words.hold('unfixed'));
  // A system can be named by hand.
  await page.getByRole('combobox', { name: words.system }).selectOption('sidekiq');
  await expect(told(page)).toContainText(words.codes.refusal.not_recognized);
});

test('a decision stays in sight while what it depends on is typed, and what is typed stays as it is', async ({ page, expert }) => {
  await expert();
  await paste(page, sample('sqs-1-standard.json').toString('utf8'));
  await expect(page.getByRole('button', { name: words.read, exact: true })).toBeFocused();
  for (const name of [words.budget, words.redrives]) {
    await page.getByRole('textbox', { name, exact: true }).scrollIntoViewIfNeeded();
    await expect(verdict(page)).toBeInViewport({ ratio: 1 });
  }
  await test.step('while the page is drawn anew', async () => {
    for (const name of ['ttl', 'who'] as const) {
      await page.getByRole('textbox', { name: words[name], exact: true }).focus();
      await page.keyboard.type('24');
      await page.evaluate(() => document.querySelector('dlq-lab')?.setAttribute('lang', 'th'));
      await expect(page.getByRole('textbox', { name: benchTexts.th[name], exact: true })).toHaveValue('24');
      await page.evaluate(() => document.querySelector('dlq-lab')?.setAttribute('lang', 'en'));
    }
  });
  await test.step('where it is no time or no number: that is told, and decides nothing', async () => {
    await type(page, words.source, 'TICKET-1');
    const created = page.getByRole('textbox', { name: words.created, exact: true });
    const isBad = () => created.evaluate((input: HTMLInputElement) => input.validationMessage);
    await type(page, words.created, '2026-03-10T09:00:00Z');
    await type(page, words.created, 'yesterday');
    await expect.poll(isBad).toBe(words.notATime);
    await expect(created).toHaveValue('yesterday');
    await type(page, words.created, '2026-03-10T09:00:00Z');
    await expect.poll(isBad).toBe('');
    await type(page, words.ttl, 'ten');
    await expect(page.getByRole('alert').filter({ hasText: words.notACount })).toBeVisible();
    await type(page, words.now, '2026-03-14T12:00:00Z');
    const decided = verdict(page).getByText(words.days(4, 3, 0));
    await expect(decided).toBeVisible();
    await type(page, words.now, 'yesterday');
    await expect(page.getByRole('alert').filter({ hasText: words.undecided })).toBeVisible();
    await expect(decided).toBeVisible();
  });
});

test('every gate of the bench is named as in the lab, in both languages', () => {
  for (const names of [text.gates.names, th.gates.names]) expect(Object.values(names).every(Boolean)).toBe(true);
  expect(Object.keys(benchTexts.th.codes.why)).toEqual(Object.keys(benchTexts.en.codes.why));
  expect(Object.keys(benchTexts.th.cases)).toEqual(Object.keys(benchTexts.en.cases));
});

test('a quoted ledger reports its matches, and an unreadable line is named in both views', async ({ page, expert }) => {
  await expert();
  await paste(page, letter('{"operation_id":"pay-71"}'));
  await type(page, words.otherPath, 'body.operation_id');
  await type(page, words.ledger, '"pay-71","1"\n"pay-72","1"\nnonsense');
  await expect(page.locator('.fields').getByText(words.ledgerMatches(1, 2))).toBeVisible();
  await page.getByText(words.guide.all, { exact: true }).click();
  await expect(page.locator('.fields')).toHaveCount(0);
  await expect(page.getByText(words.ledgerMatches(1, 2))).toBeVisible();
  await expect(page.getByRole('alert')).toHaveText(words.badLine(3));
});

test('the sample message is first received just after it is sent', async ({ page, opened }) => {
  await page.clock.setFixedTime('2030-01-01T12:00:00Z');
  await opened();
  await page.getByRole('button', { name: words.guide.sample }).click();
  const exported = await page.getByRole('textbox', { name: words.paste, exact: true }).inputValue();
  const sent = Date.parse('2030-01-01T10:00:00Z');
  expect(JSON.parse(exported)).toMatchObject({ Messages: [{ Attributes: { SentTimestamp: `${sent}`, ApproximateFirstReceiveTimestamp: `${sent + 151}` } }] });
});
