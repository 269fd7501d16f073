// Selecting groups, and the four things to do with the open or selected ones.
import { css, html, nothing, type TemplateResult } from 'lit';
import { live } from 'lit/directives/live.js';
import type { Group } from '../../../core/types/incident.ts';
import { describeGroup } from '../group-text.ts';
import { type ConsoleContext, redrivenGroups } from './context.ts';
import { runningRedrive } from './playback.ts';

export const decisionStyles = css`
  .decisions {
    display: grid;
    grid-template-columns: 1fr 1fr 1fr 1.3fr;
    gap: var(--space-1);
    & button {
      padding: 0 2px;
      font-size: clamp(0.8rem, 3.7cqi, 0.92rem);
      font-weight: 600;
      line-height: 1.3;
      color: var(--hand);
      border-color: color-mix(in srgb, var(--hand) 55%, transparent);
    }
    @media (hover: hover) {
      & button:hover {
        background: var(--hand-soft);
      }
    }
    & small {
      display: block;
      font-size: var(--text-xs);
      font-weight: 400;
      color: var(--ink-soft);
      white-space: nowrap;
    }
  }
`;

/** They appear once the learner has something to go on. A running redrive allows none. */
export const offersDecisions = (context: ConsoleContext): boolean =>
  (context.screen.has_logs || context.view.hasOpenedGroup) && !runningRedrive(context);

/** When a redrive ends, a late press of its controls must send nothing: their places and the focus go to buttons that only open a dialog. */
export function decisions({ screen: { selection }, isNarrow, words, act, openDialog, explain }: ConsoleContext): TemplateResult {
  const isEnabled = Boolean(selection?.quarantined);
  const ifEnabled = (run: () => void) => () => (isEnabled ? run() : explain(words.refusals.nothing_selected));
  const decision = (name: 'redrive' | 'hold' | 'archive') =>
    html`<button data-action=${name} ?data-refocus=${name === 'hold' && !isNarrow} aria-haspopup="dialog" aria-disabled=${!isEnabled} @click=${ifEnabled(() => openDialog(name))}>${words[name].open} <small>${words[name].gloss}</small></button>`;
  const { groups = [], lookup_operations = 0, lookup_minutes = 0 } = selection ?? {};
  return html`<div class="decisions" role="group" aria-label=${words.table.decision}>
    ${decision('redrive')}${decision('hold')}${decision('archive')}
    <button data-action="look-up" title=${words.lookUp.note} aria-disabled=${!isEnabled} @click=${ifEnabled(() => act({ type: 'look_up', groups }))}>
      ${words.lookUp.label} <small>${isEnabled ? words.lookUp.cost(lookup_operations, lookup_minutes) : nothing}</small>
    </button>
  </div>`;
}

/** The decisions where a narrow screen has them: beside the groups that they apply to. */
export function selectionDecisions(context: ConsoleContext): unknown {
  const { screen, checked, words } = context;
  if (!screen.selection?.quarantined || !offersDecisions(context)) return nothing;
  return html`<div class="selection-decisions">
    ${checked.length > 0 ? html`<p>${words.table.selected(checked.length)}</p>` : nothing}${decisions(context)}
  </div>`;
}

/** Adds a group to the selection or removes it, and makes it the open one. A HELD group can only be read. */
export function groupCheckbox(group: Group, context: ConsoleContext): unknown {
  const { checked, view, look } = context;
  const { key } = group;
  if (!view.isSelecting || group.has_failed_again || runningRedrive(context)) return nothing;
  const isChecked = checked.includes(key);
  const toggle = () => look({ groups: [key], position: 0 }, isChecked ? checked.filter((other) => other !== key) : [...checked, key]);
  return html`<label class="check">
    <input type="checkbox" aria-label=${describeGroup(group, context)} .checked=${live(isChecked)} @change=${toggle} />
  </label>`;
}

/** Selecting starts with the open group. */
export function toggleSelecting({ screen, query, view, look, setView }: ConsoleContext): void {
  const open = screen.groups.filter(({ key, has_failed_again }) => !has_failed_again && query.groups.includes(key));
  setView({ isSelecting: !view.isSelecting, hasOpenedGroup: true });
  look({}, view.isSelecting ? [] : open.map(({ key }) => key));
}

/** Selects the groups that a new canary is drawn from. */
export function selectRedriven(context: ConsoleContext): void {
  const keys = redrivenGroups(context).map(({ key }) => key);
  if (keys.length > 1) context.setView({ isSelecting: true });
  context.look({ groups: keys.slice(0, 1), position: 0 }, keys.length > 1 ? keys : []);
}

export function selectionTools(context: ConsoleContext): unknown {
  const { screen, checked, view, words, look } = context;
  if (!view.isSelecting || screen.debrief || runningRedrive(context)) return nothing;
  const keys = screen.groups.filter(({ undecided }) => undecided > 0).map(({ key }) => key);
  const isAll = checked.length > 0 && keys.every((key) => checked.includes(key));
  return html`<div class="selection-tools">
    <label class="check select-all">
      <input type="checkbox" .checked=${live(isAll)} .indeterminate=${live(checked.length > 0 && !isAll)} @change=${() => look({}, isAll ? [] : keys)} />
      ${words.table.selectAll}
    </label>
    <button class="link" data-action="select-one" @click=${() => toggleSelecting(context)}>${words.table.selectOne}</button>
  </div>`;
}
