//! The state of one pass over the files of a language.

use super::calls::Call;
use super::heap::{Heap, Kind, Region, ScopeKind, Tick, Volatile};
use super::imports::Star;
use super::modules::Modules;
use super::record::Shared;
use super::value::{Entry, ObjectId, Val, unknown};
use super::{Definition, Guard, Language, Program, SPREAD};
use crate::input::source::{SourceFile, Span};
use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::rc::Rc;
use syntax::ast::{self, Function, Stmt, StmtKind};

/// A file's fuel (its budget for copying values and following calls) is this much per source byte, plus [`BASE_FUEL`].
const FUEL_PER_BYTE: usize = 8;
const BASE_FUEL: usize = 1 << 15;

/// A source file and its syntax tree.
pub(super) struct Unit<'a> {
    pub(super) file: &'a SourceFile,
    /// The top-level statements; `None` if the file could not be parsed.
    pub(super) body: Option<&'a [Stmt]>,
}

impl Unit<'_> {
    pub(super) fn span(&self, span: ast::Span) -> Span {
        Span::new(self.file.id, span.start, span.end)
    }
}

/// What a file's top level has defined.
pub(super) struct Namespace {
    pub(super) scope: ObjectId,
    /// JavaScript's `module` object, which holds `exports`.
    pub(super) module: ObjectId,
    /// What was assigned to the attributes of unknown objects.
    pub(super) attributes: ObjectId,
    pub(super) stars: Vec<Star>,
    pub(super) is_done: bool,
    fuel: usize,
}

/// The evaluator's current file, scope and conditions.
#[derive(Clone, Default)]
pub(super) struct Frame {
    pub(super) file: usize,
    pub(super) scope: ObjectId,
    pub(super) definition: Option<Rc<Definition>>,
    /// The conditions inside the current function or module.
    pub(super) guard: Guard,
    /// The names that Python's `global` and `nonlocal` have declared.
    pub(super) outer_names: BTreeSet<Rc<str>>,
    pub(super) returns: Vec<Val>,
}

/// A function whose body is evaluated with unknown arguments, after the code around it.
pub(super) struct Deferred<'a> {
    pub(super) function: &'a Function,
    pub(super) file: usize,
    pub(super) scope: ObjectId,
    pub(super) definition: Rc<Definition>,
    pub(super) defined: Tick,
    pub(super) is_constructor: bool,
}

pub(super) struct Evaluator<'a> {
    pub(super) language: Language,
    pub(super) units: &'a [Unit<'a>],
    pub(super) modules: &'a Modules,
    pub(super) heap: Heap<'a>,
    pub(super) frame: Frame,
    pub(super) namespaces: Vec<Namespace>,
    pub(super) outputs: Vec<Program>,
    pub(super) deferred: VecDeque<Deferred<'a>>,
    /// The stack of functions that are being evaluated for a call. Their statements are recorded later, from `deferred`.
    pub(super) active: Vec<Span>,
    /// The calls that the `active` functions made to unknown callees, by the span of the callee's name.
    pub(super) inner_calls: BTreeMap<Span, Call>,
    /// Each parameter's [`Reference::passed`](super::Reference::passed), by the span of its name.
    pub(super) passed: BTreeMap<Span, Option<Span>>,
    /// The statements of the current top level or function body that hold a map or list, which later code may change.
    pub(super) shared: Vec<Shared>,
    /// How often options were passed to Celery or BullMQ, or a map was stored in an unknown object. The recipient may keep them.
    pub(super) handovers: usize,
    /// The values of the subexpressions of the innermost unsupported expression (`ExprKind::Other`); `None` outside of one.
    pub(super) mentioned: Option<Vec<Val>>,
    /// The current nesting depth of expressions, blocks and calls.
    pub(super) depth: u32,
    /// The Ruby and JVM classes by simple name. Each has its file's index, its qualified name and its heap object.
    pub(super) classes: BTreeMap<&'a str, Vec<(usize, String, ObjectId)>>,
    /// The functions that each function calls unconditionally. The key `None` stands for all top levels.
    pub(super) callees: BTreeMap<Option<Span>, BTreeSet<Span>>,
    /// The functions that certainly run; `None` in the first pass, which finds them and records no statements.
    pub(super) called: Option<BTreeSet<Span>>,
}

impl<'a> Evaluator<'a> {
    pub(super) fn new(
        language: Language,
        units: &'a [Unit<'a>],
        modules: &'a Modules,
        volatile: Volatile,
        called: Option<BTreeSet<Span>>,
    ) -> Self {
        let namespace = |unit: &Unit| Namespace {
            scope: 0,
            module: 0,
            attributes: 0,
            stars: Vec::new(),
            is_done: false,
            fuel: BASE_FUEL + FUEL_PER_BYTE * unit.file.text().len(),
        };
        Evaluator {
            language,
            units,
            modules,
            heap: Heap::new(volatile),
            frame: Frame::default(),
            namespaces: units.iter().map(namespace).collect(),
            outputs: units.iter().map(|_| Program::default()).collect(),
            deferred: VecDeque::new(),
            active: Vec::new(),
            inner_calls: BTreeMap::new(),
            passed: BTreeMap::new(),
            shared: Vec::new(),
            handovers: 0,
            mentioned: None,
            depth: 0,
            classes: BTreeMap::new(),
            callees: BTreeMap::new(),
            called,
        }
    }

    pub(super) fn file(&self) -> &'a SourceFile {
        self.units[self.frame.file].file
    }

    pub(super) fn span(&self, span: ast::Span) -> Span {
        self.units[self.frame.file].span(span)
    }

    pub(super) fn run(&mut self, order: &[usize]) {
        for &file in order {
            self.in_region(file, Self::top_level);
        }
        while let Some(next) = self.deferred.pop_front() {
            self.in_region(next.file, |this| {
                this.heap.region.defined = next.defined;
                this.heap.region.is_constructor = next.is_constructor;
                this.frame.definition = Some(Rc::clone(&next.definition));
                this.function_body(next.function, next.scope, next.definition.whole, None);
            });
        }
    }

    fn in_region(&mut self, file: usize, evaluate: impl FnOnce(&mut Self)) {
        self.frame = Frame { file, ..Frame::default() };
        self.heap.region = Region::new(self.heap.tick());
        self.heap.fuel = self.namespaces[file].fuel;
        evaluate(self);
        self.record_changes();
        self.namespaces[file].fuel = self.heap.fuel;
    }

    fn top_level(&mut self) {
        let file = self.frame.file;
        let Some(body) = self.units[file].body else { return };
        // These objects have no source location, but spans identify objects, so each gets a distinct empty span.
        let [scope, module, attributes, exports] = [0, 1, 2, 3].map(|it| Span::new(self.file().id, it, it));
        let scope = self.heap.create(Kind::Scope(ScopeKind::Module), None, scope);
        let attributes = self.heap.create(Kind::Map, None, attributes);
        let start = self.file().start();
        let module = self.heap.create(Kind::Map, None, module);
        if self.language == Language::JavaScript {
            let others = Entry { key: SPREAD.into(), at: 0, item: unknown("exports").at(start) };
            let exports = self.heap.map([others], exports).at(start);
            self.heap.set(module, "exports", exports.clone());
            self.heap.set(scope, "exports", exports);
            self.heap.set(scope, "module", Val::Object(module).at(start));
        }
        let namespace = &mut self.namespaces[file];
        (namespace.scope, namespace.module, namespace.attributes) = (scope, module, attributes);
        self.frame.scope = scope;
        self.block(body);
        // An exported variable is a live binding, so it has its final value.
        for statement in body {
            if let StmtKind::Export { name, value } = &statement.kind
                && matches!(value.kind, ast::ExprKind::Name(_))
            {
                self.export(name, value);
            }
        }
        self.namespaces[file].is_done = true;
    }

    /// The functions that a top level calls unconditionally, directly or through other functions.
    pub(super) fn called_functions(&self) -> BTreeSet<Span> {
        let (mut called, mut pending) = (BTreeSet::new(), vec![None]);
        while let Some(caller) = pending.pop() {
            let callees = self.callees.get(&caller).into_iter().flatten();
            pending.extend(callees.filter(|it| called.insert(**it)).map(|it| Some(*it)));
        }
        called
    }
}
