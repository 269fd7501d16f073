// The table of a decision: a run that fails, and the fixes that a learner can try on it. Each is a link of its lab.

export interface Decision {
  /** Stored with the learner's progress, so it never changes. */
  readonly id: string;
  readonly failure: string;
  /** Two or three, in the order shown. `course.spec.ts` checks that neither position nor length gives the answers away. */
  readonly options: Readonly<Record<string, string>>;
  readonly right: string;
  /** The decision that the right option leads to. */
  readonly followUp?: string;
}

/** `Facts` is what the lab reads from a run. Every number in a sentence comes from there. */
export interface DecisionWords<Facts> {
  /** The picture's caption before an option is chosen. */
  readonly unfixed: string;
  /** The situation, and what goes wrong in it. */
  readonly failure: (facts: Facts) => string;
  readonly question: string;
  /** Stays beside an option that was run, such as "1,696" or "234 out of order". */
  readonly result: (facts: Facts) => string;
  readonly options: Readonly<Record<string, OptionWords<Facts>>>;
}

export interface OptionWords<Facts> {
  readonly label: string;
  /** Such as "Worse." The right option's names the idea: "This is jitter." */
  readonly verdict: string;
  /** The right option, if it leaves another failure. Its result is not shown as a success. */
  readonly isPartial?: boolean;
  readonly why: (facts: Facts) => string;
}

/** A run of a decision: its failure, or one of its options. */
export interface Choice {
  readonly decision: Decision;
  readonly option: string | undefined;
}

export const linkOf = ({ decision, option }: Choice): string => decision.options[option ?? ''] ?? decision.failure;

export const isRight = ({ decision, option }: Choice): boolean => option === decision.right;

/** The first choice with this link. Two can share one, as when an option changes nothing. */
export const choiceAt = (decisions: readonly Decision[], link: string): Choice | undefined =>
  decisions
    .flatMap((decision) => [undefined, ...Object.keys(decision.options)].map((option) => ({ decision, option })))
    .find((choice) => linkOf(choice) === link);
