// The patterns' simulator: any design step by step, with its guarantees and its cost. It guides the rebalance, which has no stop.
import { html, nothing, type TemplateResult } from 'lit';
import { isRefused } from '../../core/refused.ts';
import { dock } from '../../ui/shell/dock.ts';
import { ExperimentFold } from '../../ui/shell/experiment-fold.ts';
import { readView, withView } from '../../ui/shell/link-view.ts';
import { takeaway } from '../../ui/shell/takeaway.ts';
import { type Commands, forward, stepControls } from './controls.ts';
import { BEFORE_REBALANCE, startOf } from './links.ts';
import { commitCost, design, guarantees, program, storageCost } from './panels.ts';
import { PatternsRun } from './patterns-run.ts';
import { guidedResult } from './result.ts';
import { endOf, isTopicAddress, type Run } from './run.ts';
import { sources } from './sources.ts';

/** `steps`: the learner's own run, whose link alone would open a stop or the topic's opening. */
const VIEW_FIELDS = { steps: 'flag' } as const;

export class PatternsSimulator extends PatternsRun {
  readonly #fold = new ExperimentFold(this.lab);

  open(address: string): void {
    const read = readView(address, VIEW_FIELDS);
    const run = isRefused(read) ? read : this.core.ask((engine) => engine.open(read.link));
    if (isRefused(run)) this.lab.rejectLink(address, run);
    else if (run) this.#openRun(run, !isRefused(read) && read.view.steps === true);
  }

  #openRun(run: Run, isOwn: boolean): void {
    const { pattern, guide } = endOf(run);
    const opening = !isOwn && isTopicAddress(run) ? this.core.engine?.open(BEFORE_REBALANCE) : undefined;
    const isGuided = opening !== undefined || (pattern === 'rebalance' && guide?.is_shown);
    const isSameTopic = this.lab.isShowing(this) && pattern === this.screen.pattern;
    this.#fold.isOpen = (!isGuided && !this.lab.compact) || (this.#fold.isOpen && isSameTopic);
    if (!opening) {
      this.show(run);
      return;
    }
    this.show(opening, undefined, pattern);
    // The opening has nothing to replay.
    this.player.show([]);
  }

  protected addressOf(run: Run): string {
    const { link } = endOf(run);
    return withView(link, { steps: isTopicAddress(run) || this.lab.opensStop(link) });
  }

  protected override get commands(): Commands {
    const [{ pattern, start }, { lab }] = [this.screen, this];
    if (pattern !== 'rebalance' || this.#fold.isOpen) return super.commands;
    // In a host page, Reset keeps the design that its author chose.
    return { ...super.commands, reset: () => this.open(lab.way ? startOf(pattern) : start) };
  }

  render(): TemplateResult {
    const { screen, words, player, commands, lab } = this;
    const { pattern, guide, cost } = screen;
    const { text, language } = lab;
    const stage = pattern === 'rebalance' && guide ? words.guide.stages[guide.stage] : undefined;
    const next = forward(screen, commands, words);
    const controls = lab.withWayBack({
      ...stepControls(screen, commands, words),
      forward: next ?? lab.backToStop(pattern) ?? lab.onward(() => this.open(startOf(pattern))),
      share: { run: lab.share },
    });
    const main = html`<div class="simulation">
      ${this.picture('experiment', stage?.title ?? words.ownRun)}
      ${dock(player.isPlaying ? undefined : guidedResult(screen, words), this.resultCount, controls, text)}
    </div>`;
    if (lab.compact) return html`${main} ${this.#fold.render(this.#editor())}`;
    const isGuiding = pattern === 'rebalance' && (player.isPlaying || next);
    const details = html`${this.#editor()} ${storageCost(cost, language, words)}
      <p class="note">${words.limits} ${words.patterns[pattern].limits}</p>`;
    return html`${main} ${isGuiding ? nothing : takeaway(words.patterns[pattern].takeaway, text, sources[pattern])} ${this.#fold.render(details)}`;
  }

  #editor(): TemplateResult {
    const { screen, words, play } = this;
    return html`<section class="card editor" aria-label=${words.changeDesign}>
      <div class="side">${design(screen, this.choose, words)} ${commitCost(screen.cost, words)} ${guarantees(screen, play, words)}</div>
      <div class="side">${program(screen, words)} <button @click=${() => play(screen.start)}>${words.stepThrough}</button></div>
    </section>`;
  }
}
