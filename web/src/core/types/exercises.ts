// What the core sends of `exercises`. `cargo xtask types` writes this file from the Rust types.
import type { Invariant } from './check.ts';
import type { Answer, Gate, Variant } from './lifecycle.ts';

/** An invariant that the chosen rules violate, with its shortest counterexample. */
export type BrokenView = {
  /** The violated invariant. */
  name: Invariant;
  /** The number of steps in the counterexample. */
  length: number;
  /** The link that replays the counterexample. */
  link: string;
};

/** A control in the lab's UI. */
export type Control =
  | 'receive_once'
  | 'receive_cycle'
  | 'redrive'
  | 'consume'
  | 'clock'
  | 'supported'
  | 'effect'
  | 'body'
  | 'operation_id'
  | 'approval'
  | 'remediation'
  | 'candidate'
  | 'state';

/** The required final value of a counter. */
export type Count = { total_receives: number } | { redrives: number };

/** An anticipated wrong answer, recognized by conditions of the exercise's `Goal` type. */
export type Distractor<Goal> = {
  /** The key of the explanation to show. */
  key: string;
  /** The conditions that must all hold. Grading reports the first distractor that matches. */
  when: Array<Goal>;
  /** A realistic example. A test checks that it fails and gets this explanation. */
  example: Submission;
};

/** A condition that a submission must meet. */
export type Goal =
  | { ends: string }
  | { some: Pattern }
  | { never: Pattern }
  | { count: Count }
  | 'predicted'
  | { said: [number, string] }
  | 'keeps'
  | { breaks: Invariant };

/** The result of grading a submission. */
export type Grade = {
  /** Whether the submission solves the exercise. */
  passed: boolean;
  /** For each goal, whether it is met. */
  goals: Array<boolean>;
  /** The number of actions, predictions or toggled rules, depending on the exercise's kind. */
  used: number;
  /** Why the submission was rejected without grading, if it was. */
  outside: Outside | null;
  /** The key of the explanation for a wrong answer. */
  distractor: string | null;
  /** The checklist results for a decision note. */
  rubric: Array<RubricPoint>;
  /** The invariants that the chosen rules violate. */
  broken: Array<BrokenView>;
};

/** A grade, with the completion code if the exercise is solved. */
export type GradeView<Grade> = { code: string | null } & Grade;

/** The learner's task in an exercise. */
export type Kind = 'play' | 'trace' | 'note' | 'rules';

/** A lifecycle exercise as its file in `web/levels/` defines it; `docs/reference/exercises.md` documents the fields. */
export type Level = {
  /** Incremented when existing completion codes may no longer be correct. */
  version: number;
  /** The learner's task. */
  kind: Kind;
  /** Overrides of the course's default starting state. */
  start?: Start;
  /** The controls that the learner may use. */
  allowed?: Array<Control>;
  /** Whether the learner must predict each outcome before the action runs. */
  predict?: boolean;
  /** The actions of a [`Kind::Trace`] exercise, in link syntax. */
  trace?: string;
  /** The goals, all of which must be met. */
  goal: Array<Goal>;
  /** Whether the page hides the goals until they are met, because discovering them is the task. */
  untold?: boolean;
  /** The fewest actions, predictions or toggled rules that solve the exercise. A test searches for a shorter solution. */
  par: number;
  /** The number of hints. */
  hints: number;
  /** Wrong answers, each with its own explanation. */
  distractors: Array<Distractor<Goal>>;
  /** A reference solution. */
  solution: Submission;
};

/** An answer that the teacher can count or leave out. */
export type ListedAnswer = {
  /** Its line, from 1. */
  line: number;
  /** The text of that line, shortened if it is long. */
  text: string;
  /** Why it is listed. */
  reason: ListingReason;
  /** Whether it is in the tally. */
  is_counted: boolean;
  /** Identifies the answer in the teacher's decisions. It stays the same when other messages are added to the chat. */
  key: string;
};

/** Why an answer is listed. */
export type ListingReason =
  | { kind: 'no_name' }
  | {
    kind: 'same_first_word';
    /** The words that may be the earlier sender's name. */
    earlier: string;
  }
  | {
    kind: 'similar_name';
    /** The words that may be the earlier sender's name. */
    earlier: string;
  }
  | {
    kind: 'same_name';
    /** That sender's name. */
    earlier: string;
  }
  | { kind: 'same_line' }
  | { kind: 'quotation' };

/** The fields of a decision note, as the learner typed them. */
export type NoteForm = {
  /** The message's operation ID. */
  operation_id: string;
  /** The body's SHA-256, or at least its first eight hexadecimal digits. */
  body_hash: string;
  /** The code of the hold reason. */
  reason: string;
  /** The number of receives. */
  receives: string;
  /** The schema versions that the failing consumer supported, such as `1` or `1, 2`. */
  consumer: string;
  /** A description of the remediation. */
  remediation: string;
  /** The person who made the decision. */
  decided_by: string;
  /** The number of redrives left. */
  redrives_left: string;
  /** Free-text remarks. */
  remarks: string;
};

/** Another poll on the same question. */
export type OtherPoll = {
  /** The poll's ID. */
  id: string;
  /** How many of its codes are in the chat. */
  codes: number;
};

/** Why a submission is rejected without grading. */
export type Outside = 'not_replayed' | { not_allowed: Control };

/** A pattern that matches actions. An omitted field matches anything. */
export type Pattern = {
  /** The action must belong to this control. */
  control?: Control;
  /** The action must have this outcome, such as `REDRIVEN`, `HELD:expired` or `HELD`. */
  answer?: string;
  /** The action must be taken at this tick. */
  tick?: number;
  /** The message must be held with all of these gates failing, regardless of which gate failed first. */
  stopping?: Array<Gate>;
};

/** One possible answer, and the students who gave it. */
export type Pile = {
  /** The predicted outcome. */
  answer: Answer;
  /** Whether this is the action's actual outcome. */
  right: boolean;
  /** The senders, in chat order. A code with an unknown sender adds an empty string. */
  names: Array<string>;
};

/** A possible answer. */
export type PollChoice = {
  /** The predicted outcome. */
  answer: Answer;
  /** The code that a student posts to give this answer. */
  code: string;
};

/** The page that a poll's link opens. */
export type PollPage = 'ask' | 'count' | 'reveal';

/** The answers counted in a chat. */
export type PollResult = {
  /** Each sender's first answer and every answer whose sender is unknown, as the teacher's decisions change them. */
  tally: Tally;
  /** The answers that the teacher can count or leave out. */
  review: Review;
  /** The other polls on this question whose codes are in the chat, latest first. Those codes are not counted. */
  other_polls: Array<OtherPoll>;
};

/** What the pages of a poll show. Nothing in it says which answer is correct. */
export type PollView = {
  /** The page that was opened. */
  page: PollPage;
  /** `ACTION.LINK`. */
  question: string;
  /** Distinguishes two polls on the same question; null in version 1. */
  id: string | null;
  /** Whether students see the outcome only through `reveal_link`. */
  withholds: boolean;
  /** The teacher's own sentence. */
  note: string;
  /** The rule variants that are turned on. Disabled gates and changed policy limits are not listed. */
  variants: Array<Variant>;
  /** The possible answers. */
  choices: Array<PollChoice>;
  /** The link to the page that was opened. */
  link: string;
  /** The link to the question. */
  ask_link: string;
  /** The link to the explanation; null in version 1. */
  reveal_link: string | null;
};

/** Every answer but the certain first ones. An answer stays in its list whatever the teacher decides. */
export type Review = {
  /** The answers that count unless the teacher leaves them out, in chat order. */
  possible_repeats: Array<ListedAnswer>;
  /** The answers that count only if the teacher says so, in chat order. */
  left_out: Array<ListedAnswer>;
  /** How many of `possible_repeats` count, and have no name. */
  counted_without_name: number;
  /** How many of `possible_repeats` count, and have a name that starts like an earlier one. */
  counted_with_similar_name: number;
  /** How many answers of either list do not count. */
  not_counted: number;
};

/** The result for one line of the roster. */
export type Row = {
  /** The line number, from 1. */
  line: number;
  /** The student's name: the rest of the line, or the ID and name in a hand-in. */
  name: string;
  /** The exercise that the code names; empty when there is no code. */
  level: string;
  /** The result of verifying the code. */
  verdict: Verdict;
  /** The solution's cost, such as the number of actions, if the code is correct. */
  used: number | null;
  /** The completion code. */
  code: string;
};

/** The requirement that a checklist item checks. */
export type RubricName =
  | 'operation_id'
  | 'body_hash'
  | 'reason'
  | 'receives'
  | 'consumer'
  | 'remediation'
  | 'decided_by'
  | 'redrives_left'
  | 'no_body_value'
  | 'evidence';

/** The result for one checklist item. */
export type RubricPoint = {
  /** The requirement that was checked. */
  name: RubricName;
  /** Whether the note meets the requirement. */
  met: boolean;
};

/** Overrides of the course's default starting state. */
export type Start = {
  /** The message to use instead of the course's default. */
  subject?: Subject;
  /** The message's body. */
  body?: string;
  /** The actions that have run before the learner starts, in link syntax. */
  steps?: string;
  /** The rules, in link syntax. */
  rules?: string;
};

/** An alternative to the course's default message. */
export type Subject = 'agent';

/** A learner's answer to an exercise. */
export type Submission = {
  /** The actions after the start, in link syntax. */
  steps?: string;
  /** The rest of the answer, by exercise kind: predictions (`RETRY~HELD:expired`), missing evidence (`unknown_effect`) or rules. */
  said?: string;
};

/** The counted answers of a class. */
export type Tally = {
  /** Each possible answer with the students who gave it, in the order of the question's choices. */
  piles: Array<Pile>;
  /** The numbers of the lines with an unrecognized code: one that is mistyped or belongs to another question. */
  strange: Array<number>;
  /** The number of lines past the limit, which were not read. */
  left_out: number;
};

/** The result of verifying a completion code. */
export type Verdict = 'right' | 'wrong' | 'altered' | 'other_version' | 'unknown_level' | 'no_code';
