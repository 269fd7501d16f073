// The lesson's scenes in a host page: shows the one that `level` names, and passes the element's settings on to it.
import { html, LitElement, type PropertyValues } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import { type Fault, tell } from '../../ui/lab.ts';
import type { LabAction } from '../../ui/shell/control-bar.ts';
import { shellStyles } from '../../ui/shell/shell-styles.ts';
import type { Text } from '../../ui/text/en.ts';
import type { Language } from '../../ui/text/language.ts';
import { SCENES } from './scenes/index.ts';
import type { LessonScene } from './scenes/scene.ts';
import { lessonTexts } from './texts.ts';

const NAMES = Object.keys(SCENES);

@customElement('dlq-lab-lesson')
export class LessonLab extends LitElement {
  static override styles = shellStyles;

  @property({ attribute: false }) text!: Text;
  @property({ attribute: false }) language!: Language;
  /** Empty opens the first scene. */
  @property({ attribute: false }) level = '';
  /** A scene's runs have no link. */
  @property({ attribute: false }) start = { link: '' };
  @property({ attribute: false }) solved = '';
  /** Keeps the learner on one scene. */
  @property({ attribute: false }) compact = false;
  @property({ attribute: false }) selfStudy = false;

  @state() private scene: LessonScene | undefined;
  @state() private isUnknown = false;

  override focus(options?: FocusOptions): void {
    this.scene?.focus(options);
  }

  protected override async getUpdateComplete(): Promise<boolean> {
    const complete = await super.getUpdateComplete();
    await this.scene?.updateComplete;
    return complete;
  }

  #titleOf(name: string): string {
    const titles: Record<string, string> = lessonTexts[this.language].scenes;
    return titles[name] ?? name;
  }

  #open(name: string): LessonScene | undefined {
    const Scene = NAMES.includes(name) ? SCENES[name] : undefined;
    this.isUnknown = !Scene;
    if (!Scene) return undefined;
    this.scene = Object.assign(new Scene(), { exercise: name });
    this.scene.addEventListener('dlq-lab-failed', (event) => {
      this.scene = undefined;
      tell.failed(this, (event as CustomEvent<Fault>).detail.error);
    });
    return this.scene;
  }

  /** The forward button of a finished scene. */
  #onward(scene: LessonScene): LabAction {
    const { actions } = this.text;
    const next = this.compact ? undefined : NAMES[NAMES.indexOf(scene.exercise) + 1];
    if (!next) return { name: 'again', label: actions.again, run: () => scene.restart() };
    const run = (): void => {
      const opened = this.#open(next);
      opened?.addEventListener('dlq-lab-ready', () => opened.focus({ preventScroll: true }), { once: true });
    };
    return { name: 'next-entry', label: actions.next(this.#titleOf(next)), run };
  }

  protected override willUpdate(changed: PropertyValues<this>): void {
    const [first = ''] = NAMES;
    if (changed.has('level') && !this.#open(this.level || first)) {
      if (!this.scene) this.#open(first);
      this.isUnknown = true;
      tell.refused(this, 'unknown_level', this.level);
    }
    if (changed.has('start') && this.start.link) tell.refused(this, 'link_broken', this.start.link);
    const { scene, text, language, solved, compact, selfStudy } = this;
    if (!scene) return;
    Object.assign(scene, { text, language, solved, compact, selfStudy, labName: this.#titleOf(scene.exercise), next: this.#onward(scene) });
  }

  protected override render(): unknown {
    const problem = html`<p class="problem" role="alert">${lessonTexts[this.language].unknownScene} ${NAMES.join(', ')}</p>`;
    return [this.isUnknown ? problem : undefined, this.scene];
  }
}
