// The styles that every lab starts with.
import type { CSSResult } from 'lit';
import { answerStyles } from '../parts/answer.ts';
import { base } from '../parts/base.ts';
import { controlStyles } from '../parts/controls.ts';
import { controlBarStyles } from './control-bar.ts';
import { dockStyles } from './dock.ts';
import { headingStyles } from './heading.ts';
import { takeawayStyles } from './takeaway.ts';

export const shellStyles: CSSResult[] = [base, controlStyles, answerStyles, headingStyles, controlBarStyles, dockStyles, takeawayStyles];
