// The Tools page: which question each tool answers, what it reads, and a line of its result.
import { html, type TemplateResult } from 'lit';
import { outline } from '../../build/outline.ts';
import type { SiteContext } from './context.ts';
import { namesIn } from './lab-names.ts';
import { type Tool, tools } from './structure.ts';
import { courseTexts } from './text/course.ts';
import { overviewTexts } from './text/overview.ts';

export function toolsPage({ language, labs, href }: SiteContext): TemplateResult {
  const card = (tool: Tool) => html`<section class="site-card entry tool">
    <h2><a href=${href(tool)}>${namesIn(language)[tool]}</a></h2>
    <b>${overviewTexts[language].questions[tool]}</b>
    <p>${outline[language][tool]?.description}</p>
    <figure><figcaption>${overviewTexts[language].exampleResult}</figcaption>${overviewTexts[language].results[tool]}</figure>
  </section>`;
  const { title, lead } = courseTexts[language].checklist;
  return html`<div class="site-cards">${tools.filter((tool) => labs.includes(tool)).map(card)}</div>
    <section class="site-card entry"><h2><a href="${href('learn')}#checklist">${title}</a></h2><p>${lead}</p></section>`;
}
