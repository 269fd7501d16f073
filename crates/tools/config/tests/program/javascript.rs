//! JavaScript's and TypeScript's scopes, mutation and modules.

use super::{check, setting};
use config::SettingId;

/// The attempts of a queue whose default options are `o`. The code may place the queue with `QUEUE`.
pub(super) fn attempts(code: &str, others: &[(&str, &str)]) -> Option<i64> {
    let code = if code.contains("QUEUE") { code.to_owned() } else { format!("{code}\nQUEUE") };
    let code = code.replace("QUEUE", "new Queue('a', { defaultJobOptions: o });");
    let code = format!("import {{ Queue }} from 'bullmq';\n{code}");
    setting(&[&[("app/src/jobs/q.ts", &*code)], others].concat(), SettingId::MaxAttempts)
}

#[test]
fn a_variable_is_known_only_if_every_assignment_is() {
    for (code, expected) in [
        ("let n = 2; n *= 3;", Some(6)),
        ("let n = 2; { let n = 9; n += 1; }", Some(2)),
        ("let n; if (a) n = 4; else n = 4;", Some(4)),
        ("const [, n] = [1, 2];", Some(2)),
        ("const { a: { n = 7 } } = { a: {} };", Some(7)),
        ("const n = Number(process.env.N ?? '8');", Some(8)),
        ("const n = process.env.N ? Number(process.env.N) : 8;", Some(8)),
        ("const n = LIMIT || 8;", None),
        ("let n = 2; if (a) n = 4;", None),
        ("let n = 2; a && (n = 4);", None),
        ("let n = 2; for (const a of b) n++;", None),
        ("let n = 2; try { n = 3; a(); n = 2; } catch {}", None),
        ("let n = 2; function later() { n = 4; }", None),
        ("let n = 2; [n] = a();", None),
    ] {
        assert_eq!(attempts(&format!("{code}\nconst o = {{ attempts: n }};"), &[]), expected, "{code}");
    }
}

#[test]
fn changes_to_an_options_object_are_followed_or_unknown() {
    for (code, expected) in [
        ("const alias = o; alias.attempts = 5;", Some(5)),
        ("const copy = { ...o }; copy.attempts = 5;", Some(3)),
        ("function tune(it) { it.attempts = 5; } tune(o);", Some(5)),
        ("delete o.attempts;", Some(1)),
        ("QUEUE o.attempts = 5;", None),
        ("function tune(it) { if (a) return; it.attempts = 5; } tune(o);", None),
        ("o[key] = 5;", None),
        ("if (a) o.attempts = 5;", None),
        ("a.forEach(() => { o.attempts = 5; });", None),
        ("Object.assign(o, other);", None),
        ("import { tune } from './missing'; tune(o);", None),
        ("import lib from 'lib'; lib.update(o);", None),
        ("import lib from 'lib'; lib.add('a', o);", None),
        ("connect().retry(o);", None),
        ("function send(queue) { queue.add('a', {}, o); }", Some(3)),
        ("o.tune = function () { this['attempts'] = 5; }; o.tune();", None),
        ("o.tune = function () { Object.assign(this, a); }; o.tune();", None),
        ("o.show = function () { /* Not this. */ }; o.show();", Some(3)),
        ("function* tune(it) { it.attempts = 5; } tune(o);", None),
        ("async function tune(it) { await a; it.attempts = 5; } tune(o);", None),
        ("async function tune(it) { await a; it.attempts = 5; } await tune(o);", Some(5)),
        ("async function start(it) { await a(it.attempts); } start(o);", Some(3)),
        ("while (a) { QUEUE o.attempts = 5; }", None),
        ("function make() { QUEUE } make(); o.attempts = 5;", None),
        ("function make({ o }) { QUEUE }", None),
    ] {
        assert_eq!(attempts(&format!("const o = {{ attempts: 3 }};\n{code}"), &[]), expected, "{code}");
    }
}

#[test]
fn an_object_of_strings_keeps_only_its_names_after_an_unknown_call() {
    for code in [
        "const o = { jobId: 'x' }; tune(o);",
        "const o = { jobId: 'x' }; function later() { tune(o); }",
        "const a = { jobId: 'x' }; tune(a); const o = { attempts: 3, ...a };",
        "const a = { jobId: 'x' }; tune(a); const o = { attempts: a.attempts };",
        "const a = { n: '3' }; tune(a); const o = { attempts: Number(a.n) };",
    ] {
        assert_eq!(attempts(code, &[]), None, "{code}");
    }
    let code = "import { Queue } from 'bullmq';\nconst names = { a: 'mail' }; show(names); show(names); new Queue(names.a);";
    assert_eq!(check(&[("q.ts", code)]).queues[0].name, "mail");
}

#[test]
fn imports_resolve_by_the_rules_of_the_language() {
    let files = [
        ("app/src/jobs/o.ts", "export const o = { attempts: 2 };"),
        ("app/src/o.ts", "export const o = { attempts: 3 };\nexport default { attempts: 4 };"),
        ("app/src/all/index.ts", "export * from './deep';\nexport { o as renamed } from '../o';"),
        ("app/src/all/deep.ts", "export const make = (n: number) => ({ attempts: n + 1 });"),
        ("app/src/old.js", "module.exports = { o: { attempts: 6 } };"),
        ("app/src/a.ts", "export { o } from './b';"),
        ("app/src/b.ts", "export { o } from './a';"),
        ("one/shared/o.ts", "export const o = { attempts: 7 };"),
        ("two/shared/o.ts", "export const o = { attempts: 8 };"),
    ];
    for (code, expected) in [
        ("import { o } from './o.js';", Some(2)),
        ("import { o } from '../o';", Some(3)),
        ("import { o } from '@/o';", Some(3)),
        ("import o from '../o';", Some(4)),
        ("import * as all from '../all'; const o = all.renamed;", Some(3)),
        ("import { make } from '../all'; const o = make(4);", Some(5)),
        ("const { o } = require('../old');", Some(6)),
        ("import { o } from '../../o';", None),
        ("import { o } from '../a';", None),
        ("import { o } from '@repo/shared/o';", None),
    ] {
        assert_eq!(attempts(code, &files), expected, "{code}");
    }
}

#[test]
fn another_module_may_change_an_export_but_a_test_does_not() {
    let options = ("app/src/o.ts", "export const o = { attempts: 3 };");
    let change = "import { o } from './o';\no.attempts = 5;";
    for (name, expected) in [("app/src/boot.ts", None), ("app/src/boot.test.ts", Some(3))] {
        assert_eq!(attempts("import { o } from '../o';", &[options, (name, change)]), expected, "{name}");
    }
}
