//! The library functions and methods whose results are known without running them.

use super::Language;
use super::calls::{Arguments, Call};
use super::evaluator::Evaluator;
use super::heap::Kind;
use super::members::is_environment;
use super::operators::{derived, truth};
use super::value::{Entry, ObjectId, Unknown, Val, clip, unknown};
use crate::tree::Node;

pub(super) const PYTHON_BUILTINS: [&str; 7] = ["dict", "int", "float", "str", "bool", "min", "max"];

/// Each time unit's singular name, as in Python's `timedelta` and in Rails, and its length in seconds.
const UNITS: [(&str, i64); 5] =
    [("second", 1), ("minute", 60), ("hour", 3600), ("day", 86_400), ("week", 604_800)];

/// Methods that change a map or list in a way that is not evaluated. In Ruby, so does any whose name ends with `!`.
const MUTATORS: [&str; 24] = [
    "clear",
    "popitem",
    "__setitem__",
    "__delitem__",
    "store",
    "replace",
    "delete_if",
    "keep_if",
    "put",
    "putAll",
    "remove",
    "append",
    "extend",
    "insert",
    "pop",
    "push",
    "shift",
    "unshift",
    "splice",
    "sort",
    "reverse",
    "concat",
    "add",
    "delete",
];

/// Functions that change their first argument in a way that is not evaluated.
const MUTATING_FUNCTIONS: [&str; 12] = [
    "merge",
    "mergeWith",
    "extend",
    "assign",
    "defaults",
    "defaultsDeep",
    "set",
    "unset",
    "defineProperty",
    "defineProperties",
    "deleteProperty",
    "setattr",
];

fn seconds(unit: &str) -> Option<i64> {
    UNITS.iter().find(|it| it.0 == unit.strip_suffix('s').unwrap_or(unit)).map(|it| it.1)
}

fn duration<'a>(listed: &[i64], mut named: impl Iterator<Item = (&'a str, Option<i64>)>) -> Option<i64> {
    let days = match listed {
        [] => 0,
        [days] => days.checked_mul(86_400)?,
        _ => return None,
    };
    named.try_fold(days, |sum, (unit, number)| sum.checked_add(number?.checked_mul(seconds(unit)?)?))
}

/// The duration in milliseconds of a Python `timedelta` call with these positional and keyword arguments; `None` if unknown.
pub(crate) fn timedelta(listed: &[Node], named: &Node) -> Option<i64> {
    let listed: Option<Vec<_>> = listed.iter().map(Node::thousandths).collect();
    duration(&listed?, named.members().iter().map(|it| (&*it.name, it.node.thousandths())))
}

/// The result of a numeric function, in thousandths; `None` if the function is unsupported or an argument is unknown.
fn numeric(method: &str, arguments: &Arguments) -> Option<i64> {
    let numbers: Option<Vec<_>> = arguments.listed.iter().map(|it| it.value.number()).collect();
    match (method, &numbers?[..]) {
        ("timedelta", all) => {
            duration(all, arguments.named.iter().map(|it| (&*it.key, it.item.value.number())))
        }
        _ if !arguments.named.is_empty() => None,
        ("min", all) => all.iter().copied().min(),
        ("max", all) => all.iter().copied().max(),
        ("float" | "Float" | "Number" | "parseFloat", [only]) => Some(*only),
        ("floor", [only]) => only.checked_sub(only.rem_euclid(1000)),
        ("ceil", [only]) => only.checked_add((1000 - only.rem_euclid(1000)) % 1000),
        ("int" | "Integer" | "parseInt" | "parseLong" | "trunc", [only] | [only, 10_000]) => {
            Some(only - only % 1000)
        }
        _ => None,
    }
}

impl Evaluator<'_> {
    /// Evaluates a call of a library function that no input file defines. Returns `None` if its result is not modeled.
    pub(super) fn builtin(&mut self, call: &Call) -> Option<Val> {
        let (Arguments { listed, named, .. }, method) = (&call.arguments, call.method());
        let callee = call.callee.as_unknown()?;
        let owner = call.name.rsplit_once('.').map_or("", |it| it.0);
        let is_standard = match owner {
            "" => call.receiver.is_none() && (callee.is_unbound || callee.reference.origin.is_some()),
            _ => ["Math", "math", "Number", "Integer", "Long", "Object", "Reflect", "_", "lodash", "copy"]
                .contains(&owner),
        };
        let first = listed.first().map(|it| &it.value);
        let operands: Vec<_> =
            listed.iter().chain(named.iter().map(|it| &it.item)).map(|it| &it.value).collect();
        let result = match method {
            _ if is_environment(owner) => return self.environment_variable(call),
            "timedelta" => numeric(method, &call.arguments).map(Val::Number),
            "strtobool" => match first?.text().map(str::to_ascii_lowercase).as_deref() {
                Some("y" | "yes" | "t" | "true" | "on" | "1") => Some(Val::Bool(true)),
                Some("n" | "no" | "f" | "false" | "off" | "0") => Some(Val::Bool(false)),
                _ => None,
            },
            "Field" | "field" => {
                return named
                    .iter()
                    .rfind(|it| &*it.key == "default")
                    .map(|it| &it.item.value)
                    .or(first)
                    .cloned();
            }
            "dict" | "OrderedDict" if is_standard || method != "dict" => {
                return Some(self.merged(None, call, 0));
            }
            _ if !is_standard => return self.environment_variable(call),
            "assign" if owner == "Object" => {
                let Some(target) = self.heap.as_map(first?) else {
                    self.heap.invalidate(first?, unknown(&call.name).at(call.span));
                    return Some(self.merged(None, call, 0));
                };
                return Some(self.merged(Some(target), call, 1));
            }
            "freeze" | "seal" => first.cloned(),
            "copy" | "deepcopy" | "structuredClone" => self.copied(first?, call, method != "copy"),
            "bool" | "Boolean" => truth(first?, self.language).map(Val::Bool),
            "str" | "String" => first?
                .key()
                .map(Val::Text)
                .or(first.filter(|it| matches!(it, Val::Bool(_) | Val::Text(_))).cloned()),
            "min" | "max" | "float" | "Float" | "Number" | "parseFloat" | "floor" | "ceil" | "int"
            | "Integer" | "parseInt" | "parseLong" | "trunc" => {
                numeric(method, &call.arguments).map(Val::Number)
            }
            _ => {
                if MUTATING_FUNCTIONS.contains(&method) {
                    self.heap.invalidate(first?, unknown(&call.name).at(call.span));
                }
                return self.environment_variable(call);
            }
        };
        let is_conversion = !matches!(method, "min" | "max" | "timedelta" | "str" | "String");
        Some(result.unwrap_or_else(|| derived(&operands, &call.name, is_conversion)))
    }

    /// Evaluates a read of an environment variable: `os.getenv`, `ENV.fetch`, django-environ's `env` or python-decouple's
    /// `config`. Returns the call's fallback value, an unknown value if it has no fallback, or `None` for any other call.
    pub(super) fn environment_variable(&mut self, call: &Call) -> Option<Val> {
        let (Arguments { listed, named, .. }, method) = (&call.arguments, call.method());
        let is_helper =
            |it: &str| it.strip_prefix("env").is_some_and(|it| !it.starts_with(char::is_lowercase));
        let is_getter = matches!(method, "get" | "fetch" | "getOrDefault");
        let is_env = match call.name.rsplit_once('.') {
            _ if method == "getenv" => true,
            Some(("env", _)) => true,
            Some(_) => is_getter && call.callee.is_env(),
            None => is_helper(method) || (method == "config" && self.language == Language::Python),
        };
        let variable = listed.first().filter(|_| is_env)?;
        let default = named.iter().rfind(|it| &*it.key == "default").map(|it| &it.item).or(listed.get(1));
        let name = clip(variable.value.text().unwrap_or(&call.name));
        let variable = Unknown { name, is_env: true, ..Unknown::default() }.into();
        let Some(default) = default.map(|it| &it.value) else { return Some(variable) };
        self.assume_fallback(&variable, call.span);
        Some(self.invoke(default, None, &Arguments::default(), &call.name).unwrap_or_else(|| default.clone()))
    }

    /// Adds the entries of all arguments but the first `skipped` to `target`, or to a new map if it is `None`. Returns that map.
    fn merged(&mut self, target: Option<ObjectId>, call: &Call, skipped: usize) -> Val {
        let listed = call.arguments.listed.iter().skip(skipped);
        let mut entries: Vec<_> = listed.flat_map(|it| self.heap.spread(it)).collect();
        entries.extend(call.arguments.named.iter().cloned());
        let Some(target) = target else { return self.heap.map(entries, call.whole) };
        for entry in entries {
            self.heap.write(target, entry);
        }
        Val::Object(target)
    }

    fn copied(&mut self, value: &Val, call: &Call, is_deep: bool) -> Option<Val> {
        self.heap.as_map(value)?;
        let mut entries = self.heap.spread(&value.clone().at(call.span));
        for entry in entries.iter_mut().filter(|_| is_deep) {
            entry.item.value =
                self.copied(&entry.item.value, call, false).unwrap_or(entry.item.value.clone());
        }
        Some(self.heap.map(entries, call.whole))
    }

    /// Evaluates a method call on a scalar, a map or a list. Returns `None` if its result is not modeled.
    pub(super) fn method(&mut self, call: &Call) -> Option<Val> {
        let (receiver, method) = (call.receiver.as_ref()?, call.name.rsplit('.').next()?);
        let (is_ruby, first) =
            (self.language == Language::Ruby, call.arguments.listed.first().map(|it| &it.value));
        match (method, receiver) {
            ("freeze" | "to_sym" | "to_s" | "to_h" | "symbolize_keys" | "stringify_keys", _) if is_ruby => {
                return Some(receiver.clone());
            }
            ("total_seconds", _) => return Some(receiver.clone()),
            ("to_i" | "toInt" | "toLong", Val::Unknown(_)) => {
                return Some(derived(&[receiver], method, false));
            }
            ("to_i" | "toInt" | "toLong", _) => {
                return receiver.number().map(|it| Val::Number(it - it % 1000));
            }
            ("lower" | "toLowerCase" | "downcase", Val::Text(_)) => {
                return Some(Val::Text(receiver.text().filter(|it| it.len() < 64)?.to_lowercase().into()));
            }
            ("strip" | "trim", Val::Text(_)) if first.is_none() => {
                return Some(Val::Text(receiver.text().filter(|it| it.len() < 64)?.trim().into()));
            }
            ("format", Val::Text(url)) if url.contains("://") => return Some(receiver.clone()),
            (_, Val::Number(number)) if is_ruby => {
                return number.checked_mul(seconds(method)?).map(Val::Number);
            }
            ("includes" | "include?", _) => return self.contains(receiver, first?).map(Val::Bool),
            ("map", _) if self.language == Language::JavaScript => {
                let item = self.returned_map(first?, &call.name).at(call.arguments.listed[0].span);
                self.heap.as_map(&item.value)?;
                return Some(self.heap.list(vec![item], true, call.whole));
            }
            ("merge", Val::Unknown(_) | Val::Object(_)) if is_ruby => {
                let entries = self.heap.spread(&receiver.clone().at(call.span));
                let copy = self.heap.map(entries, call.whole);
                return Some(self.merged(self.heap.as_map(&copy), call, 0));
            }
            _ => {}
        }
        if let Some(map) = self.heap.as_map(receiver).filter(|_| self.language != Language::JavaScript)
            && let Some(result) = self.map_method(map, method, call)
        {
            return Some(result);
        }
        let is_collection = match self.heap.kind(receiver) {
            Some(Kind::Map) => self.language != Language::JavaScript,
            kind => matches!(kind, Some(Kind::List(..))),
        };
        let may_be_map = self.language != Language::JavaScript && receiver.as_unknown().is_some();
        let is_mutator = MUTATORS.contains(&method) || method.ends_with('!');
        if (is_collection && is_mutator)
            || (may_be_map && (is_mutator || matches!(method, "update" | "setdefault")))
        {
            self.heap.invalidate(receiver, unknown(&call.name).at(call.span));
        }
        None
    }

    fn map_method(&mut self, map: ObjectId, method: &str, call: &Call) -> Option<Val> {
        let listed = &call.arguments.listed;
        match method {
            "update" | "merge!" => return Some(self.merged(Some(map), call, 0)),
            "copy" | "dup" | "clone" => return self.copied(&Val::Object(map), call, false),
            "get" | "fetch" | "setdefault" | "pop" | "delete" => {}
            _ => return None,
        }
        let Some(key) = listed.first().and_then(|it| it.value.key()) else {
            if method == "setdefault" {
                self.heap.invalidate(&Val::Object(map), unknown(&call.name).at(call.span));
            }
            return None;
        };
        let is_absent = matches!(self.heap.get(map, &key), Ok(None));
        let default = listed.get(1).filter(|_| is_absent);
        let value =
            default.map_or_else(|| self.index(&Val::Object(map), &key, &call.name), |it| it.value.clone());
        // Null may be a stored value or a removed entry, so it is unknown whether the default applies.
        if listed.len() > 1 && !is_absent && matches!(value, Val::Null) {
            if method == "setdefault" {
                self.heap.set(map, &key, unknown(&key).at(call.span));
            }
            return Some(unknown(&key));
        }
        match (method, default) {
            ("setdefault", Some(item)) => {
                self.heap.write(map, Entry { key, at: call.span.from, item: item.clone() });
            }
            ("pop" | "delete", _) if !is_absent => self.heap.set(map, &key, Val::Null.at(call.span)),
            _ => {}
        }
        Some(value)
    }
}
