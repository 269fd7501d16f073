// Thai phrases that a language model judged hard to follow are in none of the page's texts.
import { globSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { words as code } from '../../../web/src/labs/code/words.th.ts';
import { th } from '../../../web/src/ui/text/th.ts';
import { expect, test } from '../lab.ts';

const source = fileURLToPath(new URL('../../../web/src/', import.meta.url));

for (const phrase of ['คำขอหมดอายุได้ แต่', 'รับรวม', 'จะนับเวลาใหม่', 'ว่าด้วยการทำให้ retry', 'ถ้าใช้แบบไหนแต่แรก']) {
  test(`no Thai text says “${phrase}”`, () => {
    const files = globSync('**/{th,*.th}.{ts,json}', { cwd: source });
    expect(files).not.toEqual([]);
    expect(files.filter((file) => readFileSync(source + file, 'utf8').includes(phrase))).toEqual([]);
  });
}

test('a failure without a fault, and the number before a fix, are in plain Thai', () => {
  expect.soft(th.decision.was('7,372')).toBe('เดิม 7,372');
  expect(code.handler.noFault(code.handler.unpaid)).toBe('ลูกค้าไม่ได้เงิน แม้ระบบปกติ');
});
