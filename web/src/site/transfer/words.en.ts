// The text of copying and importing progress, in English.
import { counted } from '../../ui/text/counted.ts';
import { translated } from '../../ui/text/language.ts';

export const words = {
  move: 'Move to another device',
  copyLink: 'Copy progress link',
  download: 'Download progress file',
  link: 'Your progress link',
  contents: (codes: number, ticks: number) =>
    [codes && counted(codes, 'code'), ticks && `the ${ticks === 1 ? 'tick' : 'ticks'} of ${counted(ticks, 'stop')}`]
      .filter(Boolean)
      .join(' and '),
  copiedLink: (contents: string) => `Copied a link with ${contents}. Anyone who has it can use it.`,
  localLink: 'It points to a file on this computer, so on another device paste it under Import progress.',
  notCopied: 'Copying is blocked here. The text below is selected; copy it manually.',
  downloaded: (contents: string) => `The file has ${contents}.`,
  empty: 'This browser has no progress yet. Finish a stop, or import your progress.',
  import: 'Import progress',
  importLead: 'Importing adds to the progress in this browser, and erases nothing.',
  paste: 'Progress link, hand-in or codes',
  add: 'Add to my progress',
  file: 'Or choose a progress file',
  offer: (contents: string) => `This link has ${contents}. Add that to the progress in this browser?`,
  offerNote: 'Add only your own progress. On a shared computer, everyone who uses this browser sees the same progress.',
  decline: 'Do not add',
  declined: 'Nothing was added.',
  verifying: 'Verifying the codes…',
  result: (added: number, known: number, rejected: number) => `${added} new, ${known} already here, ${rejected} not accepted.`,
  rejected: 'A code is not accepted if it is damaged, does not solve its exercise, or is for an exercise that this edition lacks.',
  pending: (count: number) => `Also stored: ${counted(count, 'code')} for your teacher’s own exercises, verified when you open them.`,
  ticked: (count: number) => `Ticked ${counted(count, 'stop')} on the map. A tick earns no mark.`,
  ticksUnsaved: 'Browser storage is blocked or full, so the ticks could not be saved. Keep your link or file.',
  unsaved: (count: number) =>
    `Browser storage is blocked or full, so ${counted(count, 'code')} could not be saved. Keep your link or file.`,
  noCodes: 'No codes found. A code starts with “dlq1.”; paste the whole link or list.',
  unreadable: 'This is not a progress file. Choose the text file that you downloaded from this page. If you edited it, save it as UTF-8.',
  newerLink: 'This progress link is from a newer version of DLQ Lab. Update this copy, or import the progress file.',
  failed: 'The codes could not be verified. Check your connection, then reload the page and try again.',
};

export type TransferText = typeof words;
export const transferTexts = translated<TransferText>(words);
