// What the first screen does not need. It loads right after that screen, before the lab is ready, so that no request follows later.
import { compareStyles } from '../../ui/compare.ts';
import { dialogStyles } from '../../ui/dialog.ts';
import { factStyles } from '../../ui/facts.ts';
import { noteStyles } from '../../ui/note.ts';
import { questionStyles } from '../../ui/question.ts';
import { sourceStyles } from '../../ui/source.ts';
import { timelineStyles } from '../../ui/timeline.ts';
import { twinStyles } from '../../ui/twin.ts';
import { panelStyles } from './parts/reference/toolbar.ts';
import { predictionStyles } from './parts/prediction/prediction-styles.ts';
import { recordStyles } from './parts/reference/record-panel.ts';
import { formStyles } from './scenario/styles.ts';

export { graded } from './parts/prediction/options.ts';
export { decisionNote, dialog, history, labTakeaway, prediction, textView, toolbar } from './parts/reference/toolbar.ts';
export { ScenarioForm } from './scenario/form.ts';
export { customWords, textsFor } from './scenario/texts.ts';

export const styles = [factStyles, compareStyles, dialogStyles, noteStyles, questionStyles, sourceStyles, timelineStyles, twinStyles, recordStyles, panelStyles, predictionStyles, formStyles];
