// The console's screen for a closed incident.
import { html, nothing, type TemplateResult } from 'lit';
import { dock } from '../../../ui/shell/dock.ts';
import type { ConsoleContext } from '../console/context.ts';
import { links } from '../console/links.ts';
import type { Ending } from '../ending.ts';
import { fateTable, otherCauses, summaryDockStyles, verdictLine, verdictScene } from './summary.ts';

export function debriefScreen(context: ConsoleContext, ending: Ending): TemplateResult {
  const { hasColumn, text } = context;
  const { debrief, controls, others, lesson, completionCode, fullDebrief } = ending;
  const options = { messages: hasColumn ? lesson : undefined, footer: links(others), styles: summaryDockStyles };
  return html`${verdictScene(context, debrief)}${dock(verdictLine(context, debrief), 0, controls, text, options)}
    ${otherCauses(context, debrief)}${hasColumn || lesson === nothing ? nothing : html`<div class="card">${lesson}</div>`}${fateTable(context, debrief)}
    ${completionCode}${fullDebrief}`;
}
