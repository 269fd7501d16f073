//! Records which of a template's values can differ between deployments.

use super::Template;
use super::intrinsics::literal;
use super::override_trail::{Mark, answered};
use crate::input::source::Span;
use crate::model::caveat::{OVERRIDDEN_VARIABLE, STAGE};
use crate::readers::aws;
use crate::readers::overrides::{Override, Switch};
use crate::tree::Node;

impl Template<'_> {
    /// Records the defaults that the resolved settings of a queue, function or mapping depend on.
    pub(crate) fn note_inputs(&mut self, resource: &str, properties: &Node) {
        // The name of a resource in an `Fn::ForEach` has a placeholder, and stands for several resources.
        if resource.contains('{') {
            self.stack.inputs.add(resource, []);
        }
        self.note_reference(resource, properties.span);
        for setting in properties.members().iter().filter(|it| aws::is_setting(&it.name)) {
            self.note_setting(resource, &setting.node);
        }
    }

    pub(crate) fn note_setting(&mut self, resource: &str, value: &Node) {
        self.note_reference(resource, value.span);
        for part in value.items().iter().chain(value.members().iter().map(|it| &it.node)) {
            self.note_setting(resource, part);
        }
    }

    fn note_reference(&mut self, resource: &str, usage: Span) {
        if self.origins.is_overridable(usage) {
            self.stack.inputs.add(resource, self.origins.assumed(usage).cloned());
        }
        self.note_overrides(resource, usage);
    }

    /// Records the overridden values that a reference in a resource depends on.
    pub(crate) fn note_overrides(&mut self, resource: &str, usage: Span) {
        for name in self.origins.trail.names_of(usage) {
            self.stack.inputs.add(resource, [OVERRIDDEN_VARIABLE.about(name)]);
        }
    }

    /// Records the overridden values that may turn on a mapping which is off.
    pub(crate) fn note_disabled_mapping(&mut self, mapping: &str, enabled: Span) {
        for name in self.origins.trail.names_of(enabled) {
            self.switches.push(Switch { variable: name.clone(), address: mapping.to_owned(), span: enabled });
        }
    }

    /// Compares what `Fn::FindInMap` found with what it may find if a key is not its default. Returns it, or the user's answer.
    pub(super) fn compare_rows(
        &mut self,
        found: Node,
        keys: [&Node; 3],
        options: Option<&Node>,
        mark: Mark,
    ) -> Node {
        let fixed_keys = keys.map(|key| literal(key).filter(|_| !self.origins.is_overridable(key.span)));
        if fixed_keys.iter().all(Option::is_some) {
            self.origins.trail.recall(found.span);
            return found;
        }
        let mut candidates = Vec::from_iter(self.root.get("Mappings"));
        for key in &fixed_keys {
            candidates = match key {
                Some(key) => candidates.into_iter().filter_map(|it| it.get(key)).collect(),
                None => candidates.into_iter().flat_map(Node::members).map(|it| &it.node).collect(),
            };
        }
        candidates.extend(options.and_then(|it| it.get("DefaultValue")));
        // Every row is compared, so it no longer matters which one a deployment selects.
        self.origins.trail.forget_since(mark);
        let name = fixed_keys.into_iter().flatten().collect::<Vec<_>>().join(".");
        if let Some(answer) = self.context.answers.value(&name) {
            return answered(answer, &candidates, keys[0].span);
        }
        self.origins.trail.recall(found.span);
        self.origins.trail.compare(&name, &found, &candidates, self.context.sources);
        found
    }

    /// Notes an operand that has the name of a Serverless service's stage, and so differs in any other stage.
    pub(super) fn note_stage(&mut self, operand: &Node) {
        let text = operand.text().unwrap_or_default();
        let has_stage =
            self.origins.assumed(operand.span).any(|it| it.id == STAGE.id && text.contains(&it.subject));
        if let Some(file) = self.context.sources.get(operand.span.file).filter(|_| has_stage) {
            self.origins.trail.add("sls:stage", Override { location: file.locate(operand.span), kind: None });
        }
    }
}
