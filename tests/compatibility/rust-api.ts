// Lists what callers can rely on in a Rust API, and finds what a later version breaks.
import { PublicPaths } from './rust-paths.ts';
import { Printer } from './rust-signature.ts';
import type { Crate, Fields, Item } from './rustdoc.ts';

/** The facts about each item or impl, such as `field id: u32` under `struct intake::Place`. */
export type RustApi = Record<string, string[]>;

/** Compiler-internal traits, which stable code cannot name. */
const UNSTABLE_TRAITS = ['Freeze', 'UnsafeUnpin', 'StructuralPartialEq', 'TrivialClone'];

const keyOf = (item: Item, path: string) => `${Object.keys(item.inner)[0]} ${path}`;
const isExhaustive = (item: Item) => !item.attrs.includes('non_exhaustive');
const children = (print: Printer, ids: number[]) => ids.flatMap((id) => print.crate.index[id] ?? []);

function fields(print: Printer, item: Item, kind: Fields): string[] {
  if (typeof kind === 'string') return isExhaustive(item) ? ['unit'] : [];
  const named = kind.plain ?? kind.struct;
  const ids = named?.fields ?? kind.tuple ?? [];
  const facts = children(
    print,
    ids.filter((id) => id !== null),
  ).map(({ name, inner }) => `field ${name}: ${print.type(inner.struct_field ?? null)}`);
  return isExhaustive(item) && !named?.has_stripped_fields && facts.length === ids.length ? ['exhaustive', ...facts.sort()] : facts;
}

function variants(print: Printer, item: Item, ids: number[]): string[] {
  const all = children(print, ids);
  const isCastable = isExhaustive(item) && all.every(({ inner }) => inner.variant?.kind === 'plain');
  let discriminant = -1n;
  return all.flatMap((variant) => {
    const { kind = 'plain', discriminant: explicit } = variant.inner.variant ?? {};
    discriminant = explicit ? BigInt(explicit.value) : discriminant + 1n;
    const payload = fields(print, variant, kind);
    if (!isExhaustive(variant)) return [`variant ${variant.name} { .. }`, ...payload.map((field) => `${variant.name} has ${field}`)];
    if (kind === 'plain') return `variant ${variant.name}${isCastable ? ` = ${discriminant}` : ''}`;
    return `variant ${variant.name} { ${payload.filter((fact) => fact !== 'exhaustive').join(', ')} }`;
  });
}

function isRequired({ inner }: Item): boolean {
  return inner.function?.has_body === false || inner.assoc_const?.value === null || inner.assoc_type?.type === null;
}

/** `name` is given for members only: a free item may be renamed behind a re-export. */
function describe(outer: Printer, item: Item, name = ''): string[] {
  const { inner } = item;
  const generics = (inner.function ?? inner.struct ?? inner.enum ?? inner.trait ?? inner.type_alias ?? inner.assoc_type)?.generics;
  const print = outer.within(generics);
  const head = name + (generics ? print.generics(generics) : '');
  const value = inner.constant ?? inner.static ?? inner.assoc_const;
  // A reference in a constant is static whether or not it says so.
  if (value) return [`value ${name}: ${print.type(value.type).replaceAll("&'static ", '&')}`];
  if (inner.function)
    return [`fn ${head}${print.callable(inner.function)}`, ...(inner.function.header.is_const ? [`const fn ${name}`] : [])];
  if (inner.type_alias) return [`type ${head} = ${print.type(inner.type_alias.type)}`];
  if (inner.assoc_type) {
    const { type, bounds } = inner.assoc_type;
    return [type ? `type ${head} = ${print.type(type)}` : `type ${head}: ${print.bounds(bounds)}`];
  }
  const facts = generics ? [`generics ${head || '<>'}`] : [];
  if (inner.struct) facts.push(...fields(print, item, inner.struct.kind));
  if (inner.enum) facts.push(...(isExhaustive(item) ? ['exhaustive'] : []), ...variants(print, item, inner.enum.variants));
  if (inner.trait) {
    facts.push(`supertraits (${print.bounds(inner.trait.bounds)})`, ...(inner.trait.is_dyn_compatible ? ['dyn compatible'] : []));
    for (const member of children(print, inner.trait.items)) {
      facts.push(...describe(print, member, member.name ?? ''), ...(isRequired(member) ? [`required ${member.name}`] : []));
    }
  }
  return facts;
}

/** Items are named as `released` names them, wherever they are defined now. */
export function rustApi(crates: Crate[], released: RustApi = {}): RustApi {
  const paths = new PublicPaths(crates, (item, path) => keyOf(item, path) in released);
  const api: RustApi = {};
  const add = (key: string, facts: string[]) => {
    api[key] = [...new Set([...(api[key] ?? []), ...facts])].sort();
  };
  for (const [path, target] of paths.foreign) add(`use ${path}`, [target]);
  for (const crate of crates) {
    for (const {
      inner: { impl },
    } of Object.values(crate.index)) {
      if (!impl || impl.blanket_impl || impl.is_negative) continue;
      const print = new Printer(paths, crate).within(impl.generics);
      const self = print.type(impl.for);
      print.scope.set('Self', self);
      const trait = impl.trait && print.path(impl.trait);
      if (trait && UNSTABLE_TRAITS.includes(trait)) continue;
      // The trait fixes the signatures of its methods; an impl only chooses the associated types.
      const members = children(print, impl.items).filter(({ inner }) => !trait || inner.assoc_type);
      const facts = members.flatMap((member) => describe(print, member, member.name ?? ''));
      if (trait || facts.length > 0)
        add(`impl${print.generics(impl.generics)} ${self}`, trait ? [[trait, ...facts.sort()].join(', ')] : facts);
    }
  }
  // Last, because printing a signature can add items.
  for (const [item, { crate, paths: all }] of paths.items) {
    const facts = describe(new Printer(paths, crate), item);
    if (item.id === crate.root) facts.push(...crate.features.map((feature) => `feature ${feature}`));
    for (const name of all.filter((path, index) => index === 0 || keyOf(item, path) in released)) {
      add(keyOf(item, name), [...facts, ...all.filter((path) => path !== name).map((path) => `path ${path}`)]);
    }
  }
  return api;
}

/** Every released fact must still hold, and nothing may be added that callers would have to match, set or implement. */
export function rustBreaks(released: RustApi, crates: Crate[]): string[] {
  const current = rustApi(crates, released);
  return Object.entries(released).flatMap(([key, before]) => {
    const after = current[key];
    if (!after) return `${key}: removed`;
    const closed = before.includes('exhaustive') ? /^(field|variant) / : /^required /;
    return [
      ...before
        .filter((fact) => !after.includes(fact) && !fact.startsWith('required '))
        .map((fact) => `${key}: removed or changed: ${fact}`),
      ...after.filter((fact) => !before.includes(fact) && closed.test(fact)).map((fact) => `${key}: new ${fact}`),
    ];
  });
}
