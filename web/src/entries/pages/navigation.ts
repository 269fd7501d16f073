// Renders a page's header and footer, and applies the chosen language and theme to the document and its labs.
import { render } from 'lit';
import { track } from '../../core/pending-work.ts';
import type { SiteContext } from '../../site/context.ts';
import { header } from '../../site/header.ts';
import { preferred, storePreference } from '../../site/preferences.ts';
import { type Addresses, names } from '../../site/registry.ts';
import { courseLabs, type PageName } from '../../site/structure.ts';
import { choices, themes } from '../../ui/choices.ts';
import { type Language, languageFor, languages } from '../../ui/text/language.ts';
import type { DlqLab, Theme } from '../element/dlq-lab.ts';
import type { CourseNavigation } from './course-navigation.ts';
import { speak } from './language.ts';
import { pinDock } from './pin-dock.ts';

export function startNavigation(addresses: Addresses, renderContent?: (site: SiteContext) => void): void {
  const top = document.querySelector<HTMLElement>('.site-header');
  const bottom = document.querySelector<HTMLElement>('.site-footer');
  if (!top) return;
  const page = top.dataset['page'] as PageName;
  const mainLab = document.querySelector<DlqLab>('main > dlq-lab');
  const openingLink = location.hash.slice(1);
  // The lesson has one page per language.
  let chosenLanguage = page === 'lesson' ? languageFor([top.lang]) : preferred('lang', languages);
  let theme = preferred('theme', themes) ?? 'auto';
  let course: CourseNavigation | undefined;

  const context = (language: Language | undefined): SiteContext => {
    const query = new URLSearchParams({ ...(language && { lang: language }), ...(theme !== 'auto' && { theme }) });
    const shown = language ?? languageFor(navigator.languages);
    return { current: page, language: shown, labs: names, href: (to) => addresses(to, shown, query) };
  };
  const setLanguage = (language: Language): void => {
    storePreference('lang', language);
    if (page === 'lesson') {
      // In the single file only the query differs, and storePreference may have changed it already.
      history.replaceState(null, '', context(language).href(page) + location.hash);
      location.reload();
    } else {
      chosenLanguage = language;
      update();
    }
  };
  const setTheme = (chosen: Theme): void => {
    storePreference('theme', chosen);
    theme = chosen;
    update();
  };
  const update = (): void => {
    const site = context(chosenLanguage);
    speak(site.language);
    document.documentElement.style.colorScheme = theme === 'auto' ? '' : theme;
    for (const lab of document.querySelectorAll('dlq-lab')) Object.assign(lab, { addresses, theme, lang: chosenLanguage ?? '' });
    render(header(site, choices(site.language, theme, setLanguage, setTheme), course?.show(site)), top);
    renderContent?.(site);
  };
  const showFooter = async (): Promise<void> => {
    const loaded = await import('./course-navigation.ts');
    if (bottom) course ??= new loaded.CourseNavigation(bottom, mainLab, openingLink, update);
    update();
  };

  top.replaceChildren();
  if (mainLab && courseLabs.some((lab) => lab === page)) {
    pinDock();
    mainLab.beforeReady = showFooter;
  }
  update();
  if (page === 'lesson') void track(showFooter());
}
