// The decision note, which takes the place of the gate list.
import { html, type TemplateResult } from 'lit';
import { address } from '../../../../ui/address.ts';
import { notePanel } from '../../../../ui/note.ts';
import { keepInView } from '../../../../ui/shell/stop-layout.ts';
import type { LoadedContext } from '../../context.ts';
import { write } from './decision.ts';

export function decisionNote({ screen, run, text, panels }: LoadedContext): TemplateResult {
  const { note, remarks } = run.noteDraft;
  const known = { effectName: screen.side_effect, view: screen.view, remarks, address: run.link && address(run.link) };
  return html`<section class="card side decision" aria-label=${text.note.title}>
    <div class="buttons"><h3 tabindex="-1" ${keepInView()}>${text.note.title}</h3><button @click=${() => panels.open(undefined)}>${text.note.back}</button></div>
    ${notePanel(note ? write({ ...known, note }, text) : undefined, remarks, run.noteDraft, text)}
  </section>`;
}
