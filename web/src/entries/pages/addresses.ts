// The addresses of the lesson and the labs, for the header of the site's own pages.
//
// On other people's pages the element has no such links. Language and theme are also passed in the address, since
// storage may be blocked.
import { pageFile, pageLab } from '../../core/manifest.ts';
import { type Addresses, lessonPage } from '../../site/registry.ts';
import { isOverview } from '../../site/structure.ts';

/** The site has a page for each. */
export const onSite: Addresses = (page, language, chosen) => {
  const file = page === 'lesson' ? lessonPage(language) : isOverview(page) ? `${page}.html` : pageFile(page).replace('index.html', '');
  return `./${file}${chosen.size > 0 ? `?${chosen}` : ''}`;
};

/** The one file is told which to show. */
export const inFile: Addresses = (page, language, chosen) => {
  const told = new URLSearchParams({ lab: pageLab(page) });
  if (page === 'lesson') told.set('lang', language);
  for (const [name, value] of chosen) told.set(name, value);
  return `?${told}`;
};
