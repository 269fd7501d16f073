// The picture of the walls on its canvas: it takes what the core says, flies the letter, turns by hand, and places the words.
import { type Stage, stageOn } from './stage-client.ts';
import type { CrossingView } from '../../core/types/flow.ts';
import type { HoldReason } from '../../core/types/lifecycle.ts';
import { type Lane, lanes, type LivesView, type SpotView, type WallsScreen } from '../../core/types/walls.ts';
import { colourNames } from './colours.ts';
import { overviewFraming } from './framing.ts';
import { placeLabels } from './labels.ts';
import { cellNumbers, oldRow, wayNumbers } from './numbers.ts';

export const views = ['way', 'behind', 'wall', 'above'] as const;

export type View = (typeof views)[number];

/** A cell of a wall: wall, row, lane. */
export type Cell = readonly [wall: number, row: number, lane: number];

/** All that is drawn. */
export interface Shown {
  screen: WallsScreen;
  lives: LivesView | null | undefined;
  /** Many letters in place of the one. */
  many: CrossingView | null | undefined;
  /** The place that was said before, and the one that is looked at. */
  guess: Cell | undefined;
  point: Cell | undefined;
  /** The cells of the last wall that are marked. */
  painted: boolean[];
  view: View;
}

/** How far a hand can turn the picture, in degrees: around and up. */
const most = [40, 25] as const;

/** Pixels kept free for the axes: top, right, bottom, left. */
const MARGINS: Record<Exclude<View, 'way'>, Record<'narrow' | 'wide', number[]>> = {
  behind: { narrow: [52, 8, 30, 56], wide: [32, 20, 50, 70] },
  wall: { narrow: [30, 4, 30, 52], wide: [20, 70, 24, 70] },
  above: { narrow: [8, 18, 30, 56], wide: [20, 20, 34, 30] },
};

/** A machine that needs longer for a picture sees the stops of a flight, and not the flight. */
const SLOW = 150;

const isStill = (): boolean => matchMedia('(prefers-reduced-motion: reduce)').matches;

const frame = () => new Promise<number>((done) => requestAnimationFrame(done));

const bounded = (value: number, most: number): number => Math.max(-most, Math.min(most, value));

/** The lane of a letter that is held for a reason; what is no fact of the world is none of its lanes. */
const laneFor: Partial<Record<HoldReason, Lane>> = {
  body_changed: 'body_changed',
  operation_id_changed: 'id_changed',
  unfixed: 'wrong_schema',
  unknown_effect: 'effect_unknown',
};

const heldIn = ({ held }: CrossingView, lane: Lane): number =>
  held.reduce((sum, { reason, count }) => sum + ((laneFor[reason] ?? 'several') === lane ? count : 0), 0);

const isSame = (one: SpotView | undefined, other: SpotView | undefined): boolean => JSON.stringify(one) === JSON.stringify(other);

export class Scene {
  /** None before it was loaded, and where there is no WebGL2. */
  #stage: Stage | undefined;
  #shown: Shown | undefined;
  #way: SpotView[] = [];
  #turn: [number, number] = [0, 0];
  #slow = 0;
  #flight = 0;
  /** Ends the present flight where it leads. */
  #hurry: () => void = () => undefined;
  readonly #root: () => ParentNode;
  readonly #picked: (cell: Cell) => void;
  readonly #sized = new ResizeObserver(() => this.draw());

  constructor(root: () => ParentNode, picked: (cell: Cell) => void) {
    this.#root = root;
    this.#picked = picked;
  }

  /** Loads the picture; false where there is none. */
  async load(): Promise<boolean> {
    const canvas = this.#canvas;
    this.#stage = canvas ? await stageOn(canvas) : undefined;
    if (!canvas || !this.#stage) return false;
    this.#sized.observe(canvas);
    // What is lost with a context is made anew from what is shown.
    canvas.addEventListener('webglcontextlost', (event) => event.preventDefault());
    canvas.addEventListener('webglcontextrestored', () => {
      this.#stage?.restore();
      this.draw();
    });
    // The colour of the canvas is that of the theme: its change is the theme's.
    canvas.addEventListener('transitionend', () => {
      this.#tell();
      this.draw();
    });
    canvas.addEventListener('pointerdown', (event) => this.#hold(canvas, event));
    return true;
  }

  close(): void {
    this.#sized.disconnect();
    this.#flight += 1;
  }

  get #canvas(): HTMLCanvasElement | null {
    return this.#root().querySelector('canvas');
  }

  /** Shows what the core says. The letter flies the part of its way that is new; true when it has arrived. */
  async show(shown: Shown): Promise<boolean> {
    const { way } = shown.screen;
    const flight = (this.#flight += 1);
    if (this.#shown?.view !== shown.view) this.#turn = [0, 0];
    this.#shown = shown;
    this.#tell();
    const known = way.findIndex((spot, at) => !isSame(spot, this.#way[at]));
    const isOnward = known === this.#way.length && known > 0;
    const hurried = new Promise<number>((done) => (this.#hurry = () => done(Infinity)));
    for (let end = isOnward ? known + 1 : way.length; end <= way.length; end += 1) {
      this.#way = way.slice(0, end);
      if (isOnward && !(await this.#fly(flight, hurried))) return false;
    }
    this.draw();
    return true;
  }

  /** The letter is at once where it flies to. */
  arrive(): void {
    this.#hurry();
  }

  /** Flies the last leg, unless it is hurried; false when something newer is shown. */
  async #fly(flight: number, hurried: Promise<number>): Promise<boolean> {
    const time = this.#stage?.setWay(wayNumbers(this.#way)) ?? 0;
    if (!this.#stage || time === 0) return true;
    if (isStill() || this.#slow >= 3) {
      this.draw();
      await Promise.race([new Promise((done) => setTimeout(done, 500)), hurried]);
      return flight === this.#flight;
    }
    const from = await frame();
    for (let now = from, last = from; now < from + time; last = now) {
      this.draw((now - from) / time);
      now = await Promise.race([frame(), hurried]);
      if (flight !== this.#flight) return false;
      this.#slow = now - last > SLOW ? this.#slow + 1 : 0;
      if (this.#slow >= 3) return true;
    }
    return true;
  }

  /** Tells the picture what stays the same from frame to frame. */
  #tell(): void {
    const stage = this.#stage;
    const canvas = this.#canvas;
    if (!stage || !canvas || !this.#shown) return;
    const { screen, lives, many, guess, point, painted } = this.#shown;
    stage.dress(this.#colours(canvas));
    stage.setWalls(cellNumbers(screen), oldRow(screen));
    stage.setLives(Uint8Array.from(lives?.walls.flat().map(Number) ?? []));
    const marked = painted.flatMap((is, cell) => (is ? [screen.walls.length - 1, Math.floor(cell / lanes.length), cell % lanes.length, 1] : []));
    const marks = [marked, guess ? [...guess, 1] : [], point ? [...point, 0] : []];
    stage.setMarks(Uint8Array.from(marks.flat()));
    stage.setBand(Float32Array.from(many ? [many.letters, many.failed, ...lanes.map((lane) => heldIn(many, lane))] : []));
  }

  /** Draws what is shown, with a part of the last leg flown. */
  draw(flown = 1): void {
    const stage = this.#stage;
    const canvas = this.#canvas;
    if (!stage || !canvas || !this.#shown || canvas.clientWidth === 0) return;
    const { clientWidth: width, clientHeight: height } = canvas;
    const { view, screen } = this.#shown;
    const { turn, margins } = view === 'way' ? overviewFraming(width, height) : { turn: [], margins: MARGINS[view][width < 600 ? 'narrow' : 'wide'] };
    const [around = 0, up = 0] = turn;
    stage.resize(width, height, Math.min(2, devicePixelRatio || 1), Float32Array.from(margins));
    stage.look(views.indexOf(view), around + this.#turn[0], up + this.#turn[1]);
    stage.setWay(wayNumbers(this.#way));
    placeLabels(canvas.parentElement as HTMLElement, stage.draw(flown), screen, view);
  }

  /** Three numbers from 0 to 1 for each colour of the theme. */
  #colours(canvas: HTMLCanvasElement): Float32Array {
    const probe = canvas.nextElementSibling as HTMLElement | null;
    if (!probe) return new Float32Array();
    return Float32Array.from(
      colourNames.flatMap((name) => {
        probe.style.color = `var(${name})`;
        return (getComputedStyle(probe).color.match(/[\d.]+/g) ?? []).slice(0, 3).map((part) => Number(part) / 255);
      }),
    );
  }

  /** A press picks a cell; a drag turns the picture. */
  #hold(canvas: HTMLCanvasElement, down: PointerEvent): void {
    const [around, up] = this.#turn;
    let isTurned = false;
    const letGo = new AbortController();
    canvas.setPointerCapture(down.pointerId);
    const listen = (name: 'pointermove' | 'pointerup' | 'pointercancel', hear: (event: PointerEvent) => void) =>
      canvas.addEventListener(name, hear, { signal: letGo.signal });
    listen('pointermove', ({ clientX, clientY }) => {
      const [across, along] = [clientX - down.clientX, clientY - down.clientY];
      isTurned ||= Math.hypot(across, along) > 6;
      if (!isTurned) return;
      this.#turn = [bounded(around + across * 0.25, most[0]), bounded(up + along * 0.2, most[1])];
      this.draw();
    });
    listen('pointercancel', () => letGo.abort());
    listen('pointerup', ({ offsetX, offsetY }) => {
      letGo.abort();
      const [wall, row, lane] = isTurned ? [] : (this.#stage?.pick(offsetX, offsetY) ?? []);
      if (wall !== undefined && row !== undefined && lane !== undefined) this.#picked([wall, row, lane]);
    });
  }
}

/** The name of a cell's lane. */
export const laneOf = ([, , lane]: Cell): Lane => lanes[lane] ?? 'well';
