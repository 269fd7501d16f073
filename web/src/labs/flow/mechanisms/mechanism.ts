// Draws the mechanism that the core recorded for one system. The exercises do not load it.
import { css, html, LitElement, type TemplateResult } from 'lit';
import { customElement, property } from 'lit/decorators.js';
import type { Language } from '../../../ui/text/language.ts';
import { keyStyles, keysPicture } from './keys.ts';
import { offsetStyles, offsetsPicture } from './offsets.ts';
import type { Picture } from './picture.ts';
import { mechanismTexts } from './words.en.ts';

const shared = css`
  :host {
    container-type: inline-size;
  }
  .mechanism {
    --row: clamp(var(--min-row, 14px), 3.8cqi, 22px);
    padding-block-end: 0.25rem;
    font-size: clamp(0.8rem, 2.7cqi, 0.95rem);
    font-variant-numeric: tabular-nums;
    line-height: 1.6;
  }
  p {
    margin: 0;
  }
  small {
    font-size: 0.9em;
    color: var(--ink-soft);
  }
  .bad {
    --mark: var(--held);
    --soft: var(--held-soft);
    font-weight: 700;
    color: var(--held-ink);
  }
  .good {
    --mark: var(--pass);
    --soft: var(--pass-soft);
    color: var(--pass);
  }
`;

@customElement('dlq-lab-flow-mechanism')
export class FlowMechanismElement extends LitElement {
  static override styles = [shared, offsetStyles, keyStyles];

  @property({ attribute: false }) language!: Language;
  @property({ attribute: false }) picture!: Omit<Picture, 'words'>;

  protected override render(): TemplateResult {
    const picture = { ...this.picture, words: mechanismTexts[this.language] };
    const { mechanism } = picture.frames;
    const index = picture.frames.frame(picture.at);
    const [offsets, keys] = [mechanism?.offsets[index], mechanism?.keys[index]];
    return html`<div class="mechanism">
      ${offsets && offsetsPicture(offsets, picture)}${keys && keysPicture(keys, picture)}
    </div>`;
  }
}
