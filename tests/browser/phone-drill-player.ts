// Plays the reference's decisions on a narrow drill, which shows either the groups or one group's evidence.
import type { IncidentEvidenceElement } from '../../web/src/labs/incident/evidence/evidence.ts';
import { causeOf, DrillPlayer } from './drill-player.ts';

const action = (name: string): string => `[data-action=${name}]`;

export class PhoneDrillPlayer extends DrillPlayer {
  override async play(variant: string): Promise<void> {
    await this.press(action('start'));
    await super.play(variant);
  }

  protected isShown(selector: string): Promise<boolean> {
    return this.page.locator(selector).first().isVisible();
  }

  protected openKey(): Promise<string | null> {
    return this.page.locator('.group.open, .open-group').getAttribute('data-key');
  }

  protected async goTo(pane: 'groups' | 'evidence'): Promise<void> {
    if (!(await this.isShown(`.${pane}`))) await this.press(action('switch-pane'));
  }

  /** The groups in the order in which the evidence steps through them. */
  protected keys(): Promise<string[]> {
    return this.page
      .locator('dlq-incident-evidence')
      .evaluate(({ screen }: IncidentEvidenceElement) => screen?.groups.map(({ key }) => key) ?? []);
  }

  protected override async openTab(name: string): Promise<void> {
    if (await this.isShown(action(`read-${name}`))) return this.press(action(`read-${name}`));
    await this.goTo('evidence');
    await super.openTab(name);
  }

  protected override showFailure(): Promise<void> {
    return this.press(action('show-failure'));
  }

  protected override async showEvidence(key: string): Promise<void> {
    if (await this.isShown('.evidence')) {
      const keys = await this.keys();
      const distance = (keys.indexOf(key) - keys.indexOf((await this.openKey()) ?? '') + keys.length) % keys.length;
      if (distance === 0) return;
      if (distance === 1 || distance === keys.length - 1) return this.press(action(distance === 1 ? 'next-group' : 'previous-group'));
      await this.goTo('groups');
    }
    await this.press(`[data-key="${key}"] .to-evidence`);
  }

  protected override async selectAll(): Promise<void> {
    await this.goTo('groups');
    const undecided = await this.page
      .locator('.group:not(:has(.decision))')
      .evaluateAll((groups) => groups.map((group) => group.getAttribute('data-key') ?? ''));
    if (undecided.length > 1 && (await this.isShown('.select-all'))) await super.selectAll();
    else await this.#select(undecided);
  }

  async #select(keys: string[]): Promise<void> {
    const open = (await this.openKey()) ?? '';
    // The open group needs no press, and a log that is still unread opens its group anyway.
    const cost = (key: string) => (key === open ? 0 : this.read.has(causeOf(key)) ? 2 : 1);
    for (const key of keys.toSorted((a, b) => cost(a) - cost(b))) {
      const isUnread = !this.read.has(causeOf(key));
      if (isUnread) await this.showEvidence(key);
      await this.readLog(key);
      if (keys.length > 1 && (await this.isShown('.check [aria-label]'))) {
        if ((await this.openKey()) !== key) await this.goTo('groups');
        await this.press(`[data-key="${key}"] input`);
        continue;
      }
      if ((await this.openKey()) !== key) await this.showEvidence(key);
      if (keys.length > 1) await this.press(action('select-several'));
    }
  }

  protected override async decide(keys: string[], name: string, ...answers: string[]): Promise<void> {
    await this.#select(keys);
    await this.press(action(name), ...answers);
  }
}
