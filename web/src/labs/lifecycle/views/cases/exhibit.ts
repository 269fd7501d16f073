// What the on-call engineer is looking at in a case: a log, a chat, a record, a comparison or the message's age.
import { type CSSResult, css, html, type TemplateResult } from 'lit';
import type { View } from '../../../../core/view.ts';
import { keepInView } from '../../../../ui/shell/stop-layout.ts';
import { taskStyles } from '../../parts/story/styles.ts';
import type { CaseName } from './cases.ts';
import type { CasesText } from './words.en.ts';

export const exhibitStyles: CSSResult = css`
  .exhibit {
    padding: var(--space-1) var(--space-3);
    font-size: var(--text-sm);
    line-height: 1.5;
    background: var(--paper);
    border: 1px solid var(--line);
    border-radius: var(--radius-control);
    & .title {
      margin: 0;
      font-weight: 600;
    }
    & dl {
      display: grid;
      grid-template-columns: fit-content(35%) minmax(0, 1fr);
      column-gap: var(--space-4);
      margin: 0;
    }
    & dt {
      color: var(--ink-soft);
    }
    & dd {
      margin: 0;
      overflow-wrap: anywhere;
    }
    &.diff dd {
      font-family: var(--mono);
      font-size: var(--text-xs);
    }
  }
  .narrow-stage .exhibit.diff {
    padding-inline: var(--space-2);
    & dl {
      column-gap: var(--space-2);
      align-items: baseline;
    }
  }
  .wide-stage .gates:has(+ .exhibit-place) {
    min-height: 0;
  }
  .wide-stage .exhibit-place {
    min-height: var(--controls-height);
    align-content: center;
    & .exhibit {
      width: fit-content;
      margin: 0 auto var(--space-1);
      font-size: 0.875rem;
    }
    & dl {
      grid-template-columns: auto auto;
    }
  }
`;

export const exhibitDockStyles: CSSResult = css`
  ${taskStyles}
  ${exhibitStyles}
  :host([column]) .exhibit {
    padding-block: var(--space-2);
    font-size: 0.875rem;
    border-inline-start: 4px solid var(--aside);
    & dl {
      column-gap: var(--space-2);
    }
    &.diff dl {
      display: block;
    }
  }
`;

/** `timeout` is the log of an agent's or an author's message. */
type ExhibitName = CaseName | 'timeout';

interface Exhibit {
  kind?: 'diff';
  title: string;
  /** Each is a label and a value. */
  rows: string[][];
}

/** What the core's view lacks. */
interface Setting {
  /** The canonical body that the producer sent. */
  sentBody: string;
  /** The text that has replaced it, if any. */
  restored: string | undefined;
  /** Whose log it is. */
  actor: string;
  /** The learner has yet to decide. */
  isAsked: boolean;
}

function exhibitOf(name: ExhibitName, { record, policy }: View, { sentBody, restored, actor }: Setting, { exhibits }: CasesText): Exhibit {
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
      return exhibits.log(actor, record.total_receives, 'POST /charges');
    case 'timeout':
      return exhibits.log(actor, record.total_receives, record.operation_id);
    case 'identity':
      return compared(exhibits.identity, record.original_operation_id, record.operation_id);
    case 'body':
    case 'same_hash':
      return compared(exhibits.body, sentBody, restored ?? record.body.canonical);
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

export function exhibit(name: ExhibitName, view: View, setting: Setting, words: CasesText): { card: TemplateResult; spoken: string } {
  const { kind = '', title, rows } = exhibitOf(name, view, setting, words);
  const card = html`<div class="exhibit-place">
    <section class="exhibit ${kind}" aria-label=${words.evidence} ${keepInView(setting.isAsked)}>
      <p class="title">${title}</p>
      <dl>${rows.map(([label, value]) => html`<dt>${label}</dt><dd>${value}</dd>`)}</dl>
    </section>
  </div>`;
  const heading = name === 'timeout' ? [] : [[words.cases[name].title]];
  return { card, spoken: [...heading, [words.evidence, title], ...rows].map((row) => row.join(': ')).join('; ') };
}
