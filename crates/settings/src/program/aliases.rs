//! Makes a map unknown when code that the evaluator cannot follow may change it.
//!
//! A value that is one of several, or an element of a collection, remembers a *container*: an object that reaches
//! every map that the value may be. A change through that value may hit any of them.

use super::SPREAD;
use super::heap::{EXPOSED, Heap, Kind, MAX_ENTRIES};
use super::value::{Item, ObjectId, Unknown, Val};
use std::collections::BTreeSet;

/// The most values that one change visits. A larger object cannot be copied to a statement either.
const MAX_VISITS: usize = 4 * MAX_ENTRIES;

impl Heap<'_> {
    /// The container of a value's elements.
    pub(super) fn container(&self, value: &Val) -> Option<ObjectId> {
        match (value, self.kind(value)) {
            (Val::Object(id), Some(Kind::Map | Kind::List(..))) => Some(*id),
            _ => value.as_unknown()?.container,
        }
    }

    /// A container of these values, unless none of them can be or contain a map.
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

    /// Makes every map that a value is or contains unknown.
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
                // The originals are among the elements.
                self.objects[id].originals = None;
                self.set(id, if is_names { EXPOSED } else { SPREAD }, cause.clone());
            }
            pending.extend(elements);
        }
    }

    /// Makes every map inside a container unknown.
    pub(super) fn expose_elements(&mut self, container: Option<ObjectId>, cause: &Item) {
        self.expose(&Unknown { container, ..Unknown::default() }.into(), cause);
    }
}

impl Val {
    /// An unknown value that may be anything inside a container.
    pub(super) fn inside(self, container: Option<ObjectId>) -> Val {
        match (&self, container) {
            (Val::Unknown(it), Some(_)) => Unknown { container, ..(**it).clone() }.into(),
            _ => self,
        }
    }
}
