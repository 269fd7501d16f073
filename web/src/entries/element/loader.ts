// `dlq-lab-loader.js`: loads `dlq-lab.js` from beside itself when the page's first <dlq-lab> appears.
//
// It has no imports and no `import.meta`, so that a site can add it as a classic script or as a module.
{
  const TAG = 'dlq-lab';
  const { currentScript } = document;
  // A module has no `currentScript`, but its `import()` resolves a relative address against the module's own.
  const address = currentScript instanceof HTMLScriptElement ? new URL('dlq-lab.js', currentScript.src).href : './dlq-lab.js';
  const labs = document.getElementsByTagName(TAG);
  const observer = new MutationObserver(() => void loadIfNeeded());
  let isLoading = false;
  let failures = 0;
  /** After a failed download, the next attempt waits for another page's lab. */
  let failedLab: Element | undefined;

  const loadIfNeeded = async (): Promise<void> => {
    if (customElements.get(TAG)) {
      observer.disconnect();
      return;
    }
    const lab = labs[0];
    if (!lab || lab === failedLab || isLoading) return;
    isLoading = true;
    try {
      // A browser remembers that an address failed, and a fragment makes it another one.
      await import(failures === 0 ? address : `${address}#${failures}`);
      observer.disconnect();
    } catch (error) {
      failures += 1;
      failedLab = lab;
      isLoading = false;
      reportError(error);
    }
  };

  const start = (): void => {
    // Some routers replace the whole body.
    observer.observe(document, { childList: true, subtree: true });
    void loadIfNeeded();
  };

  // The page's own module scripts run first, because one of them may define the element.
  const [navigation] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[];
  const havePageScriptsRun = document.readyState === 'complete' || Boolean(navigation?.domContentLoadedEventStart);
  if (havePageScriptsRun) start();
  else addEventListener('DOMContentLoaded', start, { once: true });
}
