// What the core sends of `gradebook`. `cargo xtask types` writes this file from the Rust types.
import type { Verdict } from './exercises.ts';

/** A hand-in whose codes may not all count. */
export type BrokenHandIn = {
  /** The line of the input, from 1. */
  line: number;
  /** The student's name in the hand-in. It may be wrong or empty if the line is damaged. */
  name: string;
  /** How many of its lines are missing; 0 if this line is damaged. */
  missing_lines: number;
};

/** The exercises that can be graded, in the order of their columns. */
export type Catalog = { sets: Array<CatalogSet> };

export type CatalogSet = {
  name: string;
  exercises: Array<string>;
  is_assigned: boolean;
  is_self_reported: boolean;
  /** Whether the set stays out of the table even if no set is assigned. */
  is_excluded: boolean;
};

/** One exercise. */
export type Column = {
  /** Its name in a code. */
  exercise: string;
  /** Its index in a student's marks and notes. */
  index: number;
  /** Whether the exercise is a drill, for which a student's note lists the solved variants. */
  has_variants: boolean;
  /** How many students passed it. */
  passed: number;
};

/** The columns of one exercise set. */
export type ColumnGroup = {
  /** The set's name in the catalog. */
  set: string;
  /** Whether its passes are self-reported, and so outside the total. */
  is_self_reported: boolean;
  /** Its exercises. */
  columns: Array<Column>;
};

/** Rows that may or may not be one student. */
export type Doubt = {
  /** Why the rows may be the same student. */
  kind: DoubtKind;
  /** For each row, its ID and name, and its first line in the input (0 if it is only in the class list). */
  rows: Array<[string, number]>;
  /** Whether `rows` are adjacent pairs, each of which may be one student. One answer covers them all. */
  has_pairs: boolean;
  /**
   * Identifies this doubt in [`Options::answers`](super::Options::answers). It stays the same when other students' rows are
   * added to the input.
   */
  key: string;
};

/** Why it is uncertain whether rows are one student. */
export type DoubtKind =
  | 'other_row'
  | 'same_id'
  | 'same_email'
  | 'same_name'
  | 'repeated_name'
  | 'similar_sender'
  | 'same_emoji'
  | 'id_format'
  | 'name_order'
  | 'seat_or_id_differs'
  | 'same_hand_in_id'
  | 'similar_seat'
  | 'seat_as_id';

/** The encoding that was detected. */
export type Encoding = 'UTF-8' | 'UTF-16' | 'Windows-874';

/** The format that was read. */
export type Format =
  | 'tabs'
  | 'commas'
  | 'semicolons'
  | 'line_export'
  | 'line_desktop'
  | 'whats_app'
  | 'zoom'
  | 'sender_above'
  | 'list'
  | 'hand_ins';

/** A student's result for one exercise. The best submission counts; these are in ascending order. */
export type Mark = 'missing' | 'invalid' | 'after_solution' | 'self_reported' | 'solved';

/** The teacher's corrections to what is detected. */
export type Options = {
  /** Whether the input is a spreadsheet; by default it is detected. */
  is_sheet: boolean | null;
  /** Whether a spreadsheet has a header row; by default it is detected. */
  has_header: boolean | null;
  /** The role of each column. Ignored in favor of detection unless it has exactly one entry per column. */
  roles: Array<Role>;
  /** For a chat, the students' names as it shows them, one per line. May be empty. */
  class_list: string;
  /** The [key](Doubt::key) of each doubt that the teacher has answered, and whether its rows are the same student. */
  answers: Array<[string, boolean]>;
};

/** A student's code that does not count. A repeat is listed once. */
export type Problem = {
  /** The index of the student. */
  student: number;
  /** The line of the input, from 1. */
  line: number;
  /** The exercise that the code names. */
  exercise: string;
  /** Why it does not count. */
  verdict: Verdict;
  /** Whether it belongs to an author's exercise that is not in the catalog. */
  needs_exercise: boolean;
  /** The code, shortened if it is long. */
  code: string;
};

/** How the input was read. */
export type Reading = {
  /** The format. */
  format: Format;
  /** The text encoding. */
  encoding: Encoding;
  /** Whether a spreadsheet has a header row. */
  has_header: boolean;
  /** A spreadsheet's columns; empty for a chat. */
  columns: Array<SheetColumn>;
};

/** Why an input was not read. No part of it is graded. */
export type Refusal = 'too_large' | 'workbook' | 'unknown_encoding';

/** What a column holds. Codes are found in every column, whatever its role. */
export type Role = 'id' | 'name' | 'email' | 'other' | 'room' | 'seat';

/** The same run of one drill variant, from several students. */
export type SharedCode = {
  /** The drill. */
  exercise: string;
  /** The variant's number. */
  variant: string;
  /** The indexes of the students. */
  students: Array<number>;
};

/** A column of the teacher's spreadsheet. */
export type SheetColumn = {
  /** Empty without a header row. */
  heading: string;
  /** The column's first non-empty value. */
  example: string;
  /** The column's detected or chosen role. */
  role: Role;
};

/** One student. */
export type StudentRow = {
  /** Empty if the input has none. */
  id: string;
  /** The first name that was found for the student, or else the email address. */
  name: string;
  /** Empty if the input has none. */
  email: string;
  /** The other names in the student's rows and hand-ins. */
  other_names: Array<string>;
  /** One per column. */
  marks: Array<Mark>;
  /** One per column: a drill's solved variants, or the languages of a self-reported pass. */
  notes: Array<string>;
  /** The exercises passed in each group. */
  subtotals: Array<number>;
  /** The exercises solved, without self-reported passes. */
  total: number;
  /** The exercises that the student passed outside the assigned sets. They do not count toward any total. */
  other_work: Array<string>;
  /** How many of the student's codes do not count. */
  problems: number;
  /** The lines whose owner was guessed and that first passed an exercise that no line with a certain owner passed. */
  guessed_lines: Array<number>;
  /** Whether the student is in an unresolved [`Doubt`], or may have sent a damaged or incomplete hand-in. */
  is_in_doubt: boolean;
};

/** The grades of a class. */
export type Table = {
  /** The exercise sets that have columns. */
  groups: Array<ColumnGroup>;
  /** The highest possible total. */
  max_total: number;
  /** In order of first appearance. */
  students: Array<StudentRow>;
  /** The students' codes that do not count, in the order of the input. */
  problems: Array<Problem>;
  /** The lines whose codes have no certain owner. */
  unattributed: Array<Unattributed>;
  /** Drill codes that several students submitted. They count. */
  shared: Array<SharedCode>;
  /** How many codes and passes were found, including repeats. */
  found: number;
  /** How many of the codes and passes in `found` have no certain owner. */
  unattributed_codes: number;
  /** The number of passed exercises outside the assigned sets, summed over all students. */
  unassigned: number;
  /** How many senders are missing from the class list, if there is one. */
  unlisted: number;
  /** Rows that may be one student. */
  doubts: Array<Doubt>;
  /** Hand-ins that are damaged or incomplete. */
  broken_hand_ins: Array<BrokenHandIn>;
};

/** A line or a row whose codes are not credited to any student. */
export type Unattributed = {
  /** The line of the input, from 1. */
  line: number;
  /** Its text, shortened if it is long. */
  text: string;
  /** How many codes it has. */
  codes: number;
  /** Whether the line names an owner, but the name matches more than one student. */
  is_ambiguous: boolean;
};
