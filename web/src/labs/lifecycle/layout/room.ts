// Measures the lab, and keeps its placement and sizes current.
import type { ReactiveController } from 'lit';
import { wide } from '../../../ui/diagram/geometry.ts';
import type { LabShell } from '../../../ui/shell/lab-shell.ts';
import { type Host, placementOf } from '../../../ui/shell/placement.ts';
import { layoutOf } from '../../../ui/shell/stop-layout.ts';
import type { Room, Sizes, Space } from './sizes.ts';

type Lab = LabShell & { hasPinnedDock: boolean };

function hostOf(lab: Lab): Host {
  const site = layoutOf(lab);
  if (site) return site.hasColumn ? 'site-with-column' : 'site';
  return lab.hasPinnedDock ? 'package' : 'page';
}

export class RoomMeter implements ReactiveController {
  room: Room = { placement: 'site-column', isCompact: false, geometry: wide, gates: 'in-picture' };
  #width = 0;
  readonly #lab: Lab;
  readonly #sizesOf: (space: Space) => Sizes;
  readonly #onNewGeometry: () => void;
  readonly #observer = new ResizeObserver(([entry]) => {
    const width = entry?.contentRect.width;
    // A new layout changes the height, which must not happen while sizes are being reported.
    // A hidden lab keeps its layout, so that a slide that shows it again measures the right height.
    if (width) requestAnimationFrame(() => this.#resize(width));
  });

  constructor(lab: Lab, sizesOf: (space: Space) => Sizes, onNewGeometry: () => void) {
    this.#lab = lab;
    this.#sizesOf = sizesOf;
    this.#onNewGeometry = onNewGeometry;
    lab.addController(this);
  }

  hostConnected(): void {
    this.#resize(this.#lab.offsetWidth);
    this.#observer.observe(this.#lab);
  }

  hostDisconnected(): void {
    this.#observer.disconnect();
  }

  #resize(width: number): void {
    this.#width = width;
    if (this.update()) this.#lab.requestUpdate();
  }

  /** Returns whether anything has changed. */
  update(): boolean {
    const [lab, width, before] = [this.#lab, this.#width, this.room];
    const placement = placementOf(hostOf(lab), width, matchMedia('(pointer: coarse)').matches ? 'finger' : 'mouse');
    const { geometry, gates } = this.#sizesOf({ placement, width, isCompact: lab.compact });
    // The diagram is drawn again only for another object.
    const isSame = geometry.size.join() === before.geometry.size.join();
    this.room = { placement, isCompact: lab.compact, geometry: isSame ? before.geometry : geometry, gates };
    if (!isSame) this.#onNewGeometry();
    return !isSame || placement !== before.placement || gates !== before.gates;
  }
}
