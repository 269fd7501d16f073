// The stored draft of a hold note: its reason and its missing evidence.
//
// It is a query string. Under a course platform, a draft without a learner ID is kept but not shown, since it may be another
// learner's.
import { storageKeys } from '../../core/storage.ts';
import { type Changes, keepInMemory, keptTexts } from '../../ui/kept-texts.ts';
import { saveFields } from '../../ui/saving/save-work.ts';
import type { Level } from './levels-client.ts';
import { COMMON_REASONS } from './reasons.ts';

const ALL = ['not_quarantined', ...COMMON_REASONS, 'operation_id_changed', 'body_changed', 'replay_limit'] as const;

export type Reason = (typeof ALL)[number];

/** The exercise's lab. */
export type DraftOwner = Element & { learner: string | undefined };

export class NoteDraft {
  /** The reasons to choose from: the common ones, unless the solution needs another. */
  readonly options: readonly Reason[];
  reason = '';
  evidence: string[] = [];
  /** What the learner typed into an earlier version of the form. It is shown, and not graded. */
  typed: string[] = [];

  readonly #key: string;
  readonly #owner: DraftOwner;

  constructor(name: string, { solution }: Level, owner: DraftOwner) {
    this.options = solution.said?.split('~').every((code) => COMMON_REASONS.some((common) => common === code)) ? COMMON_REASONS : ALL;
    this.#key = storageKeys.note(name, owner.learner);
    this.#owner = owner;
    this.#load();
  }

  get isComplete(): boolean {
    return this.reason !== '' && this.evidence.length > 0;
  }

  setReason(reason: string): void {
    this.#save({ reason: [reason] });
  }

  /** Keeps the evidence that another tab has selected meanwhile. */
  setEvidence(code: string, isMissing: boolean): void {
    this.#load();
    const others = this.evidence.filter((other) => other !== code);
    this.#save({ evidence: isMissing ? [...others, code] : others });
  }

  #save(changes: Changes): void {
    // Learners without an ID would share one key.
    if (this.#owner.learner === '') keepInMemory(this.#key, changes);
    else saveFields(this.#owner, this.#key, changes, { isDraft: true });
    this.#load();
  }

  #load(): void {
    const stored = keptTexts(this.#key);
    const isOption = (text: string): boolean => this.options.some((option) => option === text);
    this.reason = stored.getAll('reason').find(isOption) ?? '';
    this.evidence = stored.getAll('evidence').filter(isOption);
    this.typed = [...stored.values()].filter((text) => text && !isOption(text));
  }
}
