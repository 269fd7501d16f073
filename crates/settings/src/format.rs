//! Which format a text has, and what its settings are about.

use crate::bounds::Bounds;
use crate::fact::Answers;
use crate::hcl;
use crate::hearing::Matter;
use crate::json;
use crate::mend::Syntax;
use crate::properties;
use crate::readers::{bullmq, celery, cloudformation, connect, rabbitmq, sidekiq, spring, terraform};
use crate::refusal::{Mistake, RefusalCode};
use crate::tree::Node;
use crate::yaml;
use serde::Serialize;

/// A format of settings.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "kebab-case")]
pub enum Format {
    /// Terraform's language.
    Terraform,
    /// A CloudFormation or SAM template.
    Cloudformation,
    /// The answer to `aws sqs get-queue-attributes`.
    Attributes,
    /// Exported definitions, policies or queues of RabbitMQ.
    Rabbitmq,
    /// Settings of Celery.
    Celery,
    /// A connector of Kafka Connect.
    KafkaConnect,
    /// Settings of Spring for Apache Kafka.
    SpringKafka,
    /// A program with BullMQ.
    Bullmq,
    /// Options of Sidekiq.
    Sidekiq,
}

type Read = Result<(Format, Vec<Matter>), Mistake>;

/// Recognises a text and reads it. A text in which no queue was read is an error, never a clean result.
pub(crate) fn read(text: &str, answers: &Answers, bounds: Bounds) -> Read {
    let (format, matters) = dispatch(text, answers, bounds)?;
    if matters.is_empty() { unknown() } else { Ok((format, matters)) }
}

fn dispatch(text: &str, answers: &Answers, bounds: Bounds) -> Read {
    let start = prompt(text);
    let body = &text[start..];
    if body.trim_start().starts_with(['{', '[']) {
        // The same length, so that every place stays right.
        let padded = " ".repeat(start) + body;
        let values = json::read(&padded)?;
        return structured(&values, text, Syntax::Json, answers, bounds);
    }
    if is_terraform(text) {
        let stack = terraform::read(text, answers)?;
        let matters = stack.matters(text, answers, bounds);
        return Ok((Format::Terraform, matters));
    }
    let documents = yaml::read(text);
    if let Ok(documents) = &documents
        && let Ok(found) = structured(documents, text, Syntax::Yaml, answers, bounds)
    {
        return Ok(found);
    }
    let is_program = text.lines().any(|it| {
        it.trim_end().ends_with([';', '{', ')', '(']) || it.contains(" = ") || it.starts_with("class ")
    });
    if is_program {
        if bullmq::is_program(text) {
            return Ok((Format::Bullmq, bullmq::read(text, answers)));
        }
        if spring::is_program(text) {
            return Ok((Format::SpringKafka, vec![spring::program(text, answers)]));
        }
        if sidekiq::is_program(text) {
            return Ok((Format::Sidekiq, sidekiq::read(text, answers)));
        }
    }
    let flat = properties::read(text);
    if let Some(config) = connect::config(&flat) {
        let matter = connect::read(&config, "connector", text, Syntax::Assignment, answers);
        return Ok((Format::KafkaConnect, vec![matter]));
    }
    if spring::is_properties(&flat) {
        return Ok((Format::SpringKafka, vec![spring::properties(&flat, answers)]));
    }
    if celery::is_celery(text) {
        let matters = celery::read(text, answers);
        return Ok((Format::Celery, matters));
    }
    // What has the names of a template and is no YAML has a mistake that can be named.
    let is_yaml = text.lines().filter(|it| it.trim_end().ends_with(':') || it.contains(": ")).count() * 2
        > text.lines().count();
    match documents {
        Err(mistake) if is_yaml => Err(mistake),
        _ => unknown(),
    }
}

fn unknown() -> Read {
    Err(Mistake { code: RefusalCode::NotRecognized, at: 0 })
}

/// Where the answer begins when the command was copied with it.
fn prompt(text: &str) -> usize {
    let is_prompt =
        ["$ ", "% ", "> ", "PS ", "#", "//", "aws "].iter().any(|it| text.trim_start().starts_with(it));
    let json = text.find("\n{").or_else(|| text.find("\n[")).filter(|_| is_prompt);
    json.map_or(0, |it| it + 1)
}

/// Whether blocks of Terraform stand in a text.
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

/// JSON and YAML say the same things.
fn structured(values: &[Node], text: &str, syntax: Syntax, answers: &Answers, bounds: Bounds) -> Read {
    let mut matters = Vec::new();
    let mut format = None;
    for value in values {
        if cloudformation::is_template(value) {
            let stack = cloudformation::read(value, syntax, answers);
            format = Some(Format::Cloudformation);
            matters.extend(stack.matters(text, answers, bounds));
        } else if let Some(config) = connect::config(value) {
            let name = value
                .at(&["metadata", "name"])
                .or_else(|| value.get("name"))
                .and_then(Node::text)
                .unwrap_or("connector");
            format = Some(Format::KafkaConnect);
            matters.push(connect::read(&config, name, text, syntax, answers));
        } else if rabbitmq::is_definitions(value) {
            format = Some(Format::Rabbitmq);
            matters.extend(rabbitmq::read(value, text, answers));
        } else if spring::is_properties(value) {
            format = Some(Format::SpringKafka);
            matters.push(spring::properties(value, answers));
        } else if sidekiq::is_config(value) {
            format = Some(Format::Sidekiq);
            matters.push(sidekiq::config(value, text, answers));
        }
    }
    // Several answers belong together: one is the DLQ of another.
    if format.is_none() && values.iter().any(cloudformation::has_attributes) {
        let stack = cloudformation::attributes(values, answers);
        format = Some(Format::Attributes);
        matters = stack.matters(text, answers, bounds);
    }
    match format {
        Some(format) if !matters.is_empty() => Ok((format, matters)),
        _ => unknown(),
    }
}

#[cfg(test)]
mod tests {
    use crate::{Answers, Bounds, judge};

    /// One text for each reader.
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

    /// What closes, opens or repeats.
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
        assert!(judge(queues.as_bytes(), &Answers::default(), Bounds::default()).is_ok());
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
        let report = judge(text.as_bytes(), &Answers::default(), Bounds::default()).unwrap();
        let mends: Vec<_> =
            report.hearings.iter().flat_map(|it| &it.findings).filter_map(|it| it.mend.as_ref()).collect();
        let mend = mends.iter().find(|it| it.old.contains("maxReceiveCount")).unwrap();
        assert_eq!(mend.old, "    maxReceiveCount     = 1 # at once");
        assert!(
            mend.new.starts_with("    maxReceiveCount     = ") && mend.new.ends_with(" # at once"),
            "{mend:?}"
        );
    }

    #[test]
    fn damaged_texts_are_judged_or_refused_at_a_line_that_is_there() {
        // Chance is a seed.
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
            if let Err(refusal) = judge(text.as_bytes(), &Answers::default(), Bounds::default()) {
                let lines = text.matches(['\n', '\r']).count() + 1;
                assert!(refusal.line as usize <= lines, "{refusal:?} of {text:?}");
            }
        }
    }
}
