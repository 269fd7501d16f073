// What the decisions on the lanes picture share: their pace, and facts that can be read in any frame.
import type { Snapshot } from '../../../../core/types/flow.ts';
import type { LiveTopic } from '../../decision/live-topic.ts';
import type { Recording } from '../../flow-answers.ts';
import type { Look } from '../model.ts';
import { lanesPicture } from '../picture.ts';
import { type LaneTopicsText, laneTopicsTexts } from './words.en.ts';

/** Snapshot times from 0. Every frame is shown equally long, so a stretch with more frames plays more slowly. */
export function pacedTimes(...stretches: [until: number, frames: number][]): number[] {
  const times = stretches.flatMap(([until, length], at) => {
    const from = stretches[at - 1]?.[0] ?? 0;
    return Array.from({ length }, (_, index) => Math.round(from + ((until - from) * (index + 1)) / length));
  });
  return [0, ...times];
}

interface LanesTopic<Facts> extends Pick<LiveTopic<Facts>, 'scene' | 'decision' | 'times' | 'dials' | 'implied'> {
  look(recording: Recording): Look;
  factsOf(frame: Snapshot, recording: Recording): Facts;
  words(text: LaneTopicsText): ReturnType<LiveTopic<Facts>['words']>;
  /** A harm that the run has by its `end` is the headline from its start. */
  headline(facts: Facts, text: LaneTopicsText, end: Facts): ReturnType<LiveTopic<Facts>['headline']>;
}

export function lanesTopic<Facts>({ factsOf, words, headline, look, ...topic }: LanesTopic<Facts>): LiveTopic<Facts> {
  const factsAt = (recording: Recording, position: number) => factsOf(recording.snapshots.at(position) as Snapshot, recording);
  return {
    ...topic,
    read: (recording) => factsAt(recording, -1),
    words: (language) => words(laneTopicsTexts[language]),
    headline: ({ recording, position, language, facts }) => headline(factsAt(recording, position), laneTopicsTexts[language], facts),
    picture: ({ recording, position, language }) =>
      lanesPicture({ snapshots: recording.snapshots, position, language, look: look(recording) }),
  };
}
