// The bench: a real case first; then a dead letter of one's own, of which only that is asked what still decides.
import { html, nothing, type PropertyValues, type TemplateResult } from 'lit';
import { customElement, state } from 'lit/decorators.js';
import type { Standing } from '../../engine/types/intake.ts';
import { dock } from '../../shell/dock.ts';
import { labHeading } from '../../shell/heading.ts';
import { ToolShell } from '../../shell/tool-shell.ts';
import { tell } from '../../lab.ts';
import { copy, type Copied } from '../../parts/clipboard.ts';
import { download } from '../../parts/download.ts';
import { allFields } from './all-fields.ts';
import type { Change } from './answers.ts';
import type { Shown } from './body-panel.ts';
import { caseStage, type Choice } from './case-stage.ts';
import { casesPanel } from './cases.ts';
import { formOfExport } from './form-sample.ts';
import { gateLine } from './gate-line.ts';
import { groupsPanel } from './groups.ts';
import { ledgerStatus } from './ledger-status.ts';
import { letterText } from './letter-text.ts';
import { pasteField } from './paste-field.ts';
import { type Asked, questionCard } from './question-card.ts';
import { resendPanel } from './resend-panel.ts';
import { freshSample } from './samples.ts';
import { BenchSession, fileOf } from './session.ts';
import type { Guess } from './situation-panel.ts';
import { following } from './situations.ts';
import { styles } from './styles.ts';
import { takeCard } from './take-card.ts';
import { takePanel } from './take-panel.ts';
import { type BenchText, benchTexts, type CaseName } from './texts.ts';

/** The case that a visit begins with. */
const FIRST: CaseName = 'timed-out-charge';

const tones = { open: '', hold: 'held', redrive: 'good' } as const;

/** A group that lies open, and the part of it that is listed. */
interface Part {
  of?: number | undefined;
  page?: number;
}

/** How the body was printed, where a person said so. */
const encodingOf = ({ record }: BenchSession) => (record && 'body' in record.body ? record.body.body.encoding : null);

@customElement('dlq-lab-bench')
export class BenchLabElement extends ToolShell {
  static override styles = styles;

  @state() private pasted = '';
  /** What the learner chose for the prepared case, and which gate they named. */
  @state() private choice: Choice | undefined;
  @state() private guess: Guess | undefined;
  /** All fields lie open. */
  @state() private isWhole = false;
  /** One of many letters is looked at. */
  @state() private isClose = false;
  /** Of many letters those that lie open, by what stops them; and the part of them that is listed. */
  @state() private cluster: Part = {};
  /** The same among all fields, by gate. */
  @state() private group: Part = {};
  @state() private shown: Shown | undefined;
  @state() private copied: Copied;
  @state() private formCopied: Copied;
  @state() private isMasked = true;

  /** Of which record, and in which encoding, the bytes are that are shown. */
  #shownOf = '';

  readonly #session = new BenchSession({
    noteOptions: () => ({ language: this.language, redact: this.isMasked }),
    changed: () => {
      const shownOf = `${this.#session.at} ${encodingOf(this.#session)}`;
      if (shownOf !== this.#shownOf || !this.#session.record) this.shown = undefined;
      this.#shownOf = shownOf;
      this.requestUpdate();
    },
    decided: ({ reason }) => {
      this.copied = undefined;
      if (!this.#isHidden) tell.step(this, { answer: reason ?? 'redrive', link: '' });
    },
    failed: (error) => this.fail(error),
    crashed: (error) => tell.crashed(this, { error, link: '' }),
  });

  get #words(): BenchText {
    return benchTexts[this.language];
  }

  /** A prepared case is predicted before its decision is seen. */
  get #isHidden(): boolean {
    return this.#session.open !== undefined && this.guess === undefined && this.choice === undefined;
  }

  protected async connect(): Promise<void> {
    this.#session.start();
    await this.#openCase(FIRST);
  }

  protected override willUpdate(changed: PropertyValues<this>): void {
    super.willUpdate(changed);
    if (changed.has('language')) void this.#session.refresh();
  }

  protected disconnect(): void {
    this.#session.close();
  }

  async #openCase(name: CaseName): Promise<void> {
    this.#begin();
    await this.#session.openCase(name, this.#words.caseWho, this.#words.caseSource);
  }

  /** Another export: nothing of the last one is open. */
  #begin(): void {
    this.choice = undefined;
    this.guess = undefined;
    this.isClose = false;
    this.cluster = {};
    this.group = {};
    this.formCopied = undefined;
  }

  /** Whoever answers goes on from what is new: the next question, or the decision. */
  async #toHeading(...places: string[]): Promise<void> {
    await this.updateComplete;
    const headings = (places.length > 0 ? places : ['.situation', '.ask', '.case']).map((place) => this.renderRoot.querySelector<HTMLElement>(`${place} h2`));
    headings.find((heading) => heading)?.focus();
  }

  async #read(reading: Promise<void>): Promise<void> {
    this.#begin();
    await reading;
    // In the compact layout the result takes the place of the input.
    if (this.#session.record) this.renderRoot.querySelector('.more:has(> .paste)')?.removeAttribute('open');
    if (!this.isWhole && this.#session.record) await this.#toHeading('.ask');
  }

  async #answer(answering: Promise<void>): Promise<void> {
    await answering;
    await this.#toHeading('.ask');
  }

  #choose(choice: Choice | undefined): void {
    this.choice = choice;
    const { decision } = this.#session;
    if (choice && decision) tell.step(this, { answer: decision.reason ?? 'redrive', link: '' });
  }

  readonly #saveAll = async (): Promise<void> => {
    const csv = await this.#session.report('csv');
    // Spreadsheets need the byte order mark to read Thai text as UTF-8.
    if (csv) download('dlq-lab-decisions.csv', 'text/csv', `\ufeff${csv}`);
  };

  async #saveDecision(format: 'markdown' | 'json', number: number): Promise<void> {
    const report = await this.#session.report(format, this.#session.at);
    const [extension, type] = format === 'json' ? ['json', 'application/json'] : ['md', 'text/markdown'];
    if (report) download(`dlq-lab-decision-${number}.${extension}`, type, report);
  }

  readonly #save = async (isEnvelope: boolean): Promise<void> => {
    const bytes = await this.#session.body(isEnvelope);
    if (bytes) download(`${fileOf(this.#session.at)}.bin`, 'application/octet-stream', bytes);
  };

  protected content(): TemplateResult {
    const { text } = this;
    const words = this.#words;
    const session = this.#session;
    const { open, summary } = session;
    const main = html`${open
        ? caseStage(
            { name: open, record: session.record, choice: this.choice, holding: session.holding, hasOwn: session.hasOwn, isLoading: this.isLoading },
            {
              choose: (choice) => this.#choose(choice),
              next: () => void this.#openCase(following(open)).then(() => this.#toHeading()),
              back: () => void this.#goBack(),
              share: this.share,
            },
            text,
            words,
          )
        : this.#own()}
      ${open || this.isWhole ? nothing : ledgerStatus(session.sorted, words)}
      ${this.collapsible(words.title, pasteField(
        { pasted: this.pasted, wanted: session.wanted, isReading: session.isReading && !open, isTooLarge: session.isTooLarge, summary: open ? undefined : summary },
        {
          type: (pasted) => {
            this.pasted = pasted;
          },
          read: (from, wanted) => void this.#read(session.read(from, wanted)),
          sample: () => this.#sample(freshSample()),
          crowd: () => {
            this.pasted = '';
            void this.#read(session.crowd());
          },
          cancel: () => session.cancel(),
        },
        words,
      ))}`;
    if (this.compact) return html`<div class="compact">${main}</div>`;
    return html`${labHeading(words.heading, words.setup)}
      ${main}
      ${casesPanel(open, (name) => void this.#openCase(name).then(() => this.#toHeading()), words)}
      <details
        ?open=${this.isWhole}
        @toggle=${(event: Event) => {
          this.isWhole = (event.currentTarget as HTMLDetailsElement).open;
        }}
      >
        <summary class="button all">${words.guide.all}</summary>
        ${this.isWhole ? this.#fields() : nothing}
      </details>`;
  }

  #sample(sample: string): void {
    this.pasted = sample;
    void this.#read(this.#session.read(new TextEncoder().encode(sample), null));
  }

  async #goBack(): Promise<void> {
    this.#begin();
    await this.#session.leaveCase();
    if (this.#session.record) await this.#toHeading('.ask');
    else this.focus();
  }

  /** A dead letter of one's own, or many. */
  #own(): TemplateResult | typeof nothing {
    const { summary, sorted, letter, record, stating, canUndo, aside } = this.#session;
    const session = this.#session;
    const words = this.#words;
    const { guide } = words;
    if (!summary || !sorted || !letter || !record) return nothing;
    const { batch } = sorted;
    const all = batch.group_of.length;
    const isMany = all > 1 && !this.isClose;
    const scope = all > 1 && !isMany ? 'own' : 'common';
    const on = {
      answer: (change: Change) => void this.#answer(session.answer(change, scope)),
      stating: (stating: typeof session.stating) => {
        session.stating = stating;
        this.requestUpdate();
      },
      takeOver: () => void this.#answer(session.takeOver()),
    };
    const asked: Omit<Asked, 'question' | 'gate' | 'why' | 'letters' | 'schemas'> = {
      all,
      candidates: record.operations,
      operations: sorted.operations ?? summary.operations,
      stating,
      before: session.lastStating,
      hasAside: aside !== undefined && !this.isWhole,
    };
    const undo = { run: () => void this.#answer(session.undo()), isEnabled: canUndo };
    const result = (standing: Standing, heading: string, detail: string) => dock({ code: '', words: `${heading} · ${detail}`, tone: tones[standing] }, 0, { undo, share: { run: this.share } }, this.text);
    const count = (letters: number) => letters.toLocaleString('en');
    if (isMany) {
      const waiting = batch.groups.find(({ standing }) => standing === 'open');
      const heading = batch.may_go > 0 ? guide.mayGo(count(batch.may_go)) : guide.standing[batch.standing];
      return html`<div class="triage">
        ${gateLine(batch.standing, heading, batch.lights, words)}
        <div class="desk">
          ${this.collapsible(words.messageGroups, groupsPanel(
            { batch, open: this.cluster.of, page: this.cluster.page ?? 0 },
            {
              open: (of) => {
                this.cluster = { of };
              },
              page: (page) => {
                this.cluster = { ...this.cluster, page };
              },
              show: (at) => {
                this.isClose = true;
                void this.#answer(session.show(at));
              },
            },
            words,
          ))}
          ${batch.next
            ? questionCard({ ...asked, question: batch.next, gate: batch.gate, why: null, letters: batch.waiting, schemas: batch.schemas }, on, words)
            : html`<section class="ask done" aria-label=${guide.takeAway}>
                <h2 tabindex="-1">${waiting ? guide.noneOpen : batch.may_go === all ? guide.everyOne : guide.stay(count(all - batch.may_go))}</h2>
                <button class="on" @click=${this.#saveAll}>${guide.saveList}</button>
              </section>`}
        </div>
        ${result(batch.standing, heading, batch.left > 0 ? guide.left(batch.left) : batch.may_go > 0 ? guide.passed : guide.moot(0))}
      </div>`;
    }
    const { inquiry, excerpt } = letter;
    const { standing, next, left, moot, gate, why, lights } = inquiry;
    const below = { open: guide.left(left), hold: guide.moot(moot), redrive: guide.passed }[standing];
    const { schemas } = record;
    return html`<div class="triage">
      ${all > 1
        ? html`<div class="buttons">
            <button
              @click=${() => {
                this.isClose = false;
              }}
            >
              ${guide.back}
            </button>
            <span>${words.record(record.place.number, record.place.line)}</span>
          </div>`
        : nothing}
      ${gateLine(standing, guide.standing[standing], lights, words)}
      <div class="desk">
        ${this.collapsible(words.messageText, letterText(excerpt, gate, words))}
        ${next
          ? questionCard({ ...asked, question: next, gate, why, letters: 1, schemas: schemas.slice(0, 1).map(({ value }) => [value, 1]) }, on, words)
          : takeCard(
              {
                inquiry,
                hasBytes: !this.isWhole && 'body' in record.body && record.body.body.sha256 !== null,
                sending: this.isWhole || !session.sending ? nothing : resendPanel(session.sending, words),
                note: this.isWhole ? nothing : html`<details><summary class="button">${words.take}</summary>${this.#note()}</details>`,
              },
              { save: () => void this.#save(record.envelope !== null) },
              words,
            )}
      </div>
      ${result(standing, guide.standing[standing], below)}
    </div>`;
  }

  #note(): TemplateResult | typeof nothing {
    const { record, decision, note } = this.#session;
    if (!record || !decision) return nothing;
    return takePanel(
      { note, copied: this.copied, isMasked: this.isMasked },
      {
        copy: (note) =>
          void copy(note).then((copied) => {
            this.copied = copied;
          }),
        mask: (isMasked) => {
          this.isMasked = isMasked;
          this.copied = undefined;
          void this.#session.refresh();
        },
        save: (format) => void this.#saveDecision(format, record.place.number),
        saveAll: () => void this.#saveAll(),
      },
      this.#words,
    );
  }

  /** Everything that can be stated and seen, at once. */
  #fields(): TemplateResult {
    const session = this.#session;
    return allFields(
      {
        session,
        isHidden: this.#isHidden,
        guess: this.guess,
        group: this.group.of,
        page: this.group.page ?? 0,
        shown: this.shown,
        formCopied: this.formCopied,
        note: this.#note(),
      },
      {
        sample: (text) => this.#sample(text),
        want: (wanted) => void this.#read(session.want(wanted)),
        open: (name) => void this.#openCase(name).then(() => this.#toHeading()),
        copyForm: () => void this.#copyForm(),
        guess: (guess) => {
          this.guess = guess;
          void this.#toHeading();
        },
        back: () => void this.#goBack(),
        group: (of) => {
          this.group = { of };
        },
        page: (page) => {
          this.group = { ...this.group, page };
        },
        shown: (shown) => {
          this.shown = shown;
        },
        save: (isEnvelope) => void this.#save(isEnvelope),
        stating: () => this.requestUpdate(),
      },
      this.text,
      this.#words,
    );
  }

  async #copyForm(): Promise<void> {
    const { from } = this.#session;
    if (from) this.formCopied = await copy(await formOfExport(from));
  }
}
