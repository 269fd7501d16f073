// Replay: the retained records, the consumer's offset, and where it was rewound to.
import { css, html, type TemplateResult } from 'lit';
import type { OffsetFrame } from '../../../core/types/flow.ts';
import { type Picture, percent } from './picture.ts';

const MAX_BOXES = 10;

export const offsetStyles = css`
  .records {
    display: grid;
    grid-auto-columns: minmax(0, 1fr);
    grid-auto-flow: column;
    font-size: clamp(0.6rem, 3.2cqi, 0.95rem);
    line-height: 1.4;
  }
  .record {
    display: grid;
    place-content: center;
    height: clamp(2.2rem, 9cqi, 3.5rem);
    margin-inline: 4%;
    text-align: center;
    background: var(--soft, var(--paper));
    border: 1.5px solid;
    border-radius: 6px;
  }
  .pointer {
    display: flex;
    flex-direction: column;
    min-height: calc(1.6em + 10px);
  }
  .pointer:has(+ .records) {
    flex-direction: column-reverse;
  }
  .pointer > * {
    position: relative;
    left: var(--x);
  }
  .pointer b {
    width: fit-content;
    translate: calc(-1 * var(--x));
  }
  .pointer i {
    width: 14px;
    height: 10px;
    background: currentColor;
    clip-path: polygon(50% 0, 100% 100%, 0 100%);
    translate: -50%;
  }
  .pointer:has(+ .records) i {
    scale: 1 -1;
  }
`;

interface Pointer {
  offset: number;
  label: string;
  tone: '' | 'bad' | 'good';
}

/** Where the replay began. */
function secondPointer({ rewound, skipped }: OffsetFrame, { frames, at, words, units }: Picture): Pointer | undefined {
  const [text, { count }] = [words.offsets, units];
  if (rewound === null) return undefined;
  if (skipped > 0) return { offset: rewound, label: text.skipped(count(rewound), count(skipped)), tone: 'good' };
  return { offset: rewound, label: text.repeated(count(rewound), count(frames.value(at))), tone: 'bad' };
}

export function offsetsPicture(frame: OffsetFrame, picture: Picture): TemplateResult {
  const { frames, at, words, units } = picture;
  const { end, offset, rewound, skipped } = frame;
  const text = words.offsets;
  const total = Math.max(1, frames.mechanism?.offsets.at(-1)?.end ?? 0);
  const perBox = Math.ceil(total / MAX_BOXES / 100) * 100;
  const starts = Array.from({ length: Math.ceil(total / perBox) }, (_, index) => index * perBox);
  const second = secondPointer(frame, picture);
  const box = (start: number) => {
    if (start >= end) return html`<span></span>`;
    const middle = (start + Math.min(end, start + perBox)) / 2;
    const isReplayed = rewound !== null && middle >= rewound && middle < rewound + skipped + frames.value(at);
    if (isReplayed) return html`<span class="record ${second?.tone}">${start}<b>${skipped > 0 ? text.skip : '×2'}</b></span>`;
    return html`<span class="record">${start}</span>`;
  };
  const pointer = (it: Pointer) =>
    html`<p class="pointer ${it.tone}" .style=${`--x: ${percent(it.offset, starts.length * perBox)}`}><i></i><b>${it.label}</b></p>`;
  return html`${pointer({ offset, label: text.atOffset(units.count(offset)), tone: '' })}
    <div class="records" aria-hidden="true">${starts.map(box)}</div>
    ${second ? pointer(second) : html`<p class="pointer"></p>`}
    <small>${text.logScale(units.count(perBox))}</small>`;
}
