//! Generated constants and imports have the value that Node.js computes, or are unknown.

use super::bullmq::Random;
use super::check;
use config::SettingId;
use std::io::Write;
use std::process::{Command, Stdio};

/// Writes the projects on standard input to files, runs them, and prints the `attempts` that each gives its queue.
const RUNNER: &str = r"
const fs = require('node:fs'), path = require('node:path'), url = require('node:url');
const root = fs.mkdtempSync(path.join(require('node:os').tmpdir(), 'dlq-lab-'));
const write = (name, text) => {
  fs.mkdirSync(path.dirname(path.join(root, name)), { recursive: true });
  fs.writeFileSync(path.join(root, name), text);
};
write('node_modules/bullmq/index.js',
  'exports.Queue = class { constructor(name, options) { console.log(`${options.defaultJobOptions.attempts}`); } };');
(async () => {
  for (const [index, files] of JSON.parse(fs.readFileSync(0, 'utf8')).entries()) {
    for (const [name, text] of files) write(`${index}/${name}`, text);
    await import(url.pathToFileURL(path.join(root, `${index}`, files[0][0])));
  }
})().finally(() => fs.rmSync(root, { recursive: true }));
";

fn expression(random: &mut Random, names: &[&str], depth: usize) -> String {
    if depth == 0 {
        return if names.is_empty() || random.below(3) == 0 {
            random.pick(&["2", "3", "7", "0x10", "1_0", "60"]).to_owned()
        } else {
            random.pick(names).to_owned()
        };
    }
    let form = random.pick(&[
        "$1 + $2",
        "$1\n  * $2",
        "($1 + $2) * 2",
        "($1) * 4 / 2",
        "$1 + 9 % 4",
        "2 ** 3 + $1",
        "($1 || $2)",
        "($1 ?? $2)",
        "(0 ?? $1) + $2",
        "(null ?? $1)",
        "($1 > $2 ? 4 : 5)",
        "Math.max($1, $2)",
        "[$1, $2][1]",
        "({ a: $1, a: $2 }).a",
        "Number('1' + 2) + $1",
        "$1 - -($2)",
    ]);
    let mut operand = || {
        let depth = random.below(depth);
        expression(random, names, depth)
    };
    form.replace("$1", &operand()).replace("$2", &operand())
}

/// Generates JavaScript statements that leave a number in `value`.
fn definition(random: &mut Random, names: &[&str]) -> String {
    let form = random.pick(&[
        "const value = $1;",
        "const value = $1, other = $2;",
        "let value = $1; value += $2;",
        "let value = $1; value++;",
        "let value = $1; { let value = $2; value += 1; }",
        "var value = $1; { var value = $2; }",
        "let value = $1; if (Date.now() > 0) value = $2;",
        "let value = $1; for (const step of [1, 2]) value += step;",
        "let value = $1; function unused() { value = $2; }",
        "let value = $1; function set() { value = $2; } set();",
        "let value = $1; [1].forEach(() => { value = $2; });",
        "let value = $1, other = $2; [value, other] = [other, value];",
        "const { a: value = $1 } = { a: $2 };",
        "const { a: value = $1 } = {};",
        "const o = { a: $1, ...{ a: $2 } }; const value = o.a;",
        "const o = { a: $1 }; o.a = $2; const value = o.a;",
        "const o = { a: $1 }; const alias = o; alias.a = $2; const value = o.a;",
        "const o = { a: $1 }; function set(it) { it.a = $2; } set(o); const value = o.a;",
        "const o = Object.freeze({ a: $1 }); const value = o['a'];",
        "const a = $1; const twice = (a) => a * 2; const value = twice($2);",
        "const value = get(); function get(a = $1) { return a; }",
        "class Limits { static a = $1; } const value = Limits.a;",
    ]);
    form.replace("$1", &expression(random, names, 2)).replace("$2", &expression(random, names, 1))
}

/// Generates a project as (path, source) pairs, entry point first. Three modules differ only in their directory and their values.
fn project(random: &mut Random) -> Vec<(String, String)> {
    let is_module = random.below(3) > 0;
    let extension = if is_module { "mjs" } else { "cjs" };
    let (exports, imports, index) = if is_module {
        (
            "export { value as LIMIT }; export default { LIMIT: value + 1 };",
            &[
                "import { LIMIT as limit } from 'PATH';",
                "import * as all from 'PATH'; const limit = all.LIMIT;",
                "import all from 'PATH'; const limit = all.LIMIT;",
            ][..],
            "export * from './limits.mjs'; export { default } from '../limits.mjs';",
        )
    } else {
        (
            random.pick(&["exports.LIMIT = value;", "module.exports = { LIMIT: value };"]),
            &["const { LIMIT: limit } = require('PATH');", "const limit = require('PATH').LIMIT;"][..],
            "module.exports = require('./limits.cjs');",
        )
    };
    let path = random.pick(&["./limits", "../limits", "../lib/limits", "../lib/index", "./../app/limits"]);
    let import = random.pick(imports).replace("PATH", &format!("{path}.{extension}"));
    let library =
        if is_module { "import { Queue } from 'bullmq';" } else { "const { Queue } = require('bullmq');" };
    let value = definition(random, &["limit"]);
    let queue = format!(
        "{library}\n{import}\n{value}\nnew Queue('a', {{ defaultJobOptions: {{ attempts: value }} }});"
    );
    let mut files = vec![("app/queue", queue), ("lib/index", index.to_owned())];
    files.extend(
        ["app/limits", "limits", "lib/limits"]
            .map(|it| (it, format!("{}\n{exports}", definition(random, &[])))),
    );
    files.into_iter().map(|(name, text)| (format!("{name}.{extension}"), text)).collect()
}

#[test]
#[expect(clippy::disallowed_methods, reason = "a longer run is optional")]
fn known_values_are_those_that_node_computes() {
    let count = std::env::var("NODE_CASES").map_or(60, |it| it.parse().unwrap());
    let mut random = Random(2);
    let projects: Vec<_> = (0..count).map(|_| project(&mut random)).collect();
    let mut node = Command::new("node")
        .args(["-e", RUNNER])
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .spawn()
        .unwrap();
    node.stdin.take().unwrap().write_all(&serde_json::to_vec(&projects).unwrap()).unwrap();
    let output = String::from_utf8(node.wait_with_output().unwrap().stdout).unwrap();
    assert_eq!(output.lines().count(), count);
    let (mut known, mut wrong) = (0, Vec::new());
    for (files, actual) in projects.iter().zip(output.lines()) {
        let analysis =
            check(&files.iter().map(|(name, text)| (name.as_str(), text.as_str())).collect::<Vec<_>>());
        let attempts = analysis.queues[0].settings.iter().find(|it| it.id == SettingId::MaxAttempts).unwrap();
        if let Some(value) = attempts.value {
            known += 1;
            wrong.extend(
                (value.to_string() != actual).then(|| format!("{value} instead of {actual}: {files:?}")),
            );
        }
    }
    println!("{known} of {count} values are known");
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    assert!(known * 5 >= count * 2, "only {known} of {count} values are known");
}
