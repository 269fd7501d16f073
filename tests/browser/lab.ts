// The lab as a person uses it, by role and name; every test also fails on a console message or a late request.
import { test as base, expect, type Frame, type Locator, type Page } from '@playwright/test';
import type { Gate, Move, SideEffect, Verdict } from '../../web/src/core/view.ts';
import type { LabName } from '../../web/src/site/registry.ts';
import { pageFile } from '../../web/src/core/manifest.ts';
import { type Language, texts } from '../../web/src/ui/text/language.ts';
import { keyOf } from '../../web/src/labs/lifecycle/parts/controls/keys.ts';
import situations from '../../web/src/labs/lifecycle/situations.json' with { type: 'json' };
import { thaiDrawnAlike } from './thai-font.ts';
import { guideWords, labWords, toolsTexts } from './words.ts';

export { expect };

/** Runs in a page: what it has yet to finish, after waiting up to a second. Lit renders in microtasks, so no update is pending at a check. */
async function unfinished(): Promise<string[]> {
  const check = (): string[] => {
    const work: Set<{ size: number }> | undefined = Reflect.get(globalThis, Symbol.for('dlq-lab.pendingWork'));
    if (!work || document.readyState !== 'complete') return ['the page has not started'];
    if ([...work].some(({ size }) => size > 0)) return ['a load or a call to a worker is pending'];
    const found: string[] = [];
    const trees: ParentNode[] = [document];
    for (const tree of trees) {
      for (const element of tree.querySelectorAll('*')) {
        if (element.shadowRoot) trees.push(element.shadowRoot);
        if (element.matches('dlq-lab:not(:defined)') || Reflect.get(element, 'hasLoaded') === false) found.push(`${element.localName} is loading`);
        if (element.ariaBusy === 'true') found.push(`${element.localName}.${element.className} is busy`);
      }
    }
    return found;
  };
  let found = check();
  for (let round = 0; found.length > 0 && round < 40; round++) {
    // Unlike a timer, this also runs while a test has paused the page's clock.
    await Reflect.get(globalThis, 'scheduler').postTask(() => {}, { delay: 25 });
    found = check();
  }
  return found;
}

/** Waits until the page reports that every lab has loaded and every worker has replied. From then on it makes no request. */
export async function whole(page: Page | Frame): Promise<void> {
  // A page that is reloading has no context to evaluate in.
  const read = () => page.evaluate(unfinished).catch((error: Error) => [error.message]);
  // Tests call this thousands of times, and each round of a poll costs several calls to the browser and the reporters.
  if ((await read()).length === 0) return;
  // The pending work can be Python's start, which takes over 20 seconds on a busy machine.
  await expect.poll(read, { intervals: [20], timeout: 120_000 }).toEqual([]);
}

/** Leads an open page to another link or level, as a press on a link does; nothing is loaded anew. */
export async function turnTo(page: Page, link: string): Promise<void> {
  await page.evaluate(async (link) => {
    const turned = new Promise((turned) => addEventListener('hashchange', turned, { once: true }));
    // The address follows the lab a little later: it can still be this one, and would lead nowhere.
    if (location.hash === `#${link}`) dispatchEvent(new HashChangeEvent('hashchange', { newURL: location.href }));
    else location.hash = link;
    await turned;
  }, link);
  await whole(page);
}

/** Puts a text in place of a field's own at once, as a paste does: Playwright's `fill` types a long one for many seconds. */
export const replace = (field: Locator, text: string) =>
  field.evaluate((area: HTMLTextAreaElement, text) => {
    area.value = text;
    area.dispatchEvent(new InputEvent('input', { bubbles: true, composed: true, inputType: 'insertFromPaste' }));
  }, text);

/** Switches an open page to a language: by the site's button, or by the embedded element's list. */
export async function speak(page: Page, language: Language): Promise<void> {
  const names = Object.values(texts).map(({ chrome }) => chrome.languages);
  const [list, button] = [page.getByRole('combobox', { name: new RegExp(names.join('|')) }), page.locator(`.site-header button[lang=${language}]`)];
  if (await list.isVisible()) await list.selectOption(language);
  else if ((await page.locator('html').getAttribute('lang')) !== language) await button.click();
  await expect(page.locator('html')).toHaveAttribute('lang', language);
}

/** The main lab in a host page has Reset and Share in its menu; another lab has no such menu. */
export async function openLabMenu(place: Pick<Locator, 'locator'>): Promise<void> {
  for (const more of await place.locator('.lab-bar:not(:has(:popover-open)) [data-action=more]').all()) await more.press('Enter');
}

/** Opens every closed Experiment disclosure. An unsolved stop offers none, so there it fails. */
export async function openExperiment(page: Page | Frame): Promise<void> {
  await openOfferedExperiment(page);
  expect(await page.locator('details.experiment[data-linked]:not([open])').count(), 'an Experiment that waits for the answer').toBe(0);
}

export async function openOfferedExperiment(page: Page | Frame): Promise<void> {
  const closed = page.locator('details.experiment:not([open], [data-linked]) > summary, [data-action=experiment][aria-expanded=false]');
  // A fold inside another is rendered once that has opened.
  for (; (await closed.count()) > 0; await whole(page)) await closed.first().click();
  await whole(page);
}

/** Those that ask a learner for something that none before them does. */
export function firsts<One>(all: One[], asks: (one: One) => unknown[]): One[] {
  const seen = new Set<unknown>();
  return all.filter((one) => {
    const before = seen.size;
    for (const what of asks(one)) seen.add(what);
    return seen.size > before;
  });
}

/** Runs in a page before it starts: the story was seen here. */
export function knowsStory(): void {
  try {
    localStorage.setItem('dlq-lab-story', 'seen');
  } catch {
    // A frame that keeps nothing has no story.
  }
}

/** Runs in a page before it starts: it does not keep the site for later. */
export const keepsNothing = (): boolean => Reflect.deleteProperty(Navigator.prototype, 'serviceWorker');

/** A link to a message that is quarantined, the cause fixed for schema 2, and approved. */
export const readyLink = '1.lifecycle.c~s1-2~a~f';

/** Presses in a matrix one cell of each end that its cells name, and sees what that plays. */
export async function pressOneOfEach<Code extends string>(cells: Locator, ends: Record<Code, string>, sees: (code: Code) => Promise<void>): Promise<void> {
  const names = await cells.evaluateAll((all) => all.map((cell) => cell.getAttribute('aria-label') ?? ''));
  const found = (Object.entries(ends) as [Code, string][]).filter(([, end]) => names.some((name) => name.includes(`: ${end},`)));
  expect(found.length).toBeGreaterThan(2);
  for (const [code, end] of found) {
    await cells.nth(names.findIndex((name) => name.includes(`: ${end},`))).click();
    await sees(code);
  }
}

/** For `test.use`: pictures play, as they do for most people. */
export const moving = { contextOptions: { reducedMotion: 'no-preference' } } as const;

export class Lab {
  readonly page: Page;
  readonly language: Language;

  constructor(page: Page, language: Language) {
    this.page = page;
    this.language = language;
  }

  get text() {
    return toolsTexts[this.language];
  }

  get words() {
    return labWords[this.language];
  }

  get guide() {
    return guideWords[this.language];
  }

  get forward(): Locator {
    return this.page.locator('[data-forward]');
  }

  /** Asks for an answer, while there is no forward button. */
  get due(): Locator {
    return this.page.locator('.dock .due');
  }

  get picker(): Locator {
    return this.page.getByRole('combobox', { name: this.text.picker.kinds.case, exact: true });
  }

  /** The number above the picture. */
  get outcome(): Locator {
    return this.page.locator('.outcome b');
  }

  get coins(): Locator {
    return this.page.locator('.money');
  }

  /** The name of the state that the picture marks. */
  get state(): Locator {
    return this.page.locator('.state.current .name');
  }

  get message(): Locator {
    return this.page.locator('.message-card');
  }

  get operation(): Locator {
    return this.message.locator('bdi');
  }

  get answer(): Locator {
    return this.page.getByRole('status', { name: this.text.answer.title });
  }

  get picture(): Locator {
    return this.page.locator('svg.diagram');
  }

  get task(): Locator {
    return this.page.getByRole('group', { name: this.words.guide.title, exact: true });
  }

  get note(): Locator {
    return this.page.getByRole('region', { name: this.text.note.title, exact: true });
  }

  button(name: string): Locator {
    return this.page.getByRole('button', { name, exact: true });
  }

  /** A button of the control bar, in any scenario. */
  move(name: Move | 'hold' | 'unchecked' | 'work' | 'note' | 'next' | 'rewind' | 'undo' | 'reset' | 'share' | 'play' | 'pause' | 'step'): Locator {
    return this.page.locator(`:is(.control-bar, .stop-bar, .lab-bar) [data-action=${name}]`);
  }

  /** A gate's control and sentence. */
  gate(gate: Gate): Locator {
    return this.page.locator(`li[data-gate=${gate}]`);
  }

  /** Continues the current run in Free play, which has every control. */
  async freePlay(): Promise<void> {
    await this.picker.selectOption('story-free');
  }

  checkbox(name: string): Locator {
    return this.page.getByRole('checkbox', { name, exact: true });
  }

  counter(name: 'cycle' | 'total' | 'redrives'): Locator {
    return this.page.locator('dl.counters > div').filter({ hasText: this.text.counters[name] }).getByRole('definition');
  }

  /** Opens a panel unless it is open. Share is a modal dialog, which {@link close} closes. */
  async panel(name: keyof Lab['text']['tabs']['names'] | 'share'): Promise<Locator> {
    const label = name === 'share' ? this.text.actions.share : this.text.tabs.names[name];
    const panel = this.page.getByRole(name === 'share' ? 'dialog' : 'region', { name: name === 'note' ? this.text.note.title : label, exact: true });
    await whole(this.page);
    if (await panel.isVisible()) return panel;
    await (name === 'share' ? this.#showRunMenu() : this.experiment());
    await this.button(label).click();
    return panel;
  }

  /** Opens Experiment, which has the history, Predict first and the panels. It stays open from then on. */
  async experiment(): Promise<void> {
    const experiment = this.page.locator('dlq-lab-lifecycle details.experiment');
    // The first screen has none until something is pressed.
    if (await this.page.locator('.gates.idle').count()) await this.key('n');
    await expect(experiment).toBeVisible();
    await openExperiment(this.page);
  }

  /** On a phone and in a host page, Reset and Share are behind one button of the bar. */
  async #showRunMenu(): Promise<void> {
    const more = this.page.locator('.stop-bar [data-action=more][aria-expanded=false]');
    if (await more.isVisible()) await more.click();
    await openLabMenu(this.page);
  }

  /** Closes the open dialog. */
  async close(): Promise<void> {
    await this.page.getByRole('dialog').getByRole('button', { name: this.text.actions.close, exact: true }).click();
  }

  /** Sets a checkbox in the panel "Options and limits". */
  async option(name: string, isOn: boolean): Promise<void> {
    await (await this.panel('about')).getByRole('checkbox', { name }).setChecked(isOn);
  }

  /** Opens a prepared situation by its link. */
  async situation(name: keyof Lab['text']['situations']['names']): Promise<void> {
    await turnTo(this.page, situations.find((it) => it.name === name)?.link ?? '');
  }

  /** Opens the modal editor of body, candidate, operation ID and clock. */
  async editBodies(): Promise<void> {
    await this.button(this.words.inputs.edit).click();
  }

  /** Makes a change in the editor, and leaves the editor open only if it was open before. */
  async #edit(change: () => Promise<void>): Promise<void> {
    const wasOpen = await this.page.getByRole('dialog').isVisible();
    if (!wasOpen) await this.editBodies();
    await change();
    if (!wasOpen) await this.close();
  }

  async open(): Promise<void> {
    await this.page.goto('./');
    await expect(this.answer).toContainText('READY');
    await whole(this.page);
    if (this.language === 'th') expect(await this.page.evaluate(thaiDrawnAlike), 'Thai letters drawn as boxes').toEqual([]);
  }

  /** From here on the picture plays only as far as [[let]] lets it, however fast the machine is. */
  async holdTime(): Promise<void> {
    await this.page.clock.install();
    await this.page.clock.pauseAt(Date.now() + 3_600_000);
  }

  /** Lets so many milliseconds of a held time pass. */
  async let(milliseconds: number): Promise<void> {
    await this.page.clock.runFor(milliseconds);
  }

  /** Presses an action's button, or its shortcut where it has no enabled button. */
  async press(move: Move | 'hold'): Promise<void> {
    await whole(this.page);
    // Experiment is drawn a frame after the panel, so a button that moves to the panel is briefly in both.
    const button = this.move(move).and(this.page.locator('[aria-disabled=false]')).last();
    if (await button.isVisible()) await button.click();
    else await this.key(keyOf(move));
  }

  /** Presses a shortcut with the focus in the lab. */
  async key(key: string): Promise<void> {
    await this.#showRunMenu();
    await this.move('share').or(this.move('reset')).first().press(key);
  }

  async restart(): Promise<void> {
    await this.#showRunMenu();
    // The first screen has no Reset.
    await ((await this.move('reset').count()) ? this.move('reset').click() : this.key('n'));
    await this.expectState('READY');
  }

  /** Checks the result's code. Its sentence can name another state, as the next outcome. */
  async expectState(code: string): Promise<void> {
    await expect(this.answer.locator('code')).toHaveText(code);
  }

  async supports(schema: number, yes = true): Promise<void> {
    const gate = this.gate('remediation');
    await expect(gate).toBeVisible();
    const choice = gate.getByRole('radio', { name: this.words.inputs.reads[Number(yes)] ?? '' });
    if (schema === 2 && (await choice.isVisible())) await choice.check();
    else await this.checkbox(`v${schema}`).setChecked(yes);
  }

  async approve(yes = true): Promise<void> {
    await this.#choose('approval', this.words.inputs[yes ? 'approved' : 'notYet']);
  }

  async #choose(gate: Gate, name: string): Promise<void> {
    await this.gate(gate).getByRole('radio', { name, exact: true }).check();
  }

  async fix(yes = true): Promise<void> {
    await this.checkbox(this.words.inputs.fixed).setChecked(yes);
  }

  async effect(effect: SideEffect): Promise<void> {
    await this.#choose('known_effect', this.words.inputs.effects[effect]);
  }

  async effectUnknown(yes = true): Promise<void> {
    await this.effect(yes ? 'unknown' : 'none');
  }

  /** Selects Changed or Original. */
  async change(gate: 'identity' | 'body', yes = true): Promise<void> {
    await this.#choose(gate, this.words.inputs[yes ? 'changed' : 'original']);
  }

  /** A number moves the slider; a string is typed into the editor. */
  async clock(tick: number | string): Promise<void> {
    if (typeof tick === 'number') await this.gate('age').getByRole('slider').fill(String(tick));
    else await this.#enter(this.page.getByRole('textbox', { name: this.text.controls.clock }), tick);
  }

  async operationId(id: string): Promise<void> {
    await this.#enter(this.page.getByRole('dialog').getByRole('textbox', { name: this.text.controls.operationId }), id);
  }

  async #enter(field: Locator, value: string): Promise<void> {
    await this.#edit(async () => {
      await field.fill(value);
      await field.press('Enter');
    });
  }

  async body(json: string): Promise<void> {
    await this.#edit(async () => {
      await replace(this.page.getByRole('textbox', { name: this.text.controls.body }), json);
      await this.button(this.text.controls.useBody).click();
    });
  }

  async candidate(json: string): Promise<void> {
    await this.#edit(async () => {
      await this.page.getByRole('textbox', { name: this.text.controls.candidate }).fill(json);
      await this.button(this.text.controls.offerCandidate).click();
    });
  }

  /** Quarantined, the cause fixed for schema 2, approved: every gate would pass. */
  async readyToRedrive(): Promise<void> {
    await this.press('receive_cycle');
    await this.approve();
    await this.supports(2);
    await this.fix();
  }

  async redriven(): Promise<void> {
    await this.readyToRedrive();
    await this.press('redrive');
    await this.expectState('REDRIVEN');
  }

  /** Checks the verdicts that the diagram shows at a checkpoint. */
  async expectVerdicts(panel: 'redrive' | 'final', gates: Gate[], verdicts: Verdict[]): Promise<void> {
    const [checkpoint, order] = panel === 'final' ? ['consume', finalGates] : ['redrive', redriveGates];
    const shown = async () => {
      const all = await this.picture.locator(`.checkpoint.${checkpoint} > g`).evaluateAll((tiles) => tiles.map((tile) => tile.classList[0]));
      return gates.map((gate) => all[order.indexOf(gate)]);
    };
    await expect.poll(shown).toEqual(verdicts);
  }
}

export const redriveGates: Gate[] = [
  'quarantined',
  'approval',
  'remediation',
  'known_effect',
  'age',
  'identity',
  'body',
  'redrive_budget',
];

export const finalGates: Gate[] = ['known_effect', 'age', 'identity', 'body', 'schema'];

/** Waits until a lab has started, in any language: it shows a control, and nothing is loading. */
export async function answers(page: Page, name: LabName): Promise<void> {
  await expect(page.locator(`dlq-lab-${name}`)).toBeAttached();
  await expect(page.locator(`dlq-lab-${name}, dlq-panel`).locator('button, input, textarea, a[href]').filter({ visible: true }).first()).toBeVisible();
  await whole(page);
}

/** Listens to a page: nothing may be said in its console or by a dialog, and nothing asked for after it was loaded. */
export function listen(page: Page): { isLoaded: boolean; check(): void } {
  const said: string[] = [];
  const late: string[] = [];
  const heard = {
    isLoaded: false,
    check: () => {
      expect(said, 'nothing is said').toEqual([]);
      expect(late, 'no request leaves the page after load').toEqual([]);
    },
  };
  // Where a picture is drawn without a graphics card, Chromium says that this is slow.
  page.on('console', (message) => message.text().includes('GL Driver Message') || said.push(`${message.type()}: ${message.text()}`));
  page.on('pageerror', (error) => said.push(String(error)));
  page.on('dialog', (dialog) => said.push(dialog.message()));
  // A worker's script, and what is saved, come from the page itself.
  page.on('request', (request) => heard.isLoaded && !request.url().startsWith('blob:') && late.push(request.url()));
  return heard;
}

/**
 * `language` chooses the browser's; `lab` is an opened lab. `keepsOffline` lets the page keep the site for later, which costs
 * as much as opening it. Who `isNew` sees the story first.
 */
export const test = base.extend<{ language: Language; keepsOffline: boolean; isNew: boolean; lab: Lab }>({
  language: ['en', { option: true }],
  keepsOffline: [false, { option: true }],
  isNew: [false, { option: true }],
  context: async ({ context, keepsOffline, isNew }, use) => {
    if (!isNew) await context.addInitScript(knowsStory);
    if (!keepsOffline) await context.addInitScript(keepsNothing);
    await use(context);
  },
  locale: async ({ language }, use) => use(language === 'th' ? 'th-TH' : 'en-US'),
  lab: async ({ page, language }, use) => {
    const heard = listen(page);
    const lab = new Lab(page, language);
    await lab.open();
    heard.isLoaded = true;
    await use(lab);
    heard.check();
  },
});

/** The tests of a lab's page, opened at a link or at a level's name; `stands` waits until its core has answered. */
export const testOf = (name: LabName, stands: (page: Page, language: Language, link: string) => Promise<unknown> = () => Promise.resolve()) =>
  test.extend<{ opened: (link?: string) => Promise<void> }>({
    opened: async ({ page, language }, use) => {
      const heard = listen(page);
      await use(async (link = '') => {
        // The same page at another link would not be loaded anew.
        if (heard.isLoaded) await page.goto('about:blank');
        heard.isLoaded = false;
        await page.goto(`./${pageFile(name)}?lang=${language}${link && `#${link}`}`);
        await stands(page, language, link);
        await whole(page);
        heard.isLoaded = true;
      });
      heard.check();
    },
  });
