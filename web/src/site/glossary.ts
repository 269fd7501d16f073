// A chapter's glossary entries: the English term as a link to its lab state, its gloss in the reader's language, and the definition.
import { html, nothing, type TemplateResult } from 'lit';
import { isPatternLink } from '../labs/patterns/links.ts';
import { glossaryTexts, type Term } from '../ui/glossary/words.en.ts';
import type { SiteContext } from './context.ts';
import type { ChapterId } from './structure.ts';
import { terms } from './terms.ts';

/** Undefined if this build does not have the term's lab. */
export function termHref({ labs, href }: SiteContext, term: Term): string | undefined {
  const { lab, link } = terms[term];
  // The patterns ship with their exercises.
  return labs.includes(isPatternLink(link) ? 'pattern-exercises' : lab) ? `${href(lab)}${link && `#${link}`}` : undefined;
}

export function termList(site: SiteContext, chapter: ChapterId): TemplateResult {
  const item = (term: Term) => {
    const href = termHref(site, term);
    const { name } = glossaryTexts.en[term];
    const own = glossaryTexts[site.language][term];
    return html`<div class="entry">
      <dt><span lang="en">${href ? html`<a href=${href}>${name}</a>` : name}</span> ${own.name === name ? nothing : html`<small>${own.name}</small>`}</dt>
      <dd>${own.definition}</dd>
    </div>`;
  };
  return html`<dl class="terms">${(Object.keys(terms) as Term[]).filter((term) => terms[term].chapter === chapter).map(item)}</dl>`;
}
