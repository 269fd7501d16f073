// The sequence diagram outside the decision, with the lost writes and the stopwatches below it.
import { html, nothing, type TemplateResult } from 'lit';
import type { ScreenView } from '../../core/types/clocks.ts';
import { sequenceDiagram } from '../../ui/picture/sequence/diagram.ts';
import type { Text } from '../../ui/text/en.ts';
import { drawnSteps, sequence } from './sequence.ts';
import { isLost, letterOf, measuredWords, pricesOf } from './wording.ts';
import type { ClocksText } from './words.en.ts';

/** Bounds the height of a compact embed. */
const MAX_ROWS = 6;

export function picture(screen: ScreenView, isStepwise: boolean, isFollowed: boolean, words: ClocksText, text: Text): TemplateResult {
  const { view } = screen;
  const steps = drawnSteps(screen, isStepwise);
  const lost = view.writes.flatMap(({ fate }, write) => (isLost(fate) ? [write] : []));
  const stopwatches = view.writers.map((server, index) => {
    const { is_running, took, wall } = server.stopwatch;
    if (!is_running && took === 0 && wall === 0) return nothing;
    return html`<p>${words.watch(words.writer(letterOf(index)))}: <strong>${measuredWords(server, words)}</strong></p>`;
  });
  return html`${sequenceDiagram({ ...sequence(steps.slice(-MAX_ROWS), view, isStepwise, words), minRows: isStepwise ? MAX_ROWS : 0 }, text, isFollowed)}
    ${isStepwise && lost.length > 0 ? html`<p class="lost-writes">${words.gone}: ${pricesOf(lost, words)}</p>` : nothing} ${stopwatches}
    <p class="note">${words.tick} ${steps.length > MAX_ROWS ? words.earlier(steps.length - MAX_ROWS) : nothing}</p>`;
}
