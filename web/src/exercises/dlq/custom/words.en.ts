// The English text for an author's exercise. The keys of `problems` are the codes of the core's `ExerciseError`.
import { counted } from '../../../ui/text/counted.ts';
import { translated } from '../../../ui/text/language.ts';

export const words = {
  invalid: (field: string): string => (field ? `The exercise has an error in ${field}.` : 'The exercise cannot be loaded.'),
  used: (used: number, par: number): string => `You took ${counted(used, 'step')}; the reference is ${par}.`,
  fromLink: 'This exercise was written by whoever made the link. It is not part of the course.',
  askSender: 'Ask whoever sent the link for a corrected one.',
  links: {
    link_broken: 'This exercise link is incomplete or damaged. Chat apps can cut long links: copy the whole link, or ask for it again.',
    link_newer: 'This exercise link was made by a later version of the lab. Reload the page to update.',
  },
  problems: {
    not_utf8: (): string => 'It is not UTF-8 text. Save it as UTF-8.',
    not_json: (at: string) => `It is not valid JSON. Check the quotes and commas at line:column ${at}.`,
    too_large: (limit: string) => `It is too large. Reduce it to at most ${limit}.`,
    too_long: (limit: string) => `It is too long. Shorten it to at most ${limit} characters.`,
    format: (): string => 'This version of the lab reads only "format": 1. Set that, or update the lab.',
    not_object: (): string => 'Use a JSON object: { … }.',
    not_list: (): string => 'Use a list: [ … ].',
    not_text: (): string => 'Use text in double quotes.',
    not_number: (): string => 'Use a whole number, 0 or more, without quotes.',
    not_boolean: (): string => 'Use true or false, without quotes.',
    shape: (form: string) => `It has the wrong form. Write it as ${form}.`,
    missing: (): string => 'It is missing or empty. Add it.',
    unknown: (known: string) => `This name is not valid here. Use one of: ${known}.`,
    name: (): string => 'Use 1 to 40 of the characters a-z, 0-9 and -.',
    unsupported: (other: string) => `This value does not work with ${other}. Change or remove one of them.`,
    state: (): string => 'The lab has no control for "state". Remove it.',
    link: (): string =>
      'It cannot be replayed. Join valid steps with ~, and leave out any that changes nothing. Or play it in the main lab, and paste the whole link from Share.',
    other_start: (): string =>
      'This link does not continue from the exercise’s start. Open the scenario, play from there, and share again.',
    not_allowed: (control: string) => `It uses ${control}, which the exercise does not allow. Add that to "allowed", or play without it.`,
    unmet: (outcome: string) => `The solution, which ends in ${outcome}, does not meet this goal. Change the goal or the solution.`,
    said: (value: string) => `The goals depend on the learner’s predictions. Set it to ${value}.`,
    note: (point: string) =>
      `No decision note can get ${point} right. Check solution.said, and that the body does not contain the operation ID.`,
    trivial: (): string => 'The exercise is solved by doing nothing. Add a goal that needs an action.',
    par: (used: string) => `Use a number from 1 to ${used}, the length of the solution, or remove it.`,
    count: (expected: string) => `The number of texts does not match the exercise. It must be ${expected}.`,
    unused: (): string => 'No distractor has this key. Add the distractor, or remove this text.',
    example: (): string =>
      'This attempt does not get this feedback. It must leave the exercise unsolved, meet "when", and match no earlier distractor.',
  },
};

export type CustomWords = typeof words;
export const customWords = translated<CustomWords>(words);
