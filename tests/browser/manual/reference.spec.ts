// Fails if the generated element reference is stale. crates/cli/tests/reference.rs does the same for the CLI's pages.
import { readFileSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect, test } from '@playwright/test';
import { elementReference, REGENERATE } from '../../../web/build/element-reference.ts';

const PAGE = 'docs/reference/element.md';
const root = fileURLToPath(new URL('../../../', import.meta.url));

test('the element reference is current', () => {
  const generated = elementReference(root);
  if (process.env['PIN']) writeFileSync(root + PAGE, generated);
  expect(readFileSync(root + PAGE, 'utf8'), `${PAGE} is stale. Run: ${REGENERATE}`).toBe(generated);
});
