// "Ask the class" in the Share dialog: turns the main lab's current state into a poll.

import { site } from 'virtual:forms';
import { css, html, LitElement, nothing, type TemplateResult } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import { hasLab, type LabId } from '../../core/manifest.ts';
import type { Move } from '../../core/view.ts';
import { base } from '../base.ts';
import { controlStyles } from '../controls.ts';
import type { Language } from '../text/language.ts';
import { toolsTexts } from '../text/tools.ts';
import { pageAddress, shareAddress } from './published.ts';
import { segmentStyles, segments } from './segments.ts';

const layout = css`
  section {
    display: grid;
    gap: 0.5rem;
  }
  h3 {
    margin: 0;
    font-size: 1.05rem;
  }
  .note {
    margin: 0;
  }
  .buttons {
    align-items: center;
    margin: 0;
  }
  a {
    display: inline-flex;
    align-items: center;
    min-height: 44px;
    font-weight: 700;
    color: inherit;
  }
`;

/** The teacher's page of a new poll that withholds its outcome and has no note. */
const newPollLink = (move: Move, link: string): string => `count2.w..${move}.${link}.new`;

/** Empty where no page has the poll: in the npm package, and in the small single file unless it knows its site. */
export function pollAddress(link: string, language: Language, way: ((lab: LabId) => string) | undefined): string {
  if (hasLab('class')) return shareAddress('class', link, language, way);
  return site ? pageAddress('class', link, language) : '';
}

@customElement('dlq-ask-class')
export class AskClass extends LitElement {
  static override styles = [base, controlStyles, segmentStyles, layout];

  /** A lifecycle link. */
  @property({ attribute: false }) link = '';
  /** The actions that lead on from its state. */
  @property({ attribute: false }) moves: Move[] = [];
  @property({ attribute: false }) language!: Language;
  @property({ attribute: false }) way: ((lab: LabId) => string) | undefined;

  @state() private chosen: Move | undefined;

  #choice(move: Move): TemplateResult {
    const words = toolsTexts[this.language].poll;
    const options = this.moves.map((it) => ({
      label: words.actions[it],
      isOn: it === move,
      select: () => {
        this.chosen = it;
      },
    }));
    const address = pollAddress(newPollLink(move, this.link), this.language, this.way);
    // A sandboxed frame may not open a tab, so the poll replaces the lab there.
    return html`<div class="buttons">
      <span aria-hidden="true">${words.action}</span>
      ${segments('radio', words.action, options)}
      <a href=${address} target=${parent === window ? '_blank' : nothing}>${words.open}</a>
    </div>`;
  }

  protected override render(): TemplateResult {
    const words = toolsTexts[this.language].poll;
    const move = this.chosen ?? this.moves[0];
    return html`<section aria-label=${words.title}>
      <h3>${words.title}</h3>
      <p class="note">${move ? words.lead : words.finished}</p>
      ${move ? this.#choice(move) : nothing}
    </section>`;
  }
}
