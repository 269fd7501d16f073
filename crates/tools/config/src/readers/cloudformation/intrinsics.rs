//! Evaluates intrinsic functions and conditions with the parameters' defaults.

use super::Template;
use super::override_trail::answered;
use crate::model::caveat::PARAMETER_DEFAULT;
use crate::tree::{DEEPEST, Member, Node, Value};

/// The name and argument of an intrinsic function.
fn as_call(node: &Node) -> Option<(&str, &Node)> {
    let [Member { name, node, .. }] = node.members() else { return None };
    (name == "Ref" || name.starts_with("Fn::")).then_some((name, node))
}

/// A scalar that has no unresolved part.
pub(super) fn literal(node: &Node) -> Option<String> {
    node.interpolated().filter(|it| !it.contains("${") && !it.contains("{{resolve:"))
}

impl Template<'_> {
    /// The value with its functions evaluated, as far as the template allows.
    pub(crate) fn resolve(&mut self, node: &Node) -> Node {
        let mark = self.origins.trail.mark();
        let resolved = self.evaluate(node, 0);
        self.origins.trail.forget_since(mark);
        resolved
    }

    fn evaluate(&mut self, node: &Node, depth: u32) -> Node {
        let mark = self.origins.trail.mark();
        self.origins.trail.recall(node.span);
        let value = match (as_call(node), &node.value) {
            (Some((name, argument)), _) => {
                let before = self.origins.defaults_used.len();
                let result = if depth < DEEPEST { self.call(name, argument, depth + 1) } else { None };
                self.origins.trail.record(node.span, mark);
                match result {
                    Some(result) => return self.origins.substitute(node.span, result, before),
                    None => Value::Unknown(name.to_owned()),
                }
            }
            (_, Value::List(items)) => {
                let mut items: Vec<_> = items.iter().map(|it| self.evaluate(it, depth + 1)).collect();
                if items.iter().any(|it| it.value == Value::Null) {
                    // Another deployment may have the item that is left out here.
                    self.origins.trail.record(node.span, mark);
                    items.retain(|it| it.value != Value::Null);
                }
                Value::List(items)
            }
            (_, Value::Map(members)) => {
                let member = |it: &Member| Member {
                    name: it.name.clone(),
                    at: it.at,
                    node: self.evaluate(&it.node, depth + 1),
                };
                Value::Map(members.iter().map(member).collect())
            }
            (_, value) => value.clone(),
        };
        Node { value, span: node.span }
    }

    fn call(&mut self, name: &str, argument: &Node, depth: u32) -> Option<Node> {
        let new = |value| Some(Node { value, span: argument.span });
        if let ("Fn::If", [condition, yes, no]) = (name, argument.items()) {
            let condition = condition.text()?;
            if let Some(holds) = self.condition(condition, depth) {
                return Some(self.evaluate(if holds { yes } else { no }, depth));
            }
            let [yes, no] = [yes, no].map(|it| self.evaluate(it, depth).value);
            return new(if yes == no { yes } else { Value::Unknown(condition.to_owned()) });
        }
        let mark = self.origins.trail.mark();
        let argument = self.evaluate(argument, depth);
        let join = |parts: &[Node], separator: &str| {
            Some(parts.iter().map(Node::interpolated).collect::<Option<Vec<_>>>()?.join(separator))
        };
        match (name, argument.items()) {
            ("Ref", _) => match argument.text()? {
                "AWS::NoValue" => new(Value::Null),
                name => self.parameter(name).or_else(|| new(Value::Unknown(name.to_owned()))),
            },
            ("Fn::GetAtt", path @ [_, ..]) => new(Value::Unknown(join(path, ".")?)),
            ("Fn::Sub", [text, variables]) => new(self.interpolate(text.text()?, Some(variables))?),
            ("Fn::Sub", _) => new(self.interpolate(argument.text()?, None)?),
            ("Fn::Join", [separator, Node { value: Value::List(parts), .. }]) => {
                let fits = parts.iter().all(|_| self.origins.may_expand(separator));
                new(Value::Text(join(parts, separator.text().filter(|_| fits)?)?))
            }
            ("Fn::Select", [index, list]) => {
                list.items().get(literal(index)?.parse::<usize>().ok()?).cloned()
            }
            ("Fn::FindInMap", [map, row, column, options @ ..]) => {
                let name = [map, row, column].map(|it| it.name().unwrap_or_default()).join(".");
                match self.find_in_map([map, row, column], options.first()) {
                    Some(found) => Some(self.compare_rows(found, [map, row, column], options.first(), mark)),
                    None => new(Value::Unknown(name)),
                }
            }
            ("Fn::ToJsonString", _) => Some(argument),
            _ => new(Value::Unknown(argument.name()?.to_owned())),
        }
    }

    fn parameter(&mut self, name: &str) -> Option<Node> {
        let parameter = self.root.at(&["Parameters", name])?;
        // The default of an SSM parameter is its path, not its value.
        let is_path =
            parameter.get("Type").and_then(Node::text).is_some_and(|it| it.starts_with("AWS::SSM::"));
        let default = parameter.get("Default").filter(|_| !is_path);
        let checked = default.and_then(Node::interpolated);
        let other = self.parameter_files.as_ref().and_then(|it| it.other_value(name, checked.as_deref()));
        if let Some(answer) = self.context.answers.value(name) {
            if other.is_some_and(|it| it.is_boolean()) {
                return Some(Node { value: Value::Bool(answer != 0), span: parameter.span });
            }
            return Some(answered(answer, default.as_slice(), parameter.span));
        }
        // Text without a default is unknown already, and has its own questions.
        if let Some(other) = other.filter(|it| default.is_some() || it.kind.is_some()) {
            self.origins.trail.add(name, other);
        }
        let default = default.filter(|it| self.origins.may_expand(it))?;
        self.origins.defaults_used.push(PARAMETER_DEFAULT.about(name));
        Some(default.clone())
    }

    fn find_in_map(&mut self, [map, row, column]: [&Node; 3], options: Option<&Node>) -> Option<Node> {
        let (map, column) = (self.root.get("Mappings")?.get(&literal(map)?)?, literal(column)?);
        let found = if let Some(row) = literal(row) {
            map.at(&[&row, &column]).or_else(|| options?.get("DefaultValue"))?
        } else {
            // The key does not matter if every row agrees.
            let mut cells = map.members().iter().map(|it| it.node.get(&column));
            let first = cells.next()??;
            (options.is_none() && cells.all(|it| it.is_some_and(|it| it.value == first.value)))
                .then_some(first)?
        };
        self.origins.may_expand(found).then(|| found.clone())
    }

    /// Fills in the `${Name}` parts of `Fn::Sub`; those without a value stay.
    fn interpolate(&mut self, text: &str, variables: Option<&Node>) -> Option<Value> {
        let mut parts = text.split("${");
        let mut result = parts.next()?.to_owned();
        for part in parts {
            let (name, rest) = part.split_once('}').unwrap_or((part, ""));
            let local = variables.and_then(|it| it.get(name)).filter(|it| self.origins.may_expand(it));
            let value = local.cloned().or_else(|| self.parameter(name));
            result
                .push_str(&value.and_then(|it| it.interpolated()).unwrap_or_else(|| format!("${{{name}}}")));
            result.push_str(rest);
        }
        Some(Value::Text(result))
    }

    /// Whether a condition holds; `None` if it cannot be evaluated, as when it depends on a parameter without a default.
    fn condition(&mut self, name: &str, depth: u32) -> Option<bool> {
        if self.assumed_condition == Some(name) {
            return Some(true);
        }
        if let Some(answer) = self.context.answers.value(name) {
            return Some(answer != 0);
        }
        let definition = self.root.at(&["Conditions", name])?;
        if depth >= DEEPEST || !self.origins.may_expand(definition) {
            return None;
        }
        let mark = self.origins.trail.mark();
        let holds = self.holds(definition, depth + 1);
        self.origins.trail.ask_condition_instead(mark, name);
        holds
    }

    fn holds(&mut self, node: &Node, depth: u32) -> Option<bool> {
        let [Member { name, node: argument, .. }] = node.members() else { return node.truth() };
        match (name.as_str(), argument.items()) {
            ("Condition", _) => self.condition(argument.text()?, depth),
            ("Fn::Not", [operand]) => self.holds(operand, depth + 1).map(|it| !it),
            ("Fn::Equals", [left, right]) => {
                self.note_stage(left);
                self.note_stage(right);
                let [left, right] = [left, right].map(|it| literal(&self.evaluate(it, depth)));
                Some(left? == right?)
            }
            ("Fn::And" | "Fn::Or", operands) => {
                let decisive = name == "Fn::Or";
                let results: Vec<_> = operands.iter().map(|it| self.holds(it, depth + 1)).collect();
                if results.contains(&Some(decisive)) {
                    Some(decisive)
                } else {
                    (!results.contains(&None)).then_some(!decisive)
                }
            }
            _ => None,
        }
    }
}
