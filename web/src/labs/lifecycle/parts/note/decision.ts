// The decision note in the lab's words: what the core knows of a HOLD or a redrive.
//
// The JSON note has version 2: the evidence at the decision, plus `effect` (`none`, `unknown` or `happened`), `decided_by` and `link`.
// After a Hold, `decision` is `QUARANTINED`. The body, and a link that reveals it, are included only on request. `effect_name` is
// present if the scenario names its side effect. Older notes have no `version`.
import type { HoldReason, NoteView, StateName, View } from '../../../../core/view.ts';
import type { Remarks, Written } from '../../../../ui/note.ts';
import type { ToolsText } from '../../../../ui/text/tools.ts';
import { heldCode } from '../result/code.ts';
import { where } from '../result/refusal.ts';

/** What a note is written from. */
interface Known {
  note: NoteView;
  /** The author's name for the side effect. */
  effectName: string | null | undefined;
  view: View;
  remarks: Remarks;
  /** The address of this moment; empty when it has none. */
  address: string;
}

export const write = (known: Known, text: ToolsText): Written => ({ lines: lines(known, text), json: json(known), fileName: fileName(known) });

function lines(known: Known, text: ToolsText): [title: string, value: string][] {
  const { note, view, remarks } = known;
  const words = text.note;
  const set = text.record.supportedSet;
  const { hold, receives } = note;
  const rejected = receives
    .filter(({ handler }) => handler === 'rejected')
    .map(({ supported, schema }) => words.failedOn(set(supported), schema ?? text.record.noSchema));
  const decided: Partial<Record<StateName, string>> = { QUARANTINED: words.onHold };
  const needed = (code: HoldReason) => `${code}: ${code === 'unknown_effect' && note.effect === 'happened' ? words.reconcile : text.answer.next[code]}`;
  const all: [string, string][] = [
    [words.decision, hold ? words.held(heldCode(hold.reason), where(hold.at, view, text)) : (decided[note.decision] ?? words.redriven(note.state))],
    [words.find, note.evidence_needed.map(needed).join('\n') || words.nothing],
    [words.decidedAt, String(note.decided_at)],
    [words.operation, `${note.operation_id} (${words.same(note.operation_id === note.original_operation_id)})`],
    [words.trace, note.trace_id],
    [words.bodyHash, `${note.body_hash} (${words.same(note.body_hash === note.original_body_hash)})`],
    [words.failed, [...new Set(rejected)].join('; ') || words.noneFailed],
    [words.receives, words.receivesAt(receives.length, receives.map(({ at }) => at).join(', '))],
    [words.poison, note.poison ? words.isPoison(note.policy.receive_budget) : words.notPoison],
    [words.effect, words.effects[note.effect]],
    [words.decidedBy, words.approval(note.approved, remarks.name.trim())],
    [words.remediation, words.fixed(note.remediation_fixed, set(note.supported), note.covered)],
    [text.record.age, text.record.ageOf(note.age, note.policy.ttl)],
    [words.left, words.lefts(note.remaining)],
  ];
  if (remarks.includeBody) all.push([words.body, view.record.body.canonical]);
  const link = linkOf(known);
  if (link || note.link_tells_body) all.push([words.link, link || words.linkLeftOut]);
  return all;
}

/** The link to the moment; not where it would tell a body that nobody asked for. */
const linkOf = ({ note, remarks, address }: Known): string => (note.link_tells_body && !remarks.includeBody ? '' : address);

/** The note as JSON: the core's facts, with what a person added. */
function json(known: Known): string {
  const { note, view, remarks } = known;
  const { moment: _, link_tells_body: __, ...facts } = note;
  const body = remarks.includeBody ? { body: view.record.body.canonical } : {};
  const name = remarks.name.trim();
  const decided_by = name === '' ? null : { name, proved: false };
  return `${JSON.stringify({ version: 2, ...facts, effect_name: known.effectName ?? undefined, decided_by, ...body, link: linkOf(known) || null }, null, 2)}\n`;
}

const fileName = ({ note }: Known): string => `decision-${note.operation_id.replace(/[^A-Za-z0-9_-]+/g, '-').slice(0, 60)}-${note.decided_at}`;
