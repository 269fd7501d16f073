//! Makes a map unknown when code that the evaluator cannot follow may change it.
//!
//! An unknown value that may be one of several values, or an element of a collection, has a *container*: a heap object from which
//! every map that the value may alias is reachable. A write through that value may change any of those maps.

use super::SPREAD;
use super::heap::{EXPOSED, Heap, Kind, MAX_ENTRIES};
use super::value::{Item, ObjectId, Unknown, Val};
use std::collections::BTreeSet;

/// The most values that `expose` visits in one call.
const MAX_VISITS: usize = 4 * MAX_ENTRIES;

impl Heap<'_> {
    /// The object from which a value's maps are reachable: a map or list itself, or an unknown value's container, if it has one.
    pub(super) fn container(&self, value: &Val) -> Option<ObjectId> {
        match (value, self.kind(value)) {
            (Val::Object(id), Some(Kind::Map | Kind::List(..))) => Some(*id),
            _ => value.as_unknown()?.container,
        }
    }

    /// Creates a container that holds these values. Returns `None` if none of them can be or contain a map.
    pub(super) fn gather(&mut self, values: &[&Val]) -> Option<ObjectId> {
        let site = self.objects[values.iter().find_map(|it| self.container(it))?].site;
        let items = values.iter().map(|it| (*it).clone().at(site)).collect();
        Some(self.create(Kind::List(items, true), None, site))
    }

    fn elements(&self, id: ObjectId) -> impl Iterator<Item = Val> {
        let object = &self.objects[id];
        let items = if let Kind::List(items, _) = &object.kind { &items[..] } else { &[] };
        let cells = object.cells.values().map(|it| &it.item);
        items.iter().chain(cells).map(|it| it.value.clone()).chain(object.originals.map(Val::Object))
    }

    /// Marks each map reachable from `value` as possibly changed by `cause`, visiting at most `MAX_VISITS` values.
    pub(super) fn expose(&mut self, value: &Val, cause: &Item) {
        let (mut pending, mut seen, mut visits) = (vec![value.clone()], BTreeSet::new(), MAX_VISITS);
        while let Some(value) = pending.pop() {
            let is_map = self.as_map(&value).is_some();
            let Some(id) = self.container(&value).filter(|id| seen.insert((*id, is_map))) else { continue };
            let elements: Vec<_> = self.elements(id).take(visits).collect();
            visits -= elements.len();
            // Queue names often come from a map of strings, so its entries stay readable by key.
            let others = elements.iter().filter(|it| !matches!(it, Val::Text(_))).count();
            let is_names = others < elements.len()
                && others == usize::from(self.objects[id].cells.contains_key(EXPOSED));
            if is_map {
                // The maps that this one may alias are already in `elements`, so the link to them can be dropped.
                self.objects[id].originals = None;
                self.set(id, if is_names { EXPOSED } else { SPREAD }, cause.clone());
            }
            pending.extend(elements);
        }
    }

    /// Marks the maps reachable from a container as possibly changed by `cause`.
    pub(super) fn expose_elements(&mut self, container: Option<ObjectId>, cause: &Item) {
        self.expose(&Unknown { container, ..Unknown::default() }.into(), cause);
    }
}

impl Val {
    /// Sets the container of an unknown value. Returns the value unchanged if it is known or `container` is `None`.
    pub(super) fn inside(self, container: Option<ObjectId>) -> Val {
        match (&self, container) {
            (Val::Unknown(it), Some(_)) => Unknown { container, ..(**it).clone() }.into(),
            _ => self,
        }
    }
}
