// What EMBEDDING.md quotes from the product.
import { readFileSync } from 'node:fs';
import { expect, test } from '@playwright/test';
import { FRAME_SCRIPT_HASH } from '../../../web/src/labs/code/sandbox/policy.ts';

const read = (path: string) => readFileSync(new URL(`../../../${path}`, import.meta.url), 'utf8');
const guide = read('EMBEDDING.md');

test('the embedding guide has the hash of the code sandbox', () => {
  expect(guide).toContain(FRAME_SCRIPT_HASH);
});

test('the embedding guide quotes the example course exactly', () => {
  const quotes = [...guide.matchAll(/```\w+ (docs\/\S+)\n(.*?)```/gs)];
  expect(quotes).not.toHaveLength(0);
  for (const [, file, code] of quotes) expect(read(`web/example-course/${file}`)).toContain(code);
});
