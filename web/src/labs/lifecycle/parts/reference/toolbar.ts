// What surrounds the diagram and the gates: history, reference panels, the decision note, the prediction and dialogs.
import { css, html, nothing, type TemplateResult } from 'lit';
import { address } from '../../../../ui/address.ts';
import { comparePanel } from '../../../../ui/compare.ts';
import { checkbox } from '../../../../ui/controls.ts';
import { keySheet } from '../../../../ui/dialog.ts';
import { notePanel } from '../../../../ui/note.ts';
import { questionPanel } from '../../../../ui/question.ts';
import { keepInView } from '../../../../ui/shell/stop-layout.ts';
import { takeawayCard } from '../../../../ui/shell/takeaway.ts';
import { sourcePanel } from '../../../../ui/source.ts';
import type { ToolsText } from '../../../../ui/text/tools.ts';
import { timeline } from '../../../../ui/timeline.ts';
import { twinPanel } from '../../../../ui/twin.ts';
import { comparisonOf } from './comparison.ts';
import type { PanelContext } from '../../context.ts';
import { write } from '../note/decision.ts';
import { editor } from '../dialogs/editor.ts';
import { namedKeys } from '../dialogs/named-keys.ts';
import { optionsOf } from '../prediction/options.ts';
import { recordPanel } from './record-panel.ts';
import { describeForecast, stepLabel } from '../result/result.ts';
import { ruleOf } from './rule.ts';
import { sentences } from './sentences.ts';
import { sources } from './sources.ts';
import { stepsOf } from '../result/steps.ts';
import { otherViews } from '../../navigation/other-views.ts';

export const panelStyles = css`
  .toolbar {
    gap: 0.25rem 0.5rem;
    font-size: 0.9rem;
    font-weight: 600;
  }
  .toolbar :is(button, a) {
    padding-inline: 0.5rem;
    background: none;
    border-color: transparent;
  }
  .toolbar a {
    text-decoration: underline;
  }
  .toolbar [aria-expanded='true'] {
    background: var(--card);
    border-color: var(--strong);
  }
  .card.decision {
    padding: 0.5rem 0.75rem 0.75rem;
    font-size: 0.9rem;
  }
  .decision > .buttons {
    justify-content: space-between;
  }
  .decision h3:focus {
    outline: none;
    /* The missing evidence comes into view with the heading. */
    scroll-margin-block: 1.25rem 24rem;
  }
  .decision dd {
    white-space: pre-line;
  }
  .decision .facts > div {
    grid-template-columns: 7.5rem minmax(0, 1fr);
    gap: 0 0.5rem;
  }
  .decision .facts > :nth-child(2) {
    display: block;
    padding: 0.4rem 0.6rem;
    background: var(--aside-soft);
    border-radius: 8px;
  }
  .editor {
    width: 36rem;
  }
  @container (width >= 584px) {
    /* The decision note takes the place of the gates. */
    .compact .tally {
      font-size: 0.75rem;
      line-height: 1.2;
    }
    @media screen {
      .tiled .card.decision {
        box-sizing: border-box;
        height: 10.5rem;
        overflow: auto;
        scroll-padding-block: 2rem;
      }
    }
  }
  @media (hover: none) {
    [aria-keyshortcuts='?'] {
      display: none;
    }
  }
  @media print {
    :host([printing]) :is(.lab-heading, .lab-bar, .stage:not(:has(.decision)), .stage > :not(.decision), .message-card, .modes, .dock, .below, .decision > .buttons button) {
      display: none;
    }
    :host([printing]) .board {
      display: block;
    }
  }
`;

export type PanelName = keyof ToolsText['tabs']['names'];

export type DialogName = 'keys' | 'editor' | 'scenario';

export function history({ screen, run, text, words, sectionRole, focusOn }: PanelContext): TemplateResult {
  const steps = stepsOf(screen.moments, text, (step) => stepLabel(step, text, words));
  // The line has one tab stop, the current step, so the focus follows it.
  const going = (go: () => void) => {
    go();
    focusOn('.moment.here button');
  };
  const travel = {
    back: () => going(run.back),
    forward: () => going(run.forward),
    jump: (step: number) => going(() => run.jump(step)),
    compare: (step: number) => {
      run.compare(step);
      focusOn('.compare h2');
    },
  };
  return html`${timeline(steps, travel, text, sectionRole)}
    ${run.compared ? comparePanel(comparisonOf(run.compared, screen.moments, text), () => run.compare(undefined), text) : nothing}`;
}

export function textView({ screen, run: { options }, text, words }: PanelContext): TemplateResult {
  const forecasts =
    options.isPredicting || options.hidesForecast ? [] : screen.forecasts.map((forecast) => describeForecast(forecast, text));
  return twinPanel(sentences(screen.view, words.effects[screen.effect], text), forecasts, text);
}

const details = ({ screen, text, words }: PanelContext): TemplateResult => recordPanel(screen.view, words.effects[screen.effect], text);

function about({ run, text, openDialog }: PanelContext): TemplateResult {
  const { hidesDiagram, hidesForecast } = run.options;
  return html`<div class="choices">
      ${checkbox(text.preview.show, !hidesForecast, (isOn) => run.setOptions({ hidesForecast: !isOn }))}
      ${checkbox(text.lab.showPicture, !hidesDiagram, (isOn) => run.setOptions({ hidesDiagram: !isOn }))}
      <button aria-keyshortcuts="?" @click=${() => openDialog('keys')}>${text.lab.keys}</button>
    </div>
    <h3>${text.limits.title}</h3>
    <ul>${text.limits.points.map((point) => html`<li>${point}</li>`)}</ul>`;
}

/** The row of reference panels with the open one. An exercise has only those that do not give its answer away. */
export function toolbar(context: PanelContext): TemplateResult {
  const { screen, run, text, isFree, panel, openPanel } = context;
  const panels = {
    record: details,
    source: () => sourcePanel(ruleOf(run.last, run.lastMove, screen.view, text), text),
    words: textView,
    about,
  };
  const toggle = (name: PanelName) =>
    html`<button aria-expanded=${name === panel} @click=${() => openPanel(name === panel ? undefined : name)}>${text.tabs.names[name]}</button>`;
  const all = () => [
    checkbox(text.predict.show, run.options.isPredicting, (isPredicting) => run.setOptions({ isPredicting })),
    (['note', 'record', 'source', 'words'] as const).map(toggle),
    toggle('about'),
    otherViews('lifecycle', run.link, context.way, text),
  ];
  return html`<div class="buttons toolbar" role="group" aria-label=${text.tabs.title}>${isFree ? all() : [toggle('record'), toggle('words')]}</div>
    ${panel && panel !== 'note' ? html`<section class="card" aria-label=${text.tabs.names[panel]}>${panels[panel](context)}</section>` : nothing}`;
}

export const labTakeaway = ({ guideWords, text }: PanelContext): TemplateResult => takeawayCard(guideWords.takeaway, text, sources);

/** The decision note, which takes the place of the gate list. */
export function decisionNote({ screen, run, text, openPanel }: PanelContext): TemplateResult {
  const { note, remarks } = run.noteDraft;
  const written = note
    ? write(
        {
          note,
          effectName: screen.side_effect,
          view: screen.view,
          remarks,
          address: run.link && address(run.link),
        },
        text,
      )
    : undefined;
  return html`<section class="card side decision" aria-label=${text.note.title}>
    <div class="buttons"><h3 tabindex="-1" ${keepInView()}>${text.note.title}</h3><button @click=${() => openPanel(undefined)}>${text.note.back}</button></div>
    ${notePanel(written, remarks, run.noteDraft, text)}
  </section>`;
}

export function prediction({ run: { predictions, desk }, text }: PanelContext): TemplateResult | typeof nothing {
  const { question } = predictions;
  if (!question) return nothing;
  const options = optionsOf(question.prospects, (said) => predictions.choose(said, (move) => desk.act(move)), text);
  const ask = text.predict.ask(text.moves[question.move]);
  return html`<div ${keepInView()}>${questionPanel(ask, text.prediction.lead, options, () => predictions.cancel(), text)}</div>`;
}

export function dialog(name: DialogName, context: PanelContext): TemplateResult {
  const { screen, run, text, words, allows, form } = context;
  if (name === 'scenario') return form.render(context);
  if (name === 'editor') return editor(words.inputs.edit, screen.view, run.desk, allows, text);
  return keySheet(namedKeys(text), text);
}
