// The cron analyzer's worker. It keeps the latest analysis for drag previews and reports.
import source from 'core:crontab';
import init, { type CronAnalyzer, decode_utf16 } from 'bindings/crontab.js';
import { analyze } from '../../engine/cron-core.ts';
import { isRefused } from '../../engine/refused.ts';
import { answering } from '../../engine/worker-replies.ts';
import type { Failure, Question, Snapshot } from './crontab-client.ts';

let latest: CronAnalyzer | undefined;

function snapshot({ inputs, options }: Question & { kind: 'analyze' }): Snapshot | Failure {
  try {
    const analyzer = analyze(inputs, options);
    latest?.free();
    latest = analyzer;
    return {
      analysis: analyzer.result(),
      messages: { en: analyzer.messages('en'), th: analyzer.messages('th') },
      contents: inputs.map(({ content }, file) => ({
        decoded: decode_utf16(content),
        fixed: analyzer.fixed(file)?.slice(),
        proposed: analyzer.proposed(file)?.slice(),
      })),
    };
  } catch (error) {
    if (isRefused(error) && 'messages' in error.detail) return error.detail as Failure;
    throw error;
  }
}

answering<Question>(init({ module_or_path: source() }), (question) => {
  if (question.kind === 'analyze') return snapshot(question);
  if (question.kind === 'preview') return latest?.preview(question.key, question.by);
  return latest?.report(question.format, question.options);
});
