// The parents and styles that a host page can give the element, and a check of them that runs under every browser's driver.

/** A host page with a column. Its script is `dlq-lab.js`. */
export const columnPage = (content: string): string =>
  `<meta charset="utf-8"><script type="module" src="dlq-lab.js"></script><main id="column"><div id="parent">${content}</div></main>`;

/** Runs in the page, once its lab has loaded: lists each layout in which the lab has the wrong width, or overflows its column. */
export async function layoutFaults(): Promise<string[]> {
  const parents = [
    'display: block',
    'display: flex',
    'display: flex; justify-content: center',
    'display: flex; flex-direction: column',
    'display: flex; flex-direction: column; align-items: center',
    'display: grid; place-items: center',
    'display: grid; justify-content: center',
    'display: table-cell',
    'display: inline-block',
    'float: left',
    'width: fit-content',
  ];
  const [column, parent, lab] = ['#column', '#parent', 'dlq-lab'].map((it) => document.querySelector(it) as HTMLElement);
  if (!column || !parent || !lab) return ['the page has no lab in a column'];
  const faults: string[] = [];
  for (const width of [390, 700]) {
    const expectedWidths = {
      '': width,
      'margin: 0 20px; padding: 10px': width - 40,
      'width: 360px; padding: 10px': 360,
      'width: 100%; padding: 10px': width,
    };
    column.style.cssText = `width: ${width}px; display: flow-root`;
    for (const [own, expected] of Object.entries(expectedWidths)) {
      lab.style.cssText = own;
      for (const layout of parents) {
        parent.style.cssText = layout;
        const box = lab.getBoundingClientRect();
        const isOutside = box.right > column.getBoundingClientRect().right + 1;
        if (Math.abs(box.width - expected) > 1 || isOutside) faults.push(`${box.width} of ${width} px, in "${layout}", with "${own}"`);
      }
      // A picture follows its width in the next frame.
      for (let frame = 0; frame < 3; frame++) await new Promise(requestAnimationFrame);
      if (column.scrollWidth > width) faults.push(`overflows ${width} px to ${column.scrollWidth}, with "${own}"`);
    }
    parent.style.cssText = '';
    for (const own of ['width: 900px', 'width: 100%; margin: 0 20px']) {
      lab.style.cssText = own;
      if (lab.getBoundingClientRect().right > column.getBoundingClientRect().right + 1) faults.push(`leaves ${width} px, with "${own}"`);
    }
  }
  return faults;
}
