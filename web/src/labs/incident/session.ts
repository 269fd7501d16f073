// The open run and what the learner is looking at.

import { brokenLink, isRefused, type Refused } from '../../core/refused.ts';
import type { Action, Debrief, DrillId, DrillView, Entry, Group, GroupKey, Query, QuizAnswer, Screen } from '../../core/types/incident.ts';
import { CoreClient } from '../../ui/core-client.ts';
import { isOwnRun, saveReplay } from '../../ui/exercise/replay-passes.ts';
import { resolveAddress, variantName } from './address.ts';
import { Attempts } from './attempts.ts';
import { type DrillRun, IncidentEngine } from './client.ts';
import { groupAtAlert, remainingGroups } from './complaint.ts';
import type { ConsoleContext, Redrive } from './console/context.ts';
import { complaints } from './console/redrive-offer.ts';

const INITIAL_QUERY: Query = {
  split: { provider: true, database: true, segment: false, repeat: false },
  groups: [],
  position: 0,
};

/** The links that a debrief offers into its own run. */
const replaysOf = (debrief: Debrief | null | undefined): (string | null | undefined)[] =>
  debrief ? [debrief.second_chance?.link, ...debrief.findings.flatMap(({ cases }) => cases.map(({ replay }) => replay))] : [];

export class Session {
  run: DrillRun | undefined;
  view: DrillView | undefined;
  /** The screen with only the open group selected. */
  evidence: Screen | undefined;
  query = INITIAL_QUERY;
  checked: GroupKey[] = [];
  /** The latest since the run was opened, reduced to the size of a canary. */
  lastRedrive: Redrive | undefined;
  /** Why this is not the run that the learner expected. It lasts until their next action. */
  notice: 'unreadableRun' | 'continuedElsewhere' | undefined;
  #attempts = new Attempts(undefined);
  #learner: string | undefined;
  /** None of the run's steps came from somebody else's link. */
  #isOwn = false;
  /** By the operation ID of a complaint. */
  readonly #groupsAtAlert = new Map<string, Group | undefined>();
  /** The drills that can be opened; the first is the default. */
  #drills: readonly DrillId[] = [];
  readonly #lab: Element;
  readonly #core: CoreClient<IncidentEngine>;

  constructor(lab: Element, onCrash: (error: unknown) => void) {
    this.#lab = lab;
    this.#core = new CoreClient(onCrash);
  }

  async load(learner: string | undefined, drills: readonly DrillId[]): Promise<IncidentEngine> {
    this.#drills = drills;
    this.#learner = learner;
    this.#attempts = new Attempts(learner);
    this.#core.engine = await IncidentEngine.load();
    return this.#core.engine;
  }

  /** Returns the error of an address that cannot be opened, and then keeps the current run. */
  open(address: string): Refused | undefined {
    const link = resolveAddress(address, this.#drills, this.#attempts);
    const refusal = this.#openLink(link);
    if (!refusal || link === address) return refusal;
    // The link came from storage.
    this.#attempts.markUnreadable(link);
    const addressRefusal = this.open(address);
    if (!addressRefusal) this.notice = 'unreadableRun';
    return addressRefusal;
  }

  /** Opens the stored attempt if another tab has moved it on, and returns whether it did. Call it before every action. */
  catchUp(): boolean {
    const newer = this.view && this.#attempts.loadNewer(this.view.screen);
    if (!newer) return false;
    if (this.open(newer)) this.open(this.newVariant());
    this.notice = 'continuedElsewhere';
    return true;
  }

  #openLink(link: string): Refused | undefined {
    const run = this.#core.ask((engine) => {
      const opened = engine.openDrill(link, this.#attempts.isPractice(link));
      if (this.#drills.includes(opened.screen().screen.drill)) return opened;
      opened.free();
      throw brokenLink();
    });
    if (!run || isRefused(run)) return run;
    const isReplay = replaysOf(this.view?.screen.debrief).includes(link);
    this.run?.free();
    this.run = run;
    this.lastRedrive = undefined;
    this.notice = undefined;
    this.#groupsAtAlert.clear();
    this.look(INITIAL_QUERY, []);
    if (!this.view) return undefined;
    const isShuffled = this.#attempts.hasEndedAnother(this.view.screen);
    this.#show(INITIAL_QUERY, [], () => run.readAnswers(isShuffled, INITIAL_QUERY));
    this.#isOwn = (isReplay && this.#isOwn) || isOwnRun(this.view.screen, this.#learner);
    this.#attempts.recordOpened(this.view.screen);
    this.#saveReplay(this.view.screen);
    return undefined;
  }

  /** The name of an unplayed variant of the open drill with other complications, or of the first drill if none is open. */
  newVariant(): string {
    const drill = this.view?.screen.drill ?? this.#drills[0];
    return drill ? this.#attempts.newVariant(drill, (seed) => this.run?.contrastingVariant(seed) ?? seed) : '';
  }

  /** Changes the grouping, the selection or the open message. No time passes. */
  look(change: Partial<Query>, checked: GroupKey[] = this.checked): void {
    const query = { ...this.query, ...change };
    this.#show(query, checked, (run) => run.screen(query));
  }

  /** Does an action, and returns the timeline entries that it added. */
  act(action: Action): Entry[] {
    const known = this.view?.screen.timeline.length;
    const canary = this.view?.screen.selection?.canary;
    // A group on hold stays in the DLQ, so ask the core for the next one without a decision.
    const query = action.type === 'hold' ? { ...this.query, groups: [] } : this.query;
    this.#show(query, 'groups' in action ? [] : this.checked, (run) => run.act(action, query));
    if (!this.view || this.view.refusal) return [];
    if (action.type === 'redrive') this.lastRedrive = { ...action, count: canary ?? action.count };
    this.#save(this.view.screen);
    return this.view.screen.timeline.slice(known);
  }

  answer(answer: QuizAnswer): void {
    const { query } = this;
    this.#show(query, [], (run) => run.answer(answer, query));
    if (this.view) this.#save(this.view.screen);
  }

  latestComplaint(screen: Screen): ReturnType<ConsoleContext['latestComplaint']> {
    const complaint = complaints(screen).at(-1)?.topic;
    if (complaint?.type !== 'complaint') return undefined;
    const { harm, operation_id } = complaint;
    if (!this.#groupsAtAlert.has(operation_id)) {
      this.#core.ask((engine) => {
        const atAlert = engine.openDrill(variantName(screen));
        this.#groupsAtAlert.set(operation_id, groupAtAlert(complaint, atAlert));
        atAlert.free();
      });
    }
    return { harm, groups: remainingGroups(screen, complaint, this.#groupsAtAlert.get(operation_id)).map(({ key }) => key) };
  }

  #save(screen: Screen): void {
    this.notice = undefined;
    this.#attempts.save(this.#lab, screen);
    this.#saveReplay(screen);
  }

  #saveReplay(screen: Screen): void {
    if (screen.is_practice && this.#isOwn) saveReplay(this.#lab, screen, this.#learner);
  }

  #show(query: Query, checked: GroupKey[], call: (run: DrillRun) => DrillView): void {
    const view = this.#ask(call);
    if (!view) return;
    const { groups = [], position = 0 } = view.screen.selection ?? {};
    this.evidence = view.screen;
    this.query = { ...query, groups, position };
    this.checked = view.screen.groups.map(({ key }) => key).filter((key) => checked.includes(key));
    // A screen has one selection, so checking other groups than the open one takes a second read.
    const hasOthers = this.checked.some((key) => !groups.includes(key));
    const selected = hasOthers ? this.#ask((run) => run.screen({ split: query.split, groups: this.checked })) : undefined;
    this.view = { ...view, screen: (selected ?? view).screen };
  }

  #ask(call: (run: DrillRun) => DrillView): DrillView | undefined {
    const { run } = this;
    const view = run && this.#core.ask(() => call(run));
    return !view || isRefused(view) ? undefined : view;
  }
}
