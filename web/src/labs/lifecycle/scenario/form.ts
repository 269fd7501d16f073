// The dialog "Start with your own message". It keeps what was typed until the lab opens another custom scenario.
import { html, nothing, type TemplateResult } from 'lit';
import { live } from 'lit/directives/live.js';
import { close } from '../../../ui/dialog.ts';
import type { LabShell } from '../../../ui/shell/lab-shell.ts';
import { segments } from '../../../ui/shell/segments.ts';
import type { LoadedContext } from '../context.ts';
import { withOptions } from '../engine/link-options.ts';
import type { Guidance } from '../parts/guided-parts.ts';
import { showsForecast } from '../parts/result/forecast.ts';
import type { LabRun } from '../run.ts';
import { draftOf, FIELDS, type Field, type Review, review, type ScenarioDraft, withSchemaVersion } from './draft.ts';
import { errorOf, type Finding, outlookOf } from './findings.ts';
import { isCustom } from './link.ts';
import { customWords, type FormWords } from './texts.ts';

const EXAMPLE = {
  operation_id: 'email-41',
  body: '{\n  "schema_version": 2,\n  "to": "malee@example.com"\n}',
  receive_budget: '3',
  redrive_budget: '1',
  ttl: '12',
  supported: '1',
};

const NUMBERS: readonly Field[] = ['receive_budget', 'redrive_budget', 'ttl'];

export class ScenarioForm {
  #draft: ScenarioDraft | undefined;
  #review: Review | undefined;
  /** The lab's scenario when the draft was last compared with it. */
  #home = '';
  /** The run's count of results right after Start. */
  #startedAt: number | undefined;
  readonly #host: LabShell;

  constructor(host: LabShell) {
    this.#host = host;
  }

  get #words(): FormWords {
    return customWords[this.#host.language].form;
  }

  /** From Start until the next action, the task is to share the scenario. */
  shareTask(run: LabRun): readonly string[] | undefined {
    return run.count === this.#startedAt ? this.#words.started : undefined;
  }

  /** Offers to add the field that keeps an author's own message in the DLQ. */
  missingSchema(context: LoadedContext): Guidance | undefined {
    const { screen, run, guideWords } = context;
    const { schema, same_as_original } = screen.view.record.body;
    const isMissing = isCustom(run.home) && schema === null && same_as_original && screen.guide.blocked_by === 'remediation';
    if (!isMissing || !showsForecast(run) || screen.view.altered) return undefined;
    const forward = { name: 'add-schema', label: guideWords.actions.addSchema, run: () => this.#addSchemaVersion(context) };
    return { task: guideWords.steps.noSchema, gate: 'remediation', forward };
  }

  /** Opens the form on the lab's scenario, with `schema_version` added to its body. */
  #addSchemaVersion({ run, panels }: LoadedContext): void {
    this.#home = run.home;
    this.#draft = draftOf(run);
    this.#set(this.#draft, 'body', withSchemaVersion(this.#draft.body));
    panels.openDialog('scenario');
  }

  /** Follows the lab's scenario, and reviews the draft, before each render. */
  update(run: LabRun): void {
    const { home } = run;
    if (home !== this.#home && isCustom(home)) {
      this.#draft = draftOf(run);
      this.#review = undefined;
    }
    this.#home = home;
    this.#draft ??= { ...EXAMPLE, side_effect: this.#words.exampleName, isAgent: run.isToolCall };
    this.#review ??= review(this.#draft);
  }

  render(context: LoadedContext): TemplateResult | undefined {
    const { text } = context;
    const [draft, result, formWords] = [this.#draft, this.#review, this.#words];
    if (!draft || !result) return undefined;
    const outlook = result.link && result.outcome ? outlookOf(result.outcome, formWords) : undefined;
    // A sandboxed frame blocks the submission of a <form>.
    const onKey = (event: KeyboardEvent) => {
      if (event.key !== 'Enter' || event.isComposing || !(event.target instanceof HTMLInputElement)) return;
      event.preventDefault();
      this.#start(event, context);
    };
    return html`<dialog class="scenario" aria-label=${formWords.title} @keydown=${onKey}>
      <h2>${formWords.title}</h2>
      <p class="note">${formWords.lead}</p>
      ${this.#subject(draft)}
      <div class="fields">${FIELDS.map((field) => this.#field(field, draft, result, context))}</div>
      <div class="ending">
        <div class="outlook ${outlook?.isRedrivable ? 'good' : ''}">
          <p role="status"><b>${formWords.outlook.title}</b> ${outlook?.sentence ?? formWords.outlook.invalid}</p>
          ${this.#fix(outlook, draft, context)}
        </div>
        <div class="buttons">
          <button class="primary" @click=${(event: Event) => this.#start(event, context)}>${formWords.start}</button>
          <button @click=${close}>${text.actions.close}</button>
        </div>
      </div>
    </dialog>`;
  }

  #set<Name extends keyof ScenarioDraft>(draft: ScenarioDraft, field: Name, value: ScenarioDraft[Name]): void {
    this.#draft = { ...(this.#draft ?? draft), [field]: value };
    this.#review = undefined;
    this.#host.requestUpdate();
  }

  #start(event: Event, { run, focus }: LoadedContext): void {
    const link = this.#draft && review(this.#draft).link;
    if (!link) {
      focus.on('.scenario [aria-invalid=true]');
      return;
    }
    close(event);
    run.open(withOptions(link, { ...run.options, isAgent: Boolean(this.#draft?.isAgent), isFreePlay: true }));
    this.#home = run.home;
    this.#startedAt = run.count;
    focus.on('[data-action=share]');
  }

  #subject(draft: ScenarioDraft): TemplateResult {
    const { title, message, agent } = this.#words.subject;
    const choice = (label: string, isAgent: boolean) => ({
      label,
      isOn: draft.isAgent === isAgent,
      select: () => this.#set(draft, 'isAgent', isAgent),
    });
    return segments('radio', title, [choice(message, false), choice(agent, true)]);
  }

  #field(field: Field, draft: ScenarioDraft, result: Review, context: LoadedContext): TemplateResult {
    const [label, hint] = this.#words.fields[field];
    const error = errorOf(field, draft, result, context.text, this.#words);
    const id = `scenario-${field}`;
    const value = live(draft[field]);
    const onInput = ({ target }: Event) => this.#set(draft, field, (target as HTMLInputElement).value);
    const control =
      field === 'body'
        ? html`<textarea rows="4" autocomplete="off" autocapitalize="off" spellcheck="false"
            aria-invalid=${Boolean(error)} aria-describedby=${id} .value=${value} @input=${onInput}></textarea>`
        : html`<input type="text" inputmode=${NUMBERS.includes(field) ? 'numeric' : 'text'} autocomplete="off" autocapitalize="off"
            spellcheck="false" aria-invalid=${Boolean(error)} aria-describedby=${id} .value=${value} @input=${onInput} />`;
    return html`<div class=${field}>
      <label class="field"><span>${label}</span>${control}</label>
      <p id=${id} class=${error ? 'problem' : 'note'}>${error ? `${label}: ${error.sentence}` : hint}</p>
      ${this.#fix(error, draft, context)}
    </div>`;
  }

  #fix(finding: Finding | undefined, draft: ScenarioDraft, { focus }: LoadedContext): unknown {
    const fix = finding?.fix;
    if (!fix) return nothing;
    const apply = () => {
      this.#set(draft, fix.field, fix.value());
      focus.on(`.scenario .${fix.field} :is(input, textarea)`);
    };
    return html`<button class="fix" @click=${apply}>${fix.label}</button>`;
  }
}
