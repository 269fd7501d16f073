// The picker's entries that the first screen has; `entries.ts` has them all.
import type { Menu, MenuEntry } from '../../../ui/shell/picker.ts';
import type { LabRun } from '../run.ts';
import { isCustom, scenarioOf } from '../scenario/link.ts';
import type { LabWords } from '../words.en.ts';

export const FIRST_CASE = 'story';

export const AGENT = '1.lifecycle...a';

export const FREE_PLAY = 'story-free';

/** Opens the scenario form. */
export const FORM = 'scenario';

/** The entry of a run that no later case has started. */
export function entryOf({ home, options }: LabRun): string | undefined {
  if (isCustom(home)) return undefined;
  return options.isAgent ? AGENT : FIRST_CASE;
}

export const firstEntry = ({ menu }: LabWords): MenuEntry => ({ id: FIRST_CASE, title: `${menu.number(1)}: ${menu.first}` });

export const modeEntries = ({ home }: LabRun, { menu, modes }: LabWords): MenuEntry[] => [
  { id: AGENT, title: menu.agent, group: modes.agent },
  { id: FREE_PLAY, title: modes.free, group: modes.free },
  { id: FORM, title: isCustom(home) ? menu.edit : menu.own, group: modes.free },
];

/** Replaces the course's cases in a lab that an author embedded with their own message or rules, which begin at `original`. */
export function scenarioMenu(original: string, { home }: LabRun, { menu }: LabWords): Pick<Menu, 'entries' | 'current'> {
  const entries = [
    { id: original, title: menu.original },
    { id: FORM, title: menu.edit },
  ];
  return { entries, current: scenarioOf(home).join() === scenarioOf(original).join() ? original : undefined };
}
