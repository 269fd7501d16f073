// An author's own exercise: the example of EMBEDDING.md in an element and in a frame, and a link made on the Teach page.
import { readFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import type { Locator, Page } from '@playwright/test';
import { isExerciseLink } from '../../../web/src/core/links.ts';
import { readExerciseLink, writeExerciseLink } from '../../../web/src/exercises/dlq/custom/link.ts';
import { words as en } from '../../../web/src/exercises/dlq/custom/words.en.ts';
import { words as thSource } from '../../../web/src/exercises/dlq/custom/words.th.ts';
import { words as authoring } from '../../../web/src/teach/authoring/words.en.ts';
import { words as authoringTh } from '../../../web/src/teach/authoring/words.th.ts';
import { words as gradebook } from '../../../web/src/teach/gradebook/words.en.ts';
import { faults } from '../axe.ts';
import { built, type Elsewhere, expect, type Place, test, page as written } from '../elsewhere.ts';
import { codeField, completionCodes, expectSolved, feedback, handIn, openHandIn } from '../exercise.ts';
import { speak } from '../lab.ts';
import { displayed, labWords, levelsTexts } from '../words.ts';

const th = displayed(thSource);

const manual = ['EMBEDDING.md', 'docs/reference/exercises.md', 'docs/reference/embedding.md']
  .map((page) => readFileSync(new URL(`../../../${page}`, import.meta.url), 'utf8'))
  .join('');

function example(label: string): string {
  const [, text] = new RegExp(`\`\`\`\\w+ exercise-${label}\\n(.*?)\`\`\``, 's').exec(manual) ?? [];
  if (!text) throw new Error(`The manual has no example exercise-${label}`);
  return text;
}

const RECORD_EVENTS = `<script>
  window.heard = [];
  for (const type of ['level-passed', 'progress', 'error']) addEventListener('dlq-lab-' + type, ({ detail }) => heard.push({ type, ...detail }));
  addEventListener('message', ({ data }) => heard.push(data));
</script>`;

const lastEvent = (page: Page, type: string) =>
  page.evaluate(
    (type) => (window as unknown as { heard: Record<string, unknown>[] }).heard.findLast((event) => event['type'] === type),
    type,
  );

async function open(page: Page, elsewhere: Elsewhere, label: string): Promise<void> {
  const host = await elsewhere.serve({ '/embed.html': built('embed.html'), '/dlq-lab.js': built('dlq-lab.js') });
  const course = await elsewhere.serve({
    '/': written(`${RECORD_EVENTS}<main><h1>Course</h1>${example(label).replaceAll('https://lab.example', host)}</main>`),
    '/email-redrive.json': { type: 'application/json', body: example('file') },
  });
  await page.goto(`${course}/`);
}

const press = (place: Place, action: string) => place.locator(`[data-action=${action}]`).press('Enter');
const set = (lab: Locator, properties: object) =>
  lab.evaluate((element, properties) => void Object.assign(element, properties), properties);

async function solve(place: Place, name = 'email-redrive', version = 1): Promise<string> {
  for (const input of ['v2', labWords.en.inputs.approved, labWords.en.inputs.fixed])
    await place.getByLabel(input, { exact: true }).press(' ');
  await press(place, 'redrive');
  await press(place, 'consume');
  await expect(codeField(place)).toHaveValue(new RegExp(`^dlq1\\.custom-${name}-[0-9a-f]{12}\\.${version}\\.s1-2~a~f~d~k\\.`));
  return codeField(place).inputValue();
}

test('the documented element with an exercise’s link has nothing that Markdown would interpret, and reports a pass', async ({
  page,
  elsewhere,
}) => {
  const element = example('link').replace('LINK', (await writeExerciseLink(example('file'))) ?? '');
  expect(element).toMatch(/ start="1\.exercise\.[\w-]+"/);
  await page.goto(
    await elsewhere.serve({ '/dlq-lab.js': built('dlq-lab.js'), '/': written(RECORD_EVENTS + element.replace('https://lab.example', '')) }),
  );
  const code = await solve(page);
  expect(await lastEvent(page, 'level-passed')).toMatchObject({ code });
});

test('the documented exercise runs in an element, keeps its own progress, and can be replaced and cleared', async ({ page, elsewhere }) => {
  const file = JSON.parse(example('file'));
  const story = file.text.en;
  await open(page, elsewhere, 'element');
  const lab = page.locator('dlq-lab');
  const title = lab.locator('.brief h2');
  await expect(title).toHaveText(story.title);
  await expect(lab.locator('.stage')).toContainText('Email sent');
  await expect(lab.locator('[data-action=share]')).toHaveCount(0);
  await press(lab, 'redrive');
  await expect(feedback(lab)).toContainText(story.wrong.early);
  await press(lab, 'reset');
  await expect(lab.locator('.stage')).toContainText('Email sent');
  const code = await solve(lab);
  const id = code.split('.')[1];
  expect(await lastEvent(page, 'level-passed')).toMatchObject({ level: id, code });
  expect(await lastEvent(page, 'progress')).toMatchObject({ solved: 1, total: 1, codes: [code] });
  expect(await faults(page)).toEqual([]);

  await page.reload();
  await openHandIn(lab);
  await expect(codeField(lab)).toBeVisible();
  await expect(codeField(lab)).toHaveValue(code);
  expect(await page.evaluate(() => localStorage.getItem('dlq-lab-levels'))).toBeNull();

  // The same name with another goal is another exercise. Its text is markup, in Thai only.
  const markup = '<img src=x onerror=alert(1)>อีเมล';
  const other = { ...file, goal: [file.goal[0], { count: { redrives: 1 } }], text: { th: { ...story, title: markup } } };
  await set(lab, { exercise: other, solved: [code, ...completionCodes].join('\n') });
  await expect(title).toHaveText(markup);
  await expect(lab.locator('.brief')).toHaveAttribute('lang', 'th');
  await expect(handIn(lab)).toContainText(levelsTexts.en.solvedOf(0, 1));

  // An equal object, as a framework passes on each render, keeps the attempt.
  await press(lab, 'redrive');
  await set(lab, { exercise: other, solved: code });
  await expect(feedback(lab)).toContainText(story.wrong.early);

  const field = 'goal[1].ends';
  await lab.evaluate(
    (element, json) => element.setAttribute('exercise', json),
    JSON.stringify({ ...file, goal: [file.goal[0], { ends: 'RETRY' }] }),
  );
  const message = `${en.invalid(field)} ${en.problems.unmet('SUCCEEDED')}`;
  await expect(lab.getByRole('alert')).toHaveText(message);
  expect(await lastEvent(page, 'error')).toMatchObject({ code: 'invalid_exercise', field, message });
  await set(lab, { lang: 'th' });
  await expect(lab.getByRole('alert')).toContainText(th.problems.unmet('SUCCEEDED'));

  await set(lab, { lang: 'en', lab: 'levels', exercise: null });
  await expect(title).toContainText('Warm-up');
  await expectSolved(lab, 0);
});

test('the documented exercise runs in a frame, which also takes a trace of the same scenario and stored codes', async ({
  page,
  elsewhere,
}) => {
  const file = JSON.parse(example('file'));
  await open(page, elsewhere, 'frame');
  const frame = page.frameLocator('iframe');
  const send = (message: object) => page.evaluate((message) => frames[0]?.postMessage({ target: 'dlq-lab', ...message }, '*'), message);
  await expect(frame.locator('.brief h2')).toHaveText(file.text.en.title);
  const code = await solve(frame);
  await expect.poll(() => lastEvent(page, 'level-passed')).toMatchObject({ code });

  // The message has expired under the course's TTL, but not under the scenario's.
  const answers = ['REDRIVEN', 'SUCCEEDED'];
  const text = { en: { ...file.text.en, goals: ['Predict both'], wrong: {} } };
  const trace = {
    kind: 'trace',
    allowed: [],
    trace: 'n20~s1-2~a~f~d~k',
    goal: ['predicted'],
    distractors: [],
    solution: { said: answers.join('~') },
    text,
  };
  await send({ type: 'exercise', exercise: { ...file, ...trace } });
  for (const name of answers) await frame.locator('.prompt').getByRole('button', { name, exact: true }).press('Enter');
  await expect(feedback(frame)).toContainText(file.text.en.done);
  await expect(frame.locator('.stage')).toContainText('Email sent');

  await send({ type: 'exercise', exercise: '{' });
  await expect.poll(() => lastEvent(page, 'error')).toMatchObject({ code: 'invalid_exercise', field: '' });

  await send({ type: 'exercise', exercise: file });
  await send({ type: 'solved', codes: [code] });
  await expect(codeField(frame)).toHaveValue(code);
});

test('an exercise link gives its own exercise or none', async () => {
  const source = '{ "title": "อีเมล" }';
  const link = (await writeExerciseLink(source)) ?? '';
  const read = async (link: string) => {
    const result = await readExerciseLink(link);
    return typeof result === 'string' ? result : Buffer.from(result).toString();
  };
  const linkTo = (text: string) => `1.exercise.${gzipSync(text).toString('base64url')}`;
  expect(await read(link)).toBe(source);
  expect(await read(linkTo(source))).toBe(source);
  expect(await read(link.replace('1', '2'))).toBe('link_newer');
  const cuts = Array.from(link.slice(1), (_, at) => link.slice(0, at + 1));
  const changes = cuts.map((cut) => cut + (link[cut.length] === 'B' ? 'C' : 'B') + link.slice(cut.length + 1));
  const results = async (links: string[]) => new Set(await Promise.all(links.map(read)));
  expect(cuts.filter((cut) => !isExerciseLink(cut))).toEqual([]);
  expect(await results(cuts)).toEqual(new Set(['link_broken']));
  // gzip's header has a time and a system, which its checksum does not cover.
  expect(await results(changes)).toEqual(new Set(['link_broken', source]));
  expect(await read(linkTo(' '.repeat(65_536)))).toHaveLength(65_536);
  expect(await read(linkTo(' '.repeat(65_537)))).toBe('link_broken');
  expect(await writeExerciseLink(manual)).toBeUndefined();
});

test('a teacher adapts the template, revises it after sending it, and grades the codes of every link', async ({ page, browser }) => {
  const student = await (await browser.newContext({ reducedMotion: 'reduce' })).newPage();
  const card = page.locator('#exercise');
  const editor = card.locator('textarea');
  const click = (name: string) => card.getByRole('button', { name, exact: true }).click();
  const edit = async (from: string, to: string) => editor.fill((await editor.inputValue()).replace(from, to));
  const address = card.getByRole('textbox', { name: authoring.link });
  const createLink = async (outcome: string) => {
    await expect(address).toHaveCount(0);
    await click(authoring.create);
    await expect(card).toContainText(outcome);
    return address.inputValue();
  };
  const templateName = async () => JSON.parse(await editor.inputValue()).name;
  const title = '<b>Week 3</b>';

  await page.goto('./teach.html?theme=dark');
  const otherName = await templateName();
  await page.reload();
  const name = await templateName();
  expect(name).not.toBe(otherName);
  await card.getByText(authoring.write).click();
  await speak(page, 'th');
  await click(authoringTh.preview);
  await expect(card.locator('.brief h2')).toHaveText(authoringTh.template.title);
  await speak(page, 'en');
  await edit(authoring.template.title, title);
  await edit('~d~k', '~d');
  await page.reload();
  await click(authoring.create);
  await expect(card.getByRole('alert')).toHaveText(`${en.invalid('goal[0].ends')} ${en.problems.unmet('REDRIVEN')}`);
  await edit('~d', '~d~k');
  const first = await createLink(authoring.outcomes.added(title));
  expect(first).toMatch(/\/levels\.html\?lang=en#1\.exercise\.[\w-]+$/);
  await edit('"version": 1', '"version": 2');
  const second = await createLink(authoring.outcomes.revised(title));
  await edit('{ "never": { "answer": "HELD" } }', '{ "count": { "redrives": 1 } }');
  const third = await createLink(authoring.outcomes.revised(`${title} (2)`));
  expect(await faults(page)).toEqual([]);

  // After the first, these links change only the fragment of an open page.
  const codes: string[] = [];
  for (const link of [first, second, third]) {
    await student.goto(link);
    await expect(codeField(student)).toHaveCount(0);
    await expect(student.locator('.brief h2')).toHaveText(title);
    codes.push(await solve(student, name, link === first ? 1 : 2));
  }
  await student.reload();
  await expect(codeField(student)).toHaveValue(codes[2] ?? '');
  await student.goto(first.slice(0, -9));
  await expect(student.getByRole('alert')).toHaveText(en.links.link_broken);

  const grade = async (teacher: Page, totals: string[]) => {
    const names = ['Anan', 'Malee', 'Somchai'];
    const rows = names.map((name, index) => `650${index}\t${name}\t${codes[index]}`);
    await teacher.getByRole('textbox', { name: gradebook.field }).fill(['Student ID\tName\tCodes', ...rows].join('\n'));
    await teacher.getByRole('button', { name: gradebook.grade, exact: true }).click();
    for (const [index, name] of names.entries())
      await expect(teacher.getByRole('row', { name }).getByRole('cell').first()).toHaveText(totals[index] ?? '');
  };
  await page.reload();
  await grade(page, ['1', '1', '1']);
  await page.getByText(gradebook.own.title(2)).click();
  await page.getByRole('checkbox', { name: title, exact: true }).uncheck();
  await grade(page, ['0', '0', '1']);
  await page.reload();
  await grade(page, ['0', '0', '1']);
  await expect(page.getByRole('alert').filter({ hasText: /\S/ })).toHaveCount(0);

  // Another computer has only the link.
  await student.goto(new URL('teach.html', first).href);
  await student.getByRole('textbox', { name: authoring.addField }).fill(first);
  await student.getByRole('button', { name: authoring.add }).click();
  await grade(student, ['1', '0', '0']);
  student.once('dialog', (dialog) => dialog.accept());
  await student.getByRole('button', { name: `${authoring.remove}: ${title}` }).click();
  await grade(student, ['0', '0', '0']);
  await student.context().close();
});

test('an author’s hold note without controls still shows the gates as evidence', async ({ page }) => {
  const exercise = {
    format: 1,
    name: 'hold-note',
    version: 1,
    kind: 'note',
    start: { steps: 'c~s1-2~a~f~u' },
    goal: [{ ends: 'HOLD' }],
    par: 1,
    hints: 0,
    distractors: [],
    solution: { steps: 'hold', said: 'unknown_effect' },
    text: { en: { title: 'Note', story: 'Hold it.', goals: ['Hold'], hints: [], done: 'Done', wrong: {} } },
  };
  await page.goto('./levels.html');
  await page.evaluate(
    (exercise) => document.body.replaceChildren(Object.assign(document.createElement('dlq-lab'), { exercise })),
    exercise,
  );
  await expect(page.locator('li[data-gate=known_effect]')).toContainText(labWords.en.effects.unknown);
  await page.locator('[data-action=hold]').click();
  await expect(page.locator('.note-form')).toBeVisible();
});
