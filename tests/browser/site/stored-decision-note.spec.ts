// The link in a stored decision note leads to a run that gives the same note.
import { expect, Lab, test } from '../lab.ts';
import { expectRestored, recordReports, reported } from '../stored-links.ts';
import { download, readJsonSample } from '../stored-samples.ts';

test('the link in a version 2 decision note gives the same note', { tag: '@gate' }, async ({ page }) => {
  const { link, ...facts } = readJsonSample<{ link: string }>('decision-note/2/held.json');
  const { hash } = new URL(link);
  await recordReports(page);
  await expectRestored(page, `index.html${hash}`, async () => `#${(await reported(page)).link}`, hash);
  const lab = new Lab(page, 'en');
  const note = await lab.panel('note');
  expect(JSON.parse(await download(note.getByRole('button', { name: lab.text.note.json })))).toMatchObject(facts);
});
