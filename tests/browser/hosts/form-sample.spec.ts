// A sample for a report: the form of an export stays, and nothing of its content.
import { expect, test } from '@playwright/test';
import { formOf } from '../../../web/src/tools/triage/form-sample.ts';

const forms: [pasted: string, form: string][] = [
  ['{"MessageId": "a1-B2", "Body": "{\\"email\\":\\"me@x.io\\"}"}', '{"MessageId": "x9-X9", "Body": "{\\"xxxxx\\":\\"xx@x.xx\\"}"}'],
  ['CreateTime:1773489600000\tk-77\tสวัสดี', 'CreateTime:9999999999999\tx-99\txxxxxx'],
  ['amqp://user:secret@host/v', 'xxxx://xxxx:xxxxxx@xxxx/x'],
  ['when: 2026-03-14T12:00:00Z', 'when: 9999-99-99X99:99:99X'],
  ['{"me@x.io": 1, "somebody 7": 2}', '{"xx@x.xx": 9, "xxxxxxxx 9": 9}'],
];

for (const [pasted, form] of forms) {
  test(`${JSON.stringify(pasted)} leaves ${JSON.stringify(form)}`, () => expect(formOf(pasted)).toBe(form));
}
