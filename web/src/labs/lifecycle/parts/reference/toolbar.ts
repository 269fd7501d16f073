// The row of reference panels, with the open one.
import { html, nothing, type TemplateResult } from 'lit';
import { checkbox } from '../../../../ui/controls.ts';
import { sourcePanel } from '../../../../ui/source.ts';
import { twinPanel } from '../../../../ui/twin.ts';
import type { LoadedContext } from '../../context.ts';
import { otherViews } from '../../navigation/other-views.ts';
import type { PanelName } from '../../panels/state.ts';
import { showsForecast } from '../result/forecast.ts';
import { describeForecast } from '../result/result.ts';
import { recordPanel } from './record-panel.ts';
import { ruleOf } from './rule.ts';
import { sentences } from './sentences.ts';

export function textView({ screen, run, text, words }: LoadedContext): TemplateResult {
  const forecasts = showsForecast(run) ? screen.forecasts.map((forecast) => describeForecast(forecast, text)) : [];
  return twinPanel(sentences(screen.view, words.effects[screen.effect], text), forecasts, text);
}

function about({ run, text, panels }: LoadedContext): TemplateResult {
  const { hidesDiagram, hidesForecast } = run.options;
  return html`<div class="choices">
      ${checkbox(text.preview.show, !hidesForecast, (isOn) => run.setOptions({ hidesForecast: !isOn }))}
      ${checkbox(text.lab.showPicture, !hidesDiagram, (isOn) => run.setOptions({ hidesDiagram: !isOn }))}
      <button aria-keyshortcuts="?" @click=${() => panels.openDialog('keys')}>${text.lab.keys}</button>
    </div>
    <h3>${text.limits.title}</h3>
    <ul>${text.limits.points.map((point) => html`<li>${point}</li>`)}</ul>`;
}

/** The note is not among them, because it takes the place of the gates. */
const PANELS: Record<Exclude<PanelName, 'note'>, (context: LoadedContext) => TemplateResult> = {
  record: ({ screen, text, words }) => recordPanel(screen.view, words.effects[screen.effect], text),
  source: ({ screen, run, text }) => sourcePanel(ruleOf(run.last, run.lastMove, screen.view, text), text),
  words: textView,
  about,
};

/** `facts` are the panels that give no answer away. */
export function toolbar(context: LoadedContext, offered: 'all' | 'facts'): TemplateResult {
  const { run, text, panels, way } = context;
  const { panel } = panels.state;
  const toggle = (name: PanelName) =>
    html`<button aria-expanded=${name === panel} @click=${() => panels.open(name === panel ? undefined : name)}>${text.tabs.names[name]}</button>`;
  const all = () => [
    checkbox(text.predict.show, run.options.isPredicting, (isPredicting) => run.setOptions({ isPredicting })),
    (['note', 'record', 'source', 'words', 'about'] as const).map(toggle),
    otherViews('lifecycle', run.link, way, text),
  ];
  return html`<div class="buttons toolbar" role="group" aria-label=${text.tabs.title}>${offered === 'all' ? all() : [toggle('record'), toggle('words')]}</div>
    ${panel && panel !== 'note' ? html`<section class="card" aria-label=${text.tabs.names[panel]}>${PANELS[panel](context)}</section>` : nothing}`;
}
