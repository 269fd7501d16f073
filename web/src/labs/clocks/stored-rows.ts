// The row that the database keeps under last write wins, and beside it the row under the selected policy.
import { css, html, nothing, type TemplateResult } from 'lit';
import type { BesideView, ScreenView, Stamp } from '../../core/types/clocks.ts';
import { LAST_WRITE_WINS } from './clocks-client.ts';
import { isLost, letterOf, priceOf, shortTime, signs, stampWords, timestampOf, writeOf } from './wording.ts';
import type { ClocksText } from './words.en.ts';

export const storedRowStyles = css`
  .databases {
    display: flex;
    gap: 0.5em;
    margin-block-start: 0.25em;
  }
  .database {
    flex: 1;
    min-width: 0;
    padding: 0.3em 0.4em;
    text-align: center;
    border: 2px solid var(--line-strong);
    border-radius: 10px;
  }
  .database :is(h3, p) {
    margin: 0;
    font-size: 1em;
  }
  .database.broken {
    border-color: var(--held);
    background: var(--held-soft);
  }
  .database.safe {
    border-color: var(--pass);
    background: var(--pass-soft);
  }
  .database .stored {
    display: flex;
    flex-wrap: wrap;
    gap: 0 1em;
    align-items: baseline;
    justify-content: center;
    margin-block: 0.15em;
    border: 1px solid var(--line-strong);
    background: var(--card);
  }
  .stored b {
    font-size: 1.2em;
  }
`;

/** A write carries the version that it read; storing it increments that. */
const storedStamp = (stamp: Stamp, words: ClocksText): string =>
  'version' in stamp ? words.row.version(stamp.version + 1) : stampWords(stamp, words).long;

/** What the database compared when a write arrived. */
function comparison(server: string, arriving: Stamp, stored: Stamp, { row }: ClocksText): string {
  if ('version' in arriving && 'version' in stored) return row.versions(server, arriving.version, stored.version + 1);
  if (!('wall_clock' in arriving && 'wall_clock' in stored)) return '';
  if (arriving.wall_clock === stored.wall_clock) return row.tie;
  return row[arriving.wall_clock < stored.wall_clock ? 'older' : 'newer'](
    server,
    shortTime(arriving.wall_clock),
    shortTime(stored.wall_clock),
  );
}

function database({ policy, fates, record }: BesideView, { view, path }: ScreenView, words: ClocksText): TemplateResult {
  const stampOf = (write: number): Stamp =>
    (policy === view.policy && view.writes[write]?.stamp) || { wall_clock: timestampOf(write, path) };
  const [first = 0, second, third] = path.filter(({ action }) => action.startsWith('a')).map(writeOf);
  const compared =
    second === undefined || third !== undefined
      ? ''
      : comparison(letterOf(view.writes[second]?.writer ?? 0), stampOf(second), stampOf(first), words);
  const lost = fates.findLastIndex(isLost);
  const subject = lost < 0 ? fates.length - 1 : lost;
  const fate = second === undefined ? undefined : fates[subject];
  const row = (write: number) =>
    html`<p class="stored"><span>${words.row.keeps} <b>${priceOf(write, words)}</b></span> <span>${storedStamp(stampOf(write), words)}</span></p>`;
  return html`<div class="database ${fate ? (isLost(fate) ? 'broken' : 'safe') : ''}">
    <h3>${words.policyShort[policy]}</h3>
    ${record.length > 0 ? record.map(row) : html`<p class="stored">${words.holds}: ${words.empty}</p>`}
    <p>${compared || words.policyRule[policy]}</p>
    ${fate ? html`<b class=${isLost(fate) ? 'off' : ''}>${signs[fate]} ${priceOf(subject, words)}: ${words.fates[fate]}</b>` : nothing}
  </div>`;
}

export function storedRows(screen: ScreenView, words: ClocksText): TemplateResult {
  const shown = screen.beside.filter(({ policy }) => policy === LAST_WRITE_WINS || policy === screen.view.policy);
  return html`<div class="databases">${shown.map((outcome) => database(outcome, screen, words))}</div>`;
}
