// Builds and lints the workspace's rustdoc JSON, and types the parts of that format which the guard reads.
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { target as targetDirectory } from '../../web/build/target.ts';

/** The `format_version` that these types describe. In an enum such as `Type`, exactly one property is present. */
const FORMAT = 57;

export interface Path {
  id: number;
  path: string;
  args: Args | null;
}
export interface Args {
  angle_bracketed?: {
    args: { lifetime?: string; type?: Type; const?: { expr: string } }[];
    constraints: { name: string; binding: { equality?: { type: Type }; constraint?: Bound[] } }[];
  };
  parenthesized?: { inputs: Type[]; output: Type | null };
}
export interface Bound {
  trait_bound?: { trait: Path; modifier: string };
  outlives?: string;
}
export interface Generics {
  params: {
    name: string;
    kind: {
      lifetime?: { outlives: string[] };
      type?: { bounds: Bound[]; default: Type | null; is_synthetic: boolean };
      const?: { type: Type };
    };
  }[];
  where_predicates: { bound_predicate?: { type: Type; bounds: Bound[] } }[];
}
export interface Callable {
  sig: { inputs: [string, Type][]; output: Type | null };
  header: { is_const: boolean; is_unsafe: boolean; is_async: boolean };
}
export interface Type {
  resolved_path?: Path;
  generic?: string;
  primitive?: string;
  tuple?: Type[];
  slice?: Type;
  array?: { type: Type; len: string };
  borrowed_ref?: { lifetime: string | null; is_mutable: boolean; type: Type };
  raw_pointer?: { is_mutable: boolean; type: Type };
  impl_trait?: Bound[];
  dyn_trait?: { traits: { trait: Path }[]; lifetime: string | null };
  function_pointer?: Callable;
  qualified_path?: { name: string; args: Args | null; self_type: Type; trait: Path | null };
}
interface NamedFields {
  fields: number[];
  has_stripped_fields: boolean;
}
export type Fields = string | { tuple?: (number | null)[]; plain?: NamedFields; struct?: NamedFields };
export interface Item {
  id: number;
  crate_id: number;
  name: string | null;
  attrs: unknown[];
  /** `default` is inherited, as by variants, impls and the members of traits. */
  visibility: 'public' | 'default' | 'crate' | { restricted: unknown };
  inner: {
    module?: { items: number[] };
    use?: { name: string; id: number | null; is_glob: boolean; source: string };
    struct?: { kind: Fields; generics: Generics };
    struct_field?: Type;
    enum?: { variants: number[]; generics: Generics };
    variant?: { kind: Fields; discriminant: { value: string } | null };
    function?: Callable & { generics: Generics; has_body: boolean };
    trait?: { items: number[]; generics: Generics; bounds: Bound[]; is_dyn_compatible: boolean };
    impl?: { generics: Generics; trait: Path | null; for: Type; items: number[]; is_negative: boolean; blanket_impl: Type | null };
    type_alias?: { type: Type; generics: Generics };
    constant?: { type: Type };
    static?: { type: Type };
    assoc_const?: { type: Type; value: string | null };
    assoc_type?: { generics: Generics; bounds: Bound[]; type: Type | null };
  };
}
export interface Crate {
  format_version: number;
  root: number;
  index: Record<number, Item>;
  paths: Record<number, { crate_id: number; path: string[]; kind: string }>;
  /** Cargo features; not part of rustdoc's output. */
  features: string[];
}

export const RUSTDOC_FLAGS = ['-Zunstable-options', '--output-format', 'json', '--document-hidden-items'];

/** The items that a type, path or import names, at any depth. */
function namedIds(node: unknown): number[] {
  if (typeof node !== 'object' || node === null) return [];
  return Object.entries(node).flatMap(([key, value]) => (key === 'id' ? value : namedIds(value)));
}

/** A hidden module named `internal` has what only our other crates use. It is not released. */
const isInternal = ({ name, inner, attrs }: Item): boolean =>
  name === 'internal' && Boolean(inner.module) && JSON.stringify(attrs).includes('#[doc(hidden)]');

const isPrivate = (item: Item): boolean => (item.visibility !== 'public' && item.visibility !== 'default') || isInternal(item);

/** Undoes `--document-private-items`: removes private items, and impls that name an item without a public path. */
function removePrivateItems({ index, root }: Crate): void {
  const items = Object.values(index);
  const privateIds = new Set(items.filter(isPrivate).map(({ id }) => id));
  const exported = new Set([root]);
  for (const id of exported) {
    const { module, use } = index[id]?.inner ?? {};
    if (module) module.items = module.items.filter((child) => !privateIds.has(child));
    for (const child of module?.items ?? namedIds(use)) exported.add(child);
  }
  const unexported = new Set(items.filter(({ id, crate_id }) => crate_id === 0 && !exported.has(id)).map(({ id }) => id));
  for (const { id, inner } of items) {
    // A private module stays, because a glob can re-export its items.
    const isRemoved = privateIds.has(id) && !inner.module;
    if (isRemoved || namedIds([inner.impl?.for, inner.impl?.trait]).some((named) => unexported.has(named))) delete index[id];
  }
}

/** Reads a crate's public items. */
export function readCrate(file: string, features: string[] = []): Crate {
  const crate: Crate = { ...JSON.parse(readFileSync(file, 'utf8')), features };
  if (crate.format_version !== FORMAT) {
    throw new Error(
      `${file} has rustdoc JSON format ${crate.format_version}, not ${FORMAT}. Use Rust 1.95, or update tests/compatibility/rustdoc.ts.`,
    );
  }
  removePrivateItems(crate);
  return crate;
}

interface Package {
  name: string;
  features: object;
  dependencies: { name: string; kind: string | null }[];
}

/** Fails on any rustdoc warning, also on private items. Returns `dlq-lab` and the workspace crates that it depends on, directly or not. */
export function documentWorkspace(root: string): Crate[] {
  const env = { ...process.env, RUSTC_BOOTSTRAP: '1', RUSTDOCFLAGS: [...RUSTDOC_FLAGS, '--deny=warnings'].join(' ') };
  const cargo = (...args: string[]) =>
    execFileSync('cargo', args, { cwd: root, env, encoding: 'utf8', stdio: ['ignore', 'pipe', 'inherit'] });
  const { packages }: { packages: Package[] } = JSON.parse(cargo('metadata', '--no-deps', '--format-version=1'));
  const libraries = new Set(packages.filter(({ name }) => name === 'dlq-lab'));
  for (const { dependencies } of libraries) {
    for (const other of packages) {
      if (dependencies.some(({ name, kind }) => name === other.name && kind === null)) libraries.add(other);
    }
  }
  // Build scripts rerun when RUSTC_BOOTSTRAP changes, which would invalidate every other build in a shared target directory.
  const target = `${targetDirectory}/api`;
  const selected = ['--workspace', '--exclude=glue', '--exclude=wasm-tests', '--no-default-features'];
  cargo('doc', '--quiet', '--no-deps', '--document-private-items', '--target-dir', target, ...selected);
  return [...libraries].map(({ name, features }) => readCrate(`${target}/doc/${name.replaceAll('-', '_')}.json`, Object.keys(features)));
}
