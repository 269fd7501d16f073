// A question of the final review. A missed one links to the stop that teaches it.
import { html, nothing, type TemplateResult } from 'lit';
import { withCast } from '../../ui/picture/cast.ts';
import type { SiteContext } from '../context.ts';
import { coursePath } from '../course.ts';
import { misses } from './answers.ts';
import type { Question } from './questions.ts';
import { reviewTexts } from './words.en.ts';

interface Option {
  label: string;
  why: string;
}

export const optionsOf = ({ language }: SiteContext, { id }: Question): Record<string, Option> =>
  reviewTexts[language].questions[id].options;

export function questionCard(
  site: SiteContext,
  question: Question,
  round: Question[],
  chosen: string | undefined,
  choose: (option: string) => void,
): TemplateResult {
  const words = reviewTexts[site.language];
  const text = words.questions[question.id];
  const index = round.indexOf(question);
  const stop = misses().includes(question) ? coursePath(site).find(({ id }) => id === question.stop) : undefined;
  const button = ([id, { label }]: [string, Option]) =>
    html`<li><button data-option=${id} @click=${() => choose(id)}>${label}</button></li>`;
  const explained = ([id, { label, why }]: [string, Option]) => {
    const [tone, sign, name] =
      id === question.right ? ['right', '✓', words.rightAnswer] : id === chosen ? ['wrong', '✕', words.yourAnswer] : [];
    return html`<li class="explained ${tone}"><b>${sign ? html`<span role="img" aria-label=${name}>${sign}</span> ` : nothing}${label}</b><p>${withCast(why)}</p></li>`;
  };
  return html`<section class="site-card review" data-question=${question.id}>
    <header><h2 tabindex="-1" aria-describedby="review-story review-question">${words.number(index + 1, round.length)}</h2><progress aria-hidden="true" max=${round.length} value=${chosen ? index + 1 : index}></progress></header>
    <p class="story" id="review-story">${withCast(text.story)}</p>
    <div data-in-view>
      <h3 id="review-question">${text.question}</h3>
      <ul>${Object.entries(optionsOf(site, question)).map(chosen ? explained : button)}</ul>
    </div>
    ${stop ? html`<a class="text-link" href=${stop.href}>${words.revisit}: ${stop.name}</a>` : nothing}
  </section>`;
}
