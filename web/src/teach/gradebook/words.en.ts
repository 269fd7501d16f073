// The English text of the gradebook.
import type { DoubtKind, Format, Mark, Refusal, Role, Table } from '../../core/types/gradebook.ts';
import { translated } from '../../ui/text/language.ts';

const counted = (count: number, noun: string) => `${count.toLocaleString('en')} ${noun}${count === 1 ? '' : 's'}`;

export const words = {
  title: 'Gradebook',
  lead: 'Students select Hand in on the Practice page or under an embedded exercise, and paste the result in your form or chat. Paste the spreadsheet or the chat here, or open its file, to get one row per student.',
  field: 'Spreadsheet, chat or list',
  placeholder: 'Student ID, Name, Codes\n6501234, Malee, dlqh1.ZWZmZDRl…',
  open: 'Open a CSV or chat file',
  file: (name: string) => `Reading the file ${name}. Type or paste above to replace it.`,
  longPaste: 'Reading your paste, which is too long to show. Type or paste above to replace it.',
  grade: 'Grade',
  cancel: 'Cancel',
  running: 'Grading…',
  progress: (done: number, total: number) => `${done} of ${total} distinct codes`,
  summary: ({ students, found, problems, unattributed_codes, unassigned }: Table): string =>
    found === 0
      ? 'No codes found. A hand-in starts with dlqh1, and a completion code with dlq1.'
      : `${counted(students.length, 'student')}, ${counted(found, 'code')}. Not counted: ${problems.length}. Unattributed: ${unattributed_codes}.${
          unassigned > 0 ? ` Passes outside the assignment: ${unassigned}.` : ''
        }`,
  failed: 'The codes could not be verified. Check your connection and that WebAssembly is allowed, then try again.',
  refusals: (bytes: number, lines: number, students: number): Record<Refusal, string> => ({
    too_large: `This input is too large, so none of it was graded. The limits are ${bytes / 1e6} MB, ${counted(lines, 'line')} and ${counted(students, 'student')}. Split it by class.`,
    workbook: 'This is a workbook or an archive. Copy its cells and paste them here, or save the sheet as CSV UTF-8.',
    unknown_encoding: 'The encoding of this file was not recognized. Save it as CSV UTF-8, or paste its cells here.',
  }),
  limits:
    'Codes are replayed in your browser, and nothing is uploaded or stored. A code proves that its steps solve the exercise, not who took them. The name in a hand-in is what the student typed; it is not authenticated. The input limit is 10 MB.',
  assign: {
    bonus: 'Count the bonus’s two drills (expired keys and AI agents)',
    askBonus: {
      question: 'These hand-ins have codes from the bonus. Should its two drills count in the total? Your answer is saved in this browser.',
      yes: 'Count the bonus',
      no: 'Leave it out',
    },
    label: 'Assigned',
    lead: (titles: string[]) => `Graded (${titles.length}): ${titles.join(' · ')}. Other solved work is shown, but is in no total.`,
    submitted: 'Whatever was submitted',
    submittedLead: 'Every exercise that anybody submitted counts, so one keen student raises everyone’s maximum.',
    custom: 'Your own selection',
    more: 'Combine chapters, sets and single exercises',
    wholeSet: 'The whole set',
  },
  codingSet: 'Coding (self-reported, not in the total)',
  own: {
    set: 'Your exercises',
    title: (count: number) => `Your own exercises (${count})`,
    lead: 'Choose which of your saved exercises to grade.',
    add: 'Write or add an exercise',
  },
  readAs: (format: string) => `Read as ${format}`,
  formats: {
    tabs: 'spreadsheet cells',
    commas: 'CSV with commas',
    semicolons: 'CSV with semicolons',
    line_export: 'a LINE chat export',
    line_desktop: 'a LINE desktop chat',
    whats_app: 'a WhatsApp-style chat',
    zoom: 'a Zoom chat',
    sender_above: 'a chat with the sender above each message',
    list: 'a list of names and codes',
    hand_ins: 'hand-ins, which name their students',
  } satisfies Record<Format, string>,
  guessedLead: (count: number) =>
    `${counted(count, 'total')} marked “?” had codes without a name, whose owner was guessed from the layout. A quoted or forwarded code can be misread.`,
  guessed: (lines: string) => `Owner guessed: line ${lines}`,
  confirm: 'I compared these lines with the original, and the owners are right',
  inDoubt: 'Check the rows or hand-ins listed below',
  doubtsLead: 'Answer each one. Your answers stay when you grade again, until you leave this page.',
  doubts: {
    other_row: 'A row has somebody else’s hand-in, or two rows have the same one. A hand-in with an ID counts for that ID.',
    same_id: 'One ID was given with clearly different names. They count as one student, unless you say otherwise.',
    same_email: 'One email address was given with different names or IDs. They count as one student only if the IDs do not differ.',
    same_name: 'They have one name, and no certain ID tells them apart. They are graded separately, unless you say otherwise.',
    repeated_name: 'These rows have one name, and no ID tells them apart. They count as one student, unless you say otherwise.',
    similar_sender: 'These lines have similar names, or a name followed by a message. They count as one student, unless you say otherwise.',
    same_emoji: 'These names start with the same emoji. They are graded separately, unless you say otherwise.',
    id_format:
      'The ID in each pair is written in two ways. Your answer applies to every pair. They are graded separately, unless you say otherwise.',
    name_order: 'The name in each pair is written in two orders, such as surname first. Your answer applies to every pair.',
    seat_or_id_differs:
      'These rows have one name, but their IDs or their seats differ. They count as one student, unless you say otherwise.',
    same_hand_in_id:
      'These rows were sent with one student ID, but differ in room, seat or name. They are graded separately, unless you say otherwise.',
    similar_seat: 'A room, a seat or an ID may have been typed in two ways. These rows are graded separately, unless you say otherwise.',
    seat_as_id:
      'Each pair has one ID, but different names and rooms, so the ID may only be a seat number. Your answer applies to every pair.',
  } satisfies Record<DoubtKind, string>,
  more: (count: number) => `and ${count} more`,
  oneStudentEach: 'Each pair is one student',
  oneStudent: 'One student',
  differentStudents: 'Different students',
  broken: (count: number) => `Damaged or incomplete: ${counted(count, 'hand-in')}. See the list below the grades.`,
  brokenLead: 'Intact lines still count. Ask these students to paste their hand-in again.',
  damagedLine: 'This line was cut or changed, so its codes do not count and its name is not certain.',
  missingLines: (count: number) => `This hand-in lacks ${counted(count, 'line')}.`,
  correct: 'Change how it is read, or add a class list',
  isSheet: 'It is a spreadsheet',
  hasHeader: 'It has a header row',
  column: (number: number) => `Column ${number}`,
  roles: {
    id: 'Student ID',
    name: 'Name',
    email: 'Email or user name',
    room: 'Room',
    seat: 'Seat number',
    other: 'Codes or other',
  } satisfies Record<Role, string>,
  classList: 'Class list (optional)',
  classListHint:
    'One student per line, as in “6501 Malee”. The ID is optional; spell the name as they did. Students who sent nothing also get a row.',
  apply: 'Apply class list',
  unlisted: (count: number) =>
    `The class list lacks ${counted(count, 'sender')}, so a student may have two rows. Use the names that the chat shows, or collect the codes in a form with student IDs.`,
  unverified: (count: number) =>
    `Not graded yet: ${counted(count, 'code')} for an exercise of your own. Add it under “Your own exercises”.`,
  downloadGrades: 'Download grades (CSV)',
  downloadDetails: 'Download every code (CSV)',
  search: 'Find a student',
  noMatch: 'No student matches.',
  student: 'Student',
  total: 'Total',
  subtotal: (count: number) => `Set total / ${count}`,
  passedBy: 'Students who passed',
  otherNames: (names: string) => `Also submitted as ${names}`,
  otherWork: (count: number) => `${count} more solved`,
  marks: {
    solved: 'Solved',
    invalid: 'Not counted',
    missing: 'Not submitted',
    self_reported: 'Self-reported',
    after_solution: 'Self-reported, after viewing the solution',
  } satisfies Record<Mark, string>,
  notes: 'Small text is a drill’s variant or a coding pass’s language.',
  lists: {
    students: 'Grades',
    unattributed: 'Unattributed codes',
    problems: 'Codes that do not count',
    shared: 'Identical drill codes',
    doubts: 'Rows that may be one student',
    broken: 'Damaged or incomplete hand-ins',
  },
  previous: 'Previous',
  next: 'Next',
  range: (first: number, last: number, all: number) => `${first}–${last} of ${all}`,
  line: (number: number) => `Line ${number}`,
  codes: (count: number) => counted(count, 'code'),
  unattributedLead: 'These count for nobody. Ask the student to use Hand in, or add their name or ID to the line and grade again.',
  noOwner: 'The sender is not certain.',
  ambiguous: 'The name or ID fits more than one student.',
  problemsLead: 'A valid code for the same exercise from the same student still counts.',
  reasons: {
    altered: 'The code was changed or cut. Ask the student to copy it again.',
    wrong: 'Its steps do not solve the exercise.',
    other_version: 'It is for another version of the exercise.',
    unknown_level: 'This version of DLQ Lab has no such exercise.',
  },
  needsExercise: 'Add this exercise under “Your own exercises”. If you changed its rules, add the version that the student solved.',
  sharedLead: 'These students submitted the same actions on the same variant. Their codes count; they may have worked together or copied.',
  variantOf: (drill: string, variant: string) => `${drill}, variant ${variant}`,
  csv: {
    email: 'Email',
    outOf: (title: string, count: number) => `${title} (of ${count})`,
    variant: (heading: string) => `${heading} (variant)`,
    problems: 'Codes not counted',
    otherNames: 'Other names',
    otherWork: 'Other solved work',
    toCheck: 'To check',
  },
};

export type GradebookWords = typeof words;
export const gradebookWords = translated<GradebookWords>(words);
