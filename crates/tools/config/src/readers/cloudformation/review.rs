//! Adapts findings and fixes to how a template is written: with references, conditions, or by the CDK.

use super::Template;
use super::resources::type_of;
use crate::collect::CollectTree as _;
use crate::fixes::edit::Patch;
use crate::input::source::Span;
use crate::model::caveat::CONDITIONAL_SOURCE;
use crate::model::fact::Fact;
use crate::model::{Ask, QueueModel};
use crate::rules::{no_letters, poison_blocks, push_drops};
use crate::tree::{Member, Node};
use crate::{AnswerKind, Applicability, Assumption, Rule, Text};
use std::collections::BTreeMap;

const PARAMETER_DEFAULTS: Assumption = Assumption::new(
    "parameter_defaults",
    Text {
        en: "Assumes the default values of parameters and variables.",
        th: "สมมติว่า parameter และตัวแปรใช้ค่า default",
    },
);

const OPTIONAL_DLQ: Assumption = Assumption::new(
    "optional_dlq",
    Text {
        en: "The DLQ is conditional, and the default parameter values turn it off.",
        th: "DLQ นี้ขึ้นกับเงื่อนไข และค่า default ของ parameter ปิดไว้",
    },
);

const SYNTHESIZED: Assumption = Assumption::new(
    "synthesized",
    Text {
        en: "The CDK generated this template. Make the change in the construct, then run cdk synth.",
        th: "template นี้สร้างโดย CDK ให้แก้ที่ construct แล้วรัน cdk synth",
    },
);

impl Template<'_> {
    pub(super) fn review(&self, models: &mut [QueueModel], resources: &[&Member]) {
        let is_synthesized = self.root.at(&["Parameters", "BootstrapVersion"]).is_some()
            || self.context.sources.get(self.root.span.file).is_some_and(|it| it.name.contains("cdk.out"))
            || resources.iter().any(|it| {
                type_of(&it.node) == "AWS::CDK::Metadata"
                    || it.node.at(&["Metadata", "aws:cdk:path"]).is_some()
            });
        // The output of `sam build` and `serverless package`.
        let is_built = resources.iter().any(|it| {
            it.node.at(&["Metadata", "SamResourceId"]).is_some() || it.name == "ServerlessDeploymentBucket"
        });
        let resources: BTreeMap<_, _> =
            resources.iter().map(|it| (it.name.as_str(), &it.node)).collect_tree();
        for model in models {
            self.name_conditions(model);
            let resource = resources.get(model.queue.as_str()).copied();
            self.add_assumptions(model, resource, is_synthesized);
            let owners = [Some(model.span), model.dlq_span, model.consumer_span];
            let keep = |patch: &mut Patch| {
                let is_writable = self.retarget(patch, &owners);
                if is_synthesized || is_built {
                    patch.applicability = Applicability::Manual;
                }
                is_writable
            };
            model.patches.retain_mut(keep);
            model.adjustments.retain_mut(|(_, patch)| keep(patch));
            for (_, patch) in &mut model.violated {
                patch.take_if(|it| !keep(it));
            }
        }
    }

    /// Turns questions about an `Fn::If` that cannot be evaluated into yes/no questions about its condition.
    /// If such an `Fn::If` selects the source queue, the model is named after its consumer instead.
    fn name_conditions(&self, model: &mut QueueModel) {
        let is_condition = |name: &str| self.root.at(&["Conditions", name]).is_some();
        for ask in &mut model.asks {
            ask.is_boolean |= ask.id.strip_prefix("value:").is_some_and(is_condition);
        }
        let is_resource = self.root.at(&["Resources", &model.queue]).is_some();
        let Some(mapping) = model.consumer.clone().filter(|_| is_condition(&model.queue) && !is_resource)
        else {
            return;
        };
        let condition = std::mem::replace(&mut model.queue, mapping);
        let is_of_queue = |name: &str| name.split('.').next() == Some(&condition);
        model.asks.retain(|it| !it.missing.as_deref().is_some_and(is_of_queue));
        model.asks.push(Ask { kind: AnswerKind::Truth, ..Ask::value(&condition) });
        for (_, fact) in &mut model.facts {
            if matches!(fact, Fact::Unknown(name) if is_of_queue(name)) {
                *fact = Fact::Unknown(condition.clone());
            }
        }
        model.caveat(CONDITIONAL_SOURCE.about(&condition));
        model.former_name = Some(condition);
    }

    fn add_assumptions(&self, model: &mut QueueModel, resource: Option<&Node>, is_synthesized: bool) {
        let uses_defaults = model.facts.iter().any(|(_, fact)| {
            matches!(fact, Fact::Known { place: Some(place), .. } if self.origins.is_overridable(*place))
        });
        for assumption in [uses_defaults.then_some(PARAMETER_DEFAULTS), is_synthesized.then_some(SYNTHESIZED)]
            .iter()
            .flatten()
        {
            for rule in Rule::all() {
                model.assume(rule, assumption.clone());
            }
        }
        let is_conditional =
            |name: &&str| resource.is_some_and(|it| it.at(&["Properties", name, "Fn::If"]).is_some());
        if ["RedrivePolicy", "DeadLetterConfig", "DeadLetterQueue"].iter().any(is_conditional) {
            for rule in [&no_letters::RULE, &poison_blocks::RULE, &push_drops::RULE] {
                model.note(rule, OPTIONAL_DLQ);
            }
        }
    }

    /// Points each numeric edit at the digits that define the value. Returns false if there are none, or if a non-numeric edit
    /// would overwrite a reference.
    fn retarget(&self, patch: &mut Patch, owners: &[Option<Span>]) -> bool {
        let text = |at: Span| self.context.sources.text(at.file).get(at.from..at.to).unwrap_or_default();
        for edit in &mut patch.edits {
            let usage = edit.at;
            let is_number = edit.text.bytes().all(|it| it.is_ascii_digit());
            let definition = if usage.from < usage.to { self.origins.definition(usage) } else { usage };
            if is_number {
                let old = text(definition);
                let unquoted = old.trim_start_matches(['"', '\'']);
                let digits = unquoted.bytes().take_while(u8::is_ascii_digit).count();
                if digits == 0 || unquoted[digits..].starts_with(|it| it != '"' && it != '\'') {
                    return false;
                }
                let from = definition.from + old.len() - unquoted.len();
                edit.at = Span::new(definition.file, from, from + digits);
            } else if definition != usage {
                return false;
            }
            // Other resources may share a parameter, a mapping or a YAML anchor.
            let mut owners = owners.iter().flatten().filter(|it| it.file == usage.file);
            let is_shared = owners.clone().any(|it| text(*it).contains(": &"))
                || (is_number && !owners.any(|it| (it.from..it.to).contains(&usage.from)));
            if is_shared || definition != usage {
                patch.risk = patch.risk.or(Some(crate::fixes::risk::SHARED_VALUE));
            }
        }
        true
    }
}
