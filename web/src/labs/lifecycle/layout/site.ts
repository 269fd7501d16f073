// The lab itself: its headline and modes, the current case's task, every control, and the forward button.
import { html, nothing, type TemplateResult } from 'lit';
import { type Controls, controlBar } from '../../../ui/shell/control-bar.ts';
import { labHeading } from '../../../ui/shell/heading.ts';
import { labLink } from '../../../ui/shell/lab-link.ts';
import { bar } from './bar.ts';
import type { CaseStep } from '../views/cases/case-step.ts';
import type { LabContext } from '../context.ts';
import { gateList } from '../parts/gates/gate-list.ts';
import { AGENT, FREE_PLAY } from '../navigation/menu.ts';
import { afterRefusal, deliverAction, firstMove, moveAction, moveButtons } from '../parts/controls/move-buttons.ts';
import { taskLine } from '../parts/story/task-line.ts';
import { board, standardControls } from './board.ts';
import { shownMessage, shownScreen } from '../parts/picture/picture.ts';

/** The step until the cases have loaded. */
export function firstStep(context: LabContext): CaseStep {
  const { screen, text, words, showsNext, reset } = context;
  const move = firstMove(context);
  const isAdvised = showsNext && !screen.view.altered;
  if (isAdvised && screen.guide.advice === 'receive')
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
  const standard = context.hasBar ? {} : standardControls(context);
  if (context.isNested) return { due, actions: forward ? [forward, ...others] : others, ...standard };
  if (question) return { due: context.text.predict.ask(context.text.moves[question.move]), actions: others, ...standard };
  return { forward, due, actions: others, ...standard };
}

/** The two modes that are not open. */
function modes({ run, words, isFreePlay, lastCase, openEntry }: LabContext): TemplateResult {
  const { title, cases, agent, free } = words.modes;
  const current = isFreePlay ? FREE_PLAY : run.options.isAgent ? AGENT : lastCase;
  const all = Object.entries({ [lastCase]: cases, [FREE_PLAY]: free, [AGENT]: agent }).filter(([id]) => id !== current);
  return html`<div class="modes" role="group" aria-label=${title}>${all.map(([id, label]) => html`<button @click=${() => openEntry(id)}>${label}</button>`)}</div>`;
}

function heading(context: LabContext, picker: unknown): unknown {
  const { screen, run, text, words, compact, isOnSite, isFreePlay, hasStoryColumn, isOpening } = context;
  const isStart = !screen.can_undo && !run.anchor;
  const aboutFreePlay = context.isDetour ? words.detour.why : (isStart || hasStoryColumn) && words.freePlay;
  const onSite = isFreePlay ? aboutFreePlay : isStart && !isOpening && words.setup;
  const title = (!isOpening && context.hasCases && context.entryTitle) || words.title;
  const plain = () =>
    compact
      ? html`<h2 class="unseen">${text.lab.title}</h2>${picker}`
      : labHeading(words.title, isOnSite ? onSite || '' : words.setup, picker);
  return [
    context.hasBar ? bar({ title, picker, controls: standardControls(context) }, context) : plain(),
    isOnSite && !hasStoryColumn && isOpening ? html`<p class="opening-title" aria-hidden="true">${words.title}</p>` : nothing,
    screen.view.altered ? html`<p class="problem">${text.lab.altered}</p>` : nothing,
  ];
}

/** The picture has the heading for screen readers. */
function columnHeader({ entryTitle, words }: LabContext, { isOpening }: CaseStep): TemplateResult {
  return html`<p class="story-title lab-header ${isOpening ? 'hero' : ''}" aria-hidden="true">${isOpening ? words.title.replace('. ', '.\n') : (entryTitle ?? words.title)}</p>`;
}

/**
 * What is under the gates: their values, or in a text column a question's message. Without a story column, a case's document is here too,
 * in place of the values where both do not fit.
 */
function side(context: LabContext, step: CaseStep): unknown {
  const { panel, isColumn, hasStoryColumn, later } = context;
  const card = step.exhibit?.isNeeded && !hasStoryColumn ? step.exhibit.card : undefined;
  const hasRoomForBoth = !step.evidence && !context.compact && !context.isNarrow;
  if (card && !hasRoomForBoth) return card;
  const note = panel === 'note' && !step.copy ? later((tools, loaded) => tools.decisionNote(loaded)) : undefined;
  const place = () => html`<div class="exhibit-place">${isColumn ? shownMessage(context, step) : nothing}</div>`;
  const readings = () => gateList({ ...context, screen: shownScreen(context, step) }, { ...step, hasReadings: true });
  const asked = context.isOnSite && context.hasControlsInPicture ? readings : place;
  if (step.evidence) return place();
  return [note ?? (step.options ? asked() : gateList(context, step)), card ?? nothing];
}

export function mainMode(context: LabContext, given: CaseStep, picker: unknown): TemplateResult {
  const { run, text, words, compact, hasCases, hasBar, isOnSite, isColumn, hasStoryColumn } = context;
  const { right, wrong } = run.predictions.tally;
  const isStaged = isOnSite || hasBar;
  const opening = isStaged && context.isOpening && { task: ['', ...words.opening], isOpening: true, hasTerms: true };
  const step = { ...given, ...(hasCases ? opening : { task: undefined }) };
  const all = controls(context, step);
  // A case has one button, or its options. The lab's other moves are then under Experiment.
  const isCrowded = (hasBar || (isOnSite && !compact)) && hasCases && Boolean(step.options || (step.isStory && !step.actions));
  // Only a phone's panel on the site grows upwards. Elsewhere, a longer result would move the buttons below it.
  const areMovesFirst = context.isFreePlay && (hasStoryColumn || !isOnSite);
  const isStory = isStaged && Boolean(step.isStory);
  // A phone has room for the message only where a question is about it, or the model has written another.
  const isAboutMessage = step.options && (!step.copy || (run.options.isAgent && step.copy.candidate_fields));
  const hasMessageInDock = !step.recap && (hasStoryColumn || (isStory && isAboutMessage && !isColumn));
  const exhibitInDock = hasStoryColumn ? step.exhibit?.card : undefined;
  const simulation = html`<p class="small-print">${words.simulation}</p>`;
  // A host page may not say that this is a simulation. After the opening, the bar does, if there is one.
  const isAlone = context.isFree && !isOnSite && !context.isNested;
  const hasNoticeInDock = hasBar && context.isOpening;
  const embeddedFooter = isAlone && !hasBar ? simulation : undefined;
  return board(context, {
    step,
    above: heading(context, picker),
    header: [
      hasStoryColumn ? columnHeader(context, step) : nothing,
      areMovesFirst ? controlBar({ actions: all.actions ?? [] }, text) : nothing,
    ],
    footer: hasStoryColumn ? [step.isOpening ? simulation : nothing, modes(context)] : embeddedFooter,
    switches: (step.isOpening || context.isFreePlay) && isOnSite && !hasStoryColumn ? modes(context) : nothing,
    omitsMessage: hasStoryColumn || isStory,
    messages: [
      taskLine(step, words),
      step.outlook ?? nothing,
      hasNoticeInDock ? simulation : nothing,
      hasMessageInDock ? shownMessage(context, step) : nothing,
      exhibitInDock ?? nothing,
    ],
    caption: run.options.isPredicting ? html`<p class="note tally">${text.predict.tally(right, wrong)}</p>` : nothing,
    controls: isCrowded || areMovesFirst ? { ...all, actions: [] } : all,
    moreActions: isCrowded ? all.actions : undefined,
    side: side(context, step),
    related: run.options.isAgent ? labLink('code', words.codeTool, 'agent-tool', context.way) : nothing,
    hasToolbar: true,
  });
}
