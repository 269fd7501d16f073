//! A Python handler's other files, of which each worker has its own.

use super::Project;
use serde_json::{Value, json};
use std::fs::read_to_string;
use std::process::Command;

const HANDLER: &str = "def handler(msg, api):\n    id = msg.body['refundId']\n    ";
const PAY_WITH_KEY: &str = "api.payments.refund(msg.body, key=key_for(id)); api.broker.ack()";
const RANDOM_KEYS: &str =
    "import uuid\nmade = {}\ndef key_for(id): return made.setdefault(id, str(uuid.uuid4()))";

/// The error's code, or each failing run without its lines and random keys.
fn outline(project: &Project, task: &str) -> Value {
    let report: Value =
        serde_json::from_str(&project.check(&["a.py", "--json", "--task", task]).stdout).unwrap();
    let runs = report["counterexamples"].as_array().unwrap().iter().map(|run| {
        let calls: Vec<_> = run["steps"].as_array().unwrap().iter().map(|it| &it["event"]["name"]).collect();
        json!([run["violation"], run["cause"], run["faults"], calls])
    });
    json!({"verdict": report["verdict"], "error": report["error"]["code"], "runs": runs.collect::<Vec<_>>()})
}

/// Checks a handler with these definitions in its own file and then in an imported one, and returns the common outline.
#[track_caller]
fn in_either_place(task: &str, definitions: &str, statements: &str) -> Value {
    let project = Project::new();
    let in_main = outline(project.write("a.py", &format!("{definitions}\n{HANDLER}{statements}")), task);
    project
        .write("state.py", definitions)
        .write("a.py", &format!("from state import *\n{HANDLER}{statements}"));
    assert_eq!(outline(&project, task), in_main, "{definitions}");
    in_main
}

#[test]
fn keys_that_an_imported_file_keeps_are_lost_with_the_worker() {
    for definitions in [
        RANDOM_KEYS,
        "import functools, uuid\n@functools.cache\ndef key_for(id): return str(uuid.uuid4())",
        "import itertools\nnumbers = itertools.count(1)\ndef key_for(id): return next(numbers)",
        "last = 0\ndef key_for(id):\n global last\n last += 1\n return last",
        "import random\ndice = random.Random()\ndef key_for(id): return dice.random()",
        "import os\nPID = os.getpid()\ndef key_for(id): return f'{PID}{id}'",
    ] {
        let outline = in_either_place("idempotency-key", definitions, PAY_WITH_KEY);
        assert_eq!(outline["verdict"], "breaks_invariant", "{definitions}");
    }
}

#[test]
fn no_state_leaks_from_one_explored_run_into_another() {
    let first_call = "api.payments.refund(FIRST.setdefault(id, msg.body), key=id); api.broker.ack()";
    assert_eq!(in_either_place("agent-tool", "FIRST = {}", first_call)["runs"][0][1], "lost_variable");

    let pay_once = "if id not in seen: api.payments.refund(msg.body); seen.add(id)\n    api.broker.ack()";
    let methods = " def __contains__(self, id): return id in self.ids\n def add(self, id): self.ids += [id]";
    for definitions in [
        "seen = set()".to_owned(),
        format!("import threading\nclass Seen(threading.local):\n ids = ()\n{methods}\nseen = Seen()")
            .replace("[id]", "(id,)"),
        format!("class Seen:\n ids = []\n{methods}\nseen = Seen()"),
        format!("class Seen:\n __slots__ = ['ids']\n{methods}\nseen = Seen(); seen.ids = ()")
            .replace("[id]", "(id,)"),
        "def make():\n ids = ()\n class Seen:\n  def __contains__(self, id): return id in ids\n  \
         def add(self, id):\n   nonlocal ids\n   ids += (id,)\n return Seen()\nseen = make()"
            .to_owned(),
    ] {
        let outline = in_either_place("idempotency-key", &definitions, pay_once);
        assert_eq!([&outline["runs"][0][0], &outline["runs"][0][1]], ["duplicated", "lost_variable"]);
    }
    let cache = pay_once.replace("msg.body", "msg.body, key=id");
    assert_eq!(in_either_place("idempotency-key", "seen = set()", &cache)["error"], "shared_state");
}

#[test]
fn a_file_is_reloaded_however_it_is_imported() {
    let project = Project::new();
    for file in ["keys.py", "app/keys.py", "plain/deep/keys.py", "lib/found.py"] {
        project.write(file, RANDOM_KEYS);
    }
    project.write("app/__init__.py", "from .keys import key_for");
    for source in [
        format!("{HANDLER}from keys import key_for; {PAY_WITH_KEY}"),
        format!("from app import key_for\n{HANDLER}{PAY_WITH_KEY}"),
        format!("import plain.deep.keys\nkey_for = plain.deep.keys.key_for\n{HANDLER}{PAY_WITH_KEY}"),
        format!("import sys; sys.path.append('lib')\nfrom found import key_for\n{HANDLER}{PAY_WITH_KEY}"),
    ] {
        let run = &outline(project.write("a.py", &source), "idempotency-key")["runs"][0];
        assert_eq!([&run[0], &run[1]], ["duplicated", "lost_variable"], "{source}");
    }
}

#[test]
#[expect(clippy::disallowed_methods, reason = "the checked code counts its imports in files")]
fn a_correct_handler_passes_with_few_reloads_and_none_of_an_installed_package() {
    let project = Project::new();
    let counted = |name: &str| format!("with open('{name}.log', 'a') as log: log.write('.')\n");
    project.write("env/site-packages/installed.py", &counted("installed"));
    project
        .write("vendored.py", &counted("vendored"))
        .write("vendored-1.dist-info/RECORD", "vendored.py,,\n");
    project.write("registry.py", "makers = []\ncalls = []");
    project.write("plugin.py", "import registry\nregistry.makers.append(str)");
    let keys = "import time, installed, vendored, registry\ntime.sleep(0.2)\n\
                def key_for(id):\n import plugin\n registry.calls.append(id)\n [make] = registry.makers\n return make(id)";
    project.write("keys.py", &(counted("keys") + keys));
    let imports = "import sys; sys.path.append('env/site-packages')\nfrom keys import key_for\nfrom registry import makers";
    project.write("a.py", &format!("{imports}\n{HANDLER}{PAY_WITH_KEY}"));
    project.check(&["a.py", "--task=idempotency-key"]).assert_prints(0, &["No issues found"]);
    let loads = |name: &str| read_to_string(project.0.path().join(format!("{name}.log"))).unwrap().len();
    // The check has eleven distinct deliveries, and one more worker lives through all of them.
    assert_eq!(["keys", "installed", "vendored"].map(loads), [12, 1, 1]);
}

#[test]
fn a_file_on_pythonpath_is_reloaded() {
    let project = Project::new();
    project.write("lib/keys.py", RANDOM_KEYS);
    project.write("ack-order.py", &format!("from keys import key_for\n{HANDLER}{PAY_WITH_KEY}"));
    let mut command = Command::new(env!("CARGO_BIN_EXE_dlq-lab"));
    command.args(["check", "--timeout=120", "ack-order.py"]).current_dir(&project.0).env("PYTHONPATH", "lib");
    assert!(command.output().unwrap().stdout.starts_with(b"Duplicated ("));
}
