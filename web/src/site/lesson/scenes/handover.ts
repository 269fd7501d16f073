// The second half of the second scene: the learner chooses what the hold note asks, and watches the next engineer follow it.
import { html } from 'lit';
import type { NoteReview } from '../../../core/types/lesson-scenes.ts';
import type { Announcement } from '../../../ui/answer.ts';
import type { Headline } from '../../../ui/decision/headline.ts';
import { withCast } from '../../../ui/picture/cast.ts';
import { decisionPace, Player } from '../../../ui/picture/player.ts';
import { type Sequence, sequenceDurations } from '../../../ui/picture/sequence/model.ts';
import type { Controls } from '../../../ui/shell/control-bar.ts';
import { dock } from '../../../ui/shell/dock.ts';
import type { NoteReason } from './decisions.ts';
import { noteDockStyles, noteItems } from './note-items.ts';
import { awaited, endingOf, storySequence } from './note-sequence.ts';
import { NOTHING, PRICE } from './price.ts';
import type { LessonScene } from './scene.ts';
import { scenesTexts } from './words.en.ts';

interface Listener {
  /** Asks the core what a note lacks. */
  review(asked: NoteReason[]): NoteReview;
  /** The checkboxes have changed, or the note was handed over. */
  onChange(asked: NoteReason[], isHandedOver: boolean): void;
}

export class Handover {
  readonly player: Player;
  readonly #host: LessonScene;
  readonly #listener: Listener;
  #asked: NoteReason[] = [];
  /** Undefined until this note was handed over. */
  #review: NoteReview | undefined;
  /** Its story has not reached its end yet. A replay does not hide the verdict again. */
  #isPending = false;
  #isComparing = false;
  /** The right note has played, so the forward button stays while the learner tries others. */
  #wasRefunded = false;
  #count = 0;

  constructor(host: LessonScene, listener: Listener) {
    this.player = new Player(host);
    this.#host = host;
    this.#listener = listener;
  }

  /** Shows the checkboxes, and with `isHandedOver` the end of their story. */
  open(asked: NoteReason[], isHandedOver: boolean): void {
    this.#wasRefunded = false;
    this.#show(asked, isHandedOver);
  }

  #show(asked: NoteReason[], isHandedOver: boolean): void {
    this.#asked = asked;
    this.#review = isHandedOver ? this.#listener.review(asked) : undefined;
    this.#isPending = false;
    this.#isComparing = false;
    this.player.show(this.#durations);
  }

  /** What the note asks. */
  get asked(): NoteReason[] {
    return this.#asked;
  }

  /** The note's story, once it was handed over. */
  get picture(): { figure: Headline; sequence: Sequence } | undefined {
    if (!this.#review) return undefined;
    const words = scenesTexts[this.#host.language];
    const ending = endingOf(this.#review);
    const isRefunded = ending === 'refunded';
    const tone = isRefunded ? 'good' : ending === 'waiting' ? 'partial' : 'bad';
    const result = this.player.isAtEnd ? ({ value: isRefunded ? NOTHING : PRICE, tone } as const) : { value: words.note.unknown };
    const figure = { label: words.note.headline, caption: words.note.nextShift, ...result };
    return { figure, sequence: storySequence(this.#asked, this.#review, words) };
  }

  get #durations(): number[] {
    return decisionPace(sequenceDurations(this.picture?.sequence.rows ?? []));
  }

  /** A changed note has no story yet, so the picture shows the facts again. */
  readonly #select = (asked: NoteReason[]): void => {
    this.#show(asked, false);
    this.#listener.onChange(asked, false);
  };

  readonly #handOver = (): void => {
    this.#show(this.#asked, true);
    this.#isPending = true;
    this.#count += 1;
    this.player.play(this.#durations);
    this.#listener.onChange(this.#asked, true);
  };

  readonly #compare = (): void => {
    this.#isComparing = true;
    this.#host.requestUpdate();
    this.#host.focusPanel('.note-items input');
  };

  #verdict(review: NoteReview): Announcement {
    const { endings, story } = scenesTexts[this.#host.language].note;
    const ending = endingOf(review);
    const { verdict, why } = endings[ending];
    const words = typeof why === 'string' ? why : why(story.awaited[awaited(review)]);
    return { code: '', verdict, words, tone: ending === 'refunded' ? 'good' : 'held', isPartial: ending === 'waiting' };
  }

  /** `standard` has Undo and Reset. */
  dock(standard: Controls): unknown {
    const { text, language, next } = this.#host;
    const words = scenesTexts[language].note;
    if (this.player.isAtEnd) this.#isPending = false;
    const review = this.#isPending ? undefined : this.#review;
    const result = review && this.#verdict(review);
    const shared = { hasTerms: true, styles: noteDockStyles };
    const isRefunded = review !== undefined && endingOf(review) === 'refunded';
    this.#wasRefunded ||= isRefunded;
    if (isRefunded && !this.#isComparing) {
      const links = html`<div class="decision-links"><button data-action="others" @click=${this.#compare}>${text.decision.others}</button></div>`;
      const messages = html`<p class="summary">${withCast(words.takeaway)}</p>`;
      return dock(result, this.#count, { ...standard, forward: next }, text, { ...shared, links, messages });
    }
    const isNew = this.#asked.length > 0 && !this.#review;
    const handOver = { name: 'hand-over', label: words.handOver, run: this.#handOver, isPrimary: isNew && !this.#wasRefunded };
    const inputs = noteItems(this.#asked, this.#select, words);
    const controls = { ...standard, due: words.ask, actions: this.#wasRefunded ? [handOver, next] : [handOver] };
    return dock(result, this.#count, controls, text, { ...shared, inputs });
  }
}
