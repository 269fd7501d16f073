// The optional suffix of a link, `/v1~NAME~NAME123`: what the page shows of the run that the core's part of the link names.
//
// A field is a lowercase name, with up to nine digits if it is a number; each lab lists its own in `viewFields`. The suffix
// is written only where the link alone would show something else. An unknown or repeated field is refused as `link_broken`,
// and a later version as `link_newer`. Version 2 is written only with a field that version 1 lacks: the flow lab's `dialed`.
// Only the lab that wrote a suffix reads it; the library and the CLI ignore it.
import type { ReactiveController } from 'lit';
import type { Refused } from '../../core/refused.ts';
import { brokenLink, type LabShell } from './lab-shell.ts';

const LATEST_VERSION = 2;

/** The names that a lab's suffix may have. */
export type ViewFields = Readonly<Record<string, 'flag' | 'number'>>;

/** An absent value and a false flag are not written. */
export type View<Fields extends ViewFields = ViewFields> = {
  -readonly [Name in keyof Fields]?: { flag: boolean; number: number }[Fields[Name]] | undefined;
};

export function withView(link: string, view: View): string {
  const version = view['dialed'] ? 2 : 1;
  const parts = Object.entries(view)
    .filter(([, value]) => value !== undefined && value !== false)
    .map(([name, value]) => (value === true ? name : `${name}${value}`));
  return link && parts.length > 0 ? `${link}/v${version}~${parts.join('~')}` : link;
}

/** Splits a link into the core's part and the view. The suffix is read exactly or refused. */
export function readView<Fields extends ViewFields>(text: string, fields: Fields): { link: string; view: View<Fields> } | Refused {
  if (!text.includes('/')) return { link: text, view: {} };
  const [, link, version, parts = ''] = /^([^/]+)\/v([1-9]\d*)~(.+)$/.exec(text) ?? [];
  if (!link) return brokenLink();
  if (Number(version) > LATEST_VERSION) return Object.assign(brokenLink(), { code: 'link_newer' });
  const view: View = {};
  for (const part of parts.split('~')) {
    const [, name = '', digits] = /^([a-z]+)(\d{1,9})?$/.exec(part) ?? [];
    if (fields[name] !== (digits ? 'number' : 'flag') || name in view) return brokenLink();
    view[name] = digits ? Number(digits) : true;
  }
  return { link, view: view as View<Fields> };
}

/** Reports a lab's link with its view, and again whenever the view changes. */
export class ViewLink implements ReactiveController {
  readonly #host: LabShell;
  readonly #view: () => View | undefined;
  #link: string | null = '';
  #reported: string | null = '';

  /** `view` returns undefined while another part of the lab reports the link. */
  constructor(host: LabShell, view: () => View | undefined) {
    this.#host = host;
    this.#view = view;
    host.addController(this);
  }

  /** The link with its view; empty if there is none. */
  get current(): string {
    return this.#reported ?? '';
  }

  /** Takes the core's link to a new state. */
  set(link: string | null): void {
    this.#link = link;
    this.#reported = link && withView(link, this.#view() ?? {});
    this.#host.setLink(this.#reported);
  }

  /** Call it when the view changes without an update of the lab. */
  refresh(): void {
    const view = this.#view();
    if (!view || !this.#link) return;
    const link = withView(this.#link, view);
    if (link === this.#reported) return;
    this.#reported = link;
    this.#host.reportLink(link);
  }

  hostUpdate(): void {
    this.refresh();
  }
}
