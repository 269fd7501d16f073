// A scenario's seed, export and limits; and how a long run is held or stopped.
import { html, nothing, type TemplateResult } from 'lit';
import type { FlowView, Scene, SettingFaultView } from '../../core/types/flow.ts';
import type { LabId } from '../../core/manifest.ts';
import { plainDigits } from '../../ui/shell/typed-number.ts';
import type { FlowText } from './words.en.ts';

/** How far the run is. */
export interface Running {
  /** None: nothing runs. */
  percent: number | undefined;
  isHeld: boolean;
  /** So large that it waits to be asked for; the messages that it may have. */
  large: string | undefined;
}

interface Choosing {
  seed(seed: string): void;
  save(): void;
}

interface Callbacks {
  run(): void;
  stop(): void;
  hold(isHeld: boolean): void;
}

/** The lab that looks closer at what a scene counts. */
const closer: Partial<Record<Scene, keyof FlowText['deeper']>> = { guarantees: 'delivery', poison: 'delivery', redrive: 'lifecycle', 'run-book': 'lifecycle' };

/** `seedFault` says why what was typed is no seed. */
export function scenePanel(view: FlowView, seedFault: SettingFaultView | undefined, on: Choosing, way: ((lab: LabId) => string) | undefined, words: FlowText): TemplateResult {
  const deeper = closer[view.scene];
  return html`<section class="card scene" aria-label=${words.title}>
    <h2>${words.title}</h2>
    <p>${words.lead}</p>
    <div class="grid">
      <div class="buttons">
        <label class="field seed">
          <span>${words.seed}</span>
          <input
            type="text"
            inputmode="numeric"
            autocomplete="off"
            aria-invalid=${seedFault ? 'true' : 'false'}
            .value=${String(view.seed)}
            @change=${(event: Event) => on.seed(plainDigits((event.target as HTMLInputElement).value))}
          />
        </label>
        <button @click=${() => on.seed(String((view.seed + 1) % 1_000_000))}>${words.nextSeed}</button>
      </div>
      <button @click=${on.save}>${words.stage.csv}</button>
    </div>
    ${seedFault
      ? html`<p class="problem" role="alert">${words.problems[seedFault.code]} ${words.bounds('0', '4,294,967,295')} ${words.stays}</p>`
      : nothing}
    ${deeper && way ? html`<p><a class="way" href=${way(deeper)}>${words.deeper[deeper]}</a></p>` : nothing}
    <p class="note">${words.model}</p>
  </section>`;
}

/** Running the worlds: begun, stopped, held. */
export function runningControls({ percent, isHeld, large }: Running, on: Callbacks, words: FlowText): TemplateResult {
  const isRunning = percent !== undefined;
  return html`<section class="card running" aria-label=${words.run}>
    ${large && !isRunning ? html`<p class="problem">${words.large(large)}</p>` : nothing}
    <div class="buttons">
      ${isRunning
        ? html`<button @click=${on.stop}>${words.stop}</button>
            <button @click=${() => on.hold(!isHeld)}>${isHeld ? words.goOn : words.hold}</button>
            <progress max="100" value=${percent} aria-label=${words.running(percent)}></progress>
            <span>${isHeld ? words.held(percent) : words.running(percent)}</span>`
        : html`<button class="take" @click=${on.run}>${words.run}</button>`}
    </div>
  </section>`;
}
