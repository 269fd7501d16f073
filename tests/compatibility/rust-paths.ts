// Finds the public paths of Rust items, following re-exports across crates.
import type { Crate, Item } from './rustdoc.ts';

export interface Definition {
  crate: Crate;
  item: Item;
}

export class PublicPaths {
  /** Every public path of each item. The first is the name that signatures use for it. */
  readonly items = new Map<Item, { crate: Crate; paths: string[] }>();
  /** Public paths that lead outside the workspace, with their targets. */
  readonly foreign = new Map<string, string>();
  readonly #definitions = new Map<string, Definition>();

  /** `isPreferred` picks the paths that a release used as names, so that a moved item keeps its name. */
  constructor(crates: Crate[], isPreferred: (item: Item, path: string) => boolean) {
    for (const crate of crates) {
      for (const item of Object.values(crate.index)) {
        const summary = crate.paths[item.id];
        if (summary?.crate_id === 0) this.#definitions.set(`${summary.kind} ${summary.path}`, { crate, item });
      }
    }
    for (const crate of crates) {
      const item = crate.index[crate.root];
      if (item?.name) this.#visit({ crate, item }, item.name, []);
    }
    const unexported = [...this.#definitions.values()]
      .filter(({ item }) => !item.inner.variant && !this.items.has(item))
      .map(({ item }) => item.name);
    for (const [item, { paths }] of this.items) {
      // A type that a release knew by its bare name (see `name`) keeps that name once it is exported.
      const isNew = !item.inner.module && !paths.some((path) => isPreferred(item, path));
      if (isNew && item.name && isPreferred(item, item.name) && !unexported.includes(item.name)) paths.push(item.name);
      const rank = (path: string) => (isPreferred(item, path) ? 0 : 2 * path.split('::').length + Number(!path.endsWith(`::${item.name}`)));
      paths.sort().sort((a, b) => rank(a) - rank(b));
    }
  }

  /** A type that a signature exposes without a public path is part of the API too, under its bare name. */
  name({ crate, item }: Definition): string {
    const entry = this.items.get(item) ?? { crate, paths: [item.name ?? ''] };
    this.items.set(item, entry);
    return entry.paths[0] ?? '';
  }

  resolve(crate: Crate, id: number): Definition | undefined {
    const item = crate.index[id];
    if (item?.crate_id === 0) return { crate, item };
    return this.#definitions.get(`${crate.paths[id]?.kind} ${crate.paths[id]?.path}`);
  }

  #visit({ crate, item }: Definition, path: string, parents: Item[]): void {
    this.items.set(item, { crate, paths: [...new Set(this.items.get(item)?.paths).add(path)] });
    if (!item.inner.module || parents.includes(item)) return;
    for (const [name, child] of this.#exports({ crate, item }, [])) {
      if (typeof child === 'string') this.foreign.set(`${path}::${name}`, child);
      else this.#visit(child, `${path}::${name}`, [...parents, item]);
    }
  }

  #exports({ crate, item }: Definition, parents: Item[]): [string, Definition | string][] {
    if (parents.includes(item)) return [];
    const named: [string, Definition | string][] = [];
    const globbed: typeof named = [];
    for (const id of item.inner.module?.items ?? item.inner.enum?.variants ?? []) {
      const child = crate.index[id];
      const use = child?.inner.use;
      if (use) {
        const target = use.id === null ? undefined : this.resolve(crate, use.id);
        if (target && use.is_glob) globbed.push(...this.#exports(target, [...parents, item]));
        else named.push([use.name, target ?? use.source]);
      } else if (child?.name) named.push([child.name, { crate, item: child }]);
    }
    // A named item shadows one that a glob imports. Modules and functions have separate namespaces.
    const key = ([name, child]: (typeof named)[number]) => `${name} ${typeof child !== 'string' && !!child.item.inner.function}`;
    const taken = new Set(named.map(key));
    return [...named, ...globbed.filter((entry) => !taken.has(key(entry)))];
  }
}
