//! A JavaScript handler's other files, of which each worker has its own.

use super::{Project, Run};
use serde_json::json;
use std::fs::read_to_string;

const RANDOM_KEYS: &str = "const made = {}; const keyFor = (id) => (made[id] ??= crypto.randomUUID());";
const STABLE_KEYS: &str = "const keyFor = (id) => `refund:${id}`;";
const IMPORT: &str = "import { keyFor } from './keys.mjs';";

/// Ways for a handler to get `keyFor` from the files of [`project`].
const IMPORTS: [&str; 13] = [
    IMPORT,
    "import * as all from './keys.mjs'; const { keyFor } = all;",
    "import { keyFor } from './lib/deep/keys.js';",
    "import { keyFor } from './lib/keys.cjs';",
    "import { keyFor } from './lib/index.mjs';",
    "import { keyFor } from './cycle.mjs';",
    "import { keyFor } from './awaits.mjs';",
    "import { keyFor } from './lazy.mjs';",
    "import { keyFor } from './lazy.cjs';",
    "const { keyFor } = require('./lib/keys.cjs');",
    "const { keyFor } = require('./keys.mjs');",
    "const { keyFor } = require('./lib');",
    "const keyFor = (id) => require('./lib/keys.cjs').keyFor(id);",
];

/// Files that define `keyFor` in either module format, and others that pass it on.
fn project(definition: &str) -> Project {
    let project = Project::new();
    let module = format!("{definition} export {{ keyFor }};");
    let lazy = "async (id) => (await import('./keys.mjs')).keyFor(id)";
    project
        .write("keys.mjs", &module)
        .write("lib/deep/keys.js", &module)
        .write("lib/keys.cjs", &format!("{definition} exports.keyFor = keyFor;"))
        .write("lib/index.mjs", "export * from './deep/keys.js';")
        .write("lib/index.js", "module.exports = require('./keys.cjs');")
        .write("cycle.mjs", &format!("import './back.mjs'; {module}"))
        .write("back.mjs", "import { keyFor } from './cycle.mjs';")
        .write("awaits.mjs", "export const { keyFor } = await import('./keys.mjs');")
        .write("lazy.mjs", &format!("export const keyFor = {lazy};"))
        .write("lazy.cjs", &format!("exports.keyFor = {lazy};"));
    project
}

fn handler(import: &str) -> String {
    format!(
        "{import}\nexport async function handler(msg, api) {{
           await api.payments.refund(msg.body, {{ key: await keyFor(msg.body.refundId) }});
           await api.broker.ack();
         }}"
    )
}

fn check(project: &Project, source: &str) -> Run {
    project.write("a.mjs", source).check(&["a.mjs", "--task=idempotency-key", "--json"])
}

#[test]
fn keys_that_another_file_keeps_are_lost_with_the_worker_however_it_is_imported() {
    let project = project(RANDOM_KEYS);
    project.write("inner.mjs", &handler(IMPORT));
    for source in
        IMPORTS.map(handler).iter().map(String::as_str).chain(["export { handler } from './inner.mjs';"])
    {
        let run = &check(&project, source).json(1)["counterexamples"][0];
        assert_eq!([&run["violation"], &run["cause"]], ["duplicated", "lost_variable"], "{source}");
    }
}

#[test]
fn a_file_without_state_passes_however_it_is_imported() {
    let project = project(STABLE_KEYS);
    for import in IMPORTS {
        let run = check(&project, &handler(import));
        assert_eq!((run.status, run.stderr.as_str()), (0, ""), "{import}\n{}", run.stdout);
    }
}

#[test]
fn no_kind_of_state_in_another_file_passes() {
    let project = Project::new();
    project.write("made.json", "{}");
    let remember = "export const keyFor = (id) => (made[id] ??= crypto.randomUUID());";
    for helper in [
        "let last = 0; export const keyFor = () => ++last;",
        "const start = Date.now(); export const keyFor = (id) => id + start;",
        "const salt = Math.random(); export const keyFor = (id) => id + salt;",
        "import { pid } from 'node:process'; export const keyFor = (id) => id + pid;",
        "import { threadId } from 'node:worker_threads'; export const keyFor = (id) => id + threadId;",
        &format!("import made from './made.json' with {{ type: 'json' }}; {remember}"),
        &format!("const made = (globalThis.made ??= {{}}); {remember}"),
    ] {
        project.write("keys.mjs", helper);
        assert_eq!(check(&project, &handler(IMPORT)).json(1)["verdict"], "breaks_invariant", "{helper}");
    }
    project.write(
        "keys.mjs",
        "export let salt = ''; export const renew = () => (salt ||= crypto.randomUUID());",
    );
    let live = "import { salt, renew } from './keys.mjs'; const keyFor = (id) => (renew(), id + salt);";
    check(&project, &handler(live)).json(1);
}

#[test]
fn a_file_that_cannot_be_reloaded_is_not_checked() {
    let project = project(RANDOM_KEYS);
    project.write("broken.mjs", "export const keyFor = ;");
    for (import, line) in [
        ("const keyFor = async (id) => (await import('./keys.mjs')).keyFor(id);", json!(null)),
        ("const name = './keys.mjs'; const { keyFor } = require(name);", json!(1)),
        ("\nimport { keyFor } from './broken.mjs';", json!(2)),
        ("\nimport { absent as keyFor } from './keys.mjs';", json!(2)),
    ] {
        let error = &check(&project, &handler(import)).json(2)["error"];
        assert!(
            error["code"] == "exception" && (line.is_null() || error["line"] == line),
            "{import}\n{error}"
        );
    }
}

#[test]
#[expect(clippy::disallowed_methods, reason = "the checked code counts its imports in a file")]
fn an_installed_package_is_loaded_once() {
    let project = Project::new();
    let package =
        "import { appendFileSync } from 'node:fs'; appendFileSync('loads.log', '.'); export default String;";
    project
        .write("node_modules/text/package.json", r#"{"type": "module", "exports": {"import": "./index.js"}}"#)
        .write("node_modules/text/index.js", package)
        .write("keys.mjs", "export { default as keyFor } from 'text';");
    check(&project, &handler(IMPORT)).json(0);
    assert_eq!(read_to_string(project.0.path().join("loads.log")).unwrap(), ".");
}
