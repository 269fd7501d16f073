// Pins a teaching lab's dock to the window, in the browsers that can.

/** In older browsers a size container, which every lab is, also contains its fixed descendants. Their dock stays sticky. */
export function pinDock(): void {
  const container = document.body.appendChild(document.createElement('div'));
  const fixed = container.appendChild(document.createElement('div'));
  Object.assign(container.style, { containerType: 'inline-size', marginLeft: '1px' });
  Object.assign(fixed.style, { position: 'fixed', left: '0' });
  document.documentElement.classList.toggle('pinned', fixed.getBoundingClientRect().left === 0);
  container.remove();
}
