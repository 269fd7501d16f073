// What the scenario form says about a draft: each field's error, where the message will go, and a fix where there is one.
import type { LabScreen } from '../../../core/view.ts';
import type { Text } from '../../../ui/text/en.ts';
import { type Field, type Review, type ScenarioDraft, withSchemaVersion } from './draft.ts';
import type { FormWords } from './texts.ts';

export interface Finding {
  sentence: string;
  fix?: { label: string; field: Field; value: () => string };
}

/** Word processors and chat apps replace straight quotes with these. */
const CURLY_QUOTES = /[\u201c\u201d]/g;

function tooLong({ view: { record } }: LabScreen, words: FormWords): Finding {
  const value = () => `{"schema_version": ${record.body.schema ?? 2}}`;
  return {
    sentence: words.tooLong(new TextEncoder().encode(record.body.canonical).length),
    fix: { label: words.fixes.shorten, field: 'body', value },
  };
}

export function errorOf(field: Field, draft: ScenarioDraft, review: Review, { errors }: Text, words: FormWords): Finding | undefined {
  const problem = review.problems[field];
  if (!problem) return undefined;
  if (problem === 'required') return { sentence: words.required };
  if (problem === 'too_long') return review.outcome && tooLong(review.outcome, words);
  const { code, detail } = problem;
  if (code === 'bad_argument' && field !== 'body' && field !== 'operation_id') return { sentence: words.invalid[field] };
  const sentence = `${errors.of[code](detail)} ${detail.line ? errors.place(detail.line, detail.column ?? 0) : ''}`;
  const straight = draft.body.replace(CURLY_QUOTES, '"');
  if (code !== 'body_not_json' || straight === draft.body) return { sentence };
  return { sentence, fix: { label: words.fixes.quotes, field, value: () => straight } };
}

export function outlookOf({ view, task, guide }: LabScreen, { outlook, fixes }: FormWords): Finding & { isRedrivable?: true } {
  const { schema, canonical } = view.record.body;
  if (task === 'done') {
    const other = schema === '2' ? '1' : '2';
    return { sentence: outlook.succeeds(schema ?? ''), fix: { label: fixes.consumer(other), field: 'supported', value: () => other } };
  }
  switch (guide.blocked_by) {
    case 'remediation':
      return {
        sentence: `${schema === null ? outlook.noSchema : outlook.badSchema} ${outlook.neverFixed}`,
        fix: { label: fixes.schema, field: 'body', value: () => withSchemaVersion(canonical) },
      };
    case 'age':
      return { sentence: outlook.expired };
    case 'redrive_budget':
      return { sentence: outlook.noRedrives };
    default:
      return { sentence: outlook.redrivable(view.record.total_receives, schema ?? ''), isRedrivable: true };
  }
}
