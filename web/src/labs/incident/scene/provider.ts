// The provider in the picture: what it has said of the open group, and the harm that is known.
import { css, html, nothing, type TemplateResult } from 'lit';
import type { Group, Screen } from '../../../core/types/incident.ts';
import { coin } from '../../../ui/picture/cast.ts';
import type { ConsoleContext } from '../console/context.ts';
import { providerAnswer } from '../group-text.ts';
import { jobOf, providerDrawing } from '../providers.ts';
import { isOpenLane } from './lanes.ts';

const HARMS = ['duplicated', 'lost', 'unwanted'] as const;

type Harms = Record<(typeof HARMS)[number], number>;

export const providerStyles = css`
  .provider {
    z-index: 1;
    display: flex;
    flex-direction: column-reverse;
    grid-area: 1 / 3 / 3 / 4;
    align-items: center;
    place-self: stretch;
    min-height: 0;
    font-size: var(--text-xs);
    line-height: 1rem;
    text-align: center;
    & .actor {
      position: relative;
      flex: 0 1 var(--actor);
      min-height: 1.25rem;
      background: var(--card);
    }
    & .actor .cast {
      height: 100%;
    }
    & .coin {
      --coin-size: 1.375rem;
      position: absolute;
      inset: 0 -0.625rem auto auto;
    }
    & .coin.unknown {
      background: var(--aside-soft);
    }
    & :is(.name, .answer) {
      white-space: nowrap;
    }
  }
  .harms {
    display: flex;
    flex-wrap: wrap;
    column-gap: 2px;
    justify-content: center;
    & b {
      padding-inline: 3px;
      color: var(--held-ink);
      white-space: nowrap;
      background: var(--held-soft);
      border-radius: var(--radius-small);
    }
  }
  /* A phone has room for one of the harm, the answer and the name. */
  .narrow .provider :is(.answer:has(~ .harms), .answer ~ .name, .name:has(~ .harms)),
  .narrow .provider:has(.answer ~ .harms) .coin {
    position: absolute;
    width: 1px;
    height: 1px;
    overflow: hidden;
    clip-path: inset(50%);
  }
  .narrow .thin .provider {
    flex-direction: row;
    & .actor {
      flex: none;
      padding-inline-end: var(--space-2);
      height: var(--actor);
    }
    & .coin {
      --coin-size: 1.125rem;
      inset: -0.25rem 0 auto auto;
    }
    /* It hides the road behind it. */
    & :is(.answer, .name, .harms) {
      justify-content: start;
      padding-inline: 2px;
      background: var(--card);
    }
  }
  .wide .provider {
    display: grid;
    grid-area: 1 / 3 / 5 / 4;
    grid-template: subgrid / minmax(0, 1fr);
    justify-items: center;
    font-size: inherit;
    line-height: inherit;
    & .answer {
      grid-row: 1;
      align-self: end;
      line-height: 1.3;
      white-space: normal;
    }
    & .actor {
      grid-row: 2;
    }
    & .coin {
      --coin-size: 1.625rem;
      font-size: var(--text-sm);
    }
    & .name {
      grid-row: 3;
    }
    & .harms {
      grid-row: 4;
      align-self: start;
      font-size: var(--text-xs);
      line-height: 1.15rem;
    }
  }
`;

/** Until the debrief, only the complaints that support has posted. */
function knownHarms({ channel, debrief }: Screen): Harms {
  if (debrief) return debrief.score.tally;
  const harms = { duplicated: 0, lost: 0, unwanted: 0 };
  for (const { topic } of channel) {
    if (topic.type !== 'complaint') continue;
    const kind = topic.harm === 'duplicated' || topic.harm === 'lost' ? topic.harm : 'unwanted';
    harms[kind] += 1 + topic.others;
  }
  return harms;
}

/** "Not in report" is no answer. */
function answerOf(group: Group | undefined): 'executed' | 'not_executed' | 'unknown' {
  const answer = group?.provider;
  return answer === 'executed' || answer === 'not_executed' ? answer : 'unknown';
}

/** Only a bank's finished work is a coin. */
function sign(answer: ReturnType<typeof answerOf>, isBank: boolean): unknown {
  if (answer === 'unknown') return coin('?', 'unknown');
  return answer === 'executed' && isBank ? coin('') : nothing;
}

export function provider(context: ConsoleContext): TemplateResult {
  const { screen, words } = context;
  const harms = knownHarms(screen);
  const kinds = HARMS.filter((kind) => harms[kind] > 0);
  const hasQuestion = !screen.debrief && screen.groups.length > 0;
  const group = hasQuestion ? screen.groups.find((group) => isOpenLane(group, context)) : undefined;
  const answer = answerOf(group);
  const job = jobOf(group && screen.types[group.kind]);
  return html`<div class="provider">
    <p class="actor" aria-hidden="true">${providerDrawing(job, 60, kinds.length > 0)}${hasQuestion ? sign(answer, job === 'bank') : nothing}</p>
    ${answer === 'unknown' ? nothing : html`<p class="answer" aria-hidden="true">${words.scene.answers[answer]}</p>`}
    <p class="name"><span aria-hidden=${Boolean(group)}>${words.providers[job].name}</span>${group ? html`<span class="unseen">${providerAnswer(group, context)}</span>` : nothing}</p>
    ${kinds.length > 0 ? html`<p class="harms">${kinds.map((kind) => html`<b>${words.scene.harms[kind](harms[kind])}</b> `)}</p>` : nothing}
  </div>`;
}
