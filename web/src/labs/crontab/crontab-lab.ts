// The crontab lab: a pasted crontab's load by minute, and the jobs that meet in it, which a hand or a spread parts.
import { html, nothing, type TemplateResult } from 'lit';
import { customElement, state } from 'lit/decorators.js';
import { guard } from 'lit/directives/guard.js';
import { LatestAnswer } from '../../controllers/latest-answer.ts';
import { Crontabs } from './crontab-client.ts';
import type { HeldWeek } from './crontab-hand.ts';
import type { Refusal as CrontabRefusal } from '../../engine/types/crontab.ts';
import { placesOf } from './demand.ts';
import type { Looked, Looking } from './crontab-look.ts';
import { mondayAt } from '../../engine/zones.ts';
import { tell } from '../../lab.ts';
import { type Copied, copy } from '../../parts/clipboard.ts';
import { download } from '../../parts/download.ts';
import { type CrontabText, crontabTexts } from './texts.ts';
import type { LabAction } from '../../shell/control-bar.ts';
import { dock } from '../../shell/dock.ts';
import { labHeading } from '../../shell/heading.ts';
import { ToolShell } from '../../shell/tool-shell.ts';
import { example, exampleKnown } from './example.ts';
import { Hand } from './hand.ts';
import { ignoredBy, judgementPanel } from './judgement-panel.ts';
import { jobsPanel, PART } from './jobs-panel.ts';
import { lanesPicture } from './picture-panel.ts';
import { type Format, sayingOf } from './format.ts';
import { resultPanel, spreadControls, textOf, toldMove, toldSpread } from './spread-panel.ts';
import type { Loads } from './strip.ts';
import { styles } from './styles.ts';
import { textPanel } from './text-panel.ts';
import { weekPanel } from './week-panel.ts';

/** What a person chose and typed beside the crontab; what is known of a job is kept by its name while lines come and go. */
interface Chosen extends Omit<Looking, 'from' | 'firstDay'> {
  /** None: the present week. */
  firstDay: number | undefined;
}

/** What was moved, and how. */
type Moves = Pick<Chosen, 'shifts' | 'isSpread'>;

@customElement('dlq-lab-crontab')
export class CrontabLabElement extends ToolShell {
  static override styles = styles;

  @state() private pasted = example;
  @state() private chosen: Chosen = {
    hasUser: false,
    isDebian: false,
    isFree: false,
    zone: Intl.DateTimeFormat().resolvedOptions().timeZone,
    firstDay: undefined,
    day: undefined,
    known: exampleKnown,
    bound: '1',
    maxShift: '90',
    isSpread: false,
    shifts: new Map(),
  };
  @state() private looked: Looked | undefined;
  @state() private refusal: CrontabRefusal | undefined;
  @state() private copied: Copied;
  /** How many jobs are listed. */
  @state() private listed = PART;
  /** The job that a hand moves, or has just moved. */
  @state() private held: HeldWeek | undefined;
  /** Why the job that was moved last went no farther. */
  @state() private obstacle: HeldWeek['obstacle'] = null;
  /** What was moved before each change of that. */
  @state() private past: Moves[] = [];

  readonly #hand = new Hand({
    take: () => {
      if (this.#seen) this.#taken = { ...this.#seen, isSpread: false, shifts: this.#shifts };
    },
    move: (line, by) => {
      const taken = this.#taken;
      this.#taken = undefined;
      if (!this.#crontabs) throw new DOMException('', 'AbortError');
      return this.#crontabs.move({ line, by, day: this.looked?.day ?? 0 }, taken);
    },
    show: (held) => (this.held = held),
    settle: ({ line, by, obstacle }) => {
      const place = this.#placeAt(line);
      const others = [...this.#shifts].filter(([other]) => other !== place);
      this.#move({ isSpread: false, shifts: new Map(by === 0 ? others : [...others, [place, by]]) });
      this.obstacle = obstacle;
    },
    // Why it went nowhere still stands there.
    rest: ({ obstacle }) => (this.held = obstacle ? this.held : undefined),
    fail: (error) => this.isConnected && this.#crash(error),
  });
  /** What the picture shows: what is typed may be newer. */
  #seen: Looking | undefined;
  /** The crontab that a hand has just taken a job of. */
  #taken: Looking | undefined;
  #crontabs: Crontabs | undefined;
  /** The bytes as they came; a field for text would change the ends of lines. */
  #from: Blob | Uint8Array = new TextEncoder().encode(example);
  readonly #latest = new LatestAnswer(this, {
    ask: async () => {
      const asked = this.#asked;
      const looked = await this.#crontabs?.look(asked);
      if (looked === undefined) return;
      this.#seen = asked;
      this.#show(looked);
    },
    fail: (error) => this.fail(error),
    crash: (error) => this.#crash(error),
  });

  get #words(): CrontabText {
    return crontabTexts[this.language];
  }

  protected async connect(): Promise<void> {
    this.#crontabs = new Crontabs();
    await this.#latest.renew();
  }

  protected disconnect(): void {
    this.#crontabs?.close();
    this.#crontabs = undefined;
  }

  /** By how many minutes jobs stand elsewhere than in their lines. */
  get #shifts(): ReadonlyMap<string, number> {
    const { looked, chosen } = this;
    if (!chosen.isSpread || !looked?.spread) return chosen.shifts;
    return new Map(looked.spread.view.moves.map(({ line, by }) => [this.#placeAt(line), by]));
  }

  #placeAt(line: number): string {
    const { names = [], crontab } = this.looked ?? {};
    return placesOf(names, crontab?.entries ?? [])[crontab?.entries.findIndex((entry) => entry.line === line) ?? -1] ?? '';
  }

  /** Moves jobs, so that it can be taken back. */
  #move(moves: Moves): void {
    const { shifts, isSpread } = this.chosen;
    this.past = [...this.past, { shifts, isSpread }];
    this.#set(moves);
  }

  #undo(): void {
    const last = this.past.at(-1);
    this.past = this.past.slice(0, -1);
    if (last) this.#set(last);
  }

  get #asked(): Looking {
    const { chosen } = this;
    return { ...chosen, from: this.#from, firstDay: chosen.firstDay ?? mondayAt(chosen.zone, Date.now() / 1000) };
  }

  #show(looked: Looked | CrontabRefusal): void {
    const isRefused = typeof looked === 'string';
    this.refusal = isRefused ? looked : undefined;
    this.looked = isRefused ? undefined : looked;
    this.copied = undefined;
    if (!this.#hand.isBusy) this.held = undefined;
    if (!isRefused && looked.spread) tell.step(this, { answer: looked.spread.view, link: '' });
  }

  /** A fault of the core ends its worker, not what was typed. */
  #crash(error: unknown): void {
    this.#crontabs?.cancel();
    this.looked = undefined;
    this.chosen = { ...this.chosen, isSpread: false, shifts: new Map() };
    [this.held, this.past] = [undefined, []];
    tell.crashed(this, { error, link: '' });
  }

  /** Changes what is looked at, and looks again. */
  #set(change: Partial<Chosen>): void {
    this.chosen = { ...this.chosen, ...change };
    this.obstacle = null;
    void this.#latest.renew();
  }

  #type(text: string): void {
    this.#from = new TextEncoder().encode(text);
    this.pasted = text;
    this.#set({ day: undefined });
  }

  async #open(file: File): Promise<void> {
    this.#from = file;
    this.pasted = await file.slice(0, 1_000_000).text();
    this.past = [];
    this.#set({ day: undefined });
  }

  /** Marks a line in the text. */
  #toLine(line: number): void {
    const area = this.renderRoot.querySelector('textarea');
    const lines = area?.value.split('\n') ?? [];
    const from = lines.slice(0, line - 1).reduce((length, it) => length + it.length + 1, 0);
    area?.focus();
    area?.setSelectionRange(from, from + (lines[line - 1]?.length ?? 0));
  }

  protected content(): TemplateResult {
    const { text, looked, refusal, isLoading } = this;
    const words = this.#words;
    const say = sayingOf(words);
    const loading = isLoading ? html`<p class="card picture" role="status">${text.chrome.loading}</p>` : nothing;
    return html`${this.compact ? nothing : labHeading(words.heading, words.setup)}
    <div class=${this.compact ? 'compact' : `panels ${looked || isLoading ? 'shown' : ''} ${looked?.spread ? 'spread' : ''}`} aria-busy=${this.#latest.isAsking ? 'true' : 'false'}>
      ${looked ? this.#picture(looked, words, say) : loading}
      ${this.collapsible(words.title, textPanel(
        { text: this.pasted, hasUser: this.chosen.hasUser, refusal, judgement: looked ? this.#judgement(looked, words, say) : nothing },
        {
          type: (pasted) => this.#type(pasted),
          open: (file) => void this.#open(file),
          user: (hasUser) => this.#set({ hasUser }),
        },
        words,
      ))}
      ${looked ? guard([looked, this.chosen, this.copied, this.listed, this.compact, words], () => this.#details(looked, words, say)) : nothing}
    </div>`;
  }

  #judgement({ crontab, mended }: Looked, words: CrontabText, say: Format): TemplateResult | typeof nothing {
    const doing = {
      toLine: (line: number) => this.#toLine(line),
      debian: (isDebian: boolean) => this.#set({ isDebian }),
      save: () => mended && download('crontab', 'application/octet-stream', mended),
    };
    return judgementPanel(crontab, this.chosen.isDebian, doing, words, say);
  }

  #loads({ week, spread, bound }: Looked, held?: HeldWeek): Loads {
    return { before: week.minutes, after: held?.minutes ?? spread?.week.minutes, bound, most: Math.max(week.peak.load, bound, spread?.week.peak.load ?? 0) };
  }

  #picture(looked: Looked, words: CrontabText, say: Format): TemplateResult {
    const ignored = ignoredBy(looked.crontab, words);
    const { spread } = looked;
    const text = spread && textOf(spread);
    const { isSpread, shifts } = this.chosen;
    const actions: LabAction[] = [{ name: 'spread', label: isSpread ? words.unspread : words.spread, isPrimary: true, run: () => this.#move({ isSpread: !isSpread, shifts }) }];
    if (typeof text === 'string') {
      actions.push({ name: 'copy', label: this.copied === 'copied' ? words.copied : words.copyAll, run: () => void copy(text).then((copied) => (this.copied = copied)) });
    }
    const undo = { run: () => this.#undo(), isEnabled: this.past.length > 0 };
    return html`<section class="card picture" aria-label=${words.picture}>
      <h2>${words.picture}</h2>
      ${ignored ? html`<p class="problem" role="alert">${ignored}</p>` : nothing}
      ${lanesPicture(looked, this.held, this.#loads(looked, this.held), { take: this.#hand.take, key: this.#hand.key, drop: this.#hand.drop }, words, say)}
      ${dock({ code: '', words: this.#told(looked, words, say), tone: '' }, 0, { actions, undo, share: { run: this.share } }, this.text)}
      ${spreadControls(this.chosen, looked.badTerms ?? looked.badOrder, { set: (change) => this.#set(change) }, words)}
      ${looked.names.some((name, at) => !looked.crontab.entries[at]?.is_at_reboot && !this.chosen.known.has(name)) ? html`<p class="note">${words.assumed}</p>` : nothing}
    </section>`;
  }

  #details(looked: Looked, words: CrontabText, say: Format): TemplateResult {
    const { spread } = looked;
    return html`${spread
        ? this.collapsible(words.result, resultPanel(
            { spread, looked, copied: this.copied },
            {
              copy: (text) => void copy(text).then((copied) => (this.copied = copied)),
              save: () => download('crontab', 'application/octet-stream', spread.bytes),
            },
            words,
            say,
          ))
        : nothing}
      ${this.collapsible(words.week, weekPanel(
        looked,
        this.#loads(looked),
        this.chosen.zone,
        {
          day: (day) => this.#set({ day }),
          go: (firstDay) => this.#set({ firstDay, day: undefined }),
          zone: (zone) => this.#set({ zone }),
        },
        words,
        say,
      ))}
      ${this.compact
        ? nothing
        : jobsPanel(
            looked,
            this.chosen.known,
            this.listed,
            {
              know: (name, known) => this.#set({ known: new Map(this.chosen.known).set(name, known) }),
              more: () => (this.listed += PART),
              toLine: (line) => this.#toLine(line),
            },
            words,
            say,
          )}`;
  }

  /** What the picture says, in a sentence or two. */
  #told(looked: Looked, words: CrontabText, say: Format): string {
    const { week, day, bound, spread } = looked;
    if (this.chosen.isSpread && !spread && this.#latest.isAsking) return words.working;
    if (this.held || (spread && !this.chosen.isSpread)) return toldMove(looked, this.held, this.obstacle, words, say);
    if (spread) return toldSpread(spread, words, say);
    const shown = week.days[day];
    if (!shown || week.peak.load === 0) return words.nothing;
    const { date, peak } = shown;
    if (peak.load === 0) return words.quiet(say.day(date));
    const when = `${say.day(date)} ${say.time(peak.minute)}`;
    return `${words.meets(when, say.count(peak.jobs.length), peak.jobs.length === 1, say.count(peak.load))} ${words.above(say.count(week.above), week.above === 0, say.count(bound))}`;
  }
}
