// The dialogs that decide nothing about a group: the evidence in full, Goals, and More, which has the rarer controls and the history.
import { css, html, nothing, type TemplateResult } from 'lit';
import { live } from 'lit/directives/live.js';
import { checkbox } from '../../../ui/controls.ts';
import { close } from '../../../ui/dialog.ts';
import { plainDigits } from '../../../ui/shell/typed-number.ts';
import { allPosts } from '../channel/channel.ts';
import { hasTranscripts, isFullDrill } from '../context.ts';
import { describeEvent } from '../debrief/timeline.ts';
import { deploysPanel } from '../evidence/deploys-panel.ts';
import { logsPanel } from '../evidence/logs-panel.ts';
import { messagePanel } from '../evidence/message-panel.ts';
import { databasePanel, providerRowsPanel } from '../evidence/rows-panel.ts';
import { evidenceTexts } from '../evidence/words.en.ts';
import type { ConsoleContext, EvidenceName, SheetName } from './context.ts';
import { goals } from './goals.ts';
import { toggleSelecting } from './group-actions.ts';
import { runningRedrive } from './playback.ts';

export const sheetStyles = css`
  .sheet header {
    position: sticky;
    top: calc(-1 * var(--space-3));
    display: flex;
    align-items: center;
    justify-content: space-between;
    padding-block: var(--space-1);
    background: var(--card);
  }
  .sheet > div {
    display: grid;
    gap: var(--space-2);
    justify-items: start;
    padding-block-end: var(--space-4);
  }
  .variant input {
    box-sizing: border-box;
    width: 7rem;
    min-height: 44px;
    font: inherit;
    color: inherit;
    text-align: center;
    background: var(--card);
    border: 1px solid var(--line-strong);
    border-radius: var(--radius-control);
  }
  .timeline ol {
    margin: 0;
    padding: 0;
    font-size: var(--text-sm);
    list-style: none;
  }
`;

function variantField({ screen, words, open }: ConsoleContext): TemplateResult {
  const openVariant = (event: Event): void => {
    const field = event.target as HTMLInputElement;
    const number = plainDigits(field.value);
    field.setCustomValidity(/^\d{1,9}$/.test(number) ? '' : words.badVariant);
    if (!field.reportValidity()) return;
    close(event);
    open(`${screen.drill}-${Number(number)}`);
  };
  return html`<label class="variant">${words.variant} <input inputmode="numeric" autocomplete="off" .value=${live(String(screen.variant))} @change=${openVariant} /></label>`;
}

const grouping = ({ screen, query: { split }, words: { table }, look }: ConsoleContext): TemplateResult[] => [
  checkbox(table.bySegment(screen.segment_field), split.segment, (segment) => look({ split: { ...split, segment } })),
  checkbox(table.byRepeat, split.repeat, (repeat) => look({ split: { ...split, repeat } })),
];

function more(context: ConsoleContext): TemplateResult {
  const { screen, language, view, words, openDialog, explain } = context;
  const isRunning = Boolean(runningRedrive(context));
  const leave = (run: () => void) => (event: Event) => {
    close(event);
    run();
  };
  const redriveAll = () => (isRunning ? explain(words.refusals.redrive_running) : openDialog('redrive_all'));
  return html`<div>
    <button data-action="select-several" @click=${leave(() => toggleSelecting(context))}>${view.isSelecting ? words.table.selectOne : words.table.selectSeveral}</button>
    ${isFullDrill(screen) ? grouping(context) : nothing}
    <button data-action="redrive-all" aria-haspopup="dialog" aria-disabled=${isRunning} @click=${leave(redriveAll)}>${words.redriveAll.title}</button>
    ${variantField(context)}${allPosts(screen, language)}
    <section class="timeline">
      <h3>${words.timeline}</h3>
      <ol>${screen.timeline.map(({ time, event }) => html`<li><time>${time}</time> ${describeEvent(event, language)}</li>`)}</ol>
    </section>
  </div>`;
}

const GROUP_PANELS = { message: messagePanel, log: logsPanel, rows: providerRowsPanel, database: databasePanel };

function evidence(name: EvidenceName, context: ConsoleContext): unknown {
  if (name === 'deploys') return deploysPanel(context);
  const { selection } = context.evidence;
  return selection && GROUP_PANELS[name](selection, context);
}

function titleAndContent(name: SheetName, context: ConsoleContext): [string, TemplateResult] {
  if (name === 'goals') return [context.words.goals, goals(context)];
  if (name === 'more') return [context.words.more, more(context)];
  const words = evidenceTexts[context.language];
  const title = name === 'log' && hasTranscripts(context.screen) ? words.transcript : words.titles[name];
  return [title, html`<section class="records">${evidence(name, context)}</section>`];
}

export const isSheet = (name: string): name is SheetName => name in GROUP_PANELS || ['deploys', 'goals', 'more'].includes(name);

export function sheet(name: SheetName, onClose: () => void, context: ConsoleContext): TemplateResult {
  const [title, content] = titleAndContent(name, context);
  return html`<dialog class="decide sheet" aria-labelledby="decide-title" tabindex="-1" @close=${onClose}>
    <header>
      <h2 id="decide-title">${title}</h2>
      <button data-action="close-sheet" @click=${close}>${context.text.actions.close}</button>
    </header>
    ${content}
  </dialog>`;
}
