// Names the files that the site's host does not have. It is a script of its own without imports, because any other can be one of them.
{
  const MAX_LISTED = 5;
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

  new PerformanceObserver((list) => {
    for (const { name, responseStatus } of list.getEntries() as PerformanceResourceTiming[]) if (responseStatus === 404) report(name);
  }).observe({ type: 'resource', buffered: true });

  // The service worker downloads every file, so it also finds those of workers and of other pages.
  new BroadcastChannel('dlq-lab-missing-files').onmessage = ({ data }) => report(String(data));
}
