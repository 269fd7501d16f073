// Finds the keys of the English TypeScript catalogs that no code reads, by following their types through the program.
import { relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import ts from 'typescript';

const root = fileURLToPath(new URL('../../', import.meta.url));

const isOwn = (file: string) => file.startsWith(`${root}web/`);
const isCatalog = (file: string) => isOwn(file) && /[./]en\.ts$/.test(file);

type Edit = (file: string, source: string) => string;

/** The site's program, without tests. */
function siteProgram(edit: Edit): ts.Program {
  const { config } = ts.readConfigFile(`${root}tsconfig.json`, ts.sys.readFile);
  const { fileNames, options } = ts.parseJsonConfigFileContent({ ...config, include: ['web/src', 'web/build'] }, ts.sys, root);
  const host = ts.createCompilerHost(options, true);
  host.readFile = (file) => {
    const source = ts.sys.readFile(file);
    return source && isCatalog(file) ? edit(relative(root, file), source) : source;
  };
  return ts.createProgram(fileNames, options, host);
}

const alternatives = (type: ts.Type): ts.Type[] => (type.isUnion() ? type.types : [type]);

/** Collects the declarations of the properties that code reads. */
class Reads {
  readonly declarations = new Set<ts.Node>();
  readonly #checker: ts.TypeChecker;
  readonly #conversions = new Map<ts.Type, Set<ts.Type>>();

  constructor(checker: ts.TypeChecker) {
    this.#checker = checker;
  }

  visit(node: ts.Node): void {
    if (ts.isPropertyAccessExpression(node)) this.#read(node.expression, (name) => name === node.name.text);
    if (ts.isBindingElement(node) && ts.isObjectBindingPattern(node.parent)) {
      this.#read(node.parent, (name) => name === (node.propertyName ?? node.name).getText());
    }
    if (ts.isElementAccessExpression(node)) {
      const keys = alternatives(this.#typeOf(node.argumentExpression));
      this.#read(node.expression, (name) => keys.some((key) => !key.isLiteral() || String(key.value) === name));
    }
    if (ts.isIdentifier(node) || ts.isPropertyAccessExpression(node) || ts.isElementAccessExpression(node) || ts.isCallExpression(node)) {
      const expected = this.#checker.getContextualType(node);
      if (expected) this.#convert(this.#typeOf(node), expected);
    }
    // Where both branches have the same shape, the compiler keeps the type of only one.
    if (ts.isConditionalExpression(node)) {
      for (const branch of [node.whenTrue, node.whenFalse]) this.#convert(this.#typeOf(branch), this.#typeOf(node));
    }
    ts.forEachChild(node, (child) => this.visit(child));
  }

  #typeOf(node: ts.Node): ts.Type {
    const type = this.#checker.getTypeAtLocation(node);
    return this.#checker.getBaseConstraintOfType(type) ?? type;
  }

  #read(object: ts.Node, isRead: (name: string) => boolean): void {
    for (const property of alternatives(this.#typeOf(object)).flatMap((type) => type.getProperties())) {
      if (isRead(property.name)) for (const declaration of property.declarations ?? []) this.declarations.add(declaration);
    }
  }

  /** A value that is passed as another type cannot be followed, so every key that the other type has counts as read. */
  #convert(from: ts.Type, to: ts.Type): void {
    const seen = this.#conversions.get(from) ?? new Set();
    if (from === to || seen.has(to)) return;
    this.#conversions.set(from, seen.add(to));
    for (const property of alternatives(from).flatMap((type) => type.getProperties())) {
      const declarations = property.declarations?.filter((declaration) => isOwn(declaration.getSourceFile().fileName)) ?? [];
      if (declarations.length > 0) for (const target of alternatives(to)) this.#convertProperty(property, declarations, target);
    }
  }

  #convertProperty(property: ts.Symbol, declarations: ts.Declaration[], target: ts.Type): void {
    const counterpart = target.getProperty(property.name);
    const type = counterpart ? this.#checker.getTypeOfSymbol(counterpart) : target.getStringIndexType();
    if (!type) return;
    for (const declaration of declarations) if (!counterpart?.declarations?.includes(declaration)) this.declarations.add(declaration);
    this.#convert(this.#checker.getTypeOfSymbol(property), type);
  }
}

/** The keys of an object and of the objects in it, with their paths. */
function* keysOf(node: ts.Node | undefined, path: string): Generator<[path: string, key: ts.ObjectLiteralElementLike]> {
  if (node && (ts.isSatisfiesExpression(node) || ts.isAsExpression(node))) yield* keysOf(node.expression, path);
  if (!node || !ts.isObjectLiteralExpression(node)) return;
  for (const key of node.properties) {
    if (!key.name) continue;
    const keyPath = `${path}.${key.name.getText()}`;
    yield [keyPath, key];
    if (ts.isPropertyAssignment(key)) yield* keysOf(key.initializer, keyPath);
  }
}

/** Returns `FILE: PATH` for each unused key of a top-level object in an `en.ts` or `NAME.en.ts`, after `edit` has changed each. */
export function unusedKeys(edit: Edit): string[] {
  const program = siteProgram(edit);
  const checker = program.getTypeChecker();
  const sources = program.getSourceFiles().filter(({ fileName }) => isOwn(fileName));
  const reads = new Reads(checker);
  for (const source of sources) reads.visit(source);

  const isRead = (key: ts.ObjectLiteralElementLike): boolean => {
    if (reads.declarations.has(key)) return true;
    // An object with a declared type is read through that type. The keys of a `Record` have no declaration: the compiler checks them.
    const declared = checker.getContextualType(key.parent as ts.ObjectLiteralExpression)?.getNonNullableType();
    if (!declared) return false;
    const declarations = declared.getProperty(key.name?.getText().replaceAll("'", '') ?? '')?.declarations ?? [];
    return declarations.length === 0 || declarations.some((declaration) => reads.declarations.has(declaration));
  };
  return sources
    .filter(({ fileName }) => isCatalog(fileName))
    .flatMap((catalog) =>
      catalog.statements
        .filter(ts.isVariableStatement)
        .flatMap(({ declarationList }) => declarationList.declarations)
        .flatMap(({ name, initializer }) => [...keysOf(initializer, name.getText())])
        .filter(([, key]) => !isRead(key))
        .map(([path]) => `${relative(root, catalog.fileName)}: ${path}`),
    );
}
