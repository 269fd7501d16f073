// The package's types for the incident drills. The manual says to expect unknown findings and events, so output IDs are strings.
import type { Action, DrillView as CoreView, Query, TimelineEvent, Topic, TriageExport } from '../../core/types/incident.ts';

/** An event of the timeline, or the topic of a post. Its other fields depend on `type`. */
export interface DrillEvent {
  type: string;
  [field: string]: unknown;
}

/** Widens every union of IDs or events in a generated type. */
type Open<Value> = Value extends string
  ? string
  : Value extends TimelineEvent | Topic
    ? DrillEvent
    : { [Key in keyof Value]: Open<Value[Key]> };

export type DrillAction = Action;
export type DrillQuery = Query;
export type DrillView = Open<CoreView>;

/** One attempt at a variant. */
export interface DrillRun {
  screen(query?: Partial<DrillQuery>): DrillView;
  /** A refused action changes nothing, and the view says why. One of the wrong shape throws. */
  act(action: DrillAction, query?: Partial<DrillQuery>): DrillView;
  /** The DLQ before the first redrive and all its evidence, as files for dead-letter triage. */
  exportForTriage(): Open<TriageExport>;
  /** Releases the run's wasm memory. It cannot be used afterwards. */
  free(): void;
}
