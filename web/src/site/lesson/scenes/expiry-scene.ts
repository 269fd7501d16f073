// The first scene: the learner gets an expired order charged by redriving it at the last tick, and then chooses the fix.
import { html, type TemplateResult } from 'lit';
import { customElement, state } from 'lit/decorators.js';
import type { ExpiryCheck, LateRedrive } from '../../../core/types/lesson-scenes.ts';
import type { Level } from '../../../exercises/dlq/levels-client.ts';
import type { Headline } from '../../../ui/decision/headline.ts';
import { captionOf, DecisionStep } from '../../../ui/decision/step.ts';
import { type Choice, type DecisionWords, startOf } from '../../../ui/decision/table.ts';
import type { SavedAttempt } from '../../../ui/exercise/saved-attempt.ts';
import { decisionPace } from '../../../ui/picture/player.ts';
import { type Sequence, sequenceDurations } from '../../../ui/picture/sequence/model.ts';
import { expiredOrder, LAST_TICK, MOMENTS, redriveLink } from './decisions.ts';
import { momentStyles, redriveSequence, SHARED_ROWS, waitingSequence } from './expiry-sequence.ts';
import { NOTHING, PRICE } from './price.ts';
import { LessonScene } from './scene.ts';
import { type ScenesText, scenesTexts } from './words.en.ts';

const SOURCES = {
  SQS: { url: 'https://docs.aws.amazon.com/AWSSimpleQueueService/latest/SQSDeveloperGuide/sqs-configure-dead-letter-queue-redrive.html' },
};

interface Run {
  choice: Choice;
  check: ExpiryCheck;
  facts: LateRedrive;
}

const chargedLate = ({ outcome }: LateRedrive): string => (outcome === 'too_late' ? PRICE : NOTHING);

@customElement('dlq-expiry-scene')
export class ExpiryScene extends LessonScene {
  static override styles = [LessonScene.styles, momentStyles];

  @state() private link = expiredOrder.start ?? '';

  readonly #decision = new DecisionStep(this, [expiredOrder], (link) => this.#play(link));
  /** The unfixed system at each moment. */
  #moments: Run[] = [];
  #harm!: Run;
  #lowerLimit!: Run;
  #creationTime!: Run;

  get #words(): ScenesText['expiry'] {
    return scenesTexts[this.language].expiry;
  }

  /** Undefined before the learner has redriven. */
  #runAt(link: string): Run | undefined {
    return [...this.#moments, this.#lowerLimit, this.#creationTime].find(({ choice }) => choice.link === link);
  }

  #compute(tick: number, check: ExpiryCheck): Run {
    const facts = this.engine.lateRedrive(this.exercise, tick, check);
    const option = check === 'queue_timestamp' ? undefined : check;
    const isHarmless = option === undefined && facts.outcome !== 'too_late';
    const phase = isHarmless ? 'harmless' : undefined;
    return { choice: { decision: expiredOrder, option, phase, link: redriveLink(tick, check) }, check, facts };
  }

  protected begin(_level: Level, saved: Required<SavedAttempt> | undefined): void {
    this.#moments = MOMENTS.map((tick) => this.#compute(tick, 'queue_timestamp'));
    this.#harm = this.#compute(LAST_TICK, 'queue_timestamp');
    this.#lowerLimit = this.#compute(LAST_TICK, 'lower_limit');
    this.#creationTime = this.#compute(LAST_TICK, 'creation_time');
    const run = this.#runAt(saved?.design ?? '');
    const hasLostMark = run === this.#creationTime && !this.isSolved;
    if (!run?.choice.link || hasLostMark) return;
    this.link = run.choice.link;
    this.#decision.player.show(this.#durations(run));
  }

  restart(): void {
    this.#decision.restart(expiredOrder);
    this.focusPanel('[data-cause]');
  }

  #durations(run: Run): number[] {
    return decisionPace(sequenceDurations(this.#sequence(run).rows));
  }

  #play(link: string): void {
    const run = this.#runAt(link);
    // The unfixed runs continue the picture in which the learner chose the moment. A fix starts with a new order.
    const from = run?.check === 'queue_timestamp' ? SHARED_ROWS : 0;
    this.#decision.player.play(run ? this.#durations(run) : [], from);
    this.link = link;
    this.save({ steps: '', design: link, isChecked: false });
    if (run?.facts.steps) this.submit({ steps: run.facts.steps, said: '' });
  }

  #redriveButton({ choice, facts }: Run): TemplateResult {
    const words = this.#words;
    const cause = { id: String(facts.redriven_at), label: words.redrive, where: words.diagram.tick(facts.redriven_at), isCrash: false };
    const isRefused = facts.outcome === 'refused';
    return this.#decision.causeControl(cause, choice, {
      result: isRefused ? words.tried.refused : words.tried.inTime,
      tone: isRefused ? 'partial' : 'good',
    });
  }

  #sequence(run: Run | undefined): Sequence {
    const words = scenesTexts[this.language];
    if (run) return redriveSequence(run.facts, run.check, words);
    const moments = this.#moments.map((moment) => ({ facts: moment.facts, button: this.#redriveButton(moment) }));
    return waitingSequence(this.#harm.facts, moments, words);
  }

  #decisionWords(): DecisionWords<LateRedrive> {
    const { unfixed, setup, ask, inTime, refused, failure, question, lowerLimit, creationTime } = this.#words;
    return {
      unfixed,
      cause: { setup: setup(this.#harm.facts), ask, harmless: (facts) => (facts.outcome === 'refused' ? refused : inTime)(facts) },
      failure,
      question,
      result: chargedLate,
      options: { lower_limit: { ...lowerLimit, label: lowerLimit.label(this.#lowerLimit.facts) }, creation_time: creationTime },
    };
  }

  #figure(run: Run | undefined, caption: string): Headline {
    const label = this.#words.headline;
    if (!run || !this.#decision.player.isAtEnd) return { label, caption, value: NOTHING };
    const tones = { too_late: 'bad', held: 'good', in_time: 'good', refused: undefined } as const;
    return { label, caption, value: chargedLate(run.facts), tone: tones[run.facts.outcome] };
  }

  protected scene(): TemplateResult {
    const run = this.#runAt(this.link);
    const choice = run?.choice ?? startOf(expiredOrder);
    const words = this.#decisionWords();
    const takeaway = { words: this.#words.takeaway, sources: SOURCES };
    const { facts } = run ?? this.#harm;
    return html`${this.picture(this.#figure(run, captionOf(choice, words)), this.#sequence(run), this.#decision.player)}
      ${this.#decision.dock({ choice, words, facts, takeaway, onward: this.next })}`;
  }
}
