//! What a chat or a web page adds to copied code is removed, and nothing else is.

use codecheck::SourceLanguage::{JavaScript, Python};
use codecheck::unwrapped_source;
use codecheck::{task_sources, tasks};

#[test]
fn fences_and_a_margin_go_and_every_line_keeps_its_number() {
    for (language, pasted, code) in [
        (JavaScript, "```js\nf();\n```", "\nf();\n"),
        (JavaScript, "\u{feff}````ts title=\"a.ts\"\r\n  f();\r\n````\r\n", "\r\n  f();\r\n\r\n"),
        (Python, "  ```python\n  def f():\n      pass\n  ```\n", "\ndef f():\n    pass\n\n"),
        (Python, "# A note\n\tdef f():\n\n\t\tpass\n", "# A note\ndef f():\n\n\tpass\n"),
        (Python, "import json\n    def f():\n        pass", "import json\ndef f():\n    pass"),
        (Python, "def f():\n\u{a0} \u{a0} pass", "def f():\n    pass"),
        (Python, "\u{a0}\u{a0}def\u{a0}f():\n\u{a0}\u{a0}\u{a0}pass", "def f():\n pass"),
    ] {
        assert_eq!(unwrapped_source(pasted, language), code);
    }
}

#[test]
fn code_that_runs_is_unchanged() {
    let tricky = [
        (Python, "from json import (\n    dumps,\n)\n"),
        (Python, "import json, \\\n    time\n"),
        (Python, "  # A note\nA = '''\n\u{a0}SELECT\n'''\n"),
        (JavaScript, "  const a = `\n`;\n  const b = ``;\n"),
    ];
    let starters = [Python, JavaScript].into_iter().flat_map(|language| {
        tasks().map(move |task| (language, task_sources(task, language).unwrap().starter))
    });
    for (language, code) in starters.chain(tricky) {
        assert_eq!(unwrapped_source(code, language), code);
    }
}
