// The worker of the settings lab: it reads settings and searches them, which may take a moment for a large file.
import source from 'core:settings';
import initSettings, { ConfigAnalyzer } from 'bindings/settings.js';
import { answering } from '../../engine/worker-replies.ts';
import type { ReportFormat, ReportOptions } from '../../engine/types/report.ts';
import type { ConfigOptions, ConfigScreen } from '../../engine/types/settings.ts';

/** How bad it may get, in hours as they were typed. */
export interface Limits {
  unread: string;
  look: string;
  busy: string;
}

export interface Judging {
  /** What was pasted; a text is a link to settings. */
  from: Blob | Uint8Array | string;
  /** By the ids of the core; as they were typed. */
  answers: ReadonlyMap<string, string>;
  limits: Limits;
}

export interface ReportRequest {
  format: ReportFormat;
  options: Partial<ReportOptions>;
}

export type Question = { id: number; report?: ReportRequest } & Judging;

/** What the core says: a report, or why there is none; and the text that a link stands for. */
export type Judged = ConfigScreen & { text?: string };

/** The most of a file that is read: more than the core takes, so that it says so itself. */
const ENOUGH = 2_000_000;

async function judge({ from, answers, limits, report }: Question): Promise<Judged | string> {
  const text = typeof from === 'string' ? (ConfigAnalyzer.text_of(from) ?? '') : undefined;
  const content = typeof from === 'string' ? new TextEncoder().encode(text) : from;
  const bytes = content instanceof Blob ? new Uint8Array(await content.slice(0, ENOUGH).arrayBuffer()) : content;
  const options: ConfigOptions = {
    answers: Object.fromEntries([...answers].map(([id, number]) => [id, Number(number)])),
    outage_seconds: Number(limits.unread) * 3600,
    dlq_review_seconds: Number(limits.look) * 3600,
    throttling_seconds: Number(limits.busy) * 3600,
  };
  const analyzer = new ConfigAnalyzer([from instanceof File ? from.name : ''], [bytes], options);
  try {
    return report ? analyzer.report(report.format, report.options) : { ...analyzer.screen(), text };
  } finally {
    analyzer.free();
  }
}

answering<Question>(initSettings({ module_or_path: source() }), judge);
