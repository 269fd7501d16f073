// What a decision gives to take away, where the decision is: why, what to do next, the command, the exact bytes, and the note.
import { html, nothing, type TemplateResult } from 'lit';
import type { Inquiry } from '../../engine/types/intake.ts';
import { harm } from './drawings.ts';
import type { BenchText } from './texts.ts';

interface Taking {
  inquiry: Inquiry;
  /** The export holds the exact bytes. */
  hasBytes: boolean;
  /** The command, or why there is none. */
  sending: TemplateResult | typeof nothing;
  /** The note, with its forms. */
  note: TemplateResult | typeof nothing;
}

export function takeCard({ inquiry, hasBytes, sending, note }: Taking, on: { save(): void }, words: BenchText): TemplateResult {
  const { gate, why } = inquiry;
  return html`<section class="ask done" aria-label=${words.guide.takeAway}>
    <h2 tabindex="-1">${why ? words.codes.why[why] : words.guide.byHand}</h2>
    ${gate ? html`<p class="hangs">${harm(gate)}<code>${gate}</code></p><p class="step"><b>${words.guide.next}</b> ${words.guide.steps[gate]}</p>` : nothing}
    ${hasBytes ? html`<button @click=${on.save}>${words.download}</button>` : nothing} ${note} ${gate ? nothing : sending}
  </section>`;
}
