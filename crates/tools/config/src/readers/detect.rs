//! Detects which systems a file configures, from its name and structure.

use super::{
    Reader, attributes, bullmq, bullmq_usage, celery, cloudformation, connect, rabbitmq, serverless, sidekiq,
    spring, terraform,
};
use crate::error::{ErrorKind, SyntaxError};
use crate::input::relevance::{FileType, declares_amqp_queue, is_cdk, limits_celery, mentions_process};
use crate::input::source::{SourceFile, Sources};
use crate::parse::{hcl, properties};
use crate::tree::Node;

/// The readers for a file: usually one, but each document of a YAML stream may need its own.
pub(crate) fn detect(file: &SourceFile, sources: &Sources) -> Result<Vec<&'static Reader>, SyntaxError> {
    let text = file.text();
    if FileType::of(&file.name).is_some_and(FileType::is_code) && is_cdk(text) {
        return Err(unrecognized(text));
    }
    let reader = match FileType::of(&file.name) {
        Some(FileType::Terraform) => Some(&terraform::READER),

        Some(FileType::Python) => celery::is_celery(text).then_some(&celery::READER),
        Some(FileType::JavaScript) => (bullmq_usage::is_program(file, sources)
            || bullmq_usage::calls_factory(file, sources))
        .then_some(&bullmq::READER),
        Some(FileType::Ruby) => sidekiq::is_program(text).then_some(&sidekiq::READER),

        Some(FileType::Jvm) => spring::is_program(text).then_some(&spring::READER),

        Some(FileType::OtherCode) => None,
        // The Sidekiq and Celery readers look these up themselves.
        None if mentions_process(&file.name, text) || limits_celery(&file.name, text) => {
            return Ok(Vec::new());
        }
        file_type => return by_structure(file, sources, file_type == Some(FileType::Document)),
    };
    if reader.is_none() && declares_amqp_queue(&file.name, text) {
        return Err(SyntaxError { kind: ErrorKind::AmqpSource, at: 0 });
    }
    reader.map(|it| vec![it]).ok_or_else(|| unrecognized(text))
}

fn unrecognized(text: &str) -> SyntaxError {
    SyntaxError { kind: if is_cdk(text) { ErrorKind::CdkSource } else { ErrorKind::NotRecognized }, at: 0 }
}

/// Detects the readers from a file's content. If `is_document`, the name says JSON or YAML, so the text is not read as code.
fn by_structure(
    file: &SourceFile,
    sources: &Sources,
    is_document: bool,
) -> Result<Vec<&'static Reader>, SyntaxError> {
    let text = file.text();
    let is_json = file.json_start().is_some();
    if !is_json
        && !is_document
        && is_terraform(text)
        && !sources.documents(file).roots.iter().any(cloudformation::is_template)
    {
        return Ok(vec![&terraform::READER]);
    }
    let documents = sources.documents(file);
    let mut readers: Vec<_> = documents.roots.iter().filter_map(|it| of_document(file, it)).collect();
    readers.sort_by_key(|it| it.system);
    readers.dedup_by_key(|it| it.system);
    if readers.is_empty() && documents.roots.iter().any(attributes::is_document) {
        readers.push(&attributes::READER);
    }
    if readers.is_empty() && !is_json && !is_document && !is_cdk(text) {
        readers.extend(of_text(file, sources));
    }
    match documents.error {
        _ if !readers.is_empty() => Ok(readers),
        _ if !is_json && !is_document && is_cdk(text) => Err(unrecognized(text)),
        Some(error) if is_document && is_templated(text) => {
            Err(SyntaxError { kind: ErrorKind::UnrenderedTemplate, ..error })
        }
        Some(error) if is_json || is_document || resembles_yaml(text) => Err(error),
        _ => Err(SyntaxError { kind: ErrorKind::NotRecognized, at: 0 }),
    }
}

/// Whether a text has Helm, Jinja or ERB tags. CloudFormation's `{{resolve:…}}` does not count.
fn is_templated(text: &str) -> bool {
    ["{{-", "{{ ", "{{.", "{%", "<%"].iter().any(|tag| text.contains(tag))
}

fn of_document(file: &SourceFile, root: &Node) -> Option<&'static Reader> {
    match root {
        _ if terraform::is_document(root) => Some(&terraform::READER),
        _ if cloudformation::is_template(root) => Some(&cloudformation::READER),
        _ if connect::connectors(root).next().is_some() => Some(&connect::READER),
        _ if serverless::is_service(root) => Some(&serverless::READER),
        _ if rabbitmq::is_definitions(root) => Some(&rabbitmq::READER),
        _ if spring::is_properties(root) => Some(&spring::READER),
        _ if sidekiq::is_config_of(file, root) => Some(&sidekiq::READER),
        _ => None,
    }
}

fn of_text(file: &SourceFile, sources: &Sources) -> Option<&'static Reader> {
    let text = file.text();
    let is_code = is_source_code(text);
    match properties::read(file) {
        _ if is_code && bullmq_usage::is_program(file, sources) => Some(&bullmq::READER),
        _ if is_code && spring::is_program(text) => Some(&spring::READER),
        _ if is_code && sidekiq::is_program(text) => Some(&sidekiq::READER),
        root if connect::config(&root).is_some() => Some(&connect::READER),
        root if spring::is_properties(&root) => Some(&spring::READER),
        _ => celery::is_celery(text).then_some(&celery::READER),
    }
}

pub(super) fn is_source_code(text: &str) -> bool {
    text.lines().any(|it| {
        it.trim_end().ends_with([';', '{', ')', '(']) || it.contains(" = ") || it.starts_with("class ")
    })
}

fn resembles_yaml(text: &str) -> bool {
    text.lines().filter(|it| it.trim_end().ends_with(':') || it.contains(": ")).count() * 2
        > text.lines().count()
}

/// Whether a text contains Terraform blocks.
fn is_terraform(text: &str) -> bool {
    const BLOCKS: [&str; 8] =
        ["resource", "module", "variable", "data", "provider", "output", "locals", "terraform"];
    text.lines().any(|line| {
        let line = line.trim_start();
        let word = hcl::word(line);
        let rest = line[word.len()..].trim_start();
        BLOCKS.contains(&word)
            && (rest.starts_with('"') || (rest.starts_with('{') && ["locals", "terraform"].contains(&word)))
    })
}

#[cfg(test)]
mod tests {
    use crate::{Analysis, Error, Input, Options, analyze};

    fn check(text: &str) -> Result<Analysis, Error> {
        analyze(&[Input::new("", text.as_bytes())], &Options::default())
    }

    /// One sample input for each reader.
    const TEXTS: [&str; 8] = [
        "locals { t = 5 }\nresource \"aws_sqs_queue\" \"a\" {\n  visibility_timeout_seconds = max(local.t, \"${local.t * 6}\")\n}\n",
        "Resources:\n  A:\n    Type: AWS::SQS::Queue\n    Properties: { VisibilityTimeout: !Ref B }\n",
        r#"{"Attributes": {"QueueArn": "a:b", "VisibilityTimeout": "30", "RedrivePolicy": "{\"maxReceiveCount\":5}"}}"#,
        r#"{"rabbitmq_version": "4.1", "policies": [], "queues": [{"name": "a", "arguments": {"x-queue-type": "quorum"}}]}"#,
        "app.conf.update(task_acks_late=True, broker_url=\"redis://\", task_time_limit=60 * (5 + 1))\n",
        "connector.class=a\nerrors.tolerance=all\n",
        "import { Queue } from 'bullmq';\nnew Queue('a', { defaultJobOptions: { attempts: 2 * 2 } });\n",
        "class A\n  sidekiq_options retry: false, queue: 'low'\nend\n",
    ];

    /// Syntax fragments that the fuzz test inserts to corrupt an input.
    const SIGNS: [&str; 16] = [
        "{",
        "}",
        "[",
        "]",
        "(",
        ")",
        "\"",
        "'",
        "${",
        "\n",
        "<<A\n",
        "&a *a",
        "=>",
        "\\",
        "ก",
        "99999999999999999999",
    ];

    #[test]
    fn a_list_cut_out_of_an_export_is_read() {
        let queues = r#"{"queues": [{"name": "a", "arguments": {"x-queue-type": "quorum"}}]}"#;
        assert!(check(queues).is_ok());
    }

    #[test]
    fn a_changed_value_leaves_the_lines_and_comments_around_it() {
        let text = r#"
resource "aws_sqs_queue" "work" {
  visibility_timeout_seconds = 180
  redrive_policy = jsonencode({
    deadLetterTargetArn = aws_sqs_queue.dead.arn
    maxReceiveCount     = 1 # at once
  })
}
resource "aws_sqs_queue" "dead" { message_retention_seconds = 1209600 }
"#;
        let analysis = check(text).unwrap();
        let fixes = analysis.diagnostics().filter_map(|(_, it)| it.fix.as_ref());
        let change =
            fixes.flat_map(|it| &it.changes).find(|it| it.before.contains("maxReceiveCount")).unwrap();
        assert_eq!(change.before, "    maxReceiveCount     = 1 # at once");
        assert!(
            change.after.starts_with("    maxReceiveCount     = ") && change.after.ends_with(" # at once"),
            "{change:?}"
        );
    }

    #[test]
    fn corrupted_inputs_are_checked_or_rejected_at_an_existing_line() {
        // A seeded random number generator keeps the test deterministic.
        let mut chance = 7_u32;
        let mut below = |most: usize| {
            chance = chance.wrapping_mul(1_664_525).wrapping_add(1_013_904_223);
            (chance >> 8) as usize % most
        };
        for _ in 0..300 {
            let mut text: Vec<char> = TEXTS[below(TEXTS.len())].chars().collect();
            for _ in 0..=below(4) {
                let at = below(text.len() + 1);
                let to = text.len().min(at + below(12));
                let sign = if below(3) == 0 { "" } else { SIGNS[below(SIGNS.len())] };
                text.splice(at..to, sign.repeat(1 + below(3) * below(80)).chars());
            }
            let text: String = text.into_iter().collect();
            if let Err(error) = check(&text) {
                let lines = text.matches(['\n', '\r']).count() + 1;
                assert!(error.line as usize <= lines, "{error:?} of {text:?}");
            }
        }
    }
}
