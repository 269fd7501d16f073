//! Evaluates code that may not run: its writes are undone, and then joined with the alternatives.

use super::SPREAD;
use super::heap::{Heap, Kind, ScopeKind, Tick, label};
use super::value::{Entry, ObjectId, Val, unknown};
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

/// How many nesting levels of two maps are joined entry by entry. Deeper maps that differ become unknown.
const MAX_JOIN_DEPTH: u32 = 8;

/// What a branch wrote to objects that existed before the branch, by object and key.
pub(super) type Changes = BTreeMap<(ObjectId, Rc<str>), Entry>;

/// A branch that is being evaluated: when it started, and the length of the heap's journal at that time.
#[derive(Clone, Copy)]
pub(super) struct Branch {
    start: Tick,
    journal: usize,
}

impl Heap<'_> {
    pub(super) fn open_branch(&mut self) -> Branch {
        self.open_branches += 1;
        Branch { start: self.tick(), journal: self.journal.len() }
    }

    /// Undoes a branch's writes to older objects and returns them. With `may_stop`, the branch can end partway, so all values
    /// that it wrote to an entry are joined.
    pub(super) fn close_branch(&mut self, branch: Branch, may_stop: bool) -> Changes {
        self.open_branches -= 1;
        let mut changes = Changes::new();
        for (id, key, old) in self.journal.split_off(branch.journal).into_iter().rev() {
            let object = &mut self.objects[id];
            if object.created > branch.start {
                continue;
            }
            let undone = match old {
                Some(cell) => object.cells.insert(Rc::clone(&key), cell),
                None => object.cells.remove(&key),
            };
            let Some(cell) = undone else { continue };
            let entry = Entry { key: Rc::clone(&key), at: cell.at, item: cell.item.clone() };
            let last = changes.entry((id, key)).or_insert(entry);
            if may_stop {
                last.item.value = self.join(label(&last.key), &cell.item.value, &last.item.value);
            }
        }
        changes
    }

    /// Writes the join of two alternative branches' changes. With `must_be_bound`, reading an unassigned variable is an error in
    /// the evaluated code, so a new variable that only one branch assigns takes that branch's value.
    pub(super) fn merge(&mut self, first: &Changes, second: &Changes, must_be_bound: bool) {
        let mut changes: Vec<_> =
            second.iter().chain(first.iter().filter(|it| !second.contains_key(it.0))).collect();
        // Joining two maps reads their entries, so write those first. Spreads are rewritten last, as they may override any entry.
        let is_map = |entry: &Entry| self.as_map(&entry.item.value).is_some();
        changes.sort_by_key(|(_, entry)| (is_map(entry), &*entry.key == SPREAD, entry.at));
        changes.extend(changes.clone().into_iter().filter(|it| &*it.1.key == SPREAD));
        for (place @ (id, key), entry) in changes {
            let object = &self.objects[*id];
            let other = first.get(place).filter(|_| second.contains_key(place)).map(|it| &it.item);
            let other = other.or(object.cells.get(key).map(|it| &it.item)).map(|it| it.value.clone());
            let is_variable = matches!(object.kind, Kind::Scope(ScopeKind::Module | ScopeKind::Function));
            let is_definition =
                matches!(self.kind(&entry.item.value), Some(Kind::Class { .. } | Kind::Function { .. }));
            let value = match other {
                None if is_variable && (must_be_bound || is_definition) => entry.item.value.clone(),
                other => self.join(label(key), &other.unwrap_or(Val::Null), &entry.item.value),
            };
            self.write(*id, Entry { item: value.at(entry.item.span), ..entry.clone() });
        }
    }

    /// Returns what is known about a value that is either `first` or `second`. `name` labels a result that becomes unknown.
    pub(super) fn join(&mut self, name: &str, first: &Val, second: &Val) -> Val {
        self.join_nested(name, first, second, 0)
    }

    fn join_nested(&mut self, name: &str, first: &Val, second: &Val, depth: u32) -> Val {
        if first.is_same(second) {
            return second.clone();
        }
        let (joined, originals) =
            (self.join_different(name, first, second, depth), self.gather(&[first, second]));
        if let Some(id) = self.as_map(&joined) {
            self.objects[id].originals = originals;
        }
        joined.inside(originals)
    }

    fn join_different(&mut self, name: &str, first: &Val, second: &Val, depth: u32) -> Val {
        match (first, second) {
            // Only the scheme of a broker's URL matters.
            (Val::Text(a), Val::Text(b)) if a.contains("://") && a.get(..4) == b.get(..4) => second.clone(),
            (Val::Null, it @ Val::Unknown(_)) | (it @ Val::Unknown(_), Val::Null) => it.forgotten(name),
            (Val::Unknown(a), Val::Unknown(b)) if a.name == b.name => {
                if a.is_env {
                    second.clone()
                } else {
                    second.forgotten(name)
                }
            }
            _ => match self.as_map(first).zip(self.as_map(second)) {
                Some((a, b)) if depth < MAX_JOIN_DEPTH && self.may_copy(a) && self.may_copy(b) => {
                    self.join_maps(name, [a, b], depth + 1)
                }
                _ => unknown(name),
            },
        }
    }

    fn join_maps(&mut self, name: &str, maps: [ObjectId; 2], depth: u32) -> Val {
        let mut seen = BTreeSet::new();
        let mut entries = [self.entries(maps[1]), self.entries(maps[0])].concat();
        entries.retain(|it| seen.insert(Rc::clone(&it.key)));
        entries.sort_by_key(|it| &*it.key != SPREAD);
        for entry in entries.iter_mut().filter(|it| &*it.key != SPREAD) {
            let [a, b] = maps.map(|id| match self.get(id, &entry.key) {
                Ok(item) => item.map_or(Val::Null, |it| it.value),
                Err(_) => unknown(name),
            });
            entry.item.value = self.join_nested(name, &a, &b, depth);
        }
        self.map(entries, self.objects[maps[1]].site)
    }
}
