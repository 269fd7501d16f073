// What a crontab's job takes, and the name by which that is kept.

/** What a job takes. */
export interface Demand {
  line: number;
  minutes: number;
  weight: number;
  isPinned: boolean;
}

/** The name by which a job is known while lines come and go around it: its command, and which of equals it is, from 1. */
export const nameOf = (command: string, which = 1): string => `${which} ${command}`;

/** By which it is kept how far each job was moved: another time in its line is another place to move it from. */
export const placesOf = (names: string[], entries: { schedule: string }[]): string[] => entries.map(({ schedule }, at) => `${schedule} ${names[at]}`);
