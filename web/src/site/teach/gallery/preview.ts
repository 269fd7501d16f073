// The gallery's preview: this site's own frame, as wide as a text column and scaled to fit.
import { html, LitElement, type TemplateResult } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import { keyed } from 'lit/directives/keyed.js';

/** In pixels. Most labs fit this height, and a scale that followed each lab's own would change with every press. */
const COLUMN = { width: 700, height: 650 };

/** A lower window scrolls instead. */
const MIN_SCALE = 0.75;

@customElement('dlq-embed-preview')
export class PreviewElement extends LitElement {
  @property({ attribute: false }) address = '';
  @property({ attribute: false }) label = '';

  @state() private scale = 1;
  @state() private height = COLUMN.height;

  readonly #observer = new ResizeObserver(() => {
    // Where the page scrolls as a whole, this element has the height of its content.
    const hasOwnHeight = getComputedStyle(this).overflowY === 'auto';
    const byHeight = hasOwnHeight ? Math.max(MIN_SCALE, this.clientHeight / COLUMN.height) : 1;
    requestAnimationFrame(() => (this.scale = Math.min(1, byHeight, this.clientWidth / COLUMN.width)));
  });

  readonly #onMessage = ({ source, data }: MessageEvent): void => {
    if (source === this.querySelector('iframe')?.contentWindow && data?.type === 'height') this.height = Number(data.height);
  };

  /** The page's styles apply. */
  protected override createRenderRoot(): HTMLElement {
    return this;
  }

  override connectedCallback(): void {
    super.connectedCallback();
    this.#observer.observe(this);
    addEventListener('message', this.#onMessage);
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    this.#observer.disconnect();
    removeEventListener('message', this.#onMessage);
  }

  protected override render(): TemplateResult {
    const { address, label, scale, height } = this;
    // Without allow-same-origin it cannot reach the site's storage. A new frame, unlike a new address, adds nothing to the history.
    const frame = html`<iframe sandbox="allow-scripts allow-downloads" allow="clipboard-write" title=${label} src=${address}
      width=${COLUMN.width} height=${height} .style=${`scale: ${scale}`}></iframe>`;
    return html`<div .style=${`width: ${COLUMN.width * scale}px; height: ${height * scale}px`}>${keyed(address, frame)}</div>`;
  }
}
