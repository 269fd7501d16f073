// The card with a decision's headline and picture. It is an element so that only the course loads its styles.
import { LitElement } from 'lit';
import { customElement, property } from 'lit/decorators.js';
import { headlineStyles } from '../../../ui/decision/headline.ts';
import { styles } from './styles.ts';

@customElement('dlq-lab-flow-outcome')
export class FlowOutcomeElement extends LitElement {
  static override styles = [headlineStyles, styles];

  @property({ attribute: false }) content: unknown;

  protected override render(): unknown {
    return this.content;
  }
}
