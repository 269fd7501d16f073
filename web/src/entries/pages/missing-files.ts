// Names the files that the site's host does not have, and offers another attempt if the page's own script or styles did not arrive.
//
// It is a script of its own without imports, because any other can be one of them.
{
  const MAX_LISTED = 5;
  const LANGUAGES = ['th', 'en'];
  const words = document.currentScript?.dataset ?? {};
  const folder = new URL('./', location.href).href;
  const missing = new Set<string>();
  const notice = Object.assign(document.createElement('aside'), { className: 'missing-files' });
  const element = (tag: string, textContent = ''): HTMLElement => Object.assign(document.createElement(tag), { textContent });

  const report = (url: string): void => {
    const path = url.slice(folder.length);
    // Browsers and extensions also request files that the site never had.
    if (!url.startsWith(folder) || !/^(assets|python)\//.test(path) || missing.has(path)) return;
    missing.add(path);
    const { lang } = document.documentElement;
    const message = Object.assign(element('p', words[`${lang}Missing`]), { role: 'alert' });
    message.append(...[...missing].slice(0, MAX_LISTED).map((file) => element('code', file)), missing.size > MAX_LISTED ? '…' : '');
    notice.replaceChildren(message, Object.assign(element('button', words[`${lang}Close`]), { onclick: () => notice.remove() }));
    document.body.prepend(notice);
  };

  /** In both languages, because the page's script chooses one. */
  const offerRetry = (): void => {
    if (missing.size > 0) return;
    const message = Object.assign(element('div'), { role: 'alert' });
    message.append(...LANGUAGES.map((lang) => Object.assign(element('p', words[`${lang}NotDownloaded`]), { lang })));
    const label = LANGUAGES.map((lang) => words[`${lang}TryAgain`]).join(' · ');
    const button = Object.assign(element('button', label), { onclick: () => location.reload() });
    button.dataset['action'] = 'retry-download';
    notice.replaceChildren(message, button);
    document.body.prepend(notice);
  };

  const hasRules = ({ sheet }: HTMLLinkElement): boolean => {
    try {
      return Boolean(sheet?.cssRules.length);
    } catch {
      // Chromium hides the rules of a sheet that did not arrive.
      return false;
    }
  };

  // This script runs after the style sheets have settled, and before the page's module.
  if (![...document.querySelectorAll<HTMLLinkElement>('link[rel=stylesheet]')].every(hasRules)) offerRetry();
  for (const script of document.querySelectorAll('script[type=module]')) script.addEventListener('error', offerRetry);

  new PerformanceObserver((list) => {
    for (const { name, responseStatus } of list.getEntries() as PerformanceResourceTiming[]) if (responseStatus === 404) report(name);
  }).observe({ type: 'resource', buffered: true });

  // The service worker downloads every file, so it also finds those of workers and of other pages.
  new BroadcastChannel('dlq-lab-missing-files').onmessage = ({ data }) => report(String(data));
}
