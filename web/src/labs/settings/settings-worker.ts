// The worker of the settings lab: it reads settings and searches them, which may take a moment for a large file.
import source from 'core:settings';
import initSettings, { SettingsLab } from 'bindings/settings.js';
import { answering } from '../../engine/worker-replies.ts';
import type { Refusal, Report } from '../../engine/types/settings.ts';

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

export type Question = { id: number } & Judging;

/** What the core says: a report, or why there is none; and the text that a link stands for. */
export type Judged = ({ Ok: Report } | { Err: Refusal }) & { text?: string };

/** The most of a file that is read: more than the core takes, so that it says so itself. */
const ENOUGH = 2_000_000;

async function judge({ from, answers, limits }: Judging): Promise<Judged> {
  if (typeof from === 'string') {
    const text = SettingsLab.text_of(from) ?? '';
    return { ...(await judge({ from: new TextEncoder().encode(text), answers, limits })), text };
  }
  const lab = new SettingsLab(from instanceof Blob ? new Uint8Array(await from.slice(0, ENOUGH).arrayBuffer()) : from);
  try {
    lab.set_bounds(limits.unread, limits.look, limits.busy);
    for (const [id, number] of answers) lab.answer(id, number);
    return lab.judge() as Judged;
  } finally {
    lab.free();
  }
}

answering<Question>(initSettings({ module_or_path: source() }), judge);
