// Plays the reference's decisions in the drill's console, and counts every press. The page's clock must be paused.
import type { Locator, Page } from '@playwright/test';
import { openRun, QUERY, referenceLink } from './drill-reference.ts';
import { expect } from './lab.ts';
import { ensureConsole } from './quiz-player.ts';

const SOURCES: Record<string, string> = { b: 'read_database', p: 'request_report' };
const ARCHIVE_REASONS = ['already_done', 'superseded', 'copy', 'expired'];
/** Longer than any minute of autoplay. */
const MINUTE_MS = 10_000;

/** A step of a link: see `crates/labs/incident/src/play/link.rs`. */
function parse(step: string): { letter: string; keys: string[]; number: number; rate: string } {
  const [keys = '', number, rate = ''] = step.slice(1).split('-');
  return { letter: step.charAt(0), keys: keys.split('_'), number: Number(number), rate };
}

/** A group key starts with its state, type and error. */
const causeOf = (key: string): string => key.slice(0, 3);

const action = (name: string): string => `[data-action=${name}]`;

/** Leaves the brief, which has no links, without taking a step. */
export async function leaveBrief(page: Pick<Page, 'locator'>): Promise<void> {
  await ensureConsole(page);
  await page
    .locator(`${action('start')}, .group .lane`)
    .first()
    .click();
}

/** Ticks every undecided group. */
export async function selectEveryGroup(page: Page): Promise<void> {
  for (const name of ['more-options', 'select-several']) await page.locator(action(name)).click();
  await page.locator('.select-all input').check();
}

export class DrillPlayer {
  presses = 0;
  /** The message types and errors whose log was shown. Rows that differ only in other columns have the same log. */
  readonly #read = new Set<string>();
  #hasLeftReference = false;
  /** The link to the reference's steps before the current one. */
  #played = '';
  readonly #page: Page;
  readonly #operate: (control: Locator) => Promise<void>;

  constructor(page: Page, operate = (control: Locator) => control.click()) {
    this.#page = page;
    this.#operate = operate;
  }

  /** Afterwards the page's link has exactly the reference's steps, unless the variant has a second bug. */
  async play(variant: string, isReplay = false): Promise<void> {
    const link = await referenceLink(variant);
    const texts = (link.split('.')[2] ?? '').split('~');
    const steps = texts.map(parse);
    await ensureConsole(this.#page);
    if (await this.#isShown(action('start'))) await this.#press(action('start'));
    for (const [index, step] of steps.entries()) {
      if (step.letter !== 'z') this.#played = link.replace(texts.join('~'), texts.slice(0, index).join('~'));
      await this.#step(step);
    }
    // The reference ends with one archive, which a link has as a step per reason.
    const archives = steps.filter(({ letter }) => letter === 'z');
    if (archives.length > 0) {
      await this.#readLogs(archives.flatMap(({ keys }) => keys));
      const reasons = archives.map(({ number }) => `dialog [value=${ARCHIVE_REASONS[number]}]`);
      await this.#selectAll();
      await this.#press('[data-action=archive]', ...reasons, '[data-action=confirm]');
    }
    await this.#page.clock.resume();
    if (!this.#hasLeftReference) await expect.poll(() => this.#page.url()).toContain(isReplay ? link : link.replace('..p.', '...'));
  }

  async #step({ letter, keys, number, rate }: ReturnType<typeof parse>): Promise<void> {
    if (SOURCES[letter]) return this.#obtain(SOURCES[letter]);
    switch (letter) {
      case 'l':
        return this.#press('[data-action=read-logs]');
      case 'd':
        return this.#press('[data-action=read-deploys]');
      case 'u':
        return this.#press(`[data-action=roll_back] >> nth=${number}`);
      case 'f':
        return this.#press('[data-action=deploy_fix]');
      case 'g':
        // Beside the lanes, the failed message is open already.
        if (!(await this.#isShown(action('fix_segment')))) await this.#press('[data-forward][data-action=show-failure]');
        return this.#press(`[data-action=fix_segment] >> nth=${number}`);
      case 'k':
        return this.#decide(keys, 'look-up');
      case 'e':
        return this.#decide(keys, 'redrive', 'dialog [value=none]');
      case 'i':
        return this.#decide(keys, 'redrive', 'dialog [value=safe_to_repeat]');
      case 'o':
        return this.#press('dialog [value=resume]');
      case 'r':
        return this.#send(rate);
      case 's':
        return this.#press('[data-action=stop]');
      case 'h':
        return this.#decide(keys, 'hold', 'dialog [value=missing_evidence]', '[data-action=confirm]');
      case 't':
        for (let minute = 0; minute < Number(keys[0] || 1); minute++) await this.#page.clock.fastForward(MINUTE_MS);
    }
  }

  /** The page's slower rate would pass too, so choosing the reference's is not counted. */
  async #send(rate: string): Promise<void> {
    if (await this.#page.getByRole('dialog').isVisible()) await this.#page.getByRole('radio', { name: rate, exact: true }).check();
    else if (await this.#page.locator('[data-action=canary]').isVisible()) return this.#sendAfterFix();
    else await this.#press('[data-forward]');
    await this.#press('[data-action=confirm]');
  }

  /** The reference sends the rest at once, but the page leads through a new canary. */
  async #sendAfterFix(): Promise<void> {
    this.#hasLeftReference = true;
    for (const actions of [['canary'], ['send-rest', 'confirm']]) {
      await this.#press(...actions.map((action) => `[data-action=${action}]`));
      while (await this.#page.locator('.playback').isVisible()) await this.#page.clock.fastForward(MINUTE_MS);
    }
  }

  #isShown(selector: string): Promise<boolean> {
    return this.#page.locator(selector).first().isVisible();
  }

  async #openGroup(): Promise<string> {
    return (await this.#page.locator('.group.open, .open-group').getAttribute('data-key')) ?? '';
  }

  /** A wide screen shows both. */
  async #goTo(pane: 'groups' | 'evidence'): Promise<void> {
    if (!(await this.#isShown(`.${pane}`))) await this.#press(action('switch-pane'));
  }

  async #obtain(name: string): Promise<void> {
    await this.#goTo('evidence');
    await this.#press(action(name));
  }

  /** The card's button that steps to a group, if there is one. A phone does not show the groups' order beside the card. */
  async #stepTo(key: string): Promise<string | undefined> {
    if (this.#hasLeftReference || !(await this.#isShown(action('next-group')))) return undefined;
    const keys = (await openRun(this.#played)).screen(QUERY).screen.groups.map((group) => group.key);
    const open = keys.indexOf(await this.#openGroup());
    if (keys[(open + 1) % keys.length] === key) return action('next-group');
    return keys.at(open - 1) === key ? action('previous-group') : undefined;
  }

  async #showEvidence(key: string): Promise<void> {
    if ((await this.#openGroup()) === key && (await this.#isShown('.evidence'))) return;
    const step = await this.#stepTo(key);
    if (step) return this.#press(step);
    await this.#goTo('groups');
    await this.#press(`[data-key="${key}"] .lane`);
  }

  async #readLogs(keys: string[]): Promise<void> {
    for (const key of keys) {
      if (this.#read.has(causeOf(key))) continue;
      await this.#showEvidence(key);
      await expect(this.#page.locator('.group.open, .open-group')).toHaveAttribute('data-key', key);
      await expect(this.#page.locator('.excerpt')).toBeInViewport();
      this.#read.add(causeOf(key));
    }
  }

  async #selectAll(): Promise<void> {
    await this.#goTo('groups');
    const undecided = await this.#page
      .locator('.group:not(:has(.decision))')
      .evaluateAll((groups) => groups.map((group) => group.getAttribute('data-key') ?? ''));
    if (undecided.length > 1 && (await this.#isShown('.select-all'))) await this.#press('.select-all input');
    else await this.#select(undecided);
  }

  async #select(keys: string[]): Promise<void> {
    const open = await this.#openGroup();
    // The open group needs no press, and a log that is still unread opens its group anyway.
    const cost = (key: string) => (key === open ? 0 : this.#read.has(causeOf(key)) ? 2 : 1);
    for (const key of keys.toSorted((a, b) => cost(a) - cost(b))) {
      await this.#readLogs([key]);
      const isOpen = (await this.#openGroup()) === key;
      if (keys.length > 1 && (await this.#isShown('.check [aria-label]'))) {
        if (!isOpen) await this.#goTo('groups');
        await this.#press(`[data-key="${key}"] input`);
        continue;
      }
      if (!isOpen) await this.#showEvidence(key);
      if (keys.length === 1) continue;
      // Opening More is not counted.
      await this.#operate(this.#page.locator(action('more-options')));
      await this.#press(action('select-several'));
    }
  }

  async #decide(keys: string[], name: string, ...answers: string[]): Promise<void> {
    await this.#select(keys);
    if (!(await this.#isShown(action(name)))) await this.#goTo('groups');
    await this.#press(action(name), ...answers);
  }

  async #press(...selectors: string[]): Promise<void> {
    for (const selector of selectors) {
      this.presses += 1;
      await this.#operate(this.#page.locator(selector));
    }
  }
}
