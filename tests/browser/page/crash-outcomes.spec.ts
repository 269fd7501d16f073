// The mark and the sentence of every crash point in the crash decision, from the core and without a page.
import { expect, test } from '@playwright/test';
import { shownAttempts } from '../../../web/src/labs/delivery/attempts.ts';
import { crash, crashAfterCommit } from '../../../web/src/labs/delivery/stops/crash/decisions.ts';
import { allRuns, crashPointsOf } from '../../../web/src/labs/delivery/stops/crash/outcomes.ts';
import { words } from '../../../web/src/labs/delivery/stops/crash/words.en.ts';
import { MARKS } from '../../../web/src/ui/decision/crash-points.ts';
import { withoutMarks } from '../../../web/src/ui/picture/cast.ts';
import { coreModule } from '../core-module.ts';
import { deliveryTexts } from '../words.ts';

async function offeredRuns() {
  const { DeliveryLab } = await coreModule('delivery');
  return allRuns(new DeliveryLab());
}

const EARLY = '✓ ฿100 Nothing was paid or acked yet, so the redelivery pays once.';
const ROLLED_BACK = '✓ ฿100 The crash rolls the transaction back, so the redelivery pays once.';
const SKIPPED = '✓ ฿100 The redelivery finds the saved ID, and skips the payment.';

const EXPECTED: Record<string, Record<string, string>> = {
  unfixed: { 'After Receive': EARLY, 'After Pay': '✕ ฿200 It paid but did not ack, so the redelivery pays again.' },
  ackFirst: { 'After Receive': EARLY, 'After Ack': '✕ ฿0 It acked before paying, so nothing is redelivered or paid.' },
  remember: {
    'After Receive': EARLY,
    'After Check ID': EARLY,
    'After Pay': '✕ ฿200 It paid but did not save the ID, so the redelivery pays again.',
    'After Save ID': SKIPPED,
  },
  together: {
    'After Receive': EARLY,
    'After Begin': EARLY,
    'After Save ID': ROLLED_BACK,
    'After Pay': ROLLED_BACK,
    'After Commit': SKIPPED,
  },
};

for (const option of [undefined, ...Object.keys(crash.options)]) {
  test(`each crash point of the ${option ?? 'unfixed'} consumer has its mark and sentence`, async () => {
    const points = crashPointsOf(option, await offeredRuns(), words, deliveryTexts.en.column);
    const shown = points.map(({ after, tone, result, sentence }) => [after, `${MARKS[tone]} ${result} ${withoutMarks(sentence)}`]);
    expect(shown).toEqual(Object.entries(EXPECTED[option ?? 'unfixed'] ?? {}));
  });
}

test('the lane marks what each delivery did', async () => {
  const runs = await offeredRuns();
  const tracks = (link: string | undefined) =>
    runs
      .filter(({ choice }) => choice.link?.split('/')[0] === link)
      .flatMap(({ screen }) => shownAttempts(screen.run))
      .map(({ marks }) => marks.join(' ').trim());
  expect(tracks(crash.failure)).toEqual(['done paid', 'done duplicate done']);
  expect(tracks(crash.options['ackFirst'])).toEqual(['done done']);
  expect(tracks(crash.options['remember'])).toEqual(['done done paid', 'done done duplicate saved done']);
  expect(tracks(crashAfterCommit)).toEqual(['done done done done paid', 'done done skipped   done']);
  expect(tracks(crash.options['together'])).toEqual(['done done rolledBack rolledBack', 'done done done done paid done']);
});
