// All fields at once, for whoever knows them: the same facts as the questions ask for, and all that the export shows.
import { html, nothing, type TemplateResult } from 'lit';
import type { Format } from '../../engine/types/intake.ts';
import type { Copied } from '../../parts/clipboard.ts';
import type { Text } from '../../text/en.ts';
import { bodyPanel, type Shown } from './body-panel.ts';
import { decisionPanel, standing } from './decision-panel.ts';
import { evidencePanel } from './evidence-panel.ts';
import { pastePanel } from './paste-panel.ts';
import { recordsPanel } from './records-panel.ts';
import { resendPanel } from './resend-panel.ts';
import type { BenchSession } from './session.ts';
import { type Guess, situationPanel } from './situation-panel.ts';
import { following } from './situations.ts';
import { statedPanel } from './stated-panel.ts';
import { termsPanel } from './terms-panel.ts';
import type { BenchText, CaseName } from './texts.ts';

interface Fields {
  session: BenchSession;
  /** The decision of a prepared case is not told yet. */
  isHidden: boolean;
  guess: Guess | undefined;
  group: number | undefined;
  page: number;
  shown: Shown | undefined;
  formCopied: Copied;
  note: TemplateResult | typeof nothing;
}

interface Callbacks {
  sample(text: string): void;
  want(wanted: Format | null): void;
  open(name: CaseName): void;
  copyForm(): void;
  guess(guess: Guess): void;
  back(): void;
  group(group: number | undefined): void;
  page(page: number): void;
  shown(shown: Shown | undefined): void;
  save(isEnvelope: boolean): void;
  /** Who states something is typed. */
  stating(): void;
}

export function allFields({ session, isHidden, guess, group, page, shown, formCopied, note }: Fields, on: Callbacks, text: Text, words: BenchText): TemplateResult {
  const { summary, sorted, record, decision, sending, open, holding, stating, answers, at, wanted } = session;
  const { typed, common, own } = answers;
  return html`<div class="fields">
    ${record && decision && !isHidden ? standing(decision, text, words) : nothing}
    ${pastePanel({ wanted, summary, open, formCopied }, on, words)}
    ${open && summary
      ? situationPanel({ name: open, guess, holding }, { guess: on.guess, next: () => on.open(following(open)), back: on.back }, text, words)
      : nothing}
    ${summary && summary.records > 0
      ? html`${termsPanel(typed, sorted?.operations ?? summary.operations, sorted, (typed) => void session.type(typed), words)}
        ${recordsPanel({ sorted, group, page, at, isHidden }, { group: on.group, page: on.page, show: (at) => void session.show(at) }, text, words)}`
      : nothing}
    ${record && decision
      ? html`<div class="view">
          <div class="sides">
            ${isHidden ? nothing : decisionPanel(record, decision, text, words)}
            ${statedPanel(
              record,
              stating,
              stating.scope === 'common' ? common : (own.get(at) ?? {}),
              {
                stating: (stating) => {
                  session.stating = stating;
                  on.stating();
                },
                state: (change) => void session.state(change, stating.scope),
                takeOver: () => void session.takeOver(),
              },
              session.aside !== undefined,
              words,
            )}
          </div>
          <div class="sides">
            ${evidencePanel(record, words)}
            ${bodyPanel(
              record,
              shown,
              {
                show: async (isEnvelope) => {
                  const bytes = await session.body(isEnvelope);
                  on.shown(bytes && { bytes, as: isEnvelope ? 'envelope' : 'body' });
                },
                decode: async () => on.shown({ bytes: await session.decoded(), as: 'decoded' }),
                save: on.save,
              },
              words,
            )}
            ${decision.reason === null && !isHidden && sending ? resendPanel(sending, words) : nothing} ${isHidden ? nothing : note}
          </div>
        </div>`
      : nothing}
  </div>`;
}
