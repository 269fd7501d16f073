// What each mechanism picture is drawn from.
import type { Frames } from '../frames.ts';
import type { Units } from '../units.ts';
import type { MechanismText } from './words.en.ts';

export interface Picture {
  frames: Frames;
  /** The failing system, which sets the scale of both pictures. */
  failing: Frames;
  at: number;
  words: MechanismText;
  units: Units;
}

export const percent = (part: number, whole: number): string => `${Math.min(100, (part * 100) / Math.max(1, whole)).toFixed(2)}%`;
