// The lifecycle diagram with every message of the incident on it.
import { html, LitElement, nothing, type PropertyValues, type SVGTemplateResult, svg, type TemplateResult } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import type { Dots, Screen } from '../../../core/types/drill.ts';
import { shapeStyles } from '../../../ui/diagram/styles.ts';
import type { Language } from '../../../ui/text/language.ts';
import { frame } from './frame.ts';
import { type Geometry, narrow, STATES, WIDE_FROM, wide } from './geometry.ts';
import { countOf, type Layout, layOut, MARKER_SCALE, type PlacedDot, pathsOf } from './layout.ts';
import { harmMarker, TYPE_COLOURS } from './marker.ts';
import { hasArrived, positionAt, type Trip, tripsBetween } from './motion.ts';
import { styles } from './styles.ts';
import { type DiagramText, diagramTexts } from './words.en.ts';

/** The paths that `pathsOf` has data for. */
const markerPaths: SVGTemplateResult = svg`<g transform="scale(${1 / MARKER_SCALE})" stroke-width=${MARKER_SCALE}>
  ${TYPE_COLOURS.map((colour) => svg`<path fill=${colour} />`)}
  ${TYPE_COLOURS.map((colour) => svg`<path class="on-hold" fill="none" stroke=${colour} />`)}
  <path class="harmed" fill-rule="evenodd" />
</g>`;

function describe({ counts, undecided, new_failures_per_minute, selection }: Screen, words: DiagramText): string {
  return [
    words.description(STATES.map((name) => `${name.toUpperCase()} ${counts[name]}`).join(', ')),
    words.archived(counts.archived),
    words.newFailures(new_failures_per_minute),
    words.decisions(undecided, selection?.messages ?? 0),
  ].join('. ');
}

/** The legend of the harm marker, which is also its text equivalent. */
function harmLegend(dots: Dots[], words: DiagramText): TemplateResult | undefined {
  const harmed = dots.filter((run) => run.is_harmed);
  if (harmed.length === 0) return undefined;
  const counts = [...new Set(harmed.map((run) => run.place))].map((place) =>
    words.countIn(countOf(harmed.filter((run) => run.place === place)), place === 'archived' ? words.archive : place.toUpperCase()),
  );
  return html`<p class="harm-legend">${harmMarker} ${words.harmed} <b>${counts.join(', ')}</b></p>`;
}

/** Messages move only forward in time, within one run. */
const continues = (before: Screen, after: Screen): boolean =>
  before.drill === after.drill && before.variant === after.variant && before.elapsed <= after.elapsed;

@customElement('dlq-incident-diagram')
export class IncidentDiagramElement extends LitElement {
  static override styles = [shapeStyles, styles];

  @property({ attribute: false }) screen: Screen | undefined;
  @property({ attribute: false }) language: Language = 'en';

  @state() private geometry: Geometry = wide;

  #layout: Layout = { dots: new Map(), selection: '' };
  #drawnLayout: Layout | undefined;
  readonly #trips = new Map<number, Trip>();
  #frameRequest = 0;
  readonly #resizeObserver = new ResizeObserver(([entry]) => {
    // A hidden diagram has no width, and keeps its layout.
    const width = entry?.contentRect.width;
    if (width) this.geometry = width < WIDE_FROM ? narrow : wide;
  });

  override connectedCallback(): void {
    super.connectedCallback();
    this.#resizeObserver.observe(this);
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    this.#resizeObserver.disconnect();
  }

  protected override willUpdate(changed: PropertyValues): void {
    const { screen, geometry } = this;
    if (!screen) return;
    const [before, previous] = [this.#layout, changed.get('screen') as Screen | undefined];
    // Most actions move no message.
    const drawn = changed.has('screen') ? previous?.dots : screen.dots;
    if (!changed.has('geometry') && JSON.stringify(drawn) === JSON.stringify(screen.dots)) return;
    this.#layout = layOut(screen.dots, geometry);
    if (!previous || changed.has('geometry') || !continues(previous, screen) || matchMedia('(prefers-reduced-motion: reduce)').matches) {
      this.#trips.clear();
      return;
    }
    for (const [id, trip] of tripsBetween(before, this.#layout, geometry, performance.now())) this.#trips.set(id, trip);
  }

  protected override render() {
    const { screen, geometry } = this;
    if (!screen) return html`<div class="figure"></div>`;
    const [words, viewBox] = [diagramTexts[this.language], `0 0 ${geometry.size.join(' ')}`];
    return html`<div class="figure" role="img" aria-label=${describe(screen, words)}>
      <svg class="diagram ${geometry.name}" viewBox=${viewBox} aria-hidden="true">
        ${frame(screen, geometry, words)}
        <path class="selection" d=${(!screen.debrief && this.#layout.selection) || nothing} />
        <g class="resting">${markerPaths}</g>
      </svg>
      <svg class="moving" viewBox=${viewBox} aria-hidden="true">${markerPaths}</svg>
    </div>
    ${harmLegend(screen.dots, words)}`;
  }

  protected override updated(): void {
    if (this.#drawnLayout === this.#layout) return;
    this.#drawnLayout = this.#layout;
    cancelAnimationFrame(this.#frameRequest);
    this.#drawResting();
    this.#drawMoving();
  }

  #draw(layer: string, dots: PlacedDot[]): void {
    const paths = this.renderRoot.querySelectorAll(`${layer} path`);
    pathsOf(dots).forEach((data, index) => {
      if (paths[index]?.getAttribute('d') !== data) paths[index]?.setAttribute('d', data);
    });
  }

  #drawResting(): void {
    const resting: PlacedDot[] = [];
    this.#layout.dots.forEach((dot, id) => {
      if (!this.#trips.has(id)) resting.push(dot);
    });
    this.#draw('.resting', resting);
  }

  readonly #drawMoving = (): void => {
    const now = performance.now();
    if (this.#trips.size > 0 && [...this.#trips.values()].every((trip) => hasArrived(trip, now))) {
      this.#trips.clear();
      this.#drawResting();
    }
    const moving = [...this.#trips].flatMap(([id, trip]) => {
      const destination = this.#layout.dots.get(id);
      return destination ? [positionAt(trip, destination, now)] : [];
    });
    this.#draw('.moving', moving);
    if (this.#trips.size > 0) this.#frameRequest = requestAnimationFrame(this.#drawMoving);
  };
}
