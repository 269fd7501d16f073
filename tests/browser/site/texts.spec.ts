// The text catalogs: code reads every key, and the shared catalogs have the same keys in each language.
import { readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect, test } from '@playwright/test';
import { pageWords } from '../../../web/build/words.ts';
import { unusedKeys } from '../unused-texts.ts';
import { toolsTexts } from '../words.ts';

const path = (relative: string) => fileURLToPath(new URL(relative, import.meta.url));

// The compiler checks the keys of a `Record`. JSON catalogs, arrays and objects that a function returns are not searched.
test('code reads every key of every TypeScript catalog', () => {
  // One unused key is added to each catalog without a declared type, so the search must find exactly those.
  const added: string[] = [];
  const unused = unusedKeys((file, source) =>
    source.replace(/^export const (\w+) = \{$/gm, (line, name) => {
      // Some catalogs are merged, so each needs a key of its own.
      const key = `neverRead${added.length}`;
      // These whole catalogs are indexed by `keyof`, which reads any key.
      if (!/^web\/src\/ui\/(omitted|glossary)\//.test(file)) added.push(`${file}: ${name}.${key}`);
      return `${line} ${key}: '',`;
    }),
  );
  expect(added.length).toBeGreaterThan(50);
  expect(unused.toSorted()).toEqual(added.toSorted());
});

test('every word for the HTML is in a built page, or in the loader', () => {
  const dist = path('../../../dist/site');
  const pages = readdirSync(dist)
    .filter((file) => file.endsWith('.html') || file === 'dlq-lab-loader.js')
    .map((file) => readFileSync(`${dist}/${file}`, 'utf8'))
    .join();
  const words = Object.values(pageWords).flatMap(({ site, course, labs }) =>
    [site, course, ...Object.values(labs)].flatMap((some) => Object.values(some)),
  );
  expect(words.length).toBeGreaterThan(20);
  expect(words.filter((word) => !pages.includes(word.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('"', '&quot;')))).toEqual(
    [],
  );
});

/** The ways to all members of a text. */
const members = (of: object, way = ''): string[] =>
  Object.entries(of).flatMap(([name, value]) => (typeof value === 'object' ? members(value, `${way}${name}.`) : [`${way}${name}`]));

test('every language has the same members, none of them empty, and Thai is written in Thai', { tag: '@gate' }, () => {
  const all = toolsTexts;
  const [en, th] = [members(all.en), members(all.th)];
  expect(th).toEqual(en);
  const plain = (of: object): string[] =>
    Object.values(of).flatMap((value) => (typeof value === 'object' ? plain(value) : typeof value === 'string' ? [value] : []));
  expect([...plain(all.en), ...plain(all.th)].filter((word) => word.trim() === '')).toEqual([]);
  // What stays English in Thai sentences is a code or a term of the glossary, never a sentence.
  expect([...plain(all.th), ...plain(pageWords.th)].filter((word) => !/[\u0e00-\u0e7f]/.test(word) && word.split(' ').length > 3)).toEqual(
    [],
  );
  expect(plain(all.en).filter((word) => /[\u0e00-\u0e7f]/.test(word))).toEqual([]);
});

/** Each synonym, with the word to use. การรัน is not matched inside ต้องการรัน ("wants to run"). */
const THAI_SYNONYMS: [RegExp, string][] = [
  [/คำสั่งซื้อ|ออร์เดอร์/, 'ออเดอร์'],
  [/\u2060/, 'nothing: the build inserts word joiners'],
  [/พักไว้/, 'Hold'],
  [/บันทึกการตัดสินใจ/, 'บันทึกการ Hold'],
  [/(?<!ต้อง)การรัน/, 'รอบ, กรณี or run'],
  [/ตัวแก้(?!ไข)/, 'โค้ดที่แก้แล้ว'],
  [/กรุณา/, 'ให้'],
];

test('the Thai catalogs of the site and the CLI use one word for each term', () => {
  const catalogs = ['web/src', 'crates/cli/messages', 'crates/tools/report/messages'].flatMap((folder) =>
    readdirSync(path(`../../../${folder}`), { recursive: true, encoding: 'utf8' })
      .filter((file) => /\bth\.(ts|json|md)$/.test(file))
      .map((file) => `${folder}/${file}`),
  );
  expect(catalogs.length).toBeGreaterThan(50);
  const found = [...catalogs, 'crates/tools/redrive/redrive/text.py'].flatMap((file) => {
    const text = readFileSync(path(`../../../${file}`), 'utf8');
    return THAI_SYNONYMS.flatMap(([synonym, term]) => text.match(synonym)?.map((word) => `${file}: replace ${word} with ${term}`) ?? []);
  });
  expect(found).toEqual([]);
});

test('one of a thing is no plural', () => {
  expect(toolsTexts.en.note.lefts({ receives: 1, redrives: 1, ticks: 2 })).toBe('1 receive in this cycle, 1 redrive, 2 ticks to live');
});
