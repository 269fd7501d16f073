//! Stores variables and objects, and decides whether a stored value is still certain when it is read.
//!
//! An entry is *volatile* if its value depends on an unknown order of execution: for example, a function or module writes to an
//! object that it did not create, or a loop writes what it reads. The first pass over the sources finds these entries. The second
//! reads them as unknown, unless the current function or loop iteration has just written them.

use super::SPREAD;
use super::value::{Entry, Item, ObjectId, Val, unknown};
use crate::collect::CollectTree as _;
use crate::input::source::Span;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;
use syntax::ast::Function;

/// Objects with more entries are not copied, because repeated copying can grow exponentially.
pub(super) const MAX_ENTRIES: usize = 512;

/// The key that marks a map of strings that may have changed. It acts like [`SPREAD`], except that a string read by its key stays
/// known if it is neither a URL nor a number.
pub(super) const EXPOSED: &str = "...?";

/// A counter that orders the events of an evaluation.
pub(super) type Tick = usize;

/// The keys of volatile entries, by the span of the code that creates their object.
pub(super) type Volatile = BTreeMap<Span, BTreeSet<Rc<str>>>;

pub(super) enum Kind<'a> {
    Map,
    /// The items, and whether one of them is a placeholder for an unknown number of items.
    List(Vec<Item>, bool),
    Scope(ScopeKind),
    /// A class, which is also the scope of its body, or an instance whose only base is its class.
    Class {
        name: Rc<str>,
        definition: Span,
        bases: Vec<Val>,
    },
    Function {
        function: &'a Function,
        file: usize,
    },
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum ScopeKind {
    Module,
    Function,
    Lambda,
    Block,
}

pub(super) struct Object<'a> {
    pub(super) kind: Kind<'a>,
    /// The enclosing scope of a scope, class or function.
    pub(super) parent: Option<ObjectId>,
    /// The span of the code that created the object.
    pub(super) site: Span,
    pub(super) created: Tick,
    pub(super) modified: Tick,
    /// Whether a finished call may have passed this map to Celery or BullMQ. That call's statements do not see later changes.
    pub(super) is_handed_over: bool,
    /// For a map that was merged from several branches, a list of the original maps.
    pub(super) originals: Option<ObjectId>,
    pub(super) cells: BTreeMap<Rc<str>, Cell>,
}

#[derive(Clone)]
pub(super) struct Cell {
    pub(super) item: Item,
    pub(super) at: usize,
    pub(super) written: Tick,
    /// When the entry was last overwritten; 0 if it holds its initial value.
    changed: Tick,
    read: Tick,
}

/// The module or function that is being evaluated.
pub(super) struct Region {
    pub(super) start: Tick,
    /// When the function was defined (`Tick::MAX` for a module). It may be called at any later time.
    pub(super) defined: Tick,
    /// The start of each open loop, `try` or `switch`.
    pub(super) loops: Vec<Tick>,
    pub(super) is_constructor: bool,
    /// When the current call last passed a `return`, or 0. After that, a write to an older object may not happen.
    pub(super) returned: Tick,
}

impl Region {
    pub(super) fn new(start: Tick) -> Self {
        Region { start, defined: Tick::MAX, loops: Vec::new(), is_constructor: false, returned: 0 }
    }
}

pub(super) struct Heap<'a> {
    pub(super) objects: Vec<Object<'a>>,
    pub(super) region: Region,
    /// The current file's remaining budget for copying values and following calls. It keeps the time linear in the input size.
    pub(super) fuel: usize,
    /// The undo log of open branches: each written entry's object, key and previous content (`None` if it was absent).
    pub(super) journal: Vec<(ObjectId, Rc<str>, Option<Cell>)>,
    pub(super) open_branches: usize,
    /// The volatile entries that this pass has found.
    pub(super) found: Volatile,
    volatile: Volatile,
    now: Tick,
}

impl<'a> Heap<'a> {
    pub(super) fn new(volatile: Volatile) -> Self {
        Heap {
            objects: Vec::new(),
            region: Region::new(0),
            fuel: 0,
            journal: Vec::new(),
            open_branches: 0,
            found: Volatile::new(),
            volatile,
            now: 0,
        }
    }

    pub(super) fn tick(&mut self) -> Tick {
        self.now += 1;
        self.now
    }

    pub(super) fn spend(&mut self, cost: usize) -> bool {
        self.fuel.checked_sub(cost).inspect(|left| self.fuel = *left).is_some()
    }

    pub(super) fn create(&mut self, kind: Kind<'a>, parent: Option<ObjectId>, site: Span) -> ObjectId {
        let created = self.tick();
        let cells = BTreeMap::new();
        self.objects.push(Object {
            kind,
            parent,
            site,
            created,
            modified: 0,
            is_handed_over: false,
            originals: None,
            cells,
        });
        self.objects.len() - 1
    }

    pub(super) fn map(&mut self, entries: impl IntoIterator<Item = Entry>, site: Span) -> Val {
        let id = self.create(Kind::Map, None, site);
        for Entry { key, at, item } in entries {
            let written = self.tick();
            self.objects[id].cells.insert(key, Cell { item, at, written, changed: 0, read: 0 });
        }
        Val::Object(id)
    }

    pub(super) fn list(&mut self, items: Vec<Item>, is_open: bool, site: Span) -> Val {
        Val::Object(self.create(Kind::List(items, is_open), None, site))
    }

    pub(super) fn kind(&self, value: &Val) -> Option<&Kind<'a>> {
        if let Val::Object(id) = value { Some(&self.objects[*id].kind) } else { None }
    }

    pub(super) fn as_map(&self, value: &Val) -> Option<ObjectId> {
        if let (Val::Object(id), Some(Kind::Map)) = (value, self.kind(value)) { Some(*id) } else { None }
    }

    /// The items of a list, if their positions are known and nothing has changed it.
    pub(super) fn items(&self, value: &Val) -> Option<&[Item]> {
        let Val::Object(id) = value else { return None };
        let Kind::List(items, false) = &self.objects[*id].kind else { return None };
        (!self.has(*id, SPREAD)).then_some(items)
    }

    fn is_volatile(&self, id: ObjectId, key: &str) -> bool {
        self.volatile.get(&self.objects[id].site).is_some_and(|it| it.contains(key))
    }

    pub(super) fn has(&self, id: ObjectId, key: &str) -> bool {
        self.objects[id].cells.contains_key(key) || self.is_volatile(id, key)
    }

    /// Reads an object's own entry; `None` if it is absent. The value is unknown if other code may have changed it.
    pub(super) fn read(&mut self, id: ObjectId, key: &str) -> Option<Cell> {
        let (now, is_volatile) = (self.tick(), self.is_volatile(id, key));
        let (object, region) = (&mut self.objects[id], &self.region);
        let Some(cell) = object.cells.get_mut(key) else {
            let (item, at) = (is_volatile.then(|| unknown(label(key)))?.at(object.site), object.site.from);
            return Some(Cell { item, at, written: now, changed: 0, read: 0 });
        };
        cell.read = now;
        let start = region.loops.last().copied().unwrap_or(region.start);
        let is_fresh = object.created < start && start < cell.written;
        let is_stale = region.defined < cell.changed && cell.changed < region.start;
        let mut cell = cell.clone();
        if is_stale || (is_volatile && !is_fresh) {
            let container = self.gather(&[&cell.item.value]);
            cell.item.value = cell.item.value.forgotten(label(key)).inside(container);
            cell.written = now;
        }
        Some(cell)
    }

    /// Reads a map's entry; `Ok(None)` if it is absent. `Err` holds the unresolved spread or unknown change that may override it.
    pub(super) fn get(&mut self, id: ObjectId, key: &str) -> Result<Option<Item>, Item> {
        let cell = self.read(id, key);
        let value = cell.as_ref().map(|it| &it.item.value);
        let is_name = value.is_some_and(|it| {
            matches!(it, Val::Text(text) if !text.contains("://")) && it.number().is_none()
        });
        let rest = self.read(id, SPREAD).or_else(|| self.read(id, EXPOSED).filter(|_| !is_name));
        match (cell, rest) {
            (Some(cell), Some(rest)) if cell.written > rest.written => Ok(Some(cell.item)),
            (_, Some(rest)) => Err(rest.item),
            (cell, None) => Ok(cell.map(|it| it.item)),
        }
    }

    /// A map's entries, in the order in which they were written.
    pub(super) fn entries(&mut self, id: ObjectId) -> Vec<Entry> {
        let object = &self.objects[id];
        let volatile = self.volatile.get(&object.site).into_iter().flatten();
        let keys: BTreeSet<_> = object.cells.keys().chain(volatile).cloned().collect_tree();
        let mut cells: Vec<_> =
            keys.into_iter().filter_map(|key| Some((self.read(id, &key)?, key))).collect();
        cells.sort_by_key(|it| it.0.written);
        let shown = |key: Rc<str>| if &*key == EXPOSED { SPREAD.into() } else { key };
        cells.into_iter().map(|(cell, key)| Entry { key: shown(key), at: cell.at, item: cell.item }).collect()
    }

    /// An upper bound on the number of an object's entries and items.
    pub(super) fn size(&self, id: ObjectId) -> usize {
        let object = &self.objects[id];
        let items = if let Kind::List(items, _) = &object.kind { items.len() } else { 0 };
        items + object.cells.len() + self.volatile.get(&object.site).map_or(0, BTreeSet::len)
    }

    pub(super) fn may_copy(&mut self, id: ObjectId) -> bool {
        let size = self.size(id);
        size <= MAX_ENTRIES && self.spend(size)
    }

    /// The entries that spreading a value adds to a map.
    pub(super) fn spread(&mut self, item: &Item) -> Vec<Entry> {
        let value = match (&item.value, self.as_map(&item.value)) {
            (_, Some(id)) if self.may_copy(id) => return self.entries(id),
            (Val::Null | Val::Bool(_) | Val::Number(_), _) => return Vec::new(),
            (Val::Unknown(_), _) => item.value.clone(),
            (value, _) => self.describe(value, SPREAD),
        };
        vec![Entry { key: SPREAD.into(), at: item.span.from, item: value.at(item.span) }]
    }

    /// Converts a value to an unknown one. For a class, an instance or a function, the result refers to its definition.
    /// `fallback` names a value that has no name.
    pub(super) fn describe(&self, value: &Val, fallback: &str) -> Val {
        let Val::Object(id) = value else { return value.forgotten(label(fallback)) };
        let object = &self.objects[*id];
        let (name, definition) = match &object.kind {
            Kind::Class { name, definition, .. } => (&**name, *definition),
            Kind::Function { function, .. } => (&*function.name, object.site),
            _ => return unknown(label(fallback)),
        };
        let created_by = (definition != object.site).then_some(object.site);
        let reference = super::Reference { definition: Some(definition), created_by, ..Default::default() };
        super::value::referring(if name.is_empty() { label(fallback) } else { name }, reference)
    }

    pub(super) fn write(&mut self, id: ObjectId, Entry { key, at, mut item }: Entry) {
        let (object, region) = (&self.objects[id], &self.region);
        let is_outer = object.created < region.start;
        let old = object.cells.get(&key).cloned();
        let read = old.as_ref().map_or(0, |it| it.read);
        let is_scope = matches!(object.kind, Kind::Scope(_));
        let is_class = matches!(object.kind, Kind::Class { .. });
        let is_initial = match &old {
            None => is_scope || is_class,
            Some(old) => is_class && region.is_constructor && old.item.value.as_unknown().is_some(),
        };
        let mut loops = region.loops.iter().filter(|it| **it > object.created);
        let is_repeated = loops.next().is_some_and(|start| !is_scope || read > *start);
        if is_repeated
            || object.is_handed_over
            || (is_outer && !(is_initial && is_class && region.is_constructor))
        {
            self.found.entry(object.site).or_default().insert(Rc::clone(&key));
        }
        if !is_scope && object.created < region.returned {
            let before = old.as_ref().map_or(Val::Null, |it| it.item.value.clone());
            item.value = self.join(label(&key), &before, &item.value);
        }
        if let Some(originals) = self.objects[id].originals.take() {
            self.expose_elements(Some(originals), &unknown(label(&key)).at(item.span));
        }
        let written = self.tick();
        self.objects[id].modified = written;
        let cell = Cell { item, at, written, changed: if is_initial { 0 } else { written }, read };
        if self.open_branches > 0 {
            self.journal.push((id, Rc::clone(&key), old));
        }
        self.objects[id].cells.insert(key, cell);
    }

    pub(super) fn set(&mut self, id: ObjectId, key: &str, item: Item) {
        self.write(id, Entry { key: key.into(), at: item.span.from, item });
    }

    /// Makes the whole content of a map, list, class or instance unknown. For an unknown value, marks the maps that it may alias.
    pub(super) fn invalidate(&mut self, value: &Val, cause: Item) {
        if let (Val::Object(id), Some(Kind::Map | Kind::List(..) | Kind::Class { .. })) =
            (value, self.kind(value))
        {
            self.set(*id, SPREAD, cause);
        } else if let Val::Unknown(it) = value {
            self.expose_elements(it.container, &cause);
        }
    }
}

/// The name to give an entry's unknown value: its key, or `options` for the `SPREAD` and `EXPOSED` placeholders.
pub(super) fn label(key: &str) -> &str {
    if key.starts_with(SPREAD) { "options" } else { key }
}
