// The four things to do with the open or selected groups.
import { css, html, nothing, type TemplateResult } from 'lit';
import type { DrillContext } from './context.ts';

export const decisionStyles = css`
  .decisions {
    display: flex;
    gap: var(--space-1);
  }
  .decisions button {
    flex: 1;
    padding: 0 var(--space-1);
    font-size: clamp(0.8rem, 3.7cqi, 0.92rem);
    font-weight: 600;
    line-height: 1.3;
  }
  .decisions [data-action='look-up'] {
    flex: 1.35;
  }
  .decisions small {
    display: block;
    font-size: var(--text-xs);
    font-weight: 400;
    white-space: nowrap;
  }
`;

/** When a redrive ends, a late press of Stop must not send the rest: its place and its focus go to buttons that only open a dialog. */
export function decisions({ screen: { selection }, isNarrow, words, act, openDialog, explain }: DrillContext): TemplateResult {
  const isEnabled = Boolean(selection?.quarantined);
  const ifEnabled = (run: () => void) => () => (isEnabled ? run() : explain(words.refusals.nothing_selected));
  const decision = (name: 'redrive' | 'hold' | 'archive') =>
    html`<button data-action=${name} ?data-refocus=${name === 'redrive' && !isNarrow} aria-haspopup="dialog" aria-disabled=${!isEnabled} @click=${ifEnabled(() => openDialog(name))}>${words[name].open} ${isNarrow ? html`<small>${words[name].gloss}</small>` : nothing}</button>`;
  const { groups = [], lookup_operations = 0, lookup_minutes = 0 } = selection ?? {};
  return html`<div class="decisions" role="group" aria-label=${words.table.decision}>
    <button data-action="look-up" title=${words.lookUp.note} aria-disabled=${!isEnabled} @click=${ifEnabled(() => act({ type: 'look_up', groups }))}>
      ${words.lookUp.label} <small>${isEnabled ? words.lookUp.cost(lookup_operations, lookup_minutes) : nothing}</small>
    </button>
    ${decision('redrive')}${decision('hold')}${decision('archive')}
  </div>`;
}
