// The hand-off's text in English.
import type { Shape } from '../../../ui/text/en.ts';
import { translated } from '../../../ui/text/language.ts';

export const words = {
  title: 'Try this incident in the real tool',
  purpose:
    'Dead-letter triage is the tool for a real queue. It gets this incident as an SQS export from before your first redrive, with all the evidence.',
  open: 'Open in dead-letter triage',
  files: 'Download the files',
  usage: 'Download every file. Drop them onto the dead-letter triage page, or run this in their folder:',
  download: (name: string) => `Download ${name}`,
};

export type HandoffText = Shape<typeof words>;
export const handoffTexts = translated<HandoffText>(words);
