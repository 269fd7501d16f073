// The lab itself: its headline and modes, the current case's task, every control, and the forward button.
import { html, nothing, type TemplateResult } from 'lit';
import type { Controls } from '../../../ui/control-bar.ts';
import { labHeading } from '../../../ui/heading.ts';
import { labLink } from '../../../ui/lab-link.ts';
import { segments } from '../../../ui/segments.ts';
import type { CaseStep } from '../case-step.ts';
import type { LabContext } from '../context.ts';
import { gateList, gatesToggle } from '../gate-list.ts';
import { AGENT, FIRST_CASE, FREE_PLAY, isCustom } from '../menu.ts';
import { afterRefusal, deliverAction, firstMove, moveAction, moveButtons } from '../move-buttons.ts';
import { taskLine } from '../task-line.ts';
import { board, standardControls } from './board.ts';
import { shownMessage } from './stage.ts';

/** The step until the cases have loaded. */
export function firstStep(context: LabContext): CaseStep {
  const { screen, text, words, showsNext, reset } = context;
  const move = firstMove(context);
  const isAdvised = showsNext && !screen.view.altered;
  if (isAdvised && screen.guide?.advice === 'receive') return { task: words.guide.start, forward: deliverAction(context) };
  return {
    task: isAdvised ? [] : undefined,
    forward: move ? moveAction(move, context) : { name: 'again', label: text.actions.again, run: reset },
  };
}

/** Nothing has happened yet to the course's message or the agent's call. */
const isOpening = ({ screen, run, hasCases, isFreePlay, showsNext }: LabContext): boolean =>
  hasCases && showsNext && !isFreePlay && !screen.can_undo && !run.anchor && !isCustom(run.home) && run.last !== 'not_in_dlq';

function controls(context: LabContext, { forward, due, actions }: CaseStep): Controls {
  const all = actions ?? (context.screen.task === 'recover' ? afterRefusal(context) : moveButtons(context, undefined));
  const isReplaced = (name: string) => name === forward?.name || (name === 'receive_once' && forward?.name === 'receive_cycle');
  const others = context.isFreePlay ? all : all.filter(({ name, isEnabled = true }) => isEnabled && !isReplaced(name));
  const { question } = context.run.predictions;
  const standard = standardControls(context);
  if (context.isNested) return { due, actions: forward ? [forward, ...others] : others, ...standard };
  if (question) return { due: context.text.predict.ask(context.text.moves[question.move]), actions: others, ...standard };
  return { forward, due, actions: others, ...standard };
}

function modeSwitch({ run, words, isFreePlay, openEntry }: LabContext): TemplateResult {
  const { title, cases, agent, free } = words.modes;
  const current = isFreePlay ? FREE_PLAY : run.options.isAgent ? AGENT : FIRST_CASE;
  const mode = (label: string, id: string) => ({ label, isOn: id === current, select: () => openEntry(id) });
  return segments('radio', title, [mode(cases, FIRST_CASE), mode(agent, AGENT), mode(free, FREE_PLAY)]);
}

function heading(context: LabContext, picker: unknown): unknown {
  const { screen, run, text, words, compact, isOnSite, isFreePlay, hasStoryColumn } = context;
  const isStart = !screen.can_undo && !run.anchor;
  const onSite = isFreePlay ? (isStart || hasStoryColumn) && words.freePlay : isStart && !isOpening(context) && words.setup;
  return [
    compact
      ? html`<h2 class="unseen">${text.lab.title}</h2>${picker}`
      : labHeading(words.title, isOnSite ? onSite || '' : words.setup, picker),
    isOnSite && !hasStoryColumn && isOpening(context) ? html`<p class="opening-title" aria-hidden="true">${words.title}</p>` : nothing,
    screen.view.altered ? html`<p class="problem">${text.lab.altered}</p>` : nothing,
  ];
}

/** The picture has the heading for screen readers. */
function columnHeader(context: LabContext, step: CaseStep): TemplateResult {
  const title = (step.isOpening ? undefined : context.entryTitle) ?? context.words.title;
  return html`<div class="lab-header">
    ${modeSwitch(context)}<p class="story-title" aria-hidden="true">${title}</p>${step.recap ? nothing : shownMessage(context, step)}
  </div>`;
}

export function mainMode(context: LabContext, step: CaseStep, picker: unknown): TemplateResult {
  const { run, text, words, compact, hasCases, isOnSite, later } = context;
  const note = context.panel === 'note' ? later((tools, loaded) => tools.decisionNote(loaded)) : undefined;
  const footer = compact ? nothing : labLink('check', words.turnOff, run.link, context.way);
  const exercise = run.options.isAgent && !compact ? labLink('code', words.codeTool, 'agent-tool', context.way) : nothing;
  const { right, wrong } = run.predictions.tally;
  const opening = isOnSite && isOpening(context) && { task: ['', words.opening], isOpening: true };
  const shown = { ...step, ...(hasCases ? opening : { task: undefined }) };
  const hasGates = !step.evidence && !step.recap && !note;
  const all = controls(context, step);
  const isCrowded = step.options && context.isOnSite && !compact;
  // The gates of a copy cannot be changed.
  const gates = step.copy ? { ...context, screen: step.copy.screen, allows: () => false } : context;
  return board(context, {
    step: shown,
    above: heading(context, picker),
    header: context.hasStoryColumn ? columnHeader(context, shown) : undefined,
    switches: [isOnSite && !context.hasStoryColumn ? modeSwitch(context) : nothing, hasGates ? gatesToggle(context, step) : nothing],
    messages: taskLine(shown, words),
    caption: run.options.isPredicting ? html`<p class="note tally">${text.predict.tally(right, wrong)}</p>` : nothing,
    controls: isCrowded ? { ...all, actions: [] } : all,
    moreActions: isCrowded ? all.actions : undefined,
    side: step.evidence ? nothing : ((step.copy ? undefined : note) ?? gateList(gates, shown, footer)),
    related: exercise,
    hasToolbar: true,
  });
}
