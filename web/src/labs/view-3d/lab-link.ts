// Carries the main lab's link options through the 3D view, whose core writes links without them.
import { fieldOf, fieldsFrom, withFields } from '../../core/links.ts';
import type { WallsScreen } from '../../core/types/walls.ts';
import { optionsIn, scenarioOf, withOptions, withSteps } from '../lifecycle/index.ts';

const COURSE_POLICY = 'p3-1-12';

/**
 * The beginning of an author's scenario; undefined for the course's. `keepsGates` is false on the site, where a gate
 * that the link turns off is usually the learner's own experiment, which Reset must undo.
 */
export function scenarioStart(link: string, keepsGates: boolean): string | undefined {
  const [rules = '', ...message] = scenarioOf(link);
  const kept = rules.split('~').filter((part) => part !== COURSE_POLICY && (keepsGates || part.startsWith('p')));
  return [kept.join('~'), ...message].some(Boolean) ? withFields(withSteps(link), { rules: kept.join('~') }) : undefined;
}

export class LabLink {
  #opened = '';
  /** The same state as `#opened`, as this view's core writes it. */
  #plain: string | null = null;

  open(link: string, screen: WallsScreen): void {
    this.#opened = link;
    this.#plain = screen.link;
  }

  /** Whether an author has named the side effect, which is then no charge. */
  get isNamed(): boolean {
    return Boolean(scenarioOf(this.#opened)[2]);
  }

  /** A link with the scenario and display options of the one that was opened. */
  inScenario(link: string): string {
    const options = optionsIn(this.#opened);
    return options ? withOptions(link, options) : link;
  }

  /** The link to a new screen. */
  follow({ link }: WallsScreen): string | null {
    if (link === null) return null;
    if (link === this.#plain) return this.#opened;
    if (!optionsIn(this.#opened)) return link;
    // Without the scenario's option, the core spells out the scenario's message, which takes version 2; the opened link has the short form.
    const [start = '', name = ''] = fieldsFrom(this.#opened, 'start');
    const version = !start && fieldOf(link, 'version') === '2' ? { version: '1' } : {};
    return this.inScenario(withFields(link, { ...version, start, name })).replace(/\.+$/, '');
  }
}
