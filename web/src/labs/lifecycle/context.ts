// What every mode and panel of the lifecycle lab renders from.

import type { LabId } from '../../core/manifest.ts';
import type { Gate, LabScreen, StateName } from '../../core/view.ts';
import type { Geometry } from '../../ui/diagram/geometry.ts';
import type { Text } from '../../ui/text/en.ts';
import type { ToolsText } from '../../ui/text/tools.ts';
import type { Allows, LabControl } from './parts/controls/allowed.ts';
import type { GuideWords } from './guide/words.en.ts';
import type { DialogName, PanelName } from './parts/reference/toolbar.ts';
import type { Reveal } from './views/cases/reveal.ts';
import type { LabRun } from './run.ts';
import type { ScenarioForm } from './scenario/form.ts';
import type { FormWords } from './scenario/texts.ts';
import type { Travel } from './parts/picture/travel.ts';
import type { LabWords } from './words.en.ts';

/** The part of the lab that loads after the first screen. */
export type Tools = typeof import('./tools.ts');

interface Disclosure {
  isOpen: boolean;
  onToggle(isOpen: boolean): void;
}

export interface LabContext {
  screen: LabScreen;
  run: LabRun;
  text: Text;
  words: LabWords;
  /** In an exercise, the only controls that are shown. */
  allowed: readonly LabControl[] | undefined;
  allows: Allows;
  /** Whether this is the lab itself, and not a part of an exercise or another view. */
  isFree: boolean;
  isFreePlay: boolean;
  /** A gate's control has opened Free play, and not the learner's choice of that mode. */
  isDetour: boolean;
  /** In that detour, the controls keep their form until the first move. */
  keepsCaseControls: boolean;
  mode: 'operate' | 'replay';
  /** Nothing has happened yet to the course's message or the agent's call. */
  isOpening: boolean;
  /** The site's first screen, before any press. */
  isUntouched: boolean;
  /** The open case or mode, without its number. */
  entryTitle: string | undefined;
  /** "Case 2 of 6"; undefined outside those six. */
  caseNumber: string | undefined;
  /** The anchor of the case that was open last. */
  lastCase: string;
  travel: Travel;
  /** Undefined where the diagram is whole from the start. */
  reveal: Reveal | undefined;
  /** False while the next outcome must not be given away. */
  showsNext: boolean;
  /** False in a compact lab that shows only its author's run. */
  hasCases: boolean;
  caseName: string | undefined;
  /** The page around the lab has the forward button. */
  isNested: boolean;
  /** Undefined if there is nothing to undo. */
  undo: (() => void) | undefined;
  /** True until the result of an action is painted; history and panels follow it. */
  isPainting: boolean;
  compact: boolean;
  /** In a host page, the lab has its own bar, with Undo, Reset and Share. */
  hasBar: boolean;
  /** In a host page's text column, the wide diagram is fitted to the column. */
  isColumn: boolean;
  /** Each gate's control is under that gate, and not in a list. */
  hasControlsInPicture: boolean;
  /** A page can have several compact exercises, whose sections must not be landmarks with equal names. */
  sectionRole: 'group' | undefined;
  /** The lab is in the picture of a stop, and its dock in the panel. */
  isOnSite: boolean;
  hasStoryColumn: boolean;
  /** A replay's slot is beside the diagram. */
  hasColumns: boolean;
  /** The gates' controls are rows below the picture. */
  isNarrow: boolean;
  experiment: Disclosure;
  geometry: Geometry;
  goal: StateName | undefined;
  panel: PanelName | undefined;
  way: ((lab: LabId) => string) | undefined;
  /** The gate that is pointed at, pressed or focused; `final` is any of the five that are checked again. */
  pointed: Gate | 'final' | undefined;
  point(gate: Gate | 'final' | undefined): void;
  openEntry(id: string): void;
  reset(): void;
  share(): void;
  openPanel(name: PanelName | undefined): void;
  openDialog(name: DialogName): void;
  /** Moves the focus to an element after the next update. */
  focusOn(selector: string): void;
  /** Moves the focus to the task, so that a repeated key press cannot answer a new case. */
  focusTask(): void;
  /** Calls `part` once the tools are loaded. */
  later<Result>(part: (tools: Tools, context: PanelContext) => Result): Result | undefined;
}

/** The context with the text that loads after the first screen. */
export interface PanelContext extends LabContext {
  text: ToolsText;
  guideWords: GuideWords;
  form: ScenarioForm;
  formWords: FormWords;
}
