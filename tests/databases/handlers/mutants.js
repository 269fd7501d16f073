// Prints the mutants of the JavaScript on stdin, as JSON. A statement that crosses a closing brace counts as a changed indent.
import { text } from 'node:stream/consumers';
import { parse } from 'acorn';
import { mutants } from '../../code/judge/mutate.mjs';
import { seeded } from '../../code/judge/random.mjs';

const source = await text(process.stdin);
const parseModule = (code) => parse(code, { ecmaVersion: 'latest', sourceType: 'module' });

function* walk(node) {
  yield node;
  for (const child of Object.values(node).flat()) if (typeof child?.type === 'string') yield* walk(child);
}

const cut = ({ start, end }) => source.slice(0, start) + source.slice(end);

function moved({ start, end }, position) {
  const statement = `\n${source.slice(start, end)}\n`;
  if (position <= start) return source.slice(0, position) + statement + source.slice(position, start) + source.slice(end);
  return source.slice(0, start) + source.slice(end, position) + statement + source.slice(position);
}

const blocksOf = (statement) =>
  [statement.consequent, statement.alternate, statement.block, statement.handler?.body, statement.finalizer, statement.body].filter(
    (it) => it?.type === 'BlockStatement',
  );

function* edits(node) {
  // The only statement of an `if` without braces.
  for (const branch of node.type === 'IfStatement' ? [node.consequent, node.alternate] : []) {
    if (branch) yield ['delete', `${source.slice(0, branch.start)};${source.slice(branch.end)}`];
  }
  if (node.type !== 'BlockStatement' && node.type !== 'Program') return;
  for (const [index, statement] of node.body.entries()) {
    yield ['delete', cut(statement)];
    const [previous, next] = [node.body[index - 1], node.body[index + 1]];
    const blocks = blocksOf(statement);
    for (const block of blocks) {
      if (block.body.length > 0) yield ['indent', moved(block.body.at(-1), statement.end)];
      if (next) yield ['indent', moved(next, block.end - 1)];
    }
    if (blocks[0]?.body.length > 0) yield ['indent', moved(blocks[0].body[0], statement.start)];
    if (blocks[0] && previous) yield ['indent', moved(previous, blocks[0].start + 1)];
  }
}

function parses(code) {
  try {
    return Boolean(parseModule(code));
  } catch {
    return false;
  }
}

const structural = [...walk(parseModule(source))].flatMap((node) => [...edits(node)]).filter(([, code]) => parses(code));
const others = mutants(source, Infinity, seeded(0));
console.log(JSON.stringify([...structural.map(([operator, code]) => ({ operator, source: code })), ...others]));
