// The incident's evidence, one tab per source. The first click on a tab obtains its source.
import { html, LitElement, nothing, type TemplateResult } from 'lit';
import { customElement, property } from 'lit/decorators.js';
import type { Screen } from '../../../core/types/incident.ts';
import { base } from '../../../ui/base.ts';
import { controlStyles } from '../../../ui/controls.ts';
import { FocusReturn } from '../../../ui/focus-return.ts';
import type { Language } from '../../../ui/text/language.ts';
import { timeBarStyles } from '../time-bar.ts';
import { databasePanel } from './database-panel.ts';
import { deploysPanel } from './deploys-panel.ts';
import { logsPanel } from './logs-panel.ts';
import { messagePanel } from './message-panel.ts';
import { logWords, type PanelContext } from './parts.ts';
import { providerPanel } from './provider-panel.ts';
import { sources } from './sources.ts';
import { styles } from './styles.ts';
import { evidenceTexts } from './words.en.ts';

const PANELS = { message: messagePanel, logs: logsPanel, deploys: deploysPanel, database: databasePanel, provider: providerPanel };

export type EvidenceTab = keyof typeof PANELS;

const TABS = Object.keys(PANELS) as EvidenceTab[];

@customElement('dlq-incident-evidence')
export class IncidentEvidenceElement extends LitElement {
  static override styles = [base, controlStyles, timeBarStyles, styles];

  @property({ attribute: false }) screen: Screen | undefined;
  @property({ attribute: false }) language: Language = 'en';
  /** The host owns it, and sets it after `incident-tab`. */
  @property({ attribute: false }) tab: EvidenceTab = 'message';

  constructor() {
    super();
    // When a button is replaced by the evidence that it obtained, the focus moves to that evidence.
    new FocusReturn(this, '[role=tabpanel]');
  }

  override focus(): void {
    void this.updateComplete.then(() => this.renderRoot.querySelector<HTMLElement>('[role=tabpanel]')?.focus({ preventScroll: true }));
  }

  #emit(type: string, detail: unknown): void {
    this.dispatchEvent(new CustomEvent(type, { detail, bubbles: true, composed: true }));
  }

  #onTabKey(event: KeyboardEvent): void {
    const index = TABS.indexOf(this.tab);
    const target = { ArrowLeft: index - 1, ArrowRight: (index + 1) % TABS.length, Home: 0, End: -1 }[event.key];
    if (target === undefined || event.altKey || event.ctrlKey || event.metaKey) return;
    event.preventDefault();
    const tab = TABS.at(target);
    this.#emit('incident-tab', tab);
    this.renderRoot.querySelector<HTMLElement>(`#tab-${tab}`)?.focus();
  }

  #tabButton(tab: EvidenceTab, context: PanelContext): TemplateResult {
    const { screen, words } = context;
    const name = tab === 'logs' ? logWords(context).name : words.tabs[tab];
    const source = tab === 'message' ? undefined : sources(screen)[tab];
    const isUnread = source && !source.isObtained;
    const open = () => {
      this.#emit('incident-tab', tab);
      if (isUnread) context.act(source.action);
    };
    return html`<button
      role="tab"
      id="tab-${tab}"
      aria-controls="panel"
      aria-selected=${tab === this.tab}
      tabindex=${tab === this.tab ? 0 : -1}
      title=${isUnread ? words.unread : nothing}
      @click=${open}
    >${name}${isUnread ? html` <span class="unread">+${words.duration(source.minutes)}</span>` : nothing}</button>`;
  }

  protected override render() {
    if (!this.screen) return nothing;
    const context: PanelContext = {
      screen: this.screen,
      language: this.language,
      words: evidenceTexts[this.language],
      act: (action) => this.#emit('incident-action', action),
      open: (position) => this.#emit('incident-position', position),
    };
    return html`<div role="tablist" lang=${this.language} aria-label=${context.words.title} @keydown=${this.#onTabKey}>
        ${TABS.map((tab) => this.#tabButton(tab, context))}
      </div>
      <div role="tabpanel" id="panel" lang=${this.language} tabindex="0" aria-labelledby="tab-${this.tab}">${PANELS[this.tab](context)}</div>`;
  }
}
