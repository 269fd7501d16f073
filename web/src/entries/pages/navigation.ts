// Renders a page's header or bar, and applies the chosen language and theme to the document and its labs.
import { html, render } from 'lit';
import { track } from '../../core/pending-work.ts';
import type { SiteContext } from '../../site/context.ts';
import { recordDecision } from '../../site/decided.ts';
import { header } from '../../site/header.ts';
import { correctAddress, preferred, storePreference } from '../../site/preferences.ts';
import { type Addresses, names } from '../../site/registry.ts';
import { skipLink } from '../../site/skip-link.ts';
import { type Position, startSheets, stopBar } from '../../site/stop-bar.ts';
import { stopWindow } from '../../site/stop-window.ts';
import type { PageName } from '../../site/structure.ts';
import { headerTexts } from '../../site/text/header.ts';
import { tell } from '../../ui/lab.ts';
import { restartForNextStudent } from '../../ui/next-student.ts';
import { themeChoice, themes } from '../../ui/shell/choices.ts';
import { scrollToOpenedFold } from '../../ui/shell/fold-scroll.ts';
import { type Language, languageFor, languages, texts } from '../../ui/text/language.ts';
import type { DlqLab, Theme } from '../element/dlq-lab.ts';
import type { CourseNavigation } from './course-navigation.ts';
import { speak } from './language.ts';

/** Renders an overview page. It passes its position to `onStop` whenever it draws; only some views of Learn have one. */
export type RenderContent = (site: SiteContext, onStop: (position: Position | undefined) => void) => void;

export function startNavigation(addresses: Addresses, renderContent?: RenderContent): void {
  const top = document.querySelector<HTMLElement>('.site-header');
  if (!top) return;
  const page = top.dataset['page'] as PageName;
  const mainLab = document.querySelector<DlqLab>('.stop > .picture > dlq-lab');
  const openingLink = location.hash.slice(1);
  // The lesson has one page per language.
  let chosenLanguage = page === 'lesson' ? languageFor([top.lang]) : preferred('lang', languages);
  let theme = preferred('theme', themes) ?? 'auto';
  let course: CourseNavigation | undefined;
  let position: Position | undefined;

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
  const drawHeader = (): void => {
    const site = context(chosenLanguage);
    const switchTo = (other: Language) =>
      html`<button class="language" lang=${other} @click=${() => setLanguage(other)}>${texts[other].language}</button>`;
    const preferences = {
      language: languages.filter((other) => other !== site.language).map(switchTo),
      theme: themeChoice(site.language, theme, setTheme),
    };
    const { title, menu, dock } = stopWindow;
    const isStop = top.classList.toggle('stop-bar', document.querySelector('main.stop, main.ending') !== null);
    const name = isStop && page !== 'lifecycle' && position && (position.stop?.title ?? title);
    speak(site.language, name || undefined);
    const bar = isStop ? stopBar(site, { ...preferences, position, title, menu, dock: dock.dock }) : header(site, preferences);
    render([skipLink(site.language), bar], top);
  };
  const update = (): void => {
    const site = context(chosenLanguage);
    speak(site.language);
    document.documentElement.style.colorScheme = theme === 'auto' ? '' : theme;
    for (const lab of document.querySelectorAll('dlq-lab')) Object.assign(lab, { addresses, theme, lang: chosenLanguage ?? '' });
    position = course?.show(site);
    if (mainLab) stopWindow.setPosition(position);
    drawHeader();
    renderContent?.(site, (shown) => {
      position = shown;
      drawHeader();
    });
  };
  const joinCourse = async (): Promise<void> => {
    const loaded = await import('./course-navigation.ts').catch((error: unknown) => {
      // The lab's own next entry can be several stops away, so the way on is through the map.
      const { language, href } = context(chosenLanguage);
      if (mainLab) mainLab.nextPage = { label: headerTexts[language].sections.learn, href: href('learn'), isOnPath: true };
      throw error;
    });
    course ??= new loaded.CourseNavigation(mainLab, openingLink, update);
    update();
  };

  top.replaceChildren();
  top.translate = false;
  startSheets(top);
  addEventListener('click', scrollToOpenedFold);
  // Back and Forward reach entries from before the language or the theme was changed.
  addEventListener('popstate', () => {
    const { href } = location;
    correctAddress('lang', context(chosenLanguage).language);
    correctAddress('theme', theme);
    // Chromium reports no new fragment where the query has changed too.
    if (location.href !== href) dispatchEvent(new HashChangeEvent('hashchange', { newURL: location.href }));
  });
  stopWindow.onChange = drawHeader;
  stopWindow.start();
  if (mainLab) {
    // The code editor needs the whole width.
    if (page !== 'code') stopWindow.useColumn();
    mainLab.layout = stopWindow;
    mainLab.beforeReady = joinCourse;
    restartForNextStudent();
    stopWindow.onDecided = recordDecision;
    stopWindow.onInput = () => mainLab.noteInput();
  }
  update();
  if (page === 'lesson') void track(joinCourse().catch((error: unknown) => tell.failed(top, error)));
}
