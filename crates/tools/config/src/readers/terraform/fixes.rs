//! Writes fixes for a configuration. A value is changed where it is defined, unless something else depends on it.

use super::files;
use super::resource::{Arguments, QUEUE, Resource, Site};
use super::stack::Origins;
use crate::fixes::edit::{Edit, Patch, Remedy, indent, indent_of_line, line_end};
use crate::input::source::{FileId, Sources, Span};
use crate::parse::hcl::{Block, expression_end, space};
use crate::readers::aws::{DLQ_PERMISSION, Editor, Function, LONGEST_RETENTION, Mapping, Queue};
use crate::readers::spelling::resembles;
use crate::tree::{Node, Value};
use std::collections::{BTreeMap, BTreeSet};

const RECEIVE_COUNT: &str = "maxReceiveCount";

/// The arguments that a new DLQ copies from its source queue.
const INHERITED: [&str; 7] =
    ["count", "for_each", "provider", "region", "fifo_queue", "kms_master_key_id", "sqs_managed_sse_enabled"];

/// Returns `shared` extended with the definitions that more than one argument uses.
pub(super) fn shared_definitions(resources: &[Resource], mut shared: BTreeSet<Span>) -> BTreeSet<Span> {
    let mut first_uses = BTreeMap::new();
    let mut pending: Vec<_> =
        resources.iter().filter(|it| it.kind != "output").map(|it| &it.values).collect();
    while let Some(node) = pending.pop() {
        pending.extend(node.items());
        for member in node.members() {
            // Redrive policies that share a receive count need the same fix.
            let user = (member.name != RECEIVE_COUNT).then_some((node.span.file, member.at));
            if *first_uses.entry(member.node.span).or_insert(user) != user {
                shared.insert(member.node.span);
            }
            pending.push(&member.node);
        }
    }
    shared
}

pub(super) struct Fixes<'a> {
    pub(super) sources: &'a Sources,
    pub(super) origins: Origins<'a>,
    pub(super) shared: BTreeSet<Span>,
}

impl Editor for Fixes<'_> {
    fn set_on_queue(&self, queue: &Queue, name: &str, value: &str) -> Option<Edit> {
        self.set(self.origins.queues.get(queue.name.as_str())?, name, value)
    }

    fn set_on_mapping(&self, mapping: &Mapping, name: &str, value: &str) -> Option<Edit> {
        let resource = self
            .origins
            .mappings
            .get(&[&mapping.name, &mapping.queue, &mapping.function].map(String::clone))?;
        if name != "maximum_concurrency" {
            return self.set(resource, name, value);
        }
        let (site, span) = (resource.site?, resource.values.span);
        match resource.nested(&["scaling_config"]) {
            Some(scaling) => self.replace(site, scaling, name, value),
            // Do not add a second block next to a `dynamic` one that other inputs would enable.
            None if resource.values.get("scaling_config").is_some() => None,
            None if self.is_json(span.file) => {
                self.set(resource, "scaling_config", &format!("{{ \"{name}\": {value} }}"))
            }
            None if site.block.kind == "module" => {
                self.set(resource, "scaling_config", &format!("{{ {name} = {value} }}"))
            }
            None => self.append(span, &format!("scaling_config {{\n  {name} = {value}\n}}")),
        }
    }

    fn set_receive_count(&self, queue: &Queue, count: i64) -> Option<Edit> {
        let resource = self.origins.queues.get(queue.name.as_str())?;
        resource.site.filter(|it| !self.ignores_changes(it.block, "redrive_policy"))?;
        let policy = self.origins.policy(resource, "redrive_policy")?;
        if policy.is_map() {
            return self.replace(resource.site?, policy, RECEIVE_COUNT, &count.to_string());
        }
        // JSON in a string or heredoc.
        let value = self
            .text(policy.span)
            .split_once(RECEIVE_COUNT)?
            .1
            .trim_start_matches(['\\', '"', ':', '=', ' ']);
        let digits = value.find(|it: char| !it.is_ascii_digit()).filter(|it| *it > 0)?;
        let from = policy.span.to - value.len();
        Some(Edit { at: Span::new(policy.span.file, from, from + digits), text: count.to_string() })
    }

    fn add_queue_dlq(&self, queue: &Queue, existing: Option<&Queue>, remedy: Remedy) -> Option<Patch> {
        let site = self.extensible(self.origins.queues.get(queue.name.as_str())?)?;
        let block = site.block;
        if self.has_optional_policy(site) || self.ignores_changes(block, "redrive_policy") {
            return None;
        }
        let policy = |arn: &str| {
            let object = format!("{{\n  deadLetterTargetArn = {arn}\n  {RECEIVE_COUNT}     = 5\n}}");
            let value = if block.kind == "module" { object } else { format!("jsonencode({object})") };
            self.append(block.span, &format!("redrive_policy = {value}"))
        };
        if let Some(dlq) = existing {
            return Patch::of(remedy, vec![policy(&self.arn_of(dlq, site)?)?], None);
        }
        if block.kind == "module" {
            return Patch::of(remedy, vec![self.enable_module_dlq(block)?], None);
        }
        let label = unused_label(site)?;
        // If the `_dlq` label is taken, the `-dlq` name probably is too, so let Terraform generate a name.
        let name = self.dlq_name(block, queue).filter(|_| label.ends_with("_dlq"));
        let arn = format!("{QUEUE}.{label}{}.arn", instance_index(block));
        Patch::of(remedy, vec![policy(&arn)?, self.new_dlq(block, "", &label, name.as_deref())], None)
    }

    fn add_function_dlq(&self, function: &Function, existing: Option<&Queue>) -> Option<Vec<Edit>> {
        let resource = self.origins.functions.get(function.name.as_str())?;
        let site = self.extensible(resource)?;
        if resource.values.members().iter().any(|it| it.name.contains("dead_letter")) {
            return None;
        }
        let (block, label) = (site.block, unused_label(site)?);
        let arn = match existing {
            Some(dlq) => self.arn_of(dlq, site)?,
            None => format!("{QUEUE}.{label}{}.arn", instance_index(block)),
        };
        let config = if block.kind == "module" {
            aligned(&[("dead_letter_target_arn", &arn), ("attach_dead_letter_policy", "true")], "")
        } else {
            format!("dead_letter_config {{\n  target_arn = {arn}\n}}")
        };
        let mut edits = vec![self.append(block.span, &config)?];
        edits.extend(
            existing.is_none().then(|| self.new_dlq(block, &format!("# {DLQ_PERMISSION}\n"), &label, None)),
        );
        Some(edits)
    }
}

impl Fixes<'_> {
    fn text(&self, span: Span) -> &str {
        files::text(self.sources, span)
    }

    fn argument(&self, block: &Block, name: &str) -> Option<&str> {
        Some(self.text(block.body.attribute(name)?.expression))
    }

    /// Whether Terraform would not apply a change to this argument, so that a fix would only hide the finding.
    fn ignores_changes(&self, block: &Block, name: &str) -> bool {
        let lists = block.body.blocks.iter().filter_map(|it| self.argument(it, "ignore_changes"));
        lists
            .flat_map(|it| it.split(|it: char| !it.is_alphanumeric() && it != '_'))
            .any(|it| it == name || it == "all")
    }

    fn is_json(&self, file: FileId) -> bool {
        self.sources.text(file).trim_start().starts_with('{')
    }

    /// The declaration of a resource, if blocks can be added to it.
    fn extensible<'r>(&self, resource: &Resource<'r>) -> Option<Site<'r>> {
        resource
            .site
            .filter(|it| it.arguments == Arguments::Prefixed("") && !self.is_json(it.block.span.file))
    }

    fn set(&self, resource: &Resource, name: &str, value: &str) -> Option<Edit> {
        let (site, values) =
            (resource.site.filter(|it| !self.ignores_changes(it.block, name))?, &resource.values);
        let member = values.members().iter().rfind(|it| it.name == name);
        let argument = match site.arguments {
            Arguments::Nested if member.is_some() => return self.replace(site, values, name, value),
            Arguments::Nested => {
                let is_literal = self.text(values.span).starts_with('{')
                    && self.written(values, "event_source_arn").is_some()
                    && !values.members().iter().any(|it| resembles(&it.name, name));
                return self.insert(values.span, name, value).filter(|_| is_literal);
            }
            Arguments::Prefixed(prefix) => format!("{prefix}{name}"),
            Arguments::Closed => site.block.body.attribute(name)?.name.clone(),
        };
        match site.block.body.attribute(&argument) {
            Some(it) if self.text(it.expression) == "null" => {
                Some(Edit { at: it.expression, text: value.to_owned() })
            }
            Some(it) => self.redefine(site, &member?.node, Some(it.expression), value),
            None if site.block.body.attributes.iter().any(|it| resembles(&it.name, &argument)) => None,
            None => self.insert(site.block.span, &argument, value),
        }
    }

    /// Changes a member of an object or nested block.
    fn replace(&self, site: Site, object: &Node, name: &str, value: &str) -> Option<Edit> {
        let member = object.members().iter().rfind(|it| it.name == name)?;
        self.redefine(site, &member.node, self.written(object, name), value)
    }

    /// The span of a member's expression, as it is written in the object.
    fn written(&self, object: &Node, name: &str) -> Option<Span> {
        let at = object.members().iter().rfind(|it| it.name == name)?.at;
        let text = self.sources.text(object.span.file);
        let rest = text
            .get(at..)?
            .trim_start_matches('"')
            .strip_prefix(name)?
            .trim_start_matches(['"', ' ', '\t'])
            .strip_prefix(['=', ':'])?;
        let from = space(text, text.len() - rest.len(), true);
        let length = text[from..expression_end(text, from).ok()?].trim_end().len();
        Some(Span::new(object.span.file, from, from + length))
    }

    /// Changes a value's literal, or else the expression that uses it, which then needs review.
    fn redefine(&self, site: Site, node: &Node, usage: Option<Span>, value: &str) -> Option<Edit> {
        let old = self.text(node.span);
        let is_number = old.trim_matches('"').bytes().all(|it| it.is_ascii_digit() || b" *+-".contains(&it));
        let is_literal = match node.value {
            Value::Null => old == "null",
            Value::List(_) => old == "[]",
            _ => is_number && !old.is_empty(),
        };
        if !is_literal || self.shared.contains(&node.span) {
            let input = self.text(usage?).strip_prefix("var.").and_then(|it| site.call?.body.attribute(it));
            let at = input.map(|it| it.expression).filter(|it| *it != node.span).or(usage)?;
            return Some(Edit { at, text: value.to_owned() });
        }
        // Other callers may rely on a module's default, so this call overrides it.
        if let Some((call, name)) = site.omitted_input(node.span) {
            return self.insert(call.span, name, value);
        }
        Some(Edit {
            at: node.span,
            text: if old.starts_with('"') { format!("\"{value}\"") } else { value.to_owned() },
        })
    }

    /// Adds an argument to a block or object.
    fn insert(&self, whole: Span, name: &str, value: &str) -> Option<Edit> {
        if !self.is_json(whole.file) {
            return self.append(whole, &format!("{name} = {value}"));
        }
        let members = self.text(whole).strip_suffix('}')?.trim_end();
        let end = whole.from + members.len();
        let separator = match members {
            _ if members.ends_with('{') => String::new(),
            _ if members.contains('\n') => {
                format!(",\n{}", indent_of_line(self.sources.text(whole.file), end))
            }
            _ => ", ".to_owned(),
        };
        Some(Edit::insert(whole.file, end, format!("{separator}\"{name}\": {value}")))
    }

    /// Appends lines as a paragraph of their own, so that `terraform fmt` realigns nothing.
    fn append(&self, whole: Span, lines: &str) -> Option<Edit> {
        let text = self.sources.text(whole.file);
        let inside = self.text(whole).strip_suffix('}')?.split_once('{')?.1;
        let (close, outer) = (whole.to - 1, indent_of_line(text, whole.from));
        let first_line = inside.lines().skip(1).find(|it| !it.trim().is_empty());
        let inner = first_line.map_or_else(|| format!("{outer}  "), |it| indent_of_line(it, 0).to_owned());
        let gap = if inside.trim().is_empty() { "" } else { "\n" };
        let new = format!("{gap}\n{inner}{}", lines.replace('\n', &format!("\n{inner}")));
        if indent(text, close).is_some() {
            return Some(Edit::insert(whole.file, close - inside.len() + inside.trim_end().len(), new));
        }
        // A single-line block has room for only one argument.
        let old = format!("\n{inner}{}", inside.trim());
        Some(Edit {
            at: Span::new(whole.file, close - inside.len(), close),
            text: format!("{}{new}\n{outer}", old.trim_end()),
        })
    }

    /// An expression by which `user` can refer to a queue's ARN. The queue must be in the same module, and either have no `count`
    /// or `for_each`, or the same one as `user`.
    fn arn_of(&self, queue: &Queue, user: Site) -> Option<String> {
        let site = self.origins.queues.get(queue.name.as_str())?.site?;
        let (block, label) = (site.block, site.block.labels.last()?);
        let index = instance_index(block);
        let is_paired =
            ["count", "for_each"].iter().all(|it| self.argument(block, it) == self.argument(user.block, it));
        let is_reachable = std::ptr::eq(site.module, user.module)
            && site.arguments == Arguments::Prefixed("")
            && (is_paired || index.is_empty());
        is_reachable.then(|| match block.kind.as_str() {
            "module" => format!("module.{label}{index}.queue_arn"),
            _ => format!("{QUEUE}.{label}{index}.arn"),
        })
    }

    /// Whether other inputs would give the queue a redrive policy, with which a new one would conflict.
    fn has_optional_policy(&self, site: Site) -> bool {
        let address = site.block.labels.join(".");
        let mut policies = site.module.blocks_of("aws_sqs_queue_redrive_policy.");
        let refers = |url: &str| {
            url.starts_with("each.")
                || url.split_once(&address).is_some_and(|(_, rest)| rest.starts_with(['.', '[']))
        };
        ["redrive_policy", "create_dlq"].iter().any(|it| site.block.body.attribute(it).is_some())
            || policies.any(|it| self.argument(it, "queue_url").is_some_and(refers))
    }

    /// Adds `create_dlq` to a call of `terraform-aws-modules/sqs/aws`. Returns `None` before version 4, which introduced it.
    fn enable_module_dlq(&self, call: &Block) -> Option<Edit> {
        const RETENTION: &str = "dlq_message_retention_seconds";
        let version = self
            .argument(call, "version")
            .or_else(|| Some(self.argument(call, "source")?.split_once("ref=")?.1));
        let major = version
            .and_then(|it| it.split(|it: char| !it.is_ascii_digit()).find_map(|it| it.parse::<u32>().ok()));
        let retention = LONGEST_RETENTION.to_string();
        let mut arguments = vec![("create_dlq", "true")];
        arguments.extend(call.body.attribute(RETENTION).is_none().then_some((RETENTION, retention.as_str())));
        self.append(call.span, &aligned(&arguments, "")).filter(|_| major.is_none_or(|it| it >= 4))
    }

    /// The queue's name with `-dlq`, as a Terraform string. `None` if that may be invalid, so that Terraform generates a name.
    fn dlq_name(&self, block: &Block, queue: &Queue) -> Option<String> {
        const MAX_NAME: usize = 80;
        queue.own_name.as_ref().filter(|it| it.len() + "-dlq".len() <= MAX_NAME)?;
        let name = self.argument(block, "name").filter(|it| it.starts_with('"'))?.strip_suffix('"')?;
        match name.strip_suffix(".fifo") {
            Some(stem) => Some(format!("{stem}-dlq.fifo\"")),
            None => block.body.attribute("fifo_queue").is_none().then(|| format!("{name}-dlq\"")),
        }
    }

    /// Inserts a DLQ resource after a block, with the same `count` or `for_each`.
    fn new_dlq(&self, block: &Block, comment: &str, label: &str, name: Option<&str>) -> Edit {
        let retention = LONGEST_RETENTION.to_string();
        let mut arguments: Vec<_> =
            INHERITED.into_iter().filter_map(|it| Some((it, self.argument(block, it)?))).collect();
        arguments.extend(name.map(|it| ("name", it)));
        arguments.push(("message_retention_seconds", &retention));
        arguments.extend(self.argument(block, "tags").map(|it| ("tags", it)));
        let resource =
            format!("\n\n{comment}resource \"{QUEUE}\" \"{label}\" {{\n{}\n}}", aligned(&arguments, "  "));
        Edit::insert(block.span.file, line_end(self.sources.text(block.span.file), block.span.to), resource)
    }
}

/// A label for a block's new DLQ.
fn unused_label(site: Site) -> Option<String> {
    let base = format!("{}_dlq", site.block.labels.last()?);
    let mut labels = std::iter::once(base.clone()).chain((2..100).map(|it| format!("{base}{it}")));
    labels.find(|it| site.module.block(&format!("{QUEUE}.{it}")).is_none())
}

fn instance_index(block: &Block) -> &'static str {
    let mut indexes = [("count", "[count.index]"), ("for_each", "[each.key]")].into_iter();
    indexes.find(|(name, _)| block.body.attribute(name).is_some()).map_or("", |(_, index)| index)
}

/// Formats arguments as `terraform fmt` does: the equals signs of consecutive single-line arguments line up.
fn aligned(arguments: &[(&str, &str)], indent: &str) -> String {
    let lines = arguments.chunk_by(|a, b| !a.1.contains('\n') && !b.1.contains('\n')).flat_map(|run| {
        let width = run.iter().map(|(name, _)| name.len()).max().unwrap_or_default();
        run.iter().map(move |(name, value)| format!("{indent}{name:width$} = {value}"))
    });
    lines.collect::<Vec<_>>().join("\n")
}
