//! Decides which findings and errors are reported.

use crate::collect::CollectTree as _;
use crate::input::declaration::{declares_queue, has_queue_resource};
use crate::input::layout::{Layout, Role, common_path};
use crate::input::relevance::{FileType, mentions_queue, names_queue_system};
use crate::input::source::{SourceFile, Sources, normalize};
use crate::readers::{Context, is_application, is_included};
use crate::suppress::directives::Directives;
use crate::{
    Analysis, Assumption, Diagnostic, ErrorKind, Harm, Input, Location, Options, Severity, Text, rules,
};
use std::cell::LazyCell;
use std::collections::{BTreeMap, BTreeSet};

/// Directories of examples and tests. `test` and `demo` are omitted as common environment names, `example` as a Java package.
const SAMPLE_DIRECTORIES: [&str; 7] =
    ["examples", "samples", "tests", "unittests", "e2e", "fixtures", "testdata"];

const SAMPLE_CODE: Assumption = Assumption::new(
    "sample_code",
    Text {
        en: "Assumes that tests and examples do not run in production.",
        th: "สมมติว่า test และโค้ดตัวอย่างไม่ได้ทำงานบน production",
    },
);

/// Recognizes the discovered files that are examples or tests, and so should not fail a check.
#[derive(Default)]
pub(crate) struct Samples<'a> {
    discovered: Option<&'a BTreeSet<String>>,
    /// The path that the project's files share. If it is `examples`, the examples are what is being checked.
    root: String,
}

impl<'a> Samples<'a> {
    pub(crate) fn new(discovered: &'a BTreeSet<String>, layout: &Layout) -> Self {
        let (tests, others): (Vec<_>, Vec<_>) =
            discovered.iter().partition(|it| layout.role(it) == Role::Test);
        let files = if others.is_empty() { tests } else { others };
        Samples { discovered: Some(discovered), root: common_path(files.into_iter().map(|it| normalize(it))) }
    }

    fn is_discovered(&self, file: &str) -> bool {
        self.discovered.is_some_and(|it| it.contains(file))
    }

    fn is_in_sample_directory(&self, file: &str) -> bool {
        let path = normalize(file);
        let shared = path.split('/').zip(self.root.split('/')).take_while(|(a, b)| a == b).count();
        path.split('/').skip(shared).any(|it| SAMPLE_DIRECTORIES.contains(&it))
    }

    /// Lowers the findings in discovered examples and test code to notes. Templates in `test` are exempt: they may be deployed.
    pub(crate) fn lower_findings(&self, analysis: &mut Analysis, is_test: bool) {
        for queue in &mut analysis.queues {
            let is_test_code = is_test && is_application(queue.system);
            for finding in &mut queue.diagnostics {
                let file = &finding.location.file;
                if self.is_discovered(file) && (is_test_code || self.is_in_sample_directory(file)) {
                    finding.severity = Severity::Note;
                    finding.assumptions.push(SAMPLE_CODE);
                }
            }
        }
    }

    /// Turns the errors in discovered tests into warnings, and sets `hides_queue` for files that declare a production queue.
    pub(crate) fn rate_errors(&self, analysis: &mut Analysis, inputs: &[Input], is_test: bool) {
        if is_test {
            return analysis
                .warnings
                .extend(analysis.errors.extract_if(.., |it| self.is_discovered(&it.file)));
        }
        let is_sample = |file: &str| self.is_discovered(file) && self.is_in_sample_directory(file);
        analysis
            .warnings
            .extend(analysis.errors.extract_if(.., |it| it.kind.is_limit() && is_sample(&it.file)));
        for error in analysis.errors.iter_mut().chain(&mut analysis.warnings) {
            error.is_unread = !is_sample(&error.file)
                && matches!(
                    error.kind,
                    ErrorKind::CdkSource
                        | ErrorKind::AmqpSource
                        | ErrorKind::UnreadQueue
                        | ErrorKind::Utf16WithoutBom
                );
        }
        let is_unparsed = |kind: ErrorKind| {
            kind.is_syntax() || matches!(kind, ErrorKind::TooLarge | ErrorKind::Utf16WithoutBom)
        };
        for error in analysis.errors.iter_mut().filter(|it| is_unparsed(it.kind)) {
            error.hides_queue = self.is_discovered(&error.file)
                && !self.is_in_sample_directory(&error.file)
                && inputs.iter().any(|it| it.name == error.file && declares_queue(it));
        }
    }
}

/// Removes the duplicate queues and findings that arise when several projects include the same module.
pub(crate) fn duplicates(analysis: &mut Analysis) {
    let (mut queues, mut findings) = (BTreeMap::new(), BTreeSet::new());
    analysis.queues.retain_mut(|queue| {
        let position = |it: &Location| (it.file.clone(), it.line, it.column);
        let (next, had_findings) = (queues.len(), !queue.diagnostics.is_empty());
        let missing: Vec<_> = queue.questions.iter().filter_map(|it| it.missing.clone()).collect();
        let key = (queue.name.clone(), queue.consumer.clone(), position(&queue.location), missing);
        let id = *queues.entry((key, had_findings)).or_insert(next);
        queue.diagnostics.retain(|it| {
            findings.insert((id, it.rule.id, it.reason, it.severity as u8, position(&it.location)))
        });
        id == next || !queue.diagnostics.is_empty()
    });
}

/// Applies the rule selection, merges the findings of one cause, and applies the ignore comments and the baseline.
pub(crate) fn findings(analysis: &mut Analysis, sources: &Sources, options: &Options) {
    let directives = Directives::read(sources, &mut analysis.warnings);
    for queue in &mut analysis.queues {
        queue.diagnostics.retain(|it| options.selects(it.rule.id));
        rules::merge(queue);
        let is_ignored = |id: &str| directives.cover(id, &queue.location);
        let is_covered =
            |it: &Diagnostic| is_ignored(it.rule.id) || directives.cover(it.rule.id, &it.location);
        let ignored = queue.diagnostics.extract_if(.., |it| {
            // Accepting a risk at run time does not accept a deployment that fails.
            if it.rule.harm == Harm::Refused { is_covered(it) } else { it.parts().iter().any(is_covered) }
        });
        analysis.ignored += ignored.count();
        // A question is moot if none of the findings that it could add would be reported.
        queue.questions.retain_mut(|question| {
            let is_open_ended = question.consequences.is_empty();
            question.consequences.retain_mut(|it| {
                it.rules.retain(|id| options.selects(id) && !is_ignored(id));
                !it.rules.is_empty()
            });
            is_open_ended || !question.consequences.is_empty()
        });
    }
    analysis.baselined = options.baseline.as_ref().map_or(0, |it| it.suppress(&mut analysis.queues));
    for queue in &mut analysis.queues {
        queue.update_status();
    }
}

/// Whether a file that no reader took declares a queue, and is not read as a part of another file either.
pub(crate) fn has_unread_queue(file: &SourceFile, context: Context) -> bool {
    // Code that only imports a task or consumes a queue has none of its settings.
    let only_uses = matches!(FileType::of(&file.name), Some(FileType::Python | FileType::JavaScript))
        && !["Celery(", "@shared_task", "new Queue", "new Bull", "registerQueue"]
            .iter()
            .any(|it| file.text().contains(it));
    let is_declared = !only_uses && declares_queue(&Input::new(&file.name, file.text().as_bytes()));
    (is_declared || has_queue_resource(file.text())) && !is_included(file, context)
}

/// Keeps each error, lowers it to a warning, or drops it. A problem in a file that the user named is always reported. One in a
/// discovered file stays an error only if the file may define a queue.
pub(crate) fn errors(analysis: &mut Analysis, inputs: &[Input], sources: &Sources, options: &Options) {
    let is_queue_config = |name: &str| inputs.iter().any(|it| it.name == name && names_queue_system(it));
    let is_terraform = |file: &SourceFile| FileType::of(&file.name) == Some(FileType::Terraform);
    let has_queue = |file: &SourceFile| mentions_queue(&file.name, file.text());
    let modules_with_queues = LazyCell::new(|| {
        sources
            .files()
            .iter()
            .filter(|it| is_terraform(it) && has_queue(it))
            .map(SourceFile::directory)
            .collect_tree::<BTreeSet<_>>()
    });
    // A file may be part of several projects.
    let mut seen = BTreeSet::new();
    for error in std::mem::take(&mut analysis.errors) {
        let list = match (error.kind, sources.named(&error.file)) {
            _ if !seen.insert((error.file.clone(), error.code(), error.subject.clone())) => continue,
            (kind, _) if kind == ErrorKind::MissingInclude || kind.is_limit() => &mut analysis.errors,
            (ErrorKind::CdkSource | ErrorKind::AmqpSource | ErrorKind::UnreadQueue, _) => {
                &mut analysis.warnings
            }
            _ if !options.discovered.contains(&error.file) => &mut analysis.errors,
            (ErrorKind::Empty | ErrorKind::NotRecognized, _) => continue,
            (ErrorKind::TooLarge | ErrorKind::Utf16WithoutBom, _) if is_queue_config(&error.file) => {
                &mut analysis.errors
            }
            // It may define a variable that a queue uses, and Terraform cannot read it either.
            (ErrorKind::Utf16WithoutBom, _) if FileType::of(&error.file) == Some(FileType::Terraform) => {
                &mut analysis.errors
            }
            (_, Some(file)) if is_terraform(file) && modules_with_queues.contains(file.directory()) => {
                &mut analysis.errors
            }
            // It may still call a module that has queues.
            (_, Some(file)) if is_terraform(file) => &mut analysis.warnings,
            (_, Some(file)) if !has_queue(file) => continue,
            (kind, _) if kind.is_syntax() || kind == ErrorKind::UnrenderedTemplate => &mut analysis.errors,
            _ => &mut analysis.warnings,
        };
        list.push(error);
    }
}
