// The view of a compact lab that shows only its author's run: the guide's button, without its task and without cases.
import type { RunContext } from '../../context.ts';
import { type Commands, cautiousCommands } from '../../parts/controls/commands.ts';
import { firstGuidance, type Guidance, guidedParts } from '../../parts/guided-parts.ts';
import type { GuidedParts } from '../../parts/parts.ts';

export interface SingleRun {
  /** Undefined until the guide has loaded. */
  advise(commands: Commands): Guidance | undefined;
  reset(): void;
  share(): void;
}

export function singleRunView(context: RunContext, { advise, reset, share }: SingleRun): GuidedParts {
  const commands = cautiousCommands(context, reset);
  const guidance = advise(commands) ?? firstGuidance(context, commands);
  const parts = guidedParts(context, { commands, share }, { ...guidance, task: undefined });
  const { result } = parts;
  return guidance.why ? { ...parts, result: { ...result, words: `${result.words} ${guidance.why}` } } : parts;
}
