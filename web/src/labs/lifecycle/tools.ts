// The parts that the first screen does not need. They load right after it, before the lab is ready, so that no request follows later.
import type { CSSResult } from 'lit';
import { compareStyles } from '../../ui/compare.ts';
import { dialogStyles } from '../../ui/dialog.ts';
import { factStyles } from '../../ui/facts.ts';
import { noteStyles } from '../../ui/note.ts';
import { questionStyles } from '../../ui/question.ts';
import { sourceStyles } from '../../ui/source.ts';
import { timelineStyles } from '../../ui/timeline.ts';
import { twinStyles } from '../../ui/twin.ts';
import { predictionStyles } from './parts/prediction/prediction-styles.ts';
import { recordStyles } from './parts/reference/record-panel.ts';
import { panelStyles } from './parts/reference/styles.ts';

export { dialog } from './parts/dialogs/dialog.ts';
export { decisionNote } from './parts/note/note-card.ts';
export { graded } from './parts/prediction/options.ts';
export { prediction } from './parts/prediction/question.ts';
export { compactReference, fullReference } from './parts/reference/reference.ts';
export { textView } from './parts/reference/toolbar.ts';
export { textsFor } from './scenario/texts.ts';
export { asAgentLink } from './scenario/trial.ts';

export const styles: CSSResult[] = [
  factStyles,
  compareStyles,
  dialogStyles,
  noteStyles,
  questionStyles,
  sourceStyles,
  timelineStyles,
  twinStyles,
  recordStyles,
  panelStyles,
  predictionStyles,
];
