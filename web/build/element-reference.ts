// Generates docs/reference/element.md from the labs' manifests, the element's manifest and types, and the storage keys.
import { readFileSync } from 'node:fs';
import ts from 'typescript';
import { pageFile } from '../src/core/manifest.ts';
import { storageKeys } from '../src/core/storage.ts';
import { namesIn } from '../src/site/lab-names.ts';
import type { EmbeddableLab } from '../src/site/structure.ts';
import { embeddableManifests, locatedManifests } from './manifests.ts';
import { readTemplate } from './package.ts';

export const REGENERATE = 'PIN=1 cargo xtask test --page reference.spec';

/** An attribute, event or custom property in `custom-elements.json`. */
interface Entry {
  name: string;
  /** An attribute's property. */
  fieldName?: string;
  description: string;
  type?: { text: string };
  default?: string;
}

type Row = string[];

const code = (text: string | undefined): string => (text ? `\`${text}\`` : '–');

function table(header: Row, rows: Row[]): string {
  const incomplete = rows.find((row) => !row.every(Boolean));
  if (incomplete) throw new Error(`${incomplete[0]} needs a description or a doc comment`);
  const line = (row: Row): string => `| ${row.map((cell) => cell.replaceAll('|', '\\|')).join(' | ')} |`;
  return [header, header.map(() => '---'), ...rows].map(line).join('\n');
}

function nodesOf(source: string): ts.Node[] {
  const walk = (node: ts.Node): ts.Node[] => [node, ...node.getChildren().flatMap(walk)];
  return walk(ts.createSourceFile('source.ts', source, ts.ScriptTarget.Latest, true));
}

/** The first paragraph of a doc comment. */
function summary(node: ts.Node): string {
  const [first = ''] = ts.getTextOfJSDocComment(ts.getJSDocCommentsAndTags(node)[0]?.comment)?.split('\n\n') ?? [];
  return first.replaceAll('\n', ' ');
}

function labRows(): Row[] {
  return embeddableManifests().map(({ id, kind, isInSingleFile }) => [
    code(id),
    namesIn('en')[id as EmbeddableLab],
    kind === 'exercises' ? 'exercise set' : kind,
    code(pageFile(id)),
    isInSingleFile ? 'inline' : code(`labs/${id}.js`),
  ]);
}

function attributeRow({ name, type, default: initial, description }: Entry): Row {
  return [
    code(name),
    name === 'lab' ? '[name](#labs)' : code(type?.text),
    description && description + (initial ? ` Defaults to ${code(initial)}.` : ''),
  ];
}

function eventRow({ name, type, description }: Entry): Row {
  return [code(name), code(type?.text.match(/<(.*)>/)?.[1]), description];
}

function propertyRows(types: string, attributes: Entry[]): Row[] {
  return nodesOf(types)
    .filter(ts.isPropertyDeclaration)
    .filter((property) => !attributes.some(({ fieldName }) => fieldName === property.name.getText()))
    .map((property) => [code(property.name.getText()), code(property.type?.getText()), summary(property)]);
}

/** Custom properties with the same description share a row. */
function styleRows(properties: Entry[]): Row[] {
  return [...new Set(properties.map(({ description }) => description))].map((text) => [
    properties.flatMap(({ name, description }) => (description === text ? code(name) : [])).join(', '),
    text,
  ]);
}

/** Each storage key's spellings, with placeholders. A new key that takes arguments fails to compile until it is listed. */
function spellings(): Record<keyof typeof storageKeys, string | string[]> {
  const learners = [undefined, 'LEARNER'];
  return {
    ...storageKeys,
    attempt: learners.map(storageKeys.attempt),
    caseAnswers: learners.map(storageKeys.caseAnswers),
    codeDrafts: learners.map(storageKeys.codeDrafts),
    codePasses: learners.map(storageKeys.codePasses),
    customExercise: storageKeys.customExercise('custom-NAME-DIGEST'),
    drills: learners.map(storageKeys.drills),
    ownWords: learners.map(storageKeys.ownWords),
    replayPasses: learners.map(storageKeys.replayPasses),
    learnerPreferences: storageKeys.learnerPreferences('LEARNER'),
    scormBackup: storageKeys.scormBackup('LEARNER', 'SET'),
    note: learners.map((learner) => storageKeys.note('EXERCISE', learner)),
  };
}

function storageRows(source: string): Row[] {
  const members = nodesOf(source).filter(ts.isPropertyAssignment);
  const sets = locatedManifests().filter(({ storageKey }) => storageKey);
  return [
    ...sets.map(({ id, storageKey }) => [code(storageKey), `The completion codes of ${code(id)}, one per line.`]),
    ...Object.entries(spellings()).map(([name, keys]) => {
      const member = members.find((it) => it.name.getText() === name);
      return [[keys].flat().map(code).join(', '), member ? summary(member) : ''];
    }),
  ];
}

/** The page's Markdown, for the checkout at `root`. */
export function elementReference(root: string): string {
  const { modules } = JSON.parse(readTemplate(root, 'custom-elements.json'));
  const { attributes, events, cssProperties }: Record<'attributes' | 'events' | 'cssProperties', Entry[]> = modules[0].declarations[0];
  return `# Element reference

This page is generated. To update it, run \`${REGENERATE}\`.

[Embedding](../../EMBEDDING.md) shows how to use \`<dlq-lab>\`.

## Labs

An inline lab is part of \`dlq-lab.js\` and \`embed.html\`. The others load their file on first use.

${table(['Name', 'Title', 'Kind', 'Page on the site', 'File'], labRows())}

## Attributes

${table(['Attribute', 'Type', 'Description'], attributes.map(attributeRow))}

## Properties

Each attribute is also a property that you can set, such as \`selfStudy\` for \`self-study\`. \`focus()\` moves the focus to the lab's controls. These properties are read-only:

${table(['Property', 'Type', 'Description'], propertyRows(readTemplate(root, 'dlq-lab.d.ts'), attributes))}

## Events

All events bubble and cross shadow trees.

${table(['Event', '`detail`', 'Description'], events.map(eventRow))}

## Custom properties

${table(['CSS property', 'Description'], styleRows(cssProperties))}

## Storage keys

The element and the site use these keys, in \`localStorage\` unless noted. \`LEARNER\` is a SCORM learner's ID.
Progress, drafts and the checklist are merged across tabs; within one field, the last write wins. Every open editor of a code draft shows its latest text.

${table(['Key', 'Contents'], storageRows(readFileSync(`${root}/web/src/core/storage.ts`, 'utf8')))}
`;
}
