// The controls with which a learner assembles a design: one option for each part, joined by `~`.
import { css, html, type TemplateResult } from 'lit';
import { segments } from '../../ui/shell/segments.ts';
import { keepInView } from '../../ui/shell/stop-layout.ts';
import type { LevelLab, ScheduleLevel } from './schedule-levels-view.ts';
import type { ScheduleLevelsText } from './words.en.ts';

export const builderStyles = css`
  .card.builder {
    display: flex;
    flex-wrap: wrap;
    gap: 0.25rem 1.25rem;
    padding: 0.4rem 0.75rem;
  }
  .builder .part {
    display: grid;
    font-size: 0.85rem;
    font-weight: 600;
  }
  .builder .segments {
    font-weight: 400;
  }
  .builder label {
    flex: 1 1 auto;
  }
  @container (width < 560px) {
    .card.builder {
      display: grid;
      padding: 0.3rem 0.5rem;
    }
    .builder .part {
      grid-template-columns: minmax(0, 1fr) minmax(0, 3.4fr);
      gap: 0.3rem;
      align-items: center;
      font-size: 0.75rem;
    }
    .builder .segments {
      flex-wrap: nowrap;
      font-size: 0.78rem;
    }
    .builder .segments label {
      padding-inline: 0.25rem;
      text-align: center;
      white-space: normal;
    }
    .builder label:first-of-type {
      flex-shrink: 0;
    }
  }
`;

const SEPARATOR = '~';

type Part = keyof ScheduleLevelsText['parts'];

const PARTS: Record<LevelLab, Part[]> = {
  timers: ['poll', 'order', 'effect', 'attempts'],
  workflow: ['claim', 'update', 'keys', 'recovery'],
  clocks: [],
};

export const isAssembled = ({ variants }: ScheduleLevel): boolean => variants[0]?.includes(SEPARATOR) ?? false;

export function designBuilder(
  lab: LevelLab,
  design: string,
  isChanged: boolean,
  change: (design: string) => void,
  words: ScheduleLevelsText,
): TemplateResult {
  const chosen = design.split(SEPARATOR);
  const control = (part: Part, at: number) => {
    const { name, options } = words.parts[part];
    const all = Object.entries(options).map(([option, label]) => ({
      label,
      isOn: option === chosen[at],
      select: () => change(chosen.with(at, option).join(SEPARATOR)),
    }));
    return html`<div class="part"><span aria-hidden="true">${name}</span>${segments('radio', name, all)}</div>`;
  };
  return html`<section class="card builder" aria-label=${words.design} ${keepInView(isChanged)}>${PARTS[lab].map(control)}</section>`;
}
