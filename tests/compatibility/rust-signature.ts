// Prints Rust types in a normal form: public paths, aliases and `Self` expanded, generic parameters numbered.
import type { PublicPaths } from './rust-paths.ts';
import type { Args, Bound, Callable, Crate, Generics, Path, Type } from './rustdoc.ts';

const angled = (parts: string[]) => (parts.length > 0 ? `<${parts.join(', ')}>` : '');

export class Printer {
  constructor(
    readonly paths: PublicPaths,
    readonly crate: Crate,
    readonly scope = new Map<string, string>(),
  ) {}

  /** A printer for the inside of an item that declares these parameters. */
  within(generics: Generics | undefined): Printer {
    const scope = new Map(this.scope);
    generics?.params.forEach(({ name, kind }, index) => {
      scope.set(name, `${kind.lifetime ? "'l" : 'T'}${this.scope.size + index}`);
    });
    return new Printer(this.paths, this.crate, scope);
  }

  generics({ params, where_predicates }: Generics): string {
    const declared = params.filter(({ kind }) => !kind.type?.is_synthetic);
    const clause = (subject: string, bounds: Bound[] = []) => bounds.map((bound) => `${subject}: ${this.bounds([bound])}`);
    const clauses = [
      ...declared.flatMap(({ name, kind }) =>
        clause(this.#name(name), kind.type?.bounds ?? kind.lifetime?.outlives.map((outlives) => ({ outlives }))),
      ),
      ...where_predicates.flatMap((it) =>
        it.bound_predicate ? clause(this.type(it.bound_predicate.type), it.bound_predicate.bounds) : JSON.stringify(it),
      ),
    ];
    const names = declared.map(({ name, kind }) => {
      if (kind.const) return `const ${this.#name(name)}: ${this.type(kind.const.type)}`;
      return this.#name(name) + (kind.type?.default ? ` = ${this.type(kind.type.default)}` : '');
    });
    return angled([...names, ...clauses.sort()]);
  }

  bounds(bounds: Bound[]): string {
    const print = (bound: Bound) => {
      if (bound.trait_bound) return (bound.trait_bound.modifier === 'maybe' ? '?' : '') + this.path(bound.trait_bound.trait);
      return bound.outlives ? this.#name(bound.outlives) : JSON.stringify(bound);
    };
    return bounds.map(print).sort().join(' + ');
  }

  callable({ sig, header }: Callable): string {
    const inputs = sig.inputs.map(([name, type]) => (name === 'self' ? 'self: ' : '') + this.type(type));
    return `(${inputs.join(', ')}) -> ${this.type(sig.output)}${header.is_async ? ' async' : ''}${header.is_unsafe ? ' unsafe' : ''}`;
  }

  type(type: Type | null): string {
    if (!type) return '()';
    if (type.resolved_path) return this.path(type.resolved_path);
    if (type.generic) return this.#name(type.generic);
    if (type.primitive) return type.primitive;
    if (type.tuple) return `(${type.tuple.map((it) => this.type(it)).join(', ')})`;
    if (type.slice) return `[${this.type(type.slice)}]`;
    if (type.array) return `[${this.type(type.array.type)}; ${this.#name(type.array.len)}]`;
    if (type.impl_trait) return `impl ${this.bounds(type.impl_trait)}`;
    if (type.function_pointer) return `fn${this.callable(type.function_pointer)}`;
    if (type.raw_pointer) return `*${type.raw_pointer.is_mutable ? 'mut' : 'const'} ${this.type(type.raw_pointer.type)}`;
    if (type.borrowed_ref) {
      const { lifetime, is_mutable, type: target } = type.borrowed_ref;
      return `&${lifetime ? `${this.#name(lifetime)} ` : ''}${is_mutable ? 'mut ' : ''}${this.type(target)}`;
    }
    if (type.dyn_trait) {
      const { traits, lifetime } = type.dyn_trait;
      return `dyn ${traits
        .map(({ trait }) => this.path(trait))
        .sort()
        .join(' + ')}${lifetime ? ` + ${this.#name(lifetime)}` : ''}`;
    }
    if (type.qualified_path) {
      const { self_type, trait, name, args } = type.qualified_path;
      return `<${this.type(self_type)}${trait ? ` as ${this.path(trait)}` : ''}>::${name}${angled(this.#args(args))}`;
    }
    throw new Error(`Unknown Rust type ${JSON.stringify(type)}. Add it to tests/compatibility/rust-signature.ts.`);
  }

  path({ id, path, args }: Path): string {
    const given = this.#args(args);
    const target = this.paths.resolve(this.crate, id);
    const alias = target?.item.inner.type_alias;
    if (target && alias) {
      const inner = new Printer(this.paths, target.crate);
      for (const [index, { name, kind }] of alias.generics.params.entries())
        inner.scope.set(name, given[index] ?? inner.type(kind.type?.default ?? null));
      return inner.type(alias.type);
    }
    if (target) return this.paths.name(target) + angled(given);
    // The private modules of other libraries change between their versions, so only ambiguous names keep a module.
    const segments = this.crate.paths[id]?.path ?? path.split('::');
    const [library = '', module] = segments;
    const name = segments.at(-1) ?? path;
    if (!['core', 'alloc', 'std'].includes(library)) return `${library}::${name}${angled(given)}`;
    return (/^(Error|Result|Write|Ordering|\w*Iter)$/.test(name) ? `${module}::${name}` : name) + angled(given);
  }

  #name(name: string): string {
    return this.scope.get(name) ?? name;
  }

  #args(args: Args | null): string[] {
    if (args?.parenthesized) return [`${this.type({ tuple: args.parenthesized.inputs })} -> ${this.type(args.parenthesized.output)}`];
    if (!args?.angle_bracketed) return [];
    return [
      ...args.angle_bracketed.args.map((arg) => (arg.type ? this.type(arg.type) : this.#name(arg.lifetime ?? arg.const?.expr ?? '_'))),
      ...args.angle_bracketed.constraints.map(({ name, binding }) =>
        binding.equality ? `${name} = ${this.type(binding.equality.type)}` : `${name}: ${this.bounds(binding.constraint ?? [])}`,
      ),
    ];
  }
}
