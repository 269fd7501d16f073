// The gates of the next checkpoint, each with its input, its control and its verdict.
import { css, html, nothing, type TemplateResult } from 'lit';
import { repeat } from 'lit/directives/repeat.js';
import type { LiveGate } from '../../engine/view.ts';
import { icon } from '../../shell/icon.ts';
import { signs } from '../../story/signs.ts';
import { fact } from './facts.ts';
import { type GateContext, gateInput } from './gate-inputs.ts';

export const gateListStyles = css`
  .gates ol {
    margin: 0;
    padding: 0;
    list-style: none;
  }
  .gates > div,
  .gate {
    display: flex;
    flex-wrap: wrap;
    gap: 0.1rem 0.5rem;
    align-items: center;
    justify-content: space-between;
    padding: 0.35rem 0.75rem;
  }
  .gates > ol + div,
  .gate {
    min-height: 46px;
    border-block-start: 1px solid var(--line);
    contain: content;
  }
  .gate.decides {
    background: var(--held-soft);
  }
  .gate p,
  .gates > ol + div .note {
    flex: 1 1 7.25rem;
    margin: 0;
    line-height: 1.35;
  }
  .gate p:lang(th) {
    line-height: 1.6;
  }
  .gate b {
    font-size: 0.95rem;
  }
  .gate b + svg {
    vertical-align: -3px;
    color: var(--ink-soft);
  }
  .gates :is(small, .note) {
    display: block;
    font-size: 0.8rem;
    color: var(--ink-soft);
    overflow-wrap: anywhere;
  }
  .lamp {
    display: flex;
    padding: 3px;
    color: var(--on-strong);
    background: var(--line-strong);
    border-radius: 50%;
  }
  .passes .lamp {
    background: var(--pass);
  }
  .fails .lamp {
    background: var(--held);
  }
  /* Where no redrive is possible yet, a failing gate is no alarm. */
  .idle .gate .lamp {
    background: var(--line-strong);
  }
  .idle ol:not(:hover, :focus-within) {
    --hand: var(--ink-soft);
    color: var(--ink-soft);
  }
  .inputs {
    display: flex;
    gap: 0.3rem;
    align-items: center;
    margin-inline-start: auto;
  }
  .inputs button {
    display: grid;
    place-items: center;
    padding: 0;
    color: var(--hand);
    border-width: 1px;
  }
  .inputs [type='range'] {
    width: clamp(5.5rem, 12cqi, 9rem);
    height: 44px;
    margin: 0;
    accent-color: var(--hand);
  }
  .reading {
    font-size: 0.85rem;
    color: var(--hand);
  }
`;

const lamps = { passes: 'M6 12.5l4 4L18 8', fails: 'M7 7l10 10M17 7 7 17', off: 'M7 12h10', hidden: signs.known_effect };

/** `showsVerdicts` is false while the learner predicts. `footer` goes below the list. */
export function gateList(context: GateContext, showsVerdicts: boolean, footer: unknown): TemplateResult {
  const { screen, text, words } = context;
  const isFinal = screen.checkpoint === 'consume';
  const isIdle = screen.task === 'receive' || !(['redrive', 'consume', 'hold'] as const).some(context.allows);
  const deciding = showsVerdicts && !isIdle ? screen.forecasts[0]?.transition.refused_by : undefined;
  const refused = screen.can_rewind ? screen.path.at(-1)?.refused_by : undefined;
  const row = ({ gate, fact: input, passes, is_off }: LiveGate, index: number) => {
    const result = passes ? 'passes' : 'fails';
    const shown = showsVerdicts || gate === refused ? result : 'hidden';
    const verdict = is_off ? 'off' : shown;
    return html`<li class="gate ${verdict} ${gate === (deciding ?? refused) && !passes ? 'decides' : ''}" data-gate=${gate}>
      <span class="lamp" role="img" aria-label=${words.verdicts[verdict]}>${icon(lamps[verdict])}</span>
      <p>
        <b>${index + 1}. ${text.gates.names[gate]}</b> ${icon(signs[gate === 'schema' ? 'remediation' : gate])}
        <small>${is_off ? `${words.verdicts.off} · ` : nothing}${gate === 'known_effect' ? words.effects[screen.effect] : fact(input, text)}</small>
      </p>
      <span class="inputs">${gateInput(gate, context)}</span>
    </li>`;
  };
  const order = isFinal || screen.can_hold ? words.gatesOrder : words.gatesIdle;
  const title = isFinal ? text.gates.finalTitle : text.gates.title;
  return html`<section class="card side gates ${isIdle ? 'idle' : ''}" aria-label=${title}>
    <div><h3>${title}</h3><span class="note">${screen.can_rewind ? words.gatesAfterRefusal : order}</span></div>
    <ol>${repeat(screen.gates, ({ gate }) => gate, row)}</ol>
    <div><span class="note">${isFinal ? words.whyFinal : words.checkedAgain}</span>${footer}</div>
  </section>`;
}
