// The verdict: every way to go wrong, and of the chosen one its run, its number and its changed line.
import { css, html, nothing, type TemplateResult } from 'lit';
import type { Finding, Hearing, Mend, Turn } from '../../engine/types/settings.ts';
import type { Announcement } from '../../parts/answer.ts';
import type { Format } from './format.ts';
import { runPicture } from './run-picture.ts';
import type { SettingsText } from './texts.ts';

export const findingStyles = css`
  .ways {
    display: flex;
    flex-wrap: wrap;
    gap: 0.4rem;
  }
  .ways button[aria-pressed='true'] {
    border: 2.5px solid var(--strong);
    font-weight: 700;
  }
  .way::before {
    content: '';
    display: inline-block;
    width: 0.65rem;
    height: 0.65rem;
    margin-inline-end: 0.45rem;
    border-radius: 50%;
    background: var(--held);
    forced-color-adjust: none;
  }
  .way:is(.refused, .blocked, .wrongly_dead)::before {
    background: var(--aside);
  }
  .change {
    margin: 0;
    padding: 0.5rem 0.7rem;
    overflow: auto;
    font: 0.85rem/1.5 var(--mono);
    background: var(--page);
    border: 1px solid var(--line);
    border-radius: 8px;
    max-height: 12rem;
  }
  .change :is(del, ins, span) {
    display: block;
    text-decoration: none;
    white-space: pre;
    width: max-content;
    min-width: 100%;
    unicode-bidi: isolate;
  }
  .change del {
    color: var(--held-ink);
  }
  .change ins {
    color: var(--pass);
  }
  .turn {
    display: grid;
    gap: 0.1rem;
  }
  .turn input {
    width: 100%;
    min-height: 44px;
    margin: 0;
    accent-color: var(--hand);
  }
`;

/** A finding by what tells it apart from the others of its queue. */
export const keyOf = ({ code, refused }: Finding): string => `${code} ${refused ?? ''}`;

/** What is copied of a changed line: where lines were only added after it, those alone. */
export const newLines = ({ old, new: now }: Mend): string => (old && now.startsWith(`${old}\n`) ? now.slice(old.length + 1) : now);

/** Numbers that people write: seconds, or counts. */
const TIMES = [0, 5, 10, 20, 30, 45, 60, 90, 120, 180, 300, 600, 900, 1200, 1800, 2700, 3600, 5400, 7200, 14_400, 21_600, 43_200, 86_400, 172_800, 345_600, 604_800, 1_209_600];
const COUNTS = [1, 2, 3, 4, 5, 6, 8, 10, 12, 15, 20, 30, 50, 100, 200, 500, 1000];

/** The stops of the slider, with the present number and that of the mend among them. */
const stopsOf = ({ name, value, most }: Turn, mend: Mend | null): number[] => {
  const given = [value, ...(mend?.value && name !== 'tries' ? [mend.value / 1000] : [])];
  const all = name === 'tries' ? COUNTS : TIMES.filter((it) => name === 'lease' || it >= 60);
  return [...new Set([...all.filter((it) => it <= most), ...given])].sort((a, b) => a - b);
};

export interface Chosen {
  hearing: Hearing;
  finding: Finding;
  /** The number that is tried, if one is. */
  tried: number | undefined;
  /** With that number it is not found any more. */
  isGone: boolean;
  /** How many steps of the run are shown; all at rest. */
  shown: number | undefined;
  copied: string;
}

interface Actions {
  choose(finding: Finding): void;
  turn(turn: Turn, value: number): void;
  copy(mend: Mend): void;
}

/** The change for the slider's value, or else the one that fixes the finding. */
export const fixOf = ({ hearing, finding, tried }: Chosen): Mend | null => (tried === undefined ? finding.mend : (hearing.changes[0] ?? finding.mend));

/** Describes the step that is playing, the effect of the slider's value, or the finding. */
export function findingResult({ finding, tried, isGone, shown }: Chosen, words: SettingsText, say: Format): Announcement {
  const { run, turn } = finding;
  const event = shown === undefined ? undefined : run[shown - 1]?.event;
  if (event) return { code: '', words: words.events[event], tone: '' };
  const result = tried !== undefined && turn ? (isGone ? words.gone : words.stays)(say.tried(turn.name, tried)) : say.told(finding);
  return { code: '', words: result, tone: isGone ? 'good' : 'held' };
}

export function findingPanel(chosen: Chosen, doing: Actions, words: SettingsText, say: Format): TemplateResult {
  const { hearing, finding, tried, isGone, shown, copied } = chosen;
  const { run, turn, mend: own } = finding;
  const mend = fixOf(chosen);
  const isPlaying = shown !== undefined;
  // What can be played comes first, as it is what is opened.
  const findings = [...hearing.findings].sort((one, other) => Number(other.run.length > 0) - Number(one.run.length > 0));
  const message = say.message(hearing.findings.find((one) => keyOf(one) === keyOf(finding)) ?? finding);
  return html`${hearing.findings.length > 1
      ? html`<div class="ways" role="group" aria-label=${words.ways(say.count(hearing.findings.length), false)}>
          ${findings.map(
            (one) => html`<button class=${`way ${one.harm}`} aria-pressed=${keyOf(one) === keyOf(finding) ? 'true' : 'false'} aria-label=${`${words.harm[one.harm]}: ${say.told(one)}`} @click=${() => doing.choose(one)}>
              ${words.harm[one.harm]}
            </button>`,
          )}
        </div>`
      : nothing}
    ${run.length > 0 ? runPicture(run, { shown: isPlaying ? shown : run.length, isGone }, words, say.count) : nothing}
    ${mend ? changed(mend, words) : html`<p class="note">${words.noMend}</p>`}
    <div class="buttons">
      ${mend ? html`<button @click=${() => doing.copy(mend)}>${mend.line === null ? words.copyCommand : words.copyLine}</button>` : nothing}
      <span role="status">${copied}</span>
    </div>
    ${turn ? slider(turn, own, tried, doing, words, say) : nothing}
    ${message ? html`<p class="note">${message.text.help}</p>` : nothing}
    <details>
      <summary>${words.why}</summary>
      ${message ? html`<p class="note">${[message.explanation, ...message.text.notes].join(' ')}</p>` : nothing}
      <p class="note">
        <code>${finding.code}</code> ${message?.documentation ? html`<a href=${message.documentation} rel="noreferrer">${words.source}</a>` : nothing}
      </p>
    </details>`;
}

function slider(turn: Turn, mend: Mend | null, tried: number | undefined, doing: Actions, words: SettingsText, say: Format): TemplateResult {
  const stops = stopsOf(turn, mend);
  const value = tried ?? turn.value;
  const told = say.tried(turn.name, value);
  const move = (event: Event) => doing.turn(turn, stops[Number((event.target as HTMLInputElement).value)] ?? value);
  return html`<label class="turn">
    <span>${words.names[turn.name]}: <strong>${told}</strong></span>
    <input type="range" min="0" max=${stops.length - 1} step="1" aria-valuetext=${told} .value=${String(stops.indexOf(value))} @input=${move} />
  </label>`;
}

function changed(mend: Mend, words: SettingsText): TemplateResult {
  const { line, old } = mend;
  const now = newLines(mend);
  const before = !old ? nothing : now === mend.new ? html`<del aria-label=${words.old}>${old}</del>` : html`<span>${old}</span>`;
  return html`<pre class="change" tabindex="0" aria-label=${line === null ? words.command : words.mend}>${before}<ins aria-label=${words.new}>${now}</ins></pre>`;
}
