// The lab itself: its headline and modes, the current case's task, every control, and the forward button.
import { html, nothing, type TemplateResult } from 'lit';
import type { Controls } from '../../../ui/control-bar.ts';
import { labHeading } from '../../../ui/heading.ts';
import { labLink } from '../../../ui/lab-link.ts';
import type { CaseStep } from '../case-step.ts';
import type { LabContext } from '../context.ts';
import { gateList } from '../gate-list.ts';
import { AGENT, FIRST_CASE, FREE_PLAY } from '../menu.ts';
import { afterRefusal, deliverAction, firstMove, moveAction, moveButtons } from '../move-buttons.ts';
import { taskLine } from '../task-line.ts';
import { board, standardControls } from './board.ts';
import { shownMessage } from './stage.ts';

/** The step until the cases have loaded. */
export function firstStep(context: LabContext): CaseStep {
  const { screen, text, words, showsNext, reset } = context;
  const move = firstMove(context);
  const isAdvised = showsNext && !screen.view.altered;
  if (isAdvised && screen.guide?.advice === 'receive')
    return { task: words.guide.start, forward: deliverAction(context), isStory: context.isOpening };
  return {
    task: isAdvised ? [] : undefined,
    forward: move ? moveAction(move, context) : { name: 'again', label: text.actions.again, run: reset },
  };
}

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

/** The two modes that are not open. */
function modes({ run, words, isFreePlay, openEntry }: LabContext): TemplateResult {
  const { title, cases, agent, free } = words.modes;
  const current = isFreePlay ? FREE_PLAY : run.options.isAgent ? AGENT : FIRST_CASE;
  const all = Object.entries({ [FIRST_CASE]: cases, [FREE_PLAY]: free, [AGENT]: agent }).filter(([id]) => id !== current);
  return html`<div class="modes" role="group" aria-label=${title}>${all.map(([id, label]) => html`<button @click=${() => openEntry(id)}>${label}</button>`)}</div>`;
}

function heading(context: LabContext, picker: unknown): unknown {
  const { screen, run, text, words, compact, isOnSite, isFreePlay, hasStoryColumn, isOpening } = context;
  const isStart = !screen.can_undo && !run.anchor;
  const onSite = isFreePlay ? (isStart || hasStoryColumn) && words.freePlay : isStart && !isOpening && words.setup;
  return [
    compact
      ? html`<h2 class="unseen">${text.lab.title}</h2>${picker}`
      : labHeading(words.title, isOnSite ? onSite || '' : words.setup, picker),
    isOnSite && !hasStoryColumn && isOpening ? html`<p class="opening-title" aria-hidden="true">${words.title}</p>` : nothing,
    screen.view.altered ? html`<p class="problem">${text.lab.altered}</p>` : nothing,
  ];
}

/** The picture has the heading for screen readers. */
function columnHeader({ entryTitle, words }: LabContext, { isOpening }: CaseStep): TemplateResult {
  return html`<p class="story-title lab-header ${isOpening ? 'hero' : ''}" aria-hidden="true">${isOpening ? words.title.replace('. ', '.\n') : (entryTitle ?? words.title)}</p>`;
}

export function mainMode(context: LabContext, given: CaseStep, picker: unknown): TemplateResult {
  const { run, text, words, compact, hasCases, isOnSite, hasStoryColumn, later } = context;
  const note = context.panel === 'note' && !given.copy ? later((tools, loaded) => tools.decisionNote(loaded)) : undefined;
  const { right, wrong } = run.predictions.tally;
  const opening = isOnSite && context.isOpening && { task: ['', ...words.opening], isOpening: true };
  const step = { ...given, ...(hasCases ? opening : { task: undefined }) };
  const all = controls(context, step);
  // A case has one button, or its options. The lab's other moves are then under Experiment.
  const isCrowded = isOnSite && !compact && Boolean(step.options || (step.isStory && !step.actions));
  const isStoryOnSite = isOnSite && Boolean(step.isStory);
  // A phone has room for the message only where case 1 asks about it.
  const hasMessageInDock = !step.recap && (hasStoryColumn || (isStoryOnSite && step.options && !step.copy));
  return board(context, {
    step,
    above: heading(context, picker),
    header: hasStoryColumn ? columnHeader(context, step) : undefined,
    footer: hasStoryColumn ? [step.isOpening ? html`<p class="small-print">${words.simulation}</p>` : nothing, modes(context)] : undefined,
    switches: step.isOpening && !hasStoryColumn ? modes(context) : nothing,
    omitsMessage: hasStoryColumn || isStoryOnSite,
    messages: [taskLine(step, words), hasMessageInDock ? shownMessage(context, step) : nothing],
    caption: run.options.isPredicting ? html`<p class="note tally">${text.predict.tally(right, wrong)}</p>` : nothing,
    controls: isCrowded ? { ...all, actions: [] } : all,
    moreActions: isCrowded ? all.actions : undefined,
    side: step.evidence?.card ?? note ?? (step.options ? html`<div class="exhibit-place"></div>` : gateList(context, step)),
    related: run.options.isAgent ? labLink('code', words.codeTool, 'agent-tool', context.way) : nothing,
    hasToolbar: true,
  });
}
