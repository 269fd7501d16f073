// Compares a released TypeScript type with its current version by structure.
//
// Assignability alone is not enough: it accepts `any`, a removed optional property and a narrowed method parameter, and it
// rejects two copies of a class that has private members.
import ts from 'typescript';

/** Whether a program receives values of the type or supplies them. */
export type Direction = 'read' | 'write';

const opposite = (direction: Direction) => (direction === 'read' ? 'write' : 'read');
const members = (type: ts.Type) => (type.isUnion() ? type.types : [type]);
const isObject = (type: ts.Type): boolean => (type.isIntersection() ? type.types.every(isObject) : !!(type.flags & ts.TypeFlags.Object));
const isOptional = (symbol: ts.Symbol) => !!(symbol.flags & ts.SymbolFlags.Optional);
const hasModifier = ({ declarations = [] }: ts.Symbol, flags: ts.ModifierFlags) =>
  declarations.some((node) => ts.getCombinedModifierFlags(node) & flags);
const isPublic = (symbol: ts.Symbol) =>
  !symbol.name.startsWith('#') && !hasModifier(symbol, ts.ModifierFlags.NonPublicAccessibilityModifier);
const isWritable = (symbol: ts.Symbol) =>
  !!(symbol.flags & (ts.SymbolFlags.Property | ts.SymbolFlags.SetAccessor)) && !hasModifier(symbol, ts.ModifierFlags.Readonly);
const under = (path: string, breaks: string[]) => breaks.map((what) => path + what);

export class TypeComparison {
  readonly #results = new Map<ts.Type, Map<ts.Type, Partial<Record<Direction, string[]>>>>();

  /** `isOwn` is false for the declarations of libraries, which both versions share. */
  constructor(
    readonly checker: ts.TypeChecker,
    readonly isOwn: (node: ts.Node) => boolean,
  ) {}

  /** Each break is a path below the type and a reason, such as `.policy.ttl: removed`. */
  breaks(old: ts.Type, now: ts.Type, direction: Direction): string[] {
    if (old === now) return [];
    const result = this.#results.get(old)?.get(now) ?? {};
    this.#results.set(old, (this.#results.get(old) ?? new Map()).set(now, result));
    if (!result[direction]) {
      // A recursive type counts as compatible while it is being compared.
      result[direction] = [];
      result[direction] = this.#compare(old, now, direction);
    }
    return result[direction];
  }

  #compare(old: ts.Type, now: ts.Type, direction: Direction): string[] {
    const { checker } = this;
    const changed = () => [`: was ${checker.typeToString(old)}, is ${checker.typeToString(now)}`];
    const [from, to] = direction === 'read' ? [now, old] : [old, now];
    if ((old.flags | now.flags) & ts.TypeFlags.Any) return changed();
    if (old.isUnion() || now.isUnion()) {
      return members(from).flatMap((source) => {
        if (members(to).includes(source)) return [];
        const compare = (target: ts.Type) =>
          direction === 'read' ? this.breaks(target, source, direction) : this.breaks(source, target, direction);
        if (members(to).some((target) => compare(target).length === 0)) return [];
        const objects = members(to).filter(isObject);
        if (isObject(source) && objects.length === 1) return objects.flatMap(compare);
        return `: ${direction === 'read' ? 'can now be' : 'no longer accepts'} ${checker.typeToString(source)}`;
      });
    }
    if (old.flags & now.flags & ts.TypeFlags.TypeParameter) {
      const constraint = (type: ts.Type) => type.getConstraint() ?? checker.getUnknownType();
      return old.symbol.name === now.symbol.name ? this.breaks(constraint(old), constraint(now), 'write') : changed();
    }
    if (!isObject(old) || !isObject(now)) return checker.isTypeAssignableTo(from, to) ? [] : changed();
    const [before, after] = [old as ts.TypeReference, now as ts.TypeReference];
    const isTuple = checker.isTupleType(old) && checker.isTupleType(now);
    const layout = ({ target }: ts.TypeReference) => `${(target as ts.TupleType).elementFlags} ${(target as ts.TupleType).readonly}`;
    const isSameGeneric = before.objectFlags & ts.ObjectFlags.Reference && before.target === after.target;
    const isToReadonly = checker.isArrayType(from) && to.getSymbol()?.name === 'ReadonlyArray';
    if (isSameGeneric || isToReadonly || (isTuple && layout(before) === layout(after))) {
      const others = checker.getTypeArguments(after);
      return checker.getTypeArguments(before).flatMap((type, index) => this.breaks(type, others[index] ?? type, direction));
    }
    if (this.#isLibraryType(old) || this.#isLibraryType(now)) return checker.isTypeAssignableTo(from, to) ? [] : changed();
    // Programs get class instances from the package; they do not write them by hand.
    const use = old.isClass() ? 'read' : direction;
    return [...this.#properties(old, now, use), ...this.#indexes(old, now, use), ...this.#overloads(old, now, use)];
  }

  #isLibraryType(type: ts.Type): boolean {
    return (
      this.checker.isTupleType(type) ||
      !!type.getSymbol()?.declarations?.some((node) => ts.isInterfaceDeclaration(node) && !this.isOwn(node))
    );
  }

  #properties(old: ts.Type, now: ts.Type, direction: Direction): string[] {
    const byName = (type: ts.Type) =>
      new Map(
        type
          .getProperties()
          .filter(isPublic)
          .map((symbol) => [symbol.name, symbol]),
      );
    const [released, current] = [byName(old), byName(now)];
    const breaks = [...released].flatMap(([name, before]) => {
      const after = current.get(name);
      if (!after) return `.${name}: removed`;
      const declaration = before.declarations?.[0];
      if (declaration && declaration === after.declarations?.[0] && !this.isOwn(declaration)) return [];
      if (isOptional(before) !== isOptional(after) && isOptional(direction === 'read' ? after : before))
        return `.${name}: now ${isOptional(after) ? 'optional' : 'required'}`;
      if (isWritable(before) && !isWritable(after)) return `.${name}: now read-only`;
      const uses: Direction[] = old.isClass() && isWritable(before) ? ['read', 'write'] : [direction];
      return under(
        `.${name}`,
        uses.flatMap((use) => this.breaks(this.checker.getTypeOfSymbol(before), this.checker.getTypeOfSymbol(after), use)),
      );
    });
    for (const [name, after] of current) {
      if (direction === 'write' && !released.has(name) && !isOptional(after)) breaks.push(`.${name}: new required property`);
    }
    return breaks;
  }

  #indexes(old: ts.Type, now: ts.Type, direction: Direction): string[] {
    return this.checker.getIndexInfosOfType(old).flatMap(({ keyType, type }) => {
      const after = this.checker.getIndexInfosOfType(now).find((index) => index.keyType === keyType);
      return under('[key]', after ? this.breaks(type, after.type, direction) : [': removed']);
    });
  }

  #overloads(old: ts.Type, now: ts.Type, direction: Direction): string[] {
    return [ts.SignatureKind.Call, ts.SignatureKind.Construct].flatMap((kind) => {
      const signatures = (type: ts.Type) =>
        this.checker
          .getSignaturesOfType(type, kind)
          .filter(
            ({ declaration }) =>
              !declaration || !(ts.getCombinedModifierFlags(declaration) & ts.ModifierFlags.NonPublicAccessibilityModifier),
          );
      return signatures(old).flatMap((before) => {
        const results = signatures(now).map((after) => this.#signature(before, after, direction));
        return results.sort((a, b) => a.length - b.length)[0] ?? ['(): removed'];
      });
    });
  }

  #signature(old: ts.Signature, now: ts.Signature, direction: Direction): string[] {
    const required = ({ parameters }: ts.Signature) =>
      parameters.filter(({ valueDeclaration: node }) => !(node && ts.isParameter(node) && (node.questionToken || node.dotDotDotToken)))
        .length;
    if (direction === 'read' && required(now) > required(old)) return ['(): new required parameter'];
    const parameters = old.parameters.flatMap(({ name }, index) => {
      if (index >= now.parameters.length) return `(${name}): removed`;
      return under(
        `(${name})`,
        this.breaks(old.getTypeParameterAtPosition(index), now.getTypeParameterAtPosition(index), opposite(direction)),
      );
    });
    return [...parameters, ...under('()', this.breaks(old.getReturnType(), now.getReturnType(), direction))];
  }
}
