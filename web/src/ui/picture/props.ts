// Objects in the cast's style. Only some pictures have them, so they are not in the cast that every page loads.
import { svg } from 'lit';

export const PROPS = {
  parcel: svg`<path class="cast-cardboard" d="m24 5 18 9v20l-18 9-18-9V14z" /><path d="m6 14 18 9 18-9M24 23v20M15 9.5l18 9v7" />`,
  clock: svg`<circle class="cast-paper" cx="24" cy="24" r="18" /><path d="M24 13v11l8 5" />`,
  lock: svg`<path d="M15 21v-6c0-12 18-12 18 0v6" /><rect class="cast-body" x="9" y="21" width="30" height="21" rx="5" /><path d="M24 29v5" />`,
};
