// `dlq-lab-loader.js`: loads `dlq-lab.js` from beside itself when the page's first <dlq-lab> appears, and stands in for it until then.
//
// It has no imports and no `import.meta`, so that a site can add it as a classic script or as a module.

/** By language. The build supplies them from `site.LANGUAGE.json`. */
declare const FAILURE_TEXTS: Record<string, { failed: string; onDisk: string }>;

{
  const TAG = 'dlq-lab';
  /** A snippet's empty `svg` reserves the lab's height. */
  const PRINT_STYLES = `@media print { ${TAG}:not(:defined) > svg:empty { display: none !important } }`;
  const NOTICE_STYLES = `::slotted(svg:empty) { display: none !important }
    p { padding: 0.5em 1em; border-inline-start: 4px solid; overflow-wrap: anywhere }`;

  const { currentScript } = document;
  // A module has no `currentScript`, but its `import()` resolves a relative address against the module's own.
  const address = currentScript instanceof HTMLScriptElement ? new URL('dlq-lab.js', currentScript.src).href : './dlq-lab.js';
  const labs = document.getElementsByTagName(TAG);
  let isLoading = false;
  let failures = 0;
  /** After a failed download, the next attempt waits for another page's lab. */
  let failedLab: Element | undefined;

  /** A Content Security Policy allows such a sheet where it blocks `<style>`. */
  const adoptStyles = (root: Document | ShadowRoot, styles: string): void => {
    const sheet = new CSSStyleSheet();
    sheet.replaceSync(styles);
    root.adoptedStyleSheets.push(sheet);
  };

  /** The same choice as the element's: its own language, else the page's, else the browser's, else Thai. */
  const languageOf = (lab: Element): string => {
    const around = lab.parentElement?.closest('[lang]');
    const wishes = [lab.getAttribute('lang'), around?.getAttribute('lang'), ...navigator.languages];
    const bases = wishes.map((wish) => wish?.toLowerCase().split('-')[0]);
    return bases.find((base) => base && Object.hasOwn(FAILURE_TEXTS, base)) ?? 'th';
  };

  const absoluteAddress = (): string => {
    const script = currentScript ?? document.querySelector('script[src*="dlq-lab-loader"]');
    return script instanceof HTMLScriptElement ? new URL(address, script.src).href : address;
  };

  /** A snippet's link has the site's base path from when it was copied. The frame's page is beside the loader, wherever the site is now. */
  const updateLinks = (): void => {
    for (const lab of labs) {
      const link = lab.previousElementSibling?.querySelector<HTMLAnchorElement>('a[href^="/"][href*="/embed.html?"]');
      if (!link) continue;
      const page = new URL(`embed.html${link.search}${link.hash}`, new URL(absoluteAddress(), location.href));
      if (page.origin === link.origin && page.href !== link.href) link.href = page.href;
    }
  };

  /** The notice is in a shadow tree, so a framework that hydrates or renders the element finds only its own children. */
  const addNotice = (lab: Element): HTMLElement => {
    const root = lab.attachShadow({ mode: 'open' });
    const notice = document.createElement('p');
    const ownContent = document.createElement('slot');
    // The element takes over this tree and renders before its first node, so that node must stay.
    root.append(document.createComment(''), notice, ownContent);
    adoptStyles(root, NOTICE_STYLES);
    void customElements.whenDefined(TAG).then(() => {
      notice.remove();
      ownContent.remove();
    });
    return notice;
  };

  const linkedHeadingInWindow = (): Element | undefined => {
    const isLinked = ({ id }: Element): boolean => [`#${id}`, `#${encodeURI(id)}`].includes(location.hash);
    const heading = [...document.querySelectorAll('[id]')].find(isLinked);
    const { top, bottom } = heading?.getBoundingClientRect() ?? new DOMRect();
    return bottom > 0 && top < innerHeight ? heading : undefined;
  };

  /** The notices take the place of the reserved heights, which must not move a heading that a link has brought into view. */
  const showFailure = (): void => {
    const hasNewLab = [...labs].some((lab) => !lab.shadowRoot);
    const heading = hasNewLab ? linkedHeadingInWindow() : undefined;
    const topBefore = heading?.getBoundingClientRect().top ?? 0;
    for (const lab of labs) {
      const notice = lab.shadowRoot?.querySelector('p') ?? addNotice(lab);
      const language = languageOf(lab);
      if (notice.lang === language) continue;
      notice.lang = language;
      const { failed, onDisk } = FAILURE_TEXTS[language] ?? {};
      const file = absoluteAddress();
      notice.textContent = file.startsWith('file:') ? `${onDisk}` : `${failed} ${file}`;
    }
    if (heading) scrollBy({ top: heading.getBoundingClientRect().top - topBefore, behavior: 'instant' });
  };

  const loadIfNeeded = async (): Promise<void> => {
    const lab = labs[0];
    if (!lab || isLoading || customElements.get(TAG)) return;
    if (lab === failedLab) {
      // The page may have added a lab, or changed its language.
      showFailure();
      return;
    }
    isLoading = true;
    // A browser remembers that an address failed, and a fragment makes it another one.
    await import(failures === 0 ? address : `${address}#${failures}`).catch(reportError);
    isLoading = false;
    // A host can also answer with an empty file, which loads and defines nothing.
    if (customElements.get(TAG)) return;
    failures += 1;
    failedLab = labs[0];
    showFailure();
  };

  const update = (): void => {
    updateLinks();
    void loadIfNeeded();
  };

  const start = (): void => {
    // Some routers replace the whole body.
    new MutationObserver(update).observe(document, { childList: true, subtree: true, attributeFilter: ['lang'] });
    update();
  };

  adoptStyles(document, PRINT_STYLES);
  // The page's own module scripts run first, because one of them may define the element.
  const [navigation] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[];
  const havePageScriptsRun = document.readyState === 'complete' || Boolean(navigation?.domContentLoadedEventStart);
  if (havePageScriptsRun) start();
  else addEventListener('DOMContentLoaded', start, { once: true });
}
