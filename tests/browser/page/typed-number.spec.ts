// Number fields accept digits as people write them, and refuse what is ambiguous.
import { fromPercent } from '../../../web/src/labs/flow/percent.ts';
import { secondOf } from '../../../web/src/labs/periodic/units.ts';
import { plainDigits, wholeNumber } from '../../../web/src/ui/shell/typed-number.ts';
import { expect, test } from '../lab.ts';

test('thousands separators, spaces and Thai digits are accepted', () => {
  for (const typed of ['1200', '1,200', ' 1 200 ', '1\u00a0200', '1\u202f200', '๑๒๐๐', '๑,๒๐๐'])
    expect(wholeNumber(typed), typed).toBe(1200);
  expect(wholeNumber('10,000,000')).toBe(10_000_000);
  expect(plainDigits('๑ h 1,200.5 s')).toBe('1 h 1200.5 s');
  expect(fromPercent('๑.๕%')).toBe('15000');
  expect(secondOf('๐๑:๓๐')).toBe(5400);
});

test('an ambiguous number is refused', () => {
  for (const typed of ['', '1,2', '1,20', '1,2000', '12 34', '0,200', '1.200', '1.200,5', '1,200 000', '1200,000', ',200', '1e3', '-1'])
    expect(wholeNumber(typed), typed).toBeNaN();
  expect(fromPercent('1,5')).toBe('');
});

test('a field that the core parses accepts a grouped number and refuses an ambiguous one', async ({ page }) => {
  await page.goto('./flow-levels.html?lang=en#somebody-looks');
  const field = page.locator('.with-unit input[inputmode=numeric]').first();
  await field.fill('1,0');
  await field.press('Enter');
  await expect(field).toHaveAttribute('aria-invalid', 'true');
  await field.fill('๑,๐๐๐');
  await field.press('Enter');
  await expect(field).toHaveValue('1000');
});
