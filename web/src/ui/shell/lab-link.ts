// A link to another lab's page, drawn as a button.
import { css, html, nothing, type TemplateResult } from 'lit';
import { hasLab, type LabId } from '../../core/manifest.ts';

export const labLinkStyles = css`
  .link-button {
    display: inline-flex;
    gap: 0.35rem;
    align-items: center;
    box-sizing: border-box;
    min-height: 44px;
    padding-inline: 0.75rem;
    font-size: 0.9rem;
    font-weight: 600;
    color: inherit;
    text-decoration: none;
    background: var(--card);
    border: 1px solid var(--line-strong);
    border-radius: 10px;
  }
  .link-button:hover {
    border-color: var(--ink);
  }
  .link-button:focus-visible {
    outline: 3px solid var(--focus);
    outline-offset: 2px;
  }
`;

/** Gives a lab's address. An embedded lab has none. */
export type AddressOf = ((lab: LabId) => string) | undefined;

/** Opens a lab at the state `link`. Renders nothing where that lab has no page. */
export const labLink = (lab: LabId, label: string, link: string, addressOf: AddressOf): TemplateResult | typeof nothing =>
  addressOf && hasLab(lab) ? html`<a class="link-button" href="${addressOf(lab)}#${link}">${label}</a>` : nothing;
