// The styles that every lab starts with.
import type { CSSResult } from 'lit';
import { answerStyles } from '../answer.ts';
import { base } from '../base.ts';
import { controlStyles } from '../controls.ts';
import { controlBarStyles } from './control-bar.ts';
import { dockStyles } from './dock.ts';
import { experimentStyles } from './experiment.ts';
import { headingStyles } from './heading.ts';
import { pickerStyles } from './picker.ts';
import { takeawayStyles } from './takeaway.ts';

export const shellStyles: CSSResult[] = [
  base,
  controlStyles,
  answerStyles,
  headingStyles,
  pickerStyles,
  controlBarStyles,
  dockStyles,
  experimentStyles,
  takeawayStyles,
];
