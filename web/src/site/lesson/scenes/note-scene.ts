// The second scene: the learner names the gate that holds an order, and then leaves a note for the next engineer.
import { html, type TemplateResult } from 'lit';
import { customElement, state } from 'lit/decorators.js';
import type { NoteView } from '../../../core/view.ts';
import type { Level } from '../../../exercises/dlq/levels-client.ts';
import { REASON_GATES } from '../../../exercises/dlq/reasons.ts';
import { DecisionStep } from '../../../ui/decision/step.ts';
import { type DecisionWords, type OptionWords, startOf } from '../../../ui/decision/table.ts';
import type { SavedAttempt } from '../../../ui/exercise/saved-attempt.ts';
import { numberedName } from '../../../ui/picture/gate-number.ts';
import { sequenceDurations } from '../../../ui/picture/sequence/model.ts';
import { firstGate, GATE_OPTIONS, type GateOption, NOTE_REASONS, type NoteReason } from './decisions.ts';
import { Handover } from './handover.ts';
import { noteDockStyles } from './note-items.ts';
import { draftSequence, factsSequence } from './note-sequence.ts';
import { LessonScene } from './scene.ts';
import { scenesTexts } from './words.en.ts';

/** The exercise's only step. A saved attempt has it once the learner has reached the note. */
const HOLD = 'hold';

/** The order's facts, and the reason that the learner chose. */
interface Checked {
  note: NoteView;
  reason: GateOption | undefined;
}

const submissionOf = (asked: NoteReason[]): { steps: string; said: string } => ({ steps: HOLD, said: asked.join('~') });

@customElement('dlq-note-scene')
export class NoteScene extends LessonScene {
  static override styles = [LessonScene.styles, noteDockStyles];

  @state() private reason: GateOption | undefined;
  @state() private isWriting = false;

  #note!: NoteView;
  readonly #decision = new DecisionStep(this, [firstGate], (link) => this.#check(link));
  readonly #handover = new Handover(this, {
    review: (asked) => this.engine.reviewNote(this.exercise, submissionOf(asked)),
    onChange: (asked, isHandedOver) => {
      this.#save(asked, isHandedOver);
      if (isHandedOver) this.submit(submissionOf(asked), this.reason);
    },
  });

  protected begin(level: Level, saved: Required<SavedAttempt> | undefined): void {
    const note = this.engine.note(level, this.engine.home(level));
    if (!note) throw new Error(`${this.exercise} has no note`);
    this.#note = note;
    if (!saved) return;
    const asked = NOTE_REASONS.filter((reason) => saved.design.split('~').includes(reason));
    const wasRight = saved.isChecked && this.engine.grade(this.exercise, submissionOf(asked), saved.reason).passed;
    if (wasRight && !this.isSolved) return;
    this.reason = GATE_OPTIONS.find((reason) => reason === saved.reason);
    this.isWriting = saved.steps === HOLD && this.reason === firstGate.right;
    if (this.isWriting) this.#handover.open(asked, saved.isChecked);
  }

  restart(): void {
    this.#decision.restart(firstGate);
    this.focusPanel('.due');
  }

  #save(asked: NoteReason[] = [], isHandedOver = false): void {
    this.save({ steps: this.isWriting ? HOLD : '', reason: this.reason ?? '', design: asked.join('~'), isChecked: isHandedOver });
  }

  /** Plays the chosen gate's check, which is the picture's last row. */
  #check(link: string): void {
    this.reason = GATE_OPTIONS.find((reason) => reason === link);
    this.isWriting = false;
    const { rows } = factsSequence(this.#note, this.reason, scenesTexts[this.language]);
    this.#decision.player.play(this.reason ? sequenceDurations(rows) : [], this.reason ? rows.length - 1 : 0);
    this.#save();
  }

  readonly #write = (): void => {
    // The learner may have tried the other gates since the right one.
    this.reason = GATE_OPTIONS.find((reason) => reason === firstGate.right);
    this.isWriting = true;
    this.#handover.open([], false);
    this.#save();
    this.focusPanel('.due');
  };

  #decisionWords(): DecisionWords<Checked> {
    const words = scenesTexts[this.language].note;
    const option = (reason: GateOption): [string, OptionWords<Checked>] => {
      const { verdict, why } = words.gates[reason];
      return [reason, { label: numberedName(REASON_GATES[reason], this.text.gates.names), verdict, why: () => why }];
    };
    return {
      unfixed: words.onHold,
      failure: () => words.opening,
      question: words.question,
      result: ({ note, reason }) => (reason && note.evidence_needed.includes(reason) ? words.results.later : words.results.passes),
      options: Object.fromEntries(GATE_OPTIONS.map(option)),
    };
  }

  #gateDock(): unknown {
    const { reason } = this;
    const choice = reason ? { decision: firstGate, option: reason } : startOf(firstGate);
    const onward = { name: 'question', label: scenesTexts[this.language].note.write, run: this.#write };
    return this.#decision.dock({ choice, words: this.#decisionWords(), facts: { note: this.#note, reason }, onward });
  }

  #noteDock(): unknown {
    const undo = this.#handover.picture ? this.#write : () => this.#check(firstGate.right);
    return this.#handover.dock({ undo: { run: undo }, reset: { run: () => this.#decision.restart(firstGate) } });
  }

  protected scene(): TemplateResult {
    const words = scenesTexts[this.language];
    const unknown = { label: words.note.headline, value: words.note.unknown, caption: words.note.onHold };
    const picture = this.isWriting
      ? (this.#handover.picture ?? { figure: unknown, sequence: draftSequence(this.#note, this.#handover.asked, words) })
      : { figure: unknown, sequence: factsSequence(this.#note, this.reason, words) };
    const { player } = this.isWriting ? this.#handover : this.#decision;
    return html`${this.picture(picture.figure, picture.sequence, player)} ${this.isWriting ? this.#noteDock() : this.#gateDock()}`;
  }
}
