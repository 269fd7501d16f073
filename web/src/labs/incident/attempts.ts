// What this browser remembers of the drills: the current run of each, and the first attempt at each variant.
//
// The stored text is a query string. `last` is a drill, `run.DRILL` a link, and `first.VARIANT` is `open:LINK` or `ended:LINK`.
// An attempt has ended after its debrief. The last 100 variants are kept, and drills of both versions share this format.
import { fieldOf } from '../../core/links.ts';
import { storageKeys } from '../../core/storage.ts';
import type { DrillId, Screen } from '../../core/types/incident.ts';
import { type Changes, keepTexts, keptTexts } from '../../ui/kept-texts.ts';
import { saveFields, type WorkOwner } from '../../ui/saving/save-work.ts';

const FIRST = 'first.';
/** Beyond this, the variant that was played longest ago is forgotten. */
const MAX_REMEMBERED = 100;
const MAX_VARIANT = 9999;

interface FirstAttempt {
  /** How far it went. Empty if it cannot be resumed: it began as practice, or outgrew a link. */
  link: string;
  /** Whether a debrief of the variant was shown. */
  hasEnded: boolean;
}

/** Splits a name, or a link `VERSION.incident.STEPS.POSITION.OPTIONS.VARIANT`. The core validates it later. */
function parse(link: string): { variant: string; steps: string; isReplay: boolean } {
  if (!link.includes('.')) return { variant: link, steps: '', isReplay: false };
  const isReplay = Boolean(fieldOf(link, 'position') || fieldOf(link, 'options'));
  return { variant: fieldOf(link, 'rules') ?? '', steps: fieldOf(link, 'steps') ?? '', isReplay };
}

function afterScreen(first: FirstAttempt | undefined, screen: Screen): FirstAttempt {
  const hasEnded = Boolean(screen.debrief);
  if (first?.hasEnded) return first;
  if (!screen.is_practice) return { link: screen.link ?? '', hasEnded };
  // A practice debrief reveals the truth, so an unfinished first attempt no longer counts.
  return first && !hasEnded ? first : { link: '', hasEnded };
}

export class Attempts {
  readonly #key: string;
  /** Stored links that the core has refused. They stay stored, since a newer release may have written them. */
  readonly #unreadable = new Set<string>();

  constructor(learner: string | undefined) {
    this.#key = storageKeys.drills(learner);
  }

  /** The link to the current run of whichever of these drills was played last. */
  loadRun(drills: readonly DrillId[]): string | null {
    const stored = keptTexts(this.#key);
    const oldestFirst = [...stored.keys(), `run.${stored.get('last')}`];
    const field = oldestFirst.findLast((name) => drills.some((drill) => name === `run.${drill}`));
    return this.#ifReadable(field && stored.get(field));
  }

  /** The link that resumes the unfinished first attempt at a variant, such as `payments-7`. */
  loadFirst(variant: string): string | null {
    const first = this.#first(variant);
    return first?.hasEnded ? null : this.#ifReadable(first?.link);
  }

  /** This link is not loaded again. */
  markUnreadable(link: string): void {
    this.#unreadable.add(link);
  }

  /** Where this first attempt is now, if another tab has taken it further or has ended it. */
  loadNewer({ drill, variant, link, is_practice }: Screen): string | undefined {
    const name = `${drill}-${variant}`;
    const first = this.#first(name);
    if (is_practice || !first) return undefined;
    const hasSameSteps = first.link && link ? parse(first.link).steps === parse(link).steps : first.link === (link ?? '');
    if (hasSameSteps && !first.hasEnded) return undefined;
    // An attempt that cannot be resumed has no link, and this run can continue only as practice.
    return first.link || link || name;
  }

  /** The link to the drill's latest attempt that can still earn a completion code. */
  loadUnfinished(drill: DrillId): string | null {
    const links = this.#variantsOf(drill).map((name) => this.loadFirst(name));
    return links.findLast(Boolean) ?? null;
  }

  /** Whether an attempt at another variant of this run's drill has ended. */
  hasEndedAnother({ drill, variant }: Screen): boolean {
    return this.#variantsOf(drill).some((name) => name !== `${drill}-${variant}` && this.#first(name)?.hasEnded);
  }

  /** Call it after opening a run. The learner has nothing to lose yet. */
  recordOpened(screen: Screen): void {
    keepTexts(this.#key, this.#changesFor(screen));
  }

  /** Call it after each action. */
  save(owner: WorkOwner, screen: Screen): void {
    saveFields(owner, this.#key, this.#changesFor(screen));
  }

  #changesFor(screen: Screen): Changes {
    const variant = `${screen.drill}-${screen.variant}`;
    const { link, hasEnded } = afterScreen(this.#first(variant), screen);
    const changes: Changes = { last: [screen.drill], [FIRST + variant]: [`${hasEnded ? 'ended' : 'open'}:${link}`] };
    if (screen.link) changes[`run.${screen.drill}`] = [screen.link];
    // A changed field moves to the end, so the oldest come first.
    const others = [...keptTexts(this.#key).keys()].filter((name) => name.startsWith(FIRST) && !(name in changes));
    for (const name of others.slice(0, 1 - MAX_REMEMBERED)) changes[name] = [];
    return changes;
  }

  /** Whether opening this link or name would be a second attempt, an undo, or somebody else's steps. */
  isPractice(link: string): boolean {
    const { variant, steps, isReplay } = parse(link);
    if (isReplay) return true;
    const first = this.#first(variant);
    if (!first) return steps !== '';
    return first.link === '' || parse(first.link).steps !== steps;
  }

  /** The name of a random variant that was not played here. `pick` can move a number on to a more suitable one. */
  newVariant(drill: DrillId, pick = (number: number) => number): string {
    let number = pick(1 + Math.floor(Math.random() * MAX_VARIANT));
    while (this.#first(`${drill}-${number}`)) number = pick(number + 1);
    return `${drill}-${number}`;
  }

  /** The names of those that were played here, oldest first. */
  #variantsOf(drill: DrillId): string[] {
    const fields = [...keptTexts(this.#key).keys()].filter((name) => name.replace(/-\d+$/, '') === FIRST + drill);
    return fields.map((name) => name.slice(FIRST.length));
  }

  #ifReadable(link: string | null | undefined): string | null {
    return link && !this.#unreadable.has(link) ? link : null;
  }

  #first(variant: string): FirstAttempt | undefined {
    const [, status, link = ''] = /^(open|ended):(.*)$/.exec(keptTexts(this.#key).get(FIRST + variant) ?? '') ?? [];
    return status ? { link, hasEnded: status === 'ended' } : undefined;
  }
}
