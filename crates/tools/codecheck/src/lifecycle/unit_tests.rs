//! The `unittest` cases of a checked Python file, and their effect on its verdict.

use super::protocol;
use super::report::{ErrorCode, Report, Verdict};
use serde::{Deserialize, Serialize};

/// A Python module whose `create_runtime` wraps that of [`PYTHON_RUNTIME`](super::PYTHON_RUNTIME).
pub const PYTHON_UNIT_TESTS: &str = include_str!("../../runtime/unit_tests.py");

/// The requests that follow a check. Listing runs no case, so its reply arrives even if a case never ends.
const REQUESTS: [&str; 2] = [r#"{"unit_tests":"list"}"#, r#"{"unit_tests":"run"}"#];

/// The `unittest` cases of a file, and where it imports `Demo` from.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "CodeUnitTests"))]
pub struct UnitTests {
    /// The module that the file imports `Demo` from. Only then do the cases affect the verdict.
    pub demo_module: Option<String>,
    /// The file that defines `Demo`, unless that is the checked file.
    pub demo_file: Option<String>,
    /// In the order in which they ran.
    pub cases: Vec<UnitTest>,
}

/// One `unittest` case.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "CodeUnitTest"))]
pub struct UnitTest {
    /// Its class and method.
    pub name: String,
    /// `passed`, `failed`, `skipped` or `unfinished`.
    pub result: &'static str,
    /// The first line of a failure's message. It may be empty.
    pub message: String,
    /// The line of a failure in the checked file.
    pub line: Option<u32>,
}

#[derive(Deserialize)]
struct Listing {
    demo_module: Option<String>,
    demo_file: Option<String>,
    names: Vec<String>,
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct CaseReply {
    result: String,
    message: String,
    line: Option<u32>,
}

impl Report {
    /// The next request line for a Python file, given the replies to the earlier ones. `None` if there is no more to ask.
    pub fn unit_test_request(&self, replies: &[String]) -> Option<&'static str> {
        let has_cases =
            |reply: &String| serde_json::from_str(reply).is_ok_and(|it: Listing| !it.names.is_empty());
        let is_due = self.error.is_none() && replies.first().is_none_or(has_cases);
        REQUESTS.get(replies.len()).copied().filter(|_| is_due)
    }

    /// Adds the cases to the report. A reply that is missing or unreadable leaves them unfinished, which is never a pass.
    pub fn add_unit_tests(&mut self, replies: &[String]) {
        if self.error.is_some() {
            return;
        }
        let Some(Listing { demo_module, demo_file, names }) =
            replies.first().and_then(|it| serde_json::from_str(it).ok())
        else {
            return self.leave_tests_unfinished();
        };
        if demo_module.is_none() && names.is_empty() {
            return;
        }
        let results: Vec<CaseReply> =
            replies.get(1).and_then(|it| serde_json::from_str(it).ok()).unwrap_or_default();
        let case = |(name, CaseReply { result, message, line })| {
            let result =
                ["passed", "failed", "skipped"].into_iter().find(|it| *it == result).unwrap_or("unfinished");
            UnitTest { name, result, message, line }
        };
        let results = results.into_iter().chain(std::iter::repeat_with(CaseReply::default));
        let cases: Vec<_> = names.into_iter().zip(results).map(case).collect();
        let has = |result| demo_module.is_some() && cases.iter().any(|it| it.result == result);
        if has("failed") && self.verdict == Verdict::Passes {
            self.verdict = Verdict::Differs;
        } else if has("unfinished") {
            self.leave_tests_unfinished();
        }
        self.unit_tests = Some(UnitTests { demo_module, demo_file, cases });
    }

    fn leave_tests_unfinished(&mut self) {
        if self.verdict == Verdict::Passes {
            self.verdict = Verdict::CouldNotCheck;
            self.error = Some(*protocol::error(ErrorCode::UnfinishedTests, "", None));
        }
    }
}
