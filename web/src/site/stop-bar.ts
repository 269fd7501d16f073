// The bar of a stop: the site's menu, the title that opens the picker, the chapter, Undo, Reset and Share, and the language.
import { html, nothing, type TemplateResult } from 'lit';
import { guard } from 'lit/directives/guard.js';
import { standardButtons } from '../ui/shell/control-bar.ts';
import type { Dock } from '../ui/shell/dock.ts';
import { icon } from '../ui/shell/icon.ts';
import { type Menu, picker } from '../ui/shell/picker.ts';
import { spoken } from '../ui/shell/spoken.ts';
import { texts } from '../ui/text/language.ts';
import type { SiteContext } from './context.ts';
import { brand, type Preferences, sectionLinks } from './header.ts';
import { headerTexts } from './text/header.ts';

/** What the course knows about the page. */
export interface Position {
  /** Undefined off the path. `chapter` counts within the chapter, and links to the map. */
  stop: { title: string; chapter: TemplateResult } | undefined;
  /** At a chapter's first stop: what the chapter is about. */
  intro: string | undefined;
  /** The previous and the next stop, or the way back to the path. */
  links: TemplateResult;
}

interface BarView extends Preferences {
  /** Undefined until the course has loaded. */
  position: Position | undefined;
  title: string;
  menu: Menu | undefined;
  dock: Dock | undefined;
}

const ICONS = { menu: 'M4 6h16M4 12h16M4 18h16', more: 'M4 12h1M11.5 12h1M19 12h1', open: 'm7 10 5 5 5-5' };

/** Opens the sheet that follows it. */
const toggle = (name: 'menu' | 'more', label: string): TemplateResult =>
  html`<button class="toggle" data-action=${name} aria-label=${label} aria-expanded="false">${icon(ICONS[name])}</button>`;

/** Next can open another stop in the same page, so a new title is spoken. The main lab's cases say their own. */
const heading = (name: string | TemplateResult[]): TemplateResult =>
  typeof name === 'string'
    ? html`<h1 tabindex="-1" aria-live="polite" aria-label=${name}><span ${spoken(name)}>${name}</span></h1>`
    : html`<h1 tabindex="-1">${name}</h1>`;

/** A sheet closes on Escape, on any other press, and when the focus leaves it. */
export function startSheets(bar: HTMLElement): void {
  const open = () => bar.querySelector<HTMLElement>('.toggle[aria-expanded=true]');
  const close = (): void => {
    const button = open();
    if (button?.nextElementSibling?.matches(':focus-within')) button.focus();
    button?.setAttribute('aria-expanded', 'false');
  };
  addEventListener('click', ({ target }) => {
    if (!(target instanceof Element) || target.matches('.sheet select')) return;
    const pressed = target.closest('.stop-bar .toggle[aria-expanded=false]');
    close();
    pressed?.setAttribute('aria-expanded', 'true');
  });
  addEventListener('focusin', ({ target }) => open()?.parentElement?.contains(target as Node) || close());
  bar.addEventListener('keydown', ({ key }) => key === 'Escape' && close());
}

export function stopBar(site: SiteContext, { position, title, menu, dock, language, theme }: BarView): TemplateResult {
  const [words, text] = [headerTexts[site.language], texts[site.language]];
  const stop = position?.stop;
  const isHome = site.current === 'lifecycle';
  // The bar is drawn after every press, which seldom changes its links.
  const sections = guard([site.current, site.language, site.href('lifecycle'), stop], () =>
    sectionLinks(site, stop && !isHome ? 'learn' : undefined),
  );
  const entry = isHome && menu ? (menu.entries.find(({ id }) => id === menu.current)?.title ?? text.picker.custom) : undefined;
  // The main lab's bar shows only a case's number.
  const name = entry?.split(/(?=: )/).map((part) => html`<span>${part}</span>`) ?? stop?.title ?? (position && title ? title : 'DLQ Lab');
  const { undo, reset, share, extra } = dock?.controls ?? {};
  const standard = html`${toggle('more', words.more)}
    <div class="sheet standard" role="group" aria-label=${words.more} @keydown=${dock?.onKey}>${standardButtons({ undo, reset, share, extra }, text)}</div>`;
  return html`<div class="site-menu">${toggle('menu', words.menu)}<div class="sheet">${sections}${isHome ? stop?.chapter : nothing}${position?.links}${theme}</div></div>
    <a class="brand" href=${site.href('lifecycle')}>${brand}</a>
    ${isHome ? sections : nothing}
    <div class="title">
      ${site.current === 'lesson' ? html`<p>${name}</p>` : heading(name)}
      ${menu && menu.entries.length > 1 ? [icon(ICONS.open), picker(menu, text)] : nothing}
    </div>
    ${isHome ? nothing : stop?.chapter}
    <div class="run-menu">${undo || reset || share || extra ? standard : nothing}</div>
    ${language}`;
}
