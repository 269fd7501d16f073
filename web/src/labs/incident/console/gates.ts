// The eight gates in the Redrive dialog, folded unless one of them refuses a selected message.
import { css, html, type TemplateResult } from 'lit';
import type { GateCount, Selection } from '../../../core/types/incident.ts';
import type { Gate } from '../../../core/view.ts';
import { signs } from '../../../ui/gate-signs.ts';
import { gateNumber } from '../../../ui/picture/gate-number.ts';
import { icon } from '../../../ui/shell/icon.ts';
import type { ConsoleContext } from './context.ts';

export const gateStyles = css`
  .decide summary {
    padding-block: var(--space-3);
    cursor: pointer;
  }
  .gates {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(9.4rem, 48%), 1fr));
    gap: 2px;
    margin: 0 0 var(--space-1);
    padding: 0;
    font-size: var(--text-xs);
    list-style: none;
  }
  .gate {
    display: flex;
    gap: var(--space-1);
    align-items: center;
    padding: 0.1rem var(--space-1);
    background: var(--page);
    border-radius: var(--radius-small);
  }
  .gate svg {
    flex: none;
    width: 15px;
    height: 15px;
  }
  .gate [role='img'] {
    display: flex;
    margin-inline-start: auto;
  }
  .gate.passes {
    background: var(--pass-soft);
  }
  .gate.fails {
    color: var(--held-ink);
    background: var(--held-soft);
  }
`;

const MARKS = {
  passes: 'M6 12.5l4 4L18 8',
  fails: 'M7 7l10 10M17 7 7 17',
  unanswered: 'M8 8a4 4 0 1 1 4 4v3M12 19v1',
  pending: 'M12 4a8 8 0 1 0 .01 0M12 8v4l3 2',
};

/** The core's counts assume an approval and a claim that passes gate 4, so `claim` is that gate's verdict. */
export function gateList(
  { gates, quarantined, is_approved }: Selection,
  claim: keyof typeof MARKS,
  { text, words }: ConsoleContext,
): TemplateResult {
  const notes: Partial<Record<Gate, string>> = words.gates.notes;
  const assumed: Partial<Record<Gate, keyof typeof MARKS>> = { approval: is_approved ? 'passes' : 'pending', known_effect: claim };
  const item = ({ gate, refused }: GateCount) => {
    const verdict = refused > 0 ? 'fails' : (assumed[gate] ?? 'passes');
    return html`<li class="gate ${verdict}" data-gate=${gate}>
      ${icon(signs[gate === 'schema' ? 'remediation' : gate])}${gateNumber[gate]}. ${text.gates.names[gate]}
      <span role="img" aria-label=${words.gates[verdict]}>${icon(MARKS[verdict])}</span>
    </li>`;
  };
  const refusal = ({ gate, refused }: GateCount) =>
    html`<p class="problem">${words.gates.refuses(gateNumber[gate], refused, quarantined)} ${notes[gate]}</p>`;
  const failing = gates.filter(({ refused }) => refused > 0);
  return html`${failing.map(refusal)}
    <details ?open=${failing.length > 0}>
      <summary>${words.gates.title}</summary>
      <ul class="gates" aria-label=${text.gates.title}>${gates.map(item)}</ul>
      <small>${words.gates.caveat}</small>
    </details>`;
}
