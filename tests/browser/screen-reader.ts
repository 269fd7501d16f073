// Records what live regions give a screen reader.

export interface Heard {
  /** What live regions have exposed since the focus last moved, which would have cut it off. */
  said: string[];
  /** The same, since the page opened. */
  ever: string[];
  /** Changes to exposed text, anywhere. */
  changes: number;
}

/** Runs before the page starts. */
export function listen(): void {
  const heard: Heard = { said: [], ever: [], changes: 0 };
  Object.assign(window, { heard });
  const around = (it: Element | undefined): Element[] =>
    it ? [it, ...around(it.assignedSlot ?? it.parentElement ?? (it.getRootNode() as ShadowRoot).host)] : [];
  const observer = new MutationObserver((records) => {
    const regions = new Set<Element>();
    for (const { target } of records) {
      const chain = around(target instanceof Element ? target : (target.parentElement ?? undefined));
      if (!target.isConnected || chain.some((it) => it.ariaHidden === 'true')) continue;
      heard.changes += 1;
      const region = chain.find((it) => it.matches('[aria-live], [role=status]'));
      if (region && region.ariaLive !== 'off' && !region.querySelector('[aria-hidden=true]:not(svg)')) regions.add(region);
    }
    const textOf = (it: Element) => it.querySelector('[data-label]')?.getAttribute('data-label') ?? it.textContent;
    const texts = [...regions].map((it) => textOf(it).replace(/\s+/g, ' ').trim()).filter(Boolean);
    heard.said.push(...texts);
    heard.ever.push(...texts);
  });
  const observe = <Root extends Node>(root: Root): Root => {
    observer.observe(root, { subtree: true, childList: true, characterData: true, attributeFilter: ['aria-hidden'] });
    root.addEventListener('focusin', () => heard.said.splice(0));
    return root;
  };
  const { attachShadow } = Element.prototype;
  Element.prototype.attachShadow = function (options) {
    return observe(attachShadow.call(this, options));
  };
  observe(document);
}
