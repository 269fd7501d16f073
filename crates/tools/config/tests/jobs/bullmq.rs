//! BullMQ: code that is easily misread, and changes to a file that must not change the result.

use super::{check, expect};
use config::{ErrorKind, Input, Options, analyze};

/// Files of a directory in `tests/config/cases`.
macro_rules! files {
    ($case:literal: $($name:literal),+) => {
        [$(($name, include_str!(concat!("../../../../../tests/config/cases/", $case, "/", $name)))),+]
    };
}

/// A seeded linear congruential generator.
pub(crate) struct Random(pub(crate) u64);

impl Random {
    pub(super) fn below(&mut self, limit: usize) -> usize {
        self.0 = self.0.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        (self.0 >> 33) as usize % limit
    }

    pub(crate) fn pick<T: Copy>(&mut self, items: &[T]) -> T {
        items[self.below(items.len())]
    }
}

#[test]
fn no_queue_is_hidden_by_the_code_before_it() {
    expect(&files!("js-regex-backtick": "q.ts"), "no_letters");
    expect(&files!("js-regex-slash-star": "q.ts"), "no_letters");
    expect(&files!("nested-calls": "q.ts"), "no_letters");
    expect(&files!("js-import-alias": "q.ts", "r.ts"), "no_letters");
}

#[test]
fn values_follow_the_rules_of_the_language() {
    expect(
        &files!("js-parent-import": "src/billing/q.ts", "src/billing/defaults.ts", "src/defaults.ts"),
        "no_letters",
    );
    expect(&files!("js-commented-import": "q.ts", "old.ts", "current.ts"), "");
    expect(&files!("js-multiline-product": "q.ts"), "");
    expect(&files!("js-parameter-shadow": "q.ts"), "?options.attempts ?options.removeOnFail");
}

#[test]
fn a_file_with_a_syntax_error_is_not_checked() {
    let [(name, text)] = files!("unterminated": "q.ts");
    let error = match analyze(&[Input::new(name, text.as_bytes())], &Options::default()) {
        Ok(mut analysis) => analysis.errors.remove(0),
        Err(error) => error,
    };
    assert_eq!(error.line, 3);
}

#[test]
fn job_options_have_no_effect_on_a_queue_or_worker() {
    let analysis = check(&files!("bull-worker-attempts": "q.ts"));
    let ignored = analysis.diagnostics().filter(|it| it.1.rule.id == "ignored_setting");
    assert_eq!(ignored.map(|it| it.1.location.line).collect::<Vec<_>>(), [2, 3]);
    for (code, expected) in [
        ("new Worker('a', run, { backoff: 1000 });", "ignored_setting"),
        ("new Worker('a', run, { removeOnFail: { count: 100 } });", ""),
        ("new Worker('a', run, { ...shared, concurrency: 2 });", ""),
        ("@Processor('a', { attempts: 9 }) class A {}", "ignored_setting"),
        ("new Queue('b', { removeOnFail: true, defaultJobOptions: shared });", "ignored_setting"),
    ] {
        let queue = "import 'bullmq';\nconst shared = { attempts: 3 };\nnew Queue('a', { defaultJobOptions: shared });";
        expect(&[("a.ts", &format!("{queue}\n{code}"))], expected);
    }
}

#[test]
fn only_code_that_uses_the_library_counts() {
    let queue = "import { Queue as Q, Worker as W } from 'bullmq';\n\
        export const q = new Q('a', { defaultJobOptions: { attempts: 3, removeOnFail: true } });\n";
    for (code, expected) in [
        ("new W('a', run).on('failed', save);", "(no_letters)"),
        ("new W('a', run); log(\"on('failed'\");", "no_letters"),
        ("class Queue {}\nnew Queue(5);", "no_letters"),
        ("function f(q) { q.add('x', {}, { attempts: 1 }); }", "no_letters"),
        ("const other = q;\nother.add('x', {}, { attempts: 1 });", "(one_try) no_letters"),
    ] {
        expect(&[("a.ts", &format!("{queue}{code}"))], expected);
    }
    let producer = "import { q as mail } from './a';\nmail.add('x', {}, { attempts: 1 });";
    expect(&[("a.ts", queue), ("b.ts", producer)], "(one_try) no_letters");
}

/// Projects with one statement on each line and spaces between the tokens. `$Name` is an imported name, and `$$Name` imports it.
const PROJECTS: [&[(&str, &str)]; 3] = [
    &[
        ("lib/limits.ts", "export const HOUR = 60 * 60 ;\nexport const BASE = { attempts : 3 } ;"),
        (
            "queue.ts",
            "import { $$Queue , $$Worker } from 'bullmq' ;\nimport { $$HOUR , $$BASE } from './lib/limits' ;\n\
             const age = $HOUR / 2 ;\n\
             export const mail = new $Queue ( 'mail' , { defaultJobOptions : { ... $BASE , removeOnFail : { age } } } ) ;\n\
             new $Worker ( 'mail' , run , { lockDuration : 5 * 1000 , attempts : 2 } ) ;",
        ),
        (
            "send.ts",
            "import { $$mail } from './queue' ;\n$mail . add ( 'a' , { } , { removeOnFail : true } ) ;",
        ),
    ],
    &[
        (
            "app.ts",
            "import { $$BullModule } from '@nestjs/bullmq' ;\n\
             $BullModule . forRoot ( { defaultJobOptions : { attempts : 4 } } ) ;\n\
             $BullModule . registerQueue ( { name : 'bills' } ) ;",
        ),
        (
            "bills/service.ts",
            "import { $$InjectQueue } from '@nestjs/bullmq' ;\n\
             class A { constructor ( @ $InjectQueue ( 'bills' ) private jobs : Jobs ) { } \
             run ( ) { this . jobs . add ( 'a' , { } , { removeOnFail : true } ) ; } }",
        ),
    ],
    &[
        (
            "make.ts",
            "import { $$Queue } from 'bullmq' ;\n\
             export function makeQueue ( id : string ) { return new $Queue ( id , { defaultJobOptions : { removeOnFail : 0 } } ) ; }",
        ),
        ("use.ts", "import { $$makeQueue } from './make' ;\nimport 'bullmq' ;\n$makeQueue ( 'sms' ) ;"),
        (
            "work.ts",
            "import { $$Worker } from 'bullmq' ;\nnew $Worker ( 'sms' , run ) . on ( 'failed' , save ) ;",
        ),
    ],
];

const UNRELATED: [&str; 12] = [
    "// import { HOUR } from './old';",
    "/* new Queue('old', { defaultJobOptions: { removeOnFail: true } }); */",
    "log(\"BullModule.forRoot({}); worker.on('failed', save) /*\");",
    "log(`new Queue('${name}') ${`'`}`);",
    "text.replace(/[`'\"(]/g, '');",
    "if (text) /\\/*$/.test(text);",
    "log(total / 2, '/', count++ / 3);",
    "{ const age = 1, HOUR = 2; log(age, HOUR); }",
    "items.forEach((mail, age) => { age = 0; mail.add(age); });",
    "new Set<string>().add('a');",
    "(class { age = 5; attempts() { return 'ก'; } });",
    "for (let age = 0; age < 9; age++) log(age);",
];

fn disguise(text: &str, random: &mut Random) -> String {
    let suffix = random.pick(&["", "Alias"]);
    let mut result = String::new();
    for line in text.lines() {
        for _ in 0..random.below(3) {
            result.extend([random.pick(&UNRELATED), "\n"]);
        }
        for token in line.split(' ') {
            let token = match (token.strip_prefix("$$"), token.strip_prefix('$')) {
                (Some(name), _) => format!("{name} as {name}{suffix}"),
                (_, Some(name)) => format!("{name}{suffix}"),
                _ => token.replace('\'', random.pick(&["'", "\""])),
            };
            // A line break after these words would end the statement.
            let spaces = if matches!(&*token, "return" | "private") { 3 } else { 6 };
            let space = [" ", "\t", " /* ' { = */ ", "\n", "\r\n  ", " // `(\n"][random.below(spaces)];
            result.extend([&token, space]);
        }
    }
    result
}

fn summary(files: &[(&str, String)]) -> Vec<String> {
    let analysis = check(&files.iter().map(|(name, text)| (*name, text.as_str())).collect::<Vec<_>>());
    // A file that has only constants may be reported as not recognized.
    assert!(analysis.errors.iter().all(|it| it.kind == ErrorKind::NotRecognized), "{:?}", analysis.errors);
    let queues = analysis.queues.iter().map(|queue| {
        let values: Vec<_> = queue.settings.iter().map(|it| (it.id, it.value)).collect();
        let findings: Vec<_> = queue.diagnostics.iter().map(|it| (it.rule.id, it.severity)).collect();
        format!("{} {:?} {values:?} {findings:?}", queue.name, queue.status)
    });
    queues.collect()
}

#[test]
fn comments_unrelated_code_aliases_and_formatting_change_nothing() {
    let mut random = Random(1);
    for project in PROJECTS {
        let plain: Vec<_> = project.iter().map(|(name, text)| (*name, text.replace('$', ""))).collect();
        let expected = summary(&plain);
        assert!(matches!(&expected[..], [queue] if queue.contains("no_letters")), "{expected:?}");
        for _ in 0..20 {
            let files: Vec<_> =
                project.iter().map(|(name, text)| (*name, disguise(text, &mut random))).collect();
            assert_eq!(summary(&files), expected, "{files:#?}");
        }
    }
}
