// What the on-call engineer is looking at in a case: a log, a chat, a record, a comparison or the message's age.
import { type CSSResult, css, html } from 'lit';
import type { View } from '../../../core/view.ts';
import { keepInView } from '../../../ui/stop-layout.ts';
import type { CaseStep } from '../case-step.ts';
import type { CaseName } from './cases.ts';
import type { CasesText } from './words.en.ts';

export const exhibitStyles: CSSResult = css`
  .evidence {
    display: grid;
    gap: var(--space-2);
  }
  .run:is(.tight, .compact) .evidence .note {
    display: none;
  }
  .in-column .exhibit {
    font-size: 1rem;
    line-height: 2;
  }
  .exhibit {
    font-size: clamp(0.875rem, 1.5cqi, 1.05rem);
    background: var(--paper);
    border: 1px solid var(--line-strong);
    border-radius: var(--radius-card);
  }
  .exhibit h3 {
    padding: 0.25em 0.8em;
    font-size: 0.9em;
    border-block-end: 1px solid var(--line-strong);
  }
  .exhibit dl {
    display: grid;
    grid-template-columns: fit-content(35%) minmax(0, 1fr);
    gap: 0.15em 1em;
    margin: 0;
    padding: 0.4em 0.8em;
  }
  .exhibit dt {
    color: var(--ink-soft);
  }
  .exhibit dd {
    margin: 0;
    overflow-wrap: anywhere;
  }
  .exhibit.log {
    --ink-soft: #aeb9cc;
    color: #e8edf6;
    background: #101828;
  }
  .exhibit:is(.log, .diff) dd {
    font-family: var(--mono);
  }
  .exhibit:is(.log, .diff) dl {
    font-size: 0.9em;
  }
  .exhibit.diff dl {
    display: block;
  }
`;

/** `timeout` is the log of an agent's or an author's message. */
type ExhibitName = CaseName | 'timeout';

interface Exhibit {
  kind?: 'log' | 'diff';
  title: string;
  /** Each is a label and a value. */
  rows: string[][];
}

function exhibitOf(name: ExhibitName, { record, policy }: View, sentBody: string, { exhibits }: CasesText): Exhibit {
  const compared = (title: string, sent: string, now: string): Exhibit => ({
    kind: 'diff',
    title,
    rows: [
      [exhibits.sent, sent],
      [exhibits.now, now],
    ],
  });
  const { age } = exhibits;
  switch (name) {
    case 'known_effect':
      return { kind: 'log', ...exhibits.log(record.total_receives, 'POST /charges') };
    case 'timeout':
      return { kind: 'log', ...exhibits.log(record.total_receives, record.operation_id) };
    case 'identity':
      return compared(exhibits.identity, record.original_operation_id, record.operation_id);
    case 'body':
    case 'same_hash':
      return compared(exhibits.body, sentBody, record.body.canonical);
    case 'age':
    case 'near_expiry':
    case 'final':
      return {
        title: age.title,
        rows: [
          [age.label, age.ticks(record.age)],
          [age.limit, age.ticks(policy.ttl)],
          [age.consumer, name === 'final' ? age.busy : age.idle],
        ],
      };
    default:
      return exhibits[name];
  }
}

/** `sentBody` is the canonical body that the producer sent. */
export function exhibit(name: ExhibitName, view: View, sentBody: string, words: CasesText): CaseStep['evidence'] {
  const { kind = '', title, rows } = exhibitOf(name, view, sentBody, words);
  const card = html`<div class="evidence">
    <section class="exhibit ${kind}" aria-label=${words.evidence} ${keepInView()}>
      <h3>${words.evidence} · ${title}</h3>
      <dl>${rows.map(([label, value]) => html`<dt>${label}</dt><dd>${value}</dd>`)}</dl>
    </section>
    <p class="note">${words.gatesHidden}</p>
  </div>`;
  return { card, spoken: [[words.evidence, title], ...rows].map((row) => row.join(': ')).join('; ') };
}
