// Plants breaking and compatible changes in small libraries, and checks the guard's verdict on each.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { packageBreaks } from './package-api.ts';
import { rustApi, rustBreaks } from './rust-api.ts';
import { type Crate, RUSTDOC_FLAGS, readCrate } from './rustdoc.ts';

/** Without `expected`, the change is compatible. A break must name its case: by its path, or by an item named `CASE`. */
type Case = [released: string, current: string, expected?: string];

const RUST: Case[] = [
  ['pub fn f(_: u8) {}', 'pub fn f(_: u16) {}', 'fn (u8)'],
  ['pub fn f() {}', 'fn f() {}', 'removed'],
  ['pub fn f() {}', 'pub(crate) fn f() {}', 'removed'],
  ['pub mod m { pub fn f() {} }', 'mod m { pub fn f() {} }', 'removed'],
  ['pub use base::New;', 'use base::New;', 'removed'],
  ['pub struct S; impl S { pub fn f() {} pub fn g() {} }', 'pub struct S; impl S { fn f() {} pub fn g() {} }', 'fn f'],
  ['pub const fn f() {}', 'pub fn f() {}', 'const fn'],
  ['pub fn f<T>(_: T) {}', 'pub fn f<T: Copy>(_: T) {}', 'fn <T0>'],
  ['pub const A: [u8; 1] = [0];', 'pub const A: [u8; 2] = [0; 2];', '[u8; 1]'],
  ['pub enum E { A }', 'pub enum E { A, B }', 'new variant B'],
  ['pub enum E { A }', 'pub enum E { A, #[doc(hidden)] B }', 'new variant B'],
  ['pub enum E { A, B }', 'pub enum E { B, A }', 'variant A = 0'],
  ['pub enum E { A { a: u8 } }', 'pub enum E { A { a: u8, b: u8 } }', 'variant A'],
  ['pub enum E { A(u8) }', '#[non_exhaustive] pub enum E { A(u8) }', 'exhaustive'],
  ['pub struct S { pub a: u8 }', 'pub struct S { pub a: u8, pub b: u8 }', 'new field b'],
  ['pub struct S { pub a: u8 }', 'pub struct S { pub a: u8, b: u8 }', 'exhaustive'],
  ['pub struct S(pub u8);', 'pub struct S(pub u8, u8);', 'exhaustive'],
  ['#[derive(Clone)] pub struct S;', 'pub struct S;', 'Clone'],
  ['pub struct S(u8);', 'pub struct S(std::rc::Rc<u8>);', 'Send'],
  ['pub struct S; impl S { pub fn f(&self) {} }', 'pub struct S; impl S { pub fn f(&mut self) {} }', 'fn f'],
  ['pub struct S; pub use S as Old;', 'pub struct S;', 'Old'],
  ['pub trait T {}', 'pub trait T { fn f(&self); }', 'new required f'],
  ['pub trait T { fn f() {} }', 'pub trait T { fn f(); }', 'new required f'],
  ['pub trait T {}', 'pub trait T: Send {}', 'supertraits'],
  ['pub trait T {}', 'pub trait T { fn f() {} }', 'dyn compatible'],
  ['mod m { pub struct CASE(pub u8); } pub type A = m::CASE;', 'mod m { pub struct CASE(pub i8); } pub type A = m::CASE;', 'field 0: u8'],
  ['pub enum Moved { A }', 'pub use base::Grown as Moved;', 'new variant B'],
  ['pub fn f() {}', '#[doc(hidden)] pub mod internal { pub fn f() {} }', 'removed'],
  ['pub mod internal { pub fn f() {} }', 'pub mod internal {}', 'removed'],
  ['#[doc(hidden)] pub mod other { pub fn f() {} }', '#[doc(hidden)] pub mod other {}', 'removed'],
  [
    '#[doc(hidden)] pub mod internal { pub fn f() {} } pub use internal::f;',
    '#[doc(hidden)] pub mod internal { pub fn f() {} }',
    'removed',
  ],
  [
    '#[doc(hidden)] pub mod internal { pub struct CASE(pub u8); } pub type A = internal::CASE;',
    '#[doc(hidden)] pub mod internal { pub struct CASE(pub i8); } pub type A = internal::CASE;',
    'field 0: u8',
  ],
  ['#[doc(hidden)] pub mod internal { #[derive(Clone)] pub struct S; impl S { pub fn f() {} } pub fn g() {} }', ''],
  ['mod m { #[derive(Clone)] pub struct CASE; } #[doc(hidden)] pub mod internal { pub use super::m::CASE; }', ''],
  ['pub fn f<A: Copy>(a: A) {}', 'pub const fn f<B>(b: B) where B: Copy {} pub fn g() {}'],
  ['pub fn f(_: Vec<u8>) {}', 'pub type List<T> = Vec<T>; pub fn f(_: List<u8>) {}'],
  ['#[non_exhaustive] pub enum E { A }', '#[non_exhaustive] pub enum E { B, A }'],
  ['pub struct S { a: u8 }', '#[derive(Clone)] pub struct S { b: u16, pub c: u8 }'],
  ['pub trait T { fn f(&self); }', 'pub trait T { fn f(&self) {} fn g(&self) {} }'],
  ['pub struct S; impl S { pub fn new() -> S { S } } pub fn f(_: S) {}', 'pub use base::New as S; pub fn f(_: base::New) {}'],
  ['mod m { pub struct CASE; } pub fn f(_: m::CASE) {}', 'pub struct CASE; pub fn f(_: CASE) {}'],
  ['pub struct S; struct P; trait T {} impl T for S {} impl From<P> for S { fn from(_: P) -> S { S } } fn f() {}', 'pub struct S;'],
  ['#[derive(Clone)] struct CASE;', ''],
  ['pub fn moved() {}', 'pub use base::all::*;'],
  ['pub fn f() {}', 'mod compat { pub fn f() {} } pub use compat::*;'],
];
const BASE = `mod private { pub struct New; impl New { pub fn new() -> Self { New } } }
  pub use private::New; pub enum Grown { A, B } pub mod all { pub fn moved() {} }`;

const TYPESCRIPT: Case[] = [
  ['export type A = { a: string }', 'export type A = { a: number }', 'was string, is number'],
  ['export type A = { a: string }', 'export type A = { a: any }', 'is any'],
  ['export type A = { a?: 1 }', 'export type A = {}', '.a: removed'],
  ['export type A = { a: 1 }', 'export type A = { a?: 1 }', 'now optional'],
  ['export type A = { a: 1 }', 'export type A = { readonly a: 1 }', 'now read-only'],
  ['export type A = { a: 1 }[] | null', 'export type A = { a: 1; b: 1 }[] | null', 'new required property'],
  ['export type A = 1 | 2', 'export type A = 1 | 2 | 3', 'can now be 3'],
  ['export type A = Record<string, [1, 2]>', 'export type A = Record<string, [1, 3]>', 'was 2'],
  ['export type A = 1', 'export type B = 1', 'A: removed'],
  ['export class C { f(a: 1 | 2): void }', 'export class C { f(a: 1): void }', 'no longer accepts 2'],
  ['export class C {}', 'declare class C {} export type { C }', 'C: removed'],
  ['export function f(): void', 'export function f(a: 1): void', 'new required parameter'],
  ['export function f(): Promise<{ a: 1 }>', 'export function f(): Promise<{ b: 1 }>', 'f().a: removed'],
  ['declare global { interface M { e: CustomEvent<1> } }', 'declare global { interface M { e: CustomEvent<number> } }', 'M.e: was 1'],
  ['export type A = { next: A | null }', 'type B = { next: B | null; b?: 1 }; export type { B, B as A }'],
  ['export class C { #private; f(a: 1): C }', 'export class C { #private; f(a: 1 | 2, b?: 1): C; g(): void }'],
  ['export function f(): { a: 1 }', 'export function f(): { a: 1; b: 1 }'],
  ['export interface S<T> { f(): T | null }', 'export interface S<T> { f(): null | T }'],
  ['export interface LabEvents { a: Event }', 'export interface LabEvents { a: Event; b: Event }'],
];

function assertVerdicts(cases: Case[], breaks: string[]): void {
  for (const [index, [released, current, expected]] of cases.entries()) {
    const found = breaks.filter((line) => new RegExp(`\\bcase${index}\\b`).test(line)).join('\n');
    assert.ok(expected ? found.includes(expected) : found === '', `${released} -> ${current}: ${found || 'no break found'}`);
  }
}

test('Rust: breaks fail; additions and moves behind re-exports pass', (context) => {
  const cwd = mkdtempSync(join(tmpdir(), 'dlq-lab-guard-'));
  context.after(() => rmSync(cwd, { recursive: true }));
  const env = { ...process.env, RUSTC_BOOTSTRAP: '1' };
  const run = (tool: string, name: string, input: string, flags: string[]) =>
    execFileSync(tool, ['-', '--edition=2024', '--crate-type=lib', `--crate-name=${name}`, `--out-dir=${cwd}`, ...flags], { env, input });
  const document = (name: string, source: string): Crate => {
    run('rustdoc', name, source, [...RUSTDOC_FLAGS, '--document-private-items', '--cap-lints=allow', `--extern=base=${cwd}/libbase.rmeta`]);
    return readCrate(join(cwd, `${name}.json`));
  };
  const version = (side: 0 | 1) =>
    document(
      'library',
      RUST.map((sources, index) => `pub mod case${index} { ${sources[side].replaceAll('CASE', `case${index}`)} }`).join('\n'),
    );
  run('rustc', 'base', BASE, ['--emit=metadata']);
  assertVerdicts(RUST, rustBreaks(rustApi([version(0)]), [version(1), document('base', BASE)]));
});

function packageOf(sources: string[], folder: string): Record<string, string> {
  const exports = Object.fromEntries(sources.map((_, index) => [`./case${index}`, { types: `./${folder}/case${index}.d.ts` }]));
  const files = Object.fromEntries(sources.map((source, index) => [`${folder}/case${index}.d.ts`, `${source}\nexport {};`]));
  return { ...files, 'package.json': JSON.stringify({ exports }) };
}

test('TypeScript: breaks fail; additions and moved files pass', () => {
  const version = (side: 0 | 1, folder: string) =>
    packageOf(
      TYPESCRIPT.map((sources) => sources[side]),
      folder,
    );
  assertVerdicts(TYPESCRIPT, packageBreaks(version(0, 'engine'), version(1, 'moved')));
});

test('TypeScript: a removed entry point fails', () => {
  assert.deepEqual(packageBreaks(packageOf([''], 'engine'), packageOf([], 'engine')), ['dlq-lab/case0: entry point removed']);
});
