// Putting a consumer right: what the world may do, why it holds, every run tried, and the shortest run to each bad end.
import { html, nothing, type TemplateResult } from 'lit';
import { live } from 'lit/directives/live.js';
import type { CrashLevel } from './crash-levels-view.ts';
import { agents } from '../../engine/types/delivery.ts';
import { crashLevelsTexts } from './texts.ts';
import { type DeliveryText, deliveryTexts } from '../delivery/texts.ts';
import type { Language } from '../../text/language.ts';
import type { Attempt } from './attempt.ts';

export function mendTask(
  { level, strategy, reason, grade }: Attempt,
  reasons: Record<string, string>,
  doing: { choose(strategy: string): void; give(reason: string): void; tryAll(): void; play(link: string): void },
  language: Language,
): TemplateResult {
  const words = crashLevelsTexts[language];
  const delivery = deliveryTexts[language];
  const found = grade?.broken ?? [];
  const subject = agents.some((agent) => agent === level.strategies[0]) ? words.agent : words.consumer;
  return html`<section class="card mend" aria-label=${subject}>
    <p class="note">${words.world} ${worldWords(level, language).join(' · ')}</p>
    <div class="choosing">
      ${level.strategies.length > 1
        ? html`<fieldset>
            <legend>${subject}</legend>
            ${level.strategies.map((one) => radio('strategy', one, strategy, named(one, delivery), doing.choose))}
          </fieldset>`
        : nothing}
      ${level.reasons
        ? html`<fieldset>
            <legend>${words.why}</legend>
            ${level.reasons.map((one) => radio('reason', one, reason, reasons[one] ?? one, doing.give))}
          </fieldset>`
        : nothing}
    </div>
    <div class="buttons"><button class="move" @click=${doing.tryAll}>${words.tryAll}</button></div>
    <p role="status">${grade ? (found.length === 0 ? (level.goal.some((goal) => typeof goal === 'object' && 'avoids' in goal) ? words.allAvoided : words.allGood) : words.found) : words.notTried}</p>
    ${found.length > 0
      ? html`<ul class="broken">
          ${found.map(
            ({ verdict, length, link }) => html`<li>
              ${words.run(delivery.short[verdict], length)}
              <button @click=${() => doing.play(link)}>${words.play}: ${delivery.short[verdict]}</button>
            </li>`,
          )}
        </ul>`
      : nothing}
  </section>`;
}

const radio = (name: string, value: string, chosen: string, label: string, choose: (value: string) => void): TemplateResult =>
  html`<label class="check">
    <input type="radio" name=${name} value=${value} .checked=${live(value === chosen)} @change=${() => choose(value)} />
    <span>${label}</span>
  </label>`;

const named = (strategy: string, { strategies }: DeliveryText): string => strategies[strategy as keyof DeliveryText['strategies']] ?? strategy;

function worldWords({ world }: CrashLevel, language: Language): string[] {
  const words = crashLevelsTexts[language];
  const delivery = deliveryTexts[language];
  const { crashes = 0, repeats = 0, redrives = false, forgets = false, swaps = false, rewords = false } = world ?? {};
  const all = [
    crashes > 0 ? words.crashes(crashes) : '',
    repeats > 0 ? words.repeats(repeats, redrives) : '',
    forgets ? delivery.forget : '',
    swaps ? delivery.swap : '',
    rewords ? words.rewords : '',
  ].filter(Boolean);
  return all.length > 0 ? all : [words.nothing];
}
