// What each policy makes of the same write, beside the picture; pressing one goes on under it.
import { css, html, nothing, type TemplateResult } from 'lit';
import type { BesideView, Fate, Policy } from '../../engine/types/clocks.ts';
import type { ClocksText } from './texts.ts';
import { isLost, signs } from './wording.ts';

export const besideStyles = css`
  .beside {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 0.3rem;
    padding: 0.6rem;
  }
  .beside button {
    display: flex;
    gap: 0.6rem;
    align-items: center;
    text-align: start;
    line-height: 1.3;
  }
  .beside b {
    flex: none;
    margin-inline-start: auto;
    font-size: 0.85rem;
    text-align: end;
    color: var(--pass);
  }
  .beside .lost {
    border-color: var(--held);
    background: var(--held-soft);
    color: var(--held-ink);
  }
  .beside .lost b {
    color: inherit;
  }
  .beside .other b {
    color: var(--aside);
  }
  .beside [aria-current] {
    outline: 2.5px solid var(--strong);
    outline-offset: -1px;
    font-weight: 700;
  }
  .beside h3 {
    grid-column: 1 / -1;
    align-self: center;
    font-size: 0.85rem;
  }
  .beside small {
    display: block;
    font-size: 0.82rem;
    font-weight: 400;
  }
  @container (width < 860px) {
    .beside small {
      display: none;
    }
    .beside {
      grid-template-columns: repeat(5, auto);
      gap: 0.2rem;
      padding: 0.3rem;
    }
    .beside button {
      flex-direction: column;
      gap: 0;
      justify-content: center;
      padding: 0.2rem 0.1rem;
      font-size: 0.75rem;
      text-align: center;
    }
    .beside b {
      margin: 0;
      min-height: 1.3em;
    }
  }
`;

/** `fates`: of the write that the picture shows, under each policy. */
export function besidePanel(beside: BesideView[], fates: (Fate | undefined)[], here: Policy, choose: (policy: Policy) => void, words: ClocksText): TemplateResult {
  return html`<div class="card beside" role="group" aria-label=${words.policies}>
    <h3>${words.policies}</h3>
    ${beside.map(({ policy }, at) => {
      const fate = fates[at];
      const kind = isLost(fate) ? 'lost' : fate === 'refused' || fate === 'conflict' ? 'other' : '';
      return html`<button class=${kind} aria-current=${policy === here ? 'true' : nothing} title=${words.policyRule[policy]} @click=${() => choose(policy)}>
        <span>${words.policyShort[policy]}<small>${words.policyRule[policy]}</small></span>
        <b aria-hidden="true">${fate ? html`${signs[fate]}<small>${words.ends[fate]}</small>` : nothing}</b>
        <span class="unseen">${words.policy[policy]}: ${fate ? words.fates[fate] : nothing}</span>
      </button>`;
    })}
  </div>`;
}
