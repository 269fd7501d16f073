// Plays a counterexample of the state machine step by step, and compares each call with the course's.
import { css, html, LitElement, nothing, type PropertyValues, type TemplateResult } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import type { CodeLanguage } from '../../core/code-language.ts';
import type { CodeCounterexample, CodeStep, CodeStepAction } from '../../core/types/code.ts';
import { base } from '../../ui/base.ts';
import { controlStyles } from '../../ui/controls.ts';
import { narrow, wide } from '../../ui/diagram/geometry.ts';
import { diagramStyles } from '../../ui/diagram/styles.ts';
import { fold, foldStyles } from '../../ui/fold.ts';
import { Player } from '../../ui/picture/player.ts';
import { controlBar, controlBarStyles } from '../../ui/shell/control-bar.ts';
import { type Language, texts } from '../../ui/text/language.ts';
import { labWords } from '../lifecycle/index.ts';
import { animateStep, MOVE_MILLISECONDS, type RunView, runDiagram, stateAt } from './run-diagram.ts';
import { withCode } from './texts.ts';
import { type CodeWords, codeWords } from './words.en.ts';

const PAUSE_MILLISECONDS = 400;
const WIDE_DIAGRAM_PIXELS = 768;

const layout = css`
  :host {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 0.4rem;
  }
  .diagram .state.goal:not(.current) rect {
    stroke: var(--focus);
  }
  .diverged .state.current {
    --tone: var(--held);
    --tint: var(--held-soft);
  }
  .buttons .note {
    flex: 1 1 12rem;
    font-size: 0.8rem;
  }
  .control-bar .own {
    flex-wrap: nowrap;
  }
  ol {
    margin: 0;
    padding-inline-start: 1.5rem;
  }
  li {
    padding: 0.1rem 0.4rem;
    border-inline-start: 3px solid transparent;
  }
  [aria-current='step'] {
    background: var(--page);
    border-color: var(--strong);
  }
  .first-wrong {
    float: inline-end;
  }
  table {
    clear: both;
    width: 100%;
    table-layout: fixed;
    border-collapse: collapse;
  }
  th,
  td {
    padding: 0 0.4rem 0 0;
    font-weight: 400;
    text-align: start;
    border-block-start: 1px solid var(--line);
  }
  th:first-child {
    width: 9.2rem;
  }
  @container (width < 420px) {
    table {
      font-size: 0.8rem;
    }
    th:first-child {
      width: 7.8rem;
    }
    li {
      padding-inline: 0.2rem 0;
    }
  }
  thead th {
    font-weight: 600;
  }
`;

function pythonRedrive({ approved, remediation_fixed, body }: Extract<CodeStepAction, { kind: 'redrive' }>): string {
  const bool = (value: boolean) => (value ? 'True' : 'False');
  return `\`redrive(approved=${bool(approved)}, remediation_fixed=${bool(remediation_fixed)}${body ? `, body=${body}` : ''})\``;
}

function describe(action: CodeStepAction, { steps }: CodeWords['lifecycle'], codeLanguage: CodeLanguage): string {
  switch (action.kind) {
    case 'create':
      return steps.create;
    case 'receive_cycle':
      return codeLanguage === 'python' ? '`receive_cycle`' : '`receiveCycle`';
    case 'consume':
      return '`consume`';
    case 'redrive':
      if (codeLanguage === 'python') return pythonRedrive(action);
      return `\`redrive { approved: ${action.approved}, remediation_fixed: ${action.remediation_fixed}${action.body ? `, body: ${action.body}` : ''} }\``;
    case 'set_clock':
      return steps.clock(action.now);
    case 'set_supported':
      return steps.supported(action.supported.join(', '));
    case 'set_unknown_effect':
      return action.unknown_effect ? steps.effectUnknown : steps.effectKnown;
    case 'set_body':
      return action.intact ? steps.sameBody(action.body) : steps.body(action.body);
    case 'set_operation_id':
      return steps.operationId(action.operation_id);
    case 'set_state':
      return steps.state(action.state);
  }
}

const comparison = ({ differences }: CodeStep, words: CodeWords['lifecycle']): TemplateResult =>
  html`<table class="differences">
    <thead><tr>${[words.field, words.expected, words.actual].map((title) => html`<th scope="col">${title}</th>`)}</tr></thead>
    <tbody>${differences.map(
      ({ field, expected, actual }) => html`<tr>
        <th scope="row">${field === 'answer' ? words.returned : html`<code>${field}</code>`}</th>
        <td><code>${expected}</code></td>
        <td class="changed"><code>${actual}</code></td>
      </tr>`,
    )}</tbody>
  </table>`;

@customElement('dlq-code-run')
export class RunPlayer extends LitElement {
  static override styles = [base, controlStyles, controlBarStyles, foldStyles, diagramStyles, layout];

  @property({ attribute: false }) run!: CodeCounterexample;
  @property({ attribute: false }) language!: Language;
  @property({ attribute: false }) codeLanguage: CodeLanguage = 'javascript';

  @state() private geometry = wide;

  readonly #player = new Player(this);
  /** The position whose step was last animated. */
  #animated: number | undefined;
  #motion: Animation | undefined;
  // A new layout changes the height, which must not happen while sizes are being reported.
  readonly #resized = new ResizeObserver(() => requestAnimationFrame(() => this.#fit()));

  override connectedCallback(): void {
    super.connectedCallback();
    this.#resized.observe(this);
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    this.#resized.disconnect();
  }

  #fit(): void {
    this.geometry = this.clientWidth >= WIDE_DIAGRAM_PIXELS ? wide : narrow;
  }

  get #view(): RunView {
    return { run: this.run, position: this.#player.position, geometry: this.geometry };
  }

  protected override willUpdate(changed: PropertyValues<this>): void {
    if (changed.has('run')) this.#player.play(this.run.steps.map((_, index) => PAUSE_MILLISECONDS + (index > 0 ? MOVE_MILLISECONDS : 0)));
  }

  protected override updated(): void {
    if (this.#animated === this.#player.position) return;
    this.#animated = this.#player.position;
    this.#motion?.cancel();
    const message = this.renderRoot.querySelector('.message');
    if (message) this.#motion = animateStep(message, this.#view);
  }

  protected override render(): TemplateResult {
    const { run, language } = this;
    const { position, controls } = this.#player;
    const words = codeWords[language].lifecycle;
    const firstWrong = run.steps.find(({ differences }) => differences.length > 0);
    const item = (step: CodeStep, index: number) => html`<li aria-current=${index + 1 === position ? 'step' : nothing}>
      ${withCode(describe(step.action, words, this.codeLanguage))} ${step.actual?.answer ? html`→ <b><code>${step.actual.answer}</code></b>` : nothing}
      ${step === firstWrong ? html`<b class="changed first-wrong">${words.firstWrong}</b>` : nothing}
      ${step.differences.length > 0 ? comparison(step, words) : nothing}
    </li>`;
    const [now, supported] = this.codeLanguage === 'python' ? ['now', 'supported_schemas'] : ['world.now', 'world.supported'];
    const start = { ...run.start, [now]: run.start.created_at, [supported]: `[${run.supported.join(', ')}]` };
    const fields = Object.entries(start).map(
      ([name, value]) => html`<tr><th scope="row"><code>${name}</code></th><td><code>${value}</code></td></tr>`,
    );
    return html`${runDiagram(this.#view, words.picture(position, run.steps.length, stateAt(run, position)), labWords[language])}
      <div class="buttons">
        <p class="note">${words.legend}</p>
        ${controlBar(controls, texts[language])}
      </div>
      <ol aria-label=${codeWords[language].steps}>${run.steps.map(item)}</ol>
      ${fold(words.start(run.start.created_at), html`<table>${fields}</table>`)}`;
  }
}
