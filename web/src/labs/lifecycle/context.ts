// What every view and part of the main lab draws from.
import type { LabScreen } from '../../core/view.ts';
import type { AddressOf } from '../../ui/shell/lab-link.ts';
import type { Text } from '../../ui/text/en.ts';
import type { ToolsText } from '../../ui/text/tools.ts';
import type { LabFocus } from './focus.ts';
import type { GuideWords } from './guide/words.en.ts';
import type { Panels } from './panels/panels.ts';
import type { Travel } from './parts/picture/travel.ts';
import type { LabRun } from './run.ts';
import type { LabWords } from './words.en.ts';

/** The parts that load after the first screen. */
export type Tools = typeof import('./tools.ts');

/** The run on screen, in the learner's language and the scenario's words. */
export interface RunContext {
  run: LabRun;
  screen: LabScreen;
  travel: Travel;
  text: Text;
  words: LabWords;
  panels: Panels;
  focus: LabFocus;
  /** The address of another lab. */
  way: AddressOf;
  /** Calls `part` once the tools are loaded. */
  later<Result>(part: (tools: Tools, context: LoadedContext) => Result): Result | undefined;
}

/** The context with the text that loads after the first screen. */
export interface LoadedContext extends RunContext {
  text: ToolsText;
  guideWords: GuideWords;
}
