//! Reads and writes the attributes of maps, classes, instances, modules and unknown objects.

use super::evaluator::Evaluator;
use super::heap::Kind;
use super::value::{Entry, Item, MAX_NAME, ObjectId, Unknown, Val, clip, unknown};
use super::{Language, Origin, Reference, path_of};
use syntax::ast::Expr;

/// The most classes that are searched for an attribute.
const MAX_ANCESTORS: usize = 16;

/// Whether an object of this name holds environment variables.
pub(super) fn is_environment(path: &str) -> bool {
    matches!(path.rsplit('.').next(), Some("env" | "environ" | "ENV"))
}

impl Origin {
    /// Appends `.name` or `()` to the path in the module. Returns `None` if the path would be too long.
    pub(super) fn extended(&self, suffix: &str) -> Option<Origin> {
        let name = [&self.name, suffix].concat();
        (name.len() < MAX_NAME).then(|| Origin { name: name.trim_start_matches('.').into(), ..self.clone() })
    }
}

/// The key under which an unknown object's attribute is stored in `Namespace::attributes`; `None` if the name is too long.
fn attribute_key(object: &Unknown, key: &str) -> Option<String> {
    let Reference { created_by, parameter, .. } = object.reference;
    let place = created_by.or(parameter.map(|it| it.0)).map_or(0, |it| it.from);
    (object.name.len() < MAX_NAME).then(|| format!("{place} {}.{key}", object.name))
}

impl Evaluator<'_> {
    /// Evaluates `object.key`. `written` is the name for an unknown result of a known object.
    pub(super) fn member(&mut self, object: &Val, key: &str, written: &str) -> Val {
        if self.language != Language::JavaScript && self.heap.as_map(object).is_some() {
            return unknown(written);
        }
        self.index(object, key, written)
    }

    /// Evaluates `object[key]`. `written` is the name for an unknown result of a known object.
    pub(super) fn index(&mut self, object: &Val, key: &str, written: &str) -> Val {
        let id = match object {
            Val::Unknown(it) => return self.unknown_member(it, key),
            Val::Object(id) => *id,
            Val::Null if self.language == Language::JavaScript => return Val::Null,
            _ => return unknown(written),
        };
        let found = match &self.heap.objects[id].kind {
            Kind::Map => match self.heap.get(id, key) {
                Ok(item) => Some(item.map_or(Val::Null, |it| it.value)),
                Err(rest) => {
                    let own =
                        self.heap.objects[id].cells.get(key).map_or(Val::Null, |it| it.item.value.clone());
                    let container = self.heap.gather(&[&own, &rest.value]);
                    rest.value.as_unknown().map(|it| self.unknown_member(it, key).inside(container))
                }
            },
            Kind::List(..) => {
                let item = key.parse().ok().and_then(|it: usize| self.heap.items(object)?.get(it));
                item.map(|it| it.value.clone())
            }
            Kind::Class { name, .. } => {
                let name = name.clone();
                self.attribute(id, key).or_else(|| self.constant(&name, None, key))
            }
            _ => None,
        };
        let container = self.heap.container(object);
        found.unwrap_or_else(|| self.heap.describe(object, written).renamed(written).inside(container))
    }

    /// Looks up an own or inherited attribute of a class or instance. Returns `None` if no known class is found to define it.
    pub(super) fn attribute(&mut self, class: ObjectId, key: &str) -> Option<Val> {
        let mut pending = vec![Val::Object(class)];
        for _ in 0..MAX_ANCESTORS {
            // Stop at an unknown base class, whose definition of the attribute would win over a later base's.
            let Val::Object(id) = pending.pop()? else { return None };
            match self.heap.get(id, key) {
                Ok(Some(item)) => return Some(item.value),
                Ok(None) => {}
                Err(_) => return Some(unknown(key)),
            }
            if let Kind::Class { bases, .. } = &self.heap.objects[id].kind {
                pending.extend(bases.iter().take(MAX_ANCESTORS).rev().cloned());
            }
        }
        None
    }

    pub(super) fn unknown_member(&mut self, object: &Unknown, key: &str) -> Val {
        let name = format!("{}.{key}", object.name);
        let attributes = self.namespaces[self.frame.file].attributes;
        // If this function creates the object, ignore earlier assignments: they were made to the object of an earlier call.
        let scope = self.frame.definition.as_ref().map(|it| it.whole).zip(object.reference.created_by);
        let is_own = scope
            .is_some_and(|(whole, it)| it.file == whole.file && (whole.from..whole.to).contains(&it.from));
        let is_earlier = |key: &str| {
            self.heap.objects[attributes].cells.get(key).is_some_and(|it| it.written < self.heap.region.start)
        };
        if self.heap.size(attributes) > 0
            && let Some(key) = attribute_key(object, key).filter(|it| !is_own || !is_earlier(it))
            && let Some(cell) = self.heap.read(attributes, &key)
        {
            return cell.item.value.renamed(&name);
        }
        if let Some(value) = self.imported_member(object, key) {
            return value.renamed(&name);
        }
        let origin = object.reference.origin.as_ref();
        let is_env = is_environment(&object.name) || origin.is_some_and(|it| is_environment(&it.name));
        let origin = self.autoloaded(object, key).or_else(|| origin?.extended(&format!(".{key}")));
        Unknown {
            name: clip(&name),
            reference: Reference { origin, ..object.reference.clone() },
            is_env: is_env || object.is_env,
            is_unbound: object.is_unbound,
            module: None,
            container: object.container,
        }
        .into()
    }

    /// Assigns `object[key]`. If the key is unknown (`None`) or the object is a list, the object's whole content becomes unknown.
    pub(super) fn set_member(&mut self, object: &Val, key: Option<&str>, item: Item, target: &Expr) {
        let at = target.span.start;
        if let Val::Unknown(it) = object {
            self.handovers += usize::from(self.heap.as_map(&item.value).is_some());
            self.heap.expose_elements(it.container, &unknown(&it.name).at(self.span(target.span)));
        }
        let place = match (object, key) {
            (Val::Unknown(it), Some(key)) => match it.module.and_then(|it| self.module_scope(it)) {
                Some(scope) => Some((scope, key.into())),
                None => {
                    attribute_key(it, key).map(|it| (self.namespaces[self.frame.file].attributes, it.into()))
                }
            },
            (Val::Object(id), Some(key)) if !matches!(self.heap.kind(object), Some(Kind::List(..))) => {
                Some((*id, key.into()))
            }
            _ => None,
        };
        if let Some((id, key)) = place {
            self.heap.write(id, Entry { key, at, item });
        } else {
            let name = match &target.kind {
                syntax::ast::ExprKind::Index(object, _) => path_of(object),
                _ => None,
            };
            self.heap.invalidate(object, unknown(name.as_deref().unwrap_or("options")).at(item.span));
        }
    }
}
