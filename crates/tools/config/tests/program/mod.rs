//! The source evaluator: which values are known, which stay unknown, and where imports lead.

mod javascript;
mod limits;
mod python;
mod ruby;

use config::{Analysis, Input, Options, SettingId, analyze, is_relevant, referenced_files};

/// Checks files as the CLI checks a directory: the relevant ones, and those that they refer to.
fn check(files: &[(&str, &str)]) -> Analysis {
    let all = files.iter().map(|(name, text)| Input::new(name, text.as_bytes()));
    let (mut inputs, mut rejected): (Vec<_>, Vec<_>) = all.partition(is_relevant);
    loop {
        let names: Vec<_> = rejected.iter().map(|it| it.name).collect();
        let needed = referenced_files(&inputs, &names);
        if needed.is_empty() {
            break;
        }
        inputs.extend(rejected.extract_if(.., |it| needed.contains(&it.name)));
    }
    let mut options = Options::default();
    options.discovered.extend(files.iter().map(|it| it.0.to_owned()));
    analyze(&inputs, &options).unwrap()
}

/// A setting of the only queue, or `None` if it is unknown.
fn setting(files: &[(&str, &str)], id: SettingId) -> Option<i64> {
    let analysis = check(files);
    assert_eq!(analysis.errors, [], "{files:#?}");
    let [queue] = &analysis.queues[..] else { panic!("{} queues in {files:#?}", analysis.queues.len()) };
    queue.settings.iter().find(|it| it.id == id).unwrap().value
}
