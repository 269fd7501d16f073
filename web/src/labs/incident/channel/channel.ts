// The incident channel: posts from monitoring, support and a manager, newest first.
import { html, LitElement, nothing, type PropertyValues, type TemplateResult } from 'lit';
import { customElement, property } from 'lit/decorators.js';
import { guard } from 'lit/directives/guard.js';
import { keyed } from 'lit/directives/keyed.js';
import { repeat } from 'lit/directives/repeat.js';
import type { Post, Screen } from '../../../core/types/drill.ts';
import type { Language } from '../../../ui/text/language.ts';
import { describePost } from './post.ts';
import { styles } from './styles.ts';
import { channelTexts } from './words.en.ts';

function postLine({ time, topic }: Post, queue: string, language: Language): TemplateResult {
  const [role, text] = describePost(topic, queue, language);
  const isComplaint = topic.type === 'complaint';
  return html`<p class="post ${isComplaint ? 'complaint' : ''}" data-type=${topic.type}><b>${`${time} ${role}: `}</b>${text}</p>`;
}

const continues = (before: Screen, after: Screen): boolean =>
  before.drill === after.drill && JSON.stringify(before.channel) === JSON.stringify(after.channel.slice(0, before.channel.length));

@customElement('dlq-incident-channel')
export class IncidentChannelElement extends LitElement {
  static override styles = styles;

  @property({ attribute: false }) screen: Screen | undefined;
  @property({ attribute: false }) language: Language = 'en';

  /** Another run or language gets a new live region, so that a screen reader announces only posts that arrive later. */
  #region = 0;
  /** The log, once it has been scrolled. Scrolling it back after every post would force a layout. */
  #scrolled: Element | undefined;

  protected override shouldUpdate(changed: PropertyValues<this>): boolean {
    const [before, after] = [changed.get('screen'), this.screen];
    if (before && after && !changed.has('language') && continues(before, after)) return after.channel.length > before.channel.length;
    this.#region += 1;
    return true;
  }

  #onScroll({ target }: Event): void {
    this.#scrolled = target as Element;
  }

  protected override render() {
    const { screen, language } = this;
    if (!screen) return nothing;
    const posts = repeat(
      [...screen.channel.entries()].reverse(),
      ([index]) => index,
      ([, post]) => guard([], () => postLine(post, screen.queue, language)),
    );
    return keyed(
      this.#region,
      html`<div role="log" aria-live="polite" aria-label=${channelTexts[language].title} lang=${language} tabindex="0" @scroll=${this.#onScroll}>${posts}</div>`,
    );
  }

  protected override updated(): void {
    this.#scrolled?.scrollTo(0, 0);
    this.#scrolled = undefined;
  }
}
