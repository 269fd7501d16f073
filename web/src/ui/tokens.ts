// The colours, type and measures that every part uses; a page may set its own by the same custom properties.
import { css } from 'lit';

export const tokens = css`
  :host {
    color-scheme: inherit;
    --ink: light-dark(#1b2740, #e8edf6);
    --ink-soft: light-dark(#4a566e, #aeb9cc);
    --page: light-dark(#f3f5f9, #0d1424);
    --card: light-dark(#ffffff, #161f33);
    --line: light-dark(#dfe4ec, #2a364f);
    --line-strong: light-dark(#7b879c, #74829c);
    --strong: light-dark(#1e2a47, #dbe4f5);
    --on-strong: light-dark(#ffffff, #131c30);
    --pass: light-dark(#14734f, #4fc796);
    --pass-soft: light-dark(#e5f5ee, #12372c);
    --held: light-dark(#b93a0b, #ff9166);
    --held-ink: light-dark(#8f2c07, #ffb394);
    --held-soft: light-dark(#fdeee8, #3d1f16);
    --aside: light-dark(#a86a08, #e8b04e);
    --aside-soft: light-dark(#fff6e3, #382a11);
    --idle: light-dark(#cdd3dd, #3a4661);
    --paper: light-dark(#fffdf5, #2c3650);
    --coin: #f0b83c;
    --coin-edge: #8a5a05;
    /* What a hand may press in a picture. */
    --hand: light-dark(#6b3fc0, #b79bff);
    --hand-soft: color-mix(in srgb, var(--hand) 9%, var(--card));
    --sky: light-dark(#dbe8ff, #24406e);
    --focus: light-dark(#1456d1, #8fb8ff);
    --font: system-ui, 'Noto Sans Thai', sans-serif;
    --mono: ui-monospace, monospace, 'Noto Sans Thai';
    --shadow: 0 1px 2px #1b274012, 0 4px 14px #1b27400d;
    --space-1: 0.25rem;
    --space-2: 0.5rem;
    --space-3: 0.75rem;
    --space-4: 1rem;
    --space-6: 1.5rem;
    --radius-small: 6px;
    --radius-control: 10px;
    --radius-card: 14px;
    --text-xs: 0.75rem;
    --text-sm: 0.8125rem;
    --text-md: 0.9375rem;
    --text-lg: 1.1875rem;
    --text-title: 1.5rem;
    --text-figure: 1.75rem;
  }
  :host([theme='light']) {
    color-scheme: light;
  }
  :host([theme='dark']) {
    color-scheme: dark;
  }
  @media print {
    :host {
      color-scheme: light !important;
      print-color-adjust: exact;
      -webkit-print-color-adjust: exact;
      break-inside: avoid;
    }
  }
`;
