//! Runs generated programs with every combination of their environment variables. If the checker finds no problem in a program,
//! every run of it must be safe.

use super::bullmq::Random;
use super::check;
use config::{QueueStatus, Severity};
use std::io::Write;
use std::process::{Command, Stdio};

/// A language's program templates. In a template, `$` is one of the `values`, `#` a fresh number, `?` a condition, and `@` a
/// block.
struct Language {
    file: &'static str,
    /// A command that runs the programs on standard input, and prints for each whether all of its runs were safe.
    runner: [&'static str; 3],
    programs: &'static [&'static str],
    values: &'static [&'static str],
    conditions: &'static [&'static str],
    /// Statements whose effect the checker must be able to determine.
    plain: &'static [&'static str],
    other: &'static [&'static str],
}

const CELERY: Language = Language {
    file: "tasks.py",
    runner: [
        super::PYTHON_COMMAND,
        "-c",
        r#"
import itertools, json, os, sys, types
class Conf:
    def __init__(self): self.broker_transport_options = {}
    def update(self, values=(), **more): vars(self).update(values, **more)
class Celery:
    def __init__(self, *names, **options): self.conf = Conf()
    def autodiscover_tasks(self): pass
def tune(it): (it.conf.broker_transport_options if isinstance(it, Celery) else it)["visibility_timeout"] = 60
sys.modules.update(celery=types.SimpleNamespace(Celery=Celery), library=types.SimpleNamespace(tune=tune))
def is_safe(program, values):
    os.environ.update(zip("AB", values))
    exec(program, names := {})
    conf = names["app"].conf
    return not conf.task_acks_late or conf.broker_transport_options.get("visibility_timeout", 3600) >= conf.task_time_limit
for program in json.load(sys.stdin):
    print(all(is_safe(program, values) for values in itertools.product(["", "1"], repeat=2)))
"#,
    ],
    programs: &[
        "import os, library\nfrom celery import Celery\no = {'visibility_timeout': 10800}\napp = Celery('a', broker='redis://')\napp.conf.update(task_acks_late=True, task_time_limit=7200)\n@\n",
        "import os, library\nfrom celery import Celery\ndef create():\n o = {'visibility_timeout': 10800}\n app = Celery('a', broker='redis://')\n app.conf.update(task_acks_late=True, task_time_limit=7200)\n @\n return app\napp = create()\n",
    ],
    values: &["10800", "10800", "20000", "60"],
    conditions: &["os.getenv('A')", "not os.getenv('A')", "os.getenv('B')", "False"],
    plain: &[
        "app.conf.broker_transport_options = {'visibility_timeout': $}",
        "app.conf.broker_transport_options = o",
        "app.conf.update(broker_transport_options={'visibility_timeout': $})",
        "app.conf.broker_transport_options['visibility_timeout'] = $",
        "app.conf.broker_transport_options.update(visibility_timeout=$)",
        "o['visibility_timeout'] = $",
        "app.conf.task_time_limit = 3000",
        "app.conf.task_time_limit = 7200",
        "app.autodiscover_tasks()",
    ],
    other: &[
        "if ?:\n @",
        "if ?:\n @\nelse:\n @",
        "for _ in [1] if ? else []:\n @",
        "try:\n @\n if ?: raise ValueError\n @\nexcept ValueError:\n @",
        "import contextlib\nwith contextlib.suppress(ValueError):\n if ?: raise ValueError\n @",
        "def f#():\n @",
        "def f#():\n @\nf#()",
        "def f#():\n if ?: return\n @\nf#()",
        "def f#():\n @\nf#()\n@\nif ?: f#()",
        "def f#(it):\n it['visibility_timeout'] = $\nf#(o)",
        "? and app.conf.update(broker_transport_options={'visibility_timeout': $})",
        "app.conf.update(broker_transport_options=o)",
        "app.conf.task_acks_late = False",
        "app.conf.task_acks_late = True",
        "app.conf.broker_transport_options.pop('visibility_timeout', 0)",
        "app.conf.broker_transport_options.setdefault('visibility_timeout', $)",
        "p# = app.conf.broker_transport_options\np#['visibility_timeout'] = $",
        "p# = o if ? else {}\np#['visibility_timeout'] = $",
        "for p# in [o]: p#.update(visibility_timeout=$)",
        "library.tune(o)",
        "library.tune(app)",
        "other# = Celery('b', broker='redis://')\nother#.conf.broker_transport_options = {'visibility_timeout': $}",
    ],
};

const BULLMQ: Language = Language {
    file: "queue.cjs",
    runner: [
        "node",
        "-e",
        r"
for (const program of JSON.parse(require('node:fs').readFileSync(0, 'utf8'))) {
  let isSafe = true;
  class Queue {
    constructor(name, options) { this.jobsOpts = options.defaultJobOptions; }
    add(name, data, options) { isSafe &&= !{ ...this.jobsOpts, ...options }.removeOnFail; }
  }
  const modules = { bullmq: { Queue }, library: { tune(it = this) { it.removeOnFail = true; } } };
  for (const A of ['', '1']) for (const B of ['', '1']) new Function('require', 'process', program)((it) => modules[it], { env: { A, B } });
  console.log(isSafe ? 'True' : 'False');
}",
    ],
    programs: &[
        "const { Queue } = require('bullmq'), library = require('library');\nlet o = { attempts: 5, removeOnFail: $ };\n@\nconst queue = new Queue('a', { defaultJobOptions: o });\nqueue.add('b', {});",
        "const { Queue } = require('bullmq'), library = require('library');\nfunction create() {\n let o = { attempts: 5, removeOnFail: $ };\n @\n return new Queue('a', { defaultJobOptions: o });\n}\nconst queue = create();\nqueue.add('b', {});",
        "const { Queue } = require('bullmq'), library = require('library');\nlet o = { attempts: 5, removeOnFail: $ };\n@\nconst queue = new Queue('a', { defaultJobOptions: o });\n@\nqueue.add('b', {});",
    ],
    values: &["false", "false", "true"],
    conditions: &["process.env.A", "!process.env.A", "process.env.B", "false"],
    plain: &[
        "o.removeOnFail = $;",
        "o = { ...o, removeOnFail: $ };",
        "Object.assign(o, { removeOnFail: $ });",
        "delete o.removeOnFail;",
        "console.assert(o);",
    ],
    other: &[
        "if (?) {\n @\n}",
        "if (?) {\n @\n} else {\n @\n}",
        "for (let i = 0; i < 2 && ?; i++) {\n @\n}",
        "try {\n @\n if (?) throw 1;\n @\n} catch {\n @\n}",
        "function f#() {\n @\n}",
        "function f#() {\n @\n}\nf#();",
        "function f#() {\n if (?) return;\n @\n}\nf#();",
        "const f# = (it) => { it.removeOnFail = $; };\n? && f#(o);",
        "const p# = (?) ? o : {};\np#.removeOnFail = $;",
        "const p# = { o }, k# = Object.keys(p#)[0];\np#[k#].removeOnFail = $;",
        "for (const p# of [o]) p#.removeOnFail = $;",
        "[o].forEach((it) => { it.removeOnFail = $; });",
        "Object.values({ o }).forEach((it) => { it.removeOnFail = $; });",
        "new (class { constructor(it) { it.removeOnFail = $; } })(o);",
        "const p# = ? && o;\nif (p#) p#.removeOnFail = $;",
        "const p# = new Set();\np#.add(o);\nfor (const it of p#) it.removeOnFail = $;",
        "o.tune = function () { this.removeOnFail = $; };\no.tune();",
        "o.tune = function () { this.removeOnFail = $; };\no['tune']();",
        "o.tune = function () { this.removeOnFail = $; };\no[Object.keys({ tune: 1 })[0]]();",
        "o.tune = library.tune;\no.tune();",
        "library.tune(o);",
    ],
};

impl Language {
    /// Fills in a template. Blocks nest up to `depth` levels, and use only `plain` statements when `depth` is 0.
    fn render(&self, template: &str, random: &mut Random, depth: usize) -> String {
        let number = random.below(1 << 30).to_string();
        let line = |line: &str| {
            if let Some(indent) = line.strip_suffix('@') {
                let mut statement = || {
                    let forms = if depth == 0 || random.below(2) == 0 { self.plain } else { self.other };
                    self.render(random.pick(forms), random, depth.saturating_sub(1))
                };
                let block = [statement(), statement()].join("\n");
                return block.lines().map(|it| format!("{indent}{it}")).collect::<Vec<_>>().join("\n");
            }
            let line = line.replace('#', &number).replace('$', random.pick(self.values));
            line.replacen('?', random.pick(self.conditions), 1)
        };
        template.lines().map(line).collect::<Vec<_>>().join("\n")
    }

    #[expect(clippy::disallowed_methods, reason = "a longer run is optional")]
    fn verify(&self) {
        let count = std::env::var("PROGRAM_CASES").map_or(300, |it| it.parse().unwrap());
        let mut random = Random(78);
        let template = |index: usize| self.programs[index / 3 % self.programs.len()];
        let programs: Vec<_> = (0..count).map(|it| self.render(template(it), &mut random, it % 3)).collect();
        let mut runner = Command::new(self.runner[0]);
        let mut runner =
            runner.args(&self.runner[1..]).stdin(Stdio::piped()).stdout(Stdio::piped()).spawn().unwrap();
        runner.stdin.take().unwrap().write_all(&serde_json::to_vec(&programs).unwrap()).unwrap();
        let output = String::from_utf8(runner.wait_with_output().unwrap().stdout).unwrap();
        assert_eq!(output.lines().count(), count);
        let (mut clean, mut wrong) = (0, Vec::new());
        for (index, (program, verdict)) in programs.iter().zip(output.lines()).enumerate() {
            let analysis = check(&[(self.file, program)]);
            let is_decided =
                analysis.queues.iter().all(|it| !matches!(it.status, QueueStatus::Undecidable { .. }));
            let is_clean = is_decided && analysis.diagnostics().all(|it| it.1.severity == Severity::Note);
            // A template with two blocks (BullMQ's last) changes options after the queue exists, so it may be undecidable.
            let is_plain = index % 3 == 0 && template(index).matches('@').count() == 1;
            if (is_clean && verdict != "True")
                || (is_plain && (!is_decided || is_clean != (verdict == "True")))
            {
                wrong.push(format!("decided: {is_decided}, safe: {verdict}\n{program}\n"));
            }
            clean += usize::from(is_clean && !is_plain);
        }
        println!("{clean} of {count} programs are clean and not plain");
        wrong.sort_by_key(String::len);
        assert!(wrong.is_empty(), "{} are wrong:\n{}", wrong.len(), wrong[..wrong.len().min(6)].join("\n"));
        assert!(clean * 20 >= count, "only {clean} of {count} programs test the claim");
    }
}

#[test]
fn a_clean_celery_program_is_safe_in_every_run() {
    CELERY.verify();
}

#[test]
fn a_clean_bullmq_program_is_safe_in_every_run() {
    BULLMQ.verify();
}
