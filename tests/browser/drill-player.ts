// Plays the reference's decisions on the drill's page, and counts every press. The page's clock must be paused.
import type { Locator, Page } from '@playwright/test';
import { referenceLink } from './drill-reference.ts';
import { expect } from './lab.ts';

const SOURCES: Record<string, string> = { d: 'deploys', b: 'database', p: 'provider' };
const ARCHIVE_REASONS = ['already_done', 'superseded', 'copy', 'expired'];
/** Longer than any minute of autoplay. */
const MINUTE_MS = 10_000;

/** A step of a link: see `crates/incident/src/link.rs`. */
function parse(step: string): { letter: string; keys: string[]; number: number; rate: string } {
  const [keys = '', number, rate = ''] = step.slice(1).split('-');
  return { letter: step.charAt(0), keys: keys.split('_'), number: Number(number), rate };
}

/** A group key starts with its state, type and error. */
export const causeOf = (key: string): string => key.slice(0, 3);

export class DrillPlayer {
  presses = 0;
  /** The message types and errors whose log was shown. Rows that differ only in other columns have the same log. */
  protected readonly read = new Set<string>();
  #hasLeftReference = false;
  protected readonly page: Page;
  readonly #operate: (control: Locator) => Promise<void>;

  constructor(page: Page, operate = (control: Locator) => control.click()) {
    this.page = page;
    this.#operate = operate;
  }

  /** Afterwards the page's link has exactly the reference's steps, unless the variant has a second bug. */
  async play(variant: string, isReplay = false): Promise<void> {
    const link = await referenceLink(variant);
    const steps = (link.split('.')[2] ?? '').split('~').map(parse);
    for (const step of steps) await this.#step(step);
    // The reference ends with one archive, which a link has as a step per reason.
    const archives = steps.filter(({ letter }) => letter === 'z');
    if (archives.length > 0) {
      await this.readOtherLogs(archives.flatMap(({ keys }) => keys));
      const reasons = archives.map(({ number }) => `dialog [value=${ARCHIVE_REASONS[number]}]`);
      await this.selectAll();
      await this.press('[data-action=archive]', ...reasons, '[data-action=confirm]');
    }
    await this.page.clock.resume();
    if (!this.#hasLeftReference) await expect.poll(() => this.page.url()).toContain(isReplay ? link : link.replace('..p.', '...'));
  }

  async #step({ letter, keys, number, rate }: ReturnType<typeof parse>): Promise<void> {
    if (SOURCES[letter]) return this.openTab(SOURCES[letter]);
    switch (letter) {
      case 'l':
        return this.press('[data-action=read-logs]');
      case 'u':
        return this.press(`[data-action=roll_back] >> nth=${number}`);
      case 'f':
        return this.press('[data-action=deploy_fix]');
      case 'g':
        await expect(this.page.locator('[data-forward]')).toHaveAttribute('data-action', 'show-failure');
        await this.showFailure();
        await expect(this.page.locator('#tab-message')).toHaveAttribute('aria-selected', 'true');
        return this.press(`[data-action=fix_segment] >> nth=${number}`);
      case 'k':
        return this.decide(keys, 'look-up');
      case 'e':
        return this.decide(keys, 'redrive', 'dialog [value=none]');
      case 'i':
        return this.decide(keys, 'redrive', 'dialog [value=safe_to_repeat]');
      case 'o':
        return this.press('dialog [value=resume]');
      case 'r':
        return this.#send(rate);
      case 's':
        return this.press('[data-action=stop]');
      case 'h':
        return this.decide(keys, 'hold', 'dialog [value=missing_evidence]', '[data-action=confirm]');
      case 't':
        for (let minute = 0; minute < Number(keys[0] || 1); minute++) await this.page.clock.fastForward(MINUTE_MS);
    }
  }

  /** The page's slower rate would pass too, so choosing the reference's is not counted. */
  async #send(rate: string): Promise<void> {
    if (await this.page.getByRole('dialog').isVisible()) await this.page.getByRole('radio', { name: rate, exact: true }).check();
    else if (await this.page.locator('[data-action=canary]').isVisible()) return this.#sendAfterFix();
    else await this.press('[data-forward]');
    await this.press('[data-action=confirm]');
  }

  /** The reference sends the rest at once, but the page leads through a new canary. */
  async #sendAfterFix(): Promise<void> {
    this.#hasLeftReference = true;
    for (const actions of [['canary'], ['send-rest', 'confirm']]) {
      await this.press(...actions.map((action) => `[data-action=${action}]`));
      while (await this.page.locator('.playback').isVisible()) await this.page.clock.fastForward(MINUTE_MS);
    }
  }

  protected openTab(name: string): Promise<void> {
    return this.press(`#tab-${name}`);
  }

  protected selectAll(): Promise<void> {
    return this.press('.select-all input');
  }

  /** Beside the table, the failed message is open already. */
  protected async showFailure(): Promise<void> {}

  protected async readLog(key: string): Promise<void> {
    if (this.read.has(causeOf(key))) return;
    if ((await this.page.locator('#tab-logs').getAttribute('aria-selected')) !== 'true') await this.press('#tab-logs');
    await expect(this.page.locator('.group.open, .open-group')).toHaveAttribute('data-key', key);
    await expect(this.page.getByRole('tabpanel').locator('.log')).toBeInViewport();
    this.read.add(causeOf(key));
  }

  protected showEvidence(key: string): Promise<void> {
    return this.press(`[data-key="${key}"] button`);
  }

  protected async readOtherLogs(keys: string[]): Promise<void> {
    for (const key of keys) {
      if (this.read.has(causeOf(key))) continue;
      await this.showEvidence(key);
      await this.readLog(key);
    }
  }

  protected async decide(keys: string[], action: string, ...answers: string[]): Promise<void> {
    for (const key of keys) {
      await this.press(`[data-key="${key}"] input`);
      await this.readLog(key);
    }
    await this.press(`[data-action=${action}]`, ...answers);
  }

  protected async press(...selectors: string[]): Promise<void> {
    for (const selector of selectors) {
      this.presses += 1;
      await this.#operate(this.page.locator(selector));
    }
  }
}
