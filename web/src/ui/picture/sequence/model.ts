// What a sequence diagram shows. A lab turns the core's run into this, and `diagram.ts` draws it.
import type { CastName } from '../cast.ts';
import type { Thing, Tone } from './things.ts';

/** An arrow; without `to`, something that happens on the lifeline of `from`. */
export interface SequenceStep<Actor extends string = string> {
  from: Actor;
  to?: Actor | undefined;
  /** On the arrow, or beside what happens. It has the width of one column, and wraps. */
  label?: unknown;
  /** For a long label, such as code: it gets a line of its own, beside this actor's lifeline. */
  labelBeside?: Actor | undefined;
  /** What the step leaves at its end. */
  lands?: Thing | Thing[] | undefined;
  /** A reply is dashed. A lost message ends in a cross before it arrives; its label must say so too. */
  line?: 'reply' | 'lost' | undefined;
  tone?: Tone;
  /** A crash ends the bar of `from`, and a freeze interrupts it until it acts again. */
  fault?: 'crash' | 'freeze' | undefined;
  /** A strip runs from a lease's start, or its last renewal, to its end. */
  lease?: 'starts' | 'ends' | undefined;
  /** Shown in the margin whenever it changes. */
  time?: string | undefined;
  /** The step begins an attempt. A retry is shaded until the next attempt. */
  attempt?: { isRetry: boolean; label?: string | undefined } | undefined;
  /** A button after the step, such as a crash point: on a lifeline, or between two. It follows a transaction that has ended. */
  control?: { on: Actor[]; button: unknown; isBeforeCommit?: boolean } | undefined;
}

/** Steps inside a labelled frame. */
export interface SequenceTransaction<Actor extends string = string> {
  state: 'open' | 'committed' | 'rolled_back';
  /** The first and the last actor that it covers. An arrow to any other one crosses the frame. */
  covers: [Actor, Actor];
  steps: SequenceStep<Actor>[];
}

export type SequenceRow<Actor extends string = string> = SequenceStep<Actor> | SequenceTransaction<Actor>;

export interface SequenceActor<Actor extends string = string> {
  id: Actor;
  name: string;
  icon: CastName;
  /** Drawn in place of the icon. */
  face?: unknown;
  /** It can crash, so it is a bar while it runs. */
  isProcess?: boolean | undefined;
  /** Never a result: only a clock's reading, or the present state of a run that is stepped by hand. */
  status?: unknown;
}

export interface Sequence<Actor extends string = string, Row extends SequenceRow<Actor> = SequenceRow<Actor>> {
  /** The accessible name. */
  title: string;
  /** Two to five, from left to right. */
  actors: readonly SequenceActor<Actor>[];
  rows: readonly Row[];
  /** For a run that the learner extends: room for so many rows, so that the earlier ones stay in place. */
  minRows?: number | undefined;
}

/** For `minRows`: the rows that a run stepped by hand has room for before they move closer together. */
export const STEPPED_ROWS = 7;

const MILLISECONDS = { step: 650, event: 1000 };

/** The steps in order. A player's position counts those that are complete. */
export const sequenceSteps = <Step extends SequenceStep>(rows: readonly (Step | { steps: Step[] })[]): Step[] =>
  rows.flatMap((row) => ('steps' in row ? row.steps : [row]));

export const thingsOf = ({ lands = [] }: SequenceStep): Thing[] => [lands].flat();

/** Whether the step stands for something that never happened. */
export const isMissing = (step: SequenceStep): boolean => thingsOf(step).some(({ state }) => state === 'missing');

/** Whether something goes wrong here, or is prevented. */
export const isEvent = (step: SequenceStep): boolean => Boolean(step.tone ?? step.fault ?? thingsOf(step).find(({ tone }) => tone));

/** An event, or a step that leaves something which a headline counts. */
export const isResult = (step: SequenceStep): boolean =>
  isEvent(step) || thingsOf(step).some(({ kind }) => kind === 'coin' || kind === 'parcel' || kind === 'message');

/** For a player. It slows down at an event. */
export const sequenceDurations = (rows: readonly SequenceRow[]): number[] =>
  sequenceSteps(rows).map((step) => MILLISECONDS[isEvent(step) ? 'event' : 'step']);

/** Joins neighbouring attempts that have the same `signature`. One without a signature, such as one with a side effect, stays alone. */
export function foldRepeats<Attempt>(attempts: readonly Attempt[], signature: (attempt: Attempt) => string | undefined): Attempt[][] {
  const groups: Attempt[][] = [];
  let previous: string | undefined;
  for (const attempt of attempts) {
    const current = signature(attempt);
    if (current !== undefined && current === previous) groups.at(-1)?.push(attempt);
    else groups.push([attempt]);
    previous = current;
  }
  return groups;
}
