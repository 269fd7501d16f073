// What the manual quotes from the product.
import { readFileSync } from 'node:fs';
import { expect, test } from '@playwright/test';
import { FRAME_SCRIPT_HASH } from '../../../web/src/labs/code/sandbox/policy.ts';

const read = (path: string) => readFileSync(new URL(`../../../${path}`, import.meta.url), 'utf8');

test('the embedding reference has the hash of the code sandbox', () => {
  expect(read('docs/reference/embedding.md')).toContain(FRAME_SCRIPT_HASH);
});

test('the VitePress recipe quotes the example course exactly', () => {
  const quotes = [...read('docs/reference/site-generators.md').matchAll(/```\w+ (docs\/\S+)\n(.*?)```/gs)];
  expect(quotes).not.toHaveLength(0);
  for (const [, file, code] of quotes) expect(read(`web/example-course/${file}`)).toContain(code);
});

test('the first change of the contributing guide applies to today’s files', () => {
  const edits = [...read('CONTRIBUTING.md').matchAll(/```diff (\S+)\n (.*)\n\+(.*)\n(?:\+.*\n)*```/g)];
  expect(edits).toHaveLength(2);
  for (const [, file = '', context, added] of edits) {
    expect(read(file).split('\n')).toContain(context);
    expect(read(file)).not.toContain(added);
  }
});
