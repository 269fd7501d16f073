// A lab's control bar: the forward button, its own actions, then Play, Step, Undo, Reset and Share, in the same positions in every lab.
import { css, html, nothing, type TemplateResult } from 'lit';
import { repeat } from 'lit/directives/repeat.js';
import type { Text } from '../text/en.ts';
import { icon } from './icon.ts';
import { renamedRegion, renamedStyles } from './renamed.ts';

export const controlBarStyles = css`
  ${renamedStyles}
  .control-bar,
  .control-bar div {
    display: flex;
    gap: 0.4rem;
    align-items: end;
  }
  .control-bar:not(:has(button)),
  .control-bar .standard:not(:has(button)) {
    display: none;
  }
  .control-bar .own {
    flex: 1;
    flex-wrap: wrap;
  }
  .control-bar button {
    display: inline-flex;
    gap: 0 0.35rem;
    align-items: center;
    justify-content: center;
    padding-inline: var(--space-3);
    font-size: var(--text-md);
    font-weight: 600;
  }
  .control-bar .primary {
    color: var(--on-strong);
    background: var(--strong);
    border-color: var(--strong);
  }
  .control-bar [data-forward] {
    min-width: min(13rem, 40%);
    line-height: 1.3;
  }
  .control-bar [aria-disabled='true'] {
    font-weight: 400;
    border: 1.5px solid var(--line);
  }
  @container (width < 690px) {
    .control-bar .standard {
      gap: 0;
    }
    .control-bar .standard button {
      flex-direction: column;
      padding: 0 0.35rem;
      font-size: var(--text-xs);
      white-space: nowrap;
      border-color: transparent;
    }
  }
  @container (width < 560px) {
    .control-bar:has([data-forward], [data-action='hint']) {
      flex-wrap: wrap;
    }
    .control-bar:has([data-action='hint']) > .own:first-child {
      flex-basis: auto;
    }
    .control-bar [data-forward] {
      flex: 1 1 0;
      padding: 0 var(--space-2);
    }
    .control-bar [data-forward] + .own {
      flex-basis: 100%;
      order: -1;
    }
    .control-bar [data-forward] + .own:not(:has([aria-disabled='false'])) {
      display: none;
    }
    .control-bar .own button {
      flex: 1 1 auto;
      padding-inline: var(--space-2);
    }
    .control-bar .own button.option {
      flex-basis: 0;
      min-width: fit-content;
    }
    .control-bar .own :is(svg, [aria-disabled='true']) {
      display: none;
    }
  }
`;

export interface Control {
  run(): void;
  /** False when it does not apply now. The button keeps its place and the focus; a narrow bar hides it. */
  isEnabled?: boolean;
  /** The usual next action. */
  isPrimary?: boolean;
  /** Its keyboard shortcut. */
  key?: string;
}

export interface LabAction extends Control {
  /** Identifies the button as `data-action`. */
  name: string;
  label: string;
  /** One of the answers to a question. */
  isOption?: boolean;
}

/** A lab leaves out what it does not have. */
export interface Controls {
  /** Does the next useful thing. It is disabled only while the lab is busy, never as an instruction. */
  forward?: LabAction | undefined;
  /** Asks for an answer. Until the right one has been given, there is no forward button. */
  due?: string | undefined;
  actions?: LabAction[];
  play?: (Control & { isPlaying: boolean }) | undefined;
  step?: Control | undefined;
  /** An exercise's Hint and Skip. They look like Undo and Reset, but stay in the site's panel. */
  help?: (LabAction & { icon: string })[];
  undo?: Control | undefined;
  reset?: Control | undefined;
  share?: Control | undefined;
  /** A lab's own entry beside those three. */
  extra?: (LabAction & { icon: string }) | undefined;
}

/** Whether this forward button leaves a finished run. Only then may its takeaway be shown. */
export const isOnward = (forward: LabAction | undefined): boolean => ['next-page', 'next-entry', 'again'].includes(forward?.name ?? '');

export const icons = {
  play: 'M7 5v14l12-7z',
  pause: 'M8 5v14M16 5v14',
  step: 'M6 6v12l9-6zM18 6v12',
  skip: 'm6 6 6 6-6 6M13 6l6 6-6 6',
  undo: 'M9 5 4 10l5 5M4 10h11a4.5 4.5 0 0 1 0 9h-3',
  reset: 'M5 12a7 7 0 1 0 2.2-5.1M5 4v4.4h4.4',
  share: 'M12 15V4M8 8l4-4 4 4M5 13v7h14v-7',
};

const button = (
  { name, label, run, isEnabled = true, isPrimary, isOption, key }: LabAction,
  sign: unknown = nothing,
  isForward = false,
): TemplateResult =>
  html`<button
    data-action=${name}
    ?data-forward=${isForward}
    class=${(isForward || isPrimary) && isEnabled ? 'primary' : isOption ? 'option' : ''}
    aria-disabled=${!isEnabled}
    aria-keyshortcuts=${key ?? nothing}
    @click=${() => isEnabled && run()}
  >${sign}${label}</button>`;

const withIcon = (name: keyof typeof icons, control: Control | undefined, text: Text): unknown =>
  control ? button({ ...control, name, label: text.actions[name] }, icon(icons[name])) : nothing;

/** Undo, Reset, Share and the lab's extra entry, which the site shows in its bar. */
export const standardButtons = (controls: Controls, text: Text): unknown[] => [
  controls.extra ? button(controls.extra, icon(controls.extra.icon)) : nothing,
  ...(['undo', 'reset', 'share'] as const).map((name) => withIcon(name, controls[name], text)),
];

export function controlBar(controls: Controls, text: Text): TemplateResult {
  const { forward, actions = [], play, step, help = [] } = controls;
  const own = repeat(
    actions,
    ({ name }) => name,
    (action) => button(action),
  );
  return html`<div class="control-bar" role="group" aria-label=${text.actions.title}>
    ${forward ? button(forward, nothing, true) : nothing}
    <div class="own">${own}${withIcon(play?.isPlaying ? 'pause' : 'play', play, text)}${withIcon('step', step, text)}</div>
    <div class="standard">${help.map((it) => button(it, icon(it.icon)))}${standardButtons(controls, text)}</div>
    ${forward ? renamedRegion(forward.label) : nothing}
  </div>`;
}
