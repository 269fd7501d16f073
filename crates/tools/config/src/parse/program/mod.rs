//! Evaluates the constants of Python, JavaScript, Ruby and JVM source, and lists its assignments and calls. Nothing is run.
//!
//! A value is known only if every assignment that can reach it is understood. Otherwise it is a `Value::Unknown`, named
//! after the variable, the environment variable or the function that it comes from. The same holds for an entry of a map
//! that changes after a call has received the map. Each statement has a [`Guard`], which says when it runs.
//!
//! All files of a language are evaluated together, in two passes: the first finds what other functions and modules may
//! change (`heap.rs`), and the second records the statements. Time and memory are linear in the input. A value that would
//! exceed a limit is unknown, and its statement is still recorded.

mod definition;
mod fallbacks;
mod guard;
mod paths;
mod statement;
mod walk;

mod batch;
mod modules;
mod missing;
mod evaluator;
mod value;
mod heap;
mod branches;
mod aliases;
mod statements;
mod optional_imports;
mod expressions;
mod variables;
mod members;
mod functions;
mod calls;
mod imports;
mod operators;
mod builtins;
mod record;

pub(crate) use builtins::timedelta;
pub(crate) use calls::{is_framework, is_read_only};
pub(crate) use definition::{Definition, DefinitionKind};
pub(crate) use fallbacks::fallbacks;
pub(crate) use guard::{Guard, survivors};
pub(crate) use missing::needed_files;
pub(crate) use modules::is_library;
pub(crate) use paths::{is_module, nearest};
pub(crate) use statement::{Given, Origin, Reference, Role, SPREAD, Statement, option, spread};
pub(crate) use walk::{Visit, path_of, walk};

use crate::error::{ErrorKind, SyntaxError};
use crate::input::relevance::FileType;
use crate::input::source::{FileId, SourceFile, Sources, Span};
use std::cell::{OnceCell, RefCell};
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;
use syntax::ast::Module;

/// The language of a source file.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) enum Language {
    Python,
    Ruby,
    /// JavaScript and TypeScript.
    JavaScript,
    /// Java and Kotlin.
    Jvm,
}

impl Language {
    /// The language that a file's name indicates.
    pub(crate) fn of(name: &str) -> Option<Self> {
        match FileType::of(name)? {
            FileType::Python => Some(Self::Python),
            FileType::Ruby => Some(Self::Ruby),
            FileType::JavaScript => Some(Self::JavaScript),
            FileType::Jvm => Some(Self::Jvm),
            _ => None,
        }
    }
}

/// An evaluated file. If it could not be parsed, everything but `error` is empty.
#[derive(Default, Debug)]
pub(crate) struct Program {
    pub(crate) module: Rc<Module>,
    /// Every assignment, call and decorator, including nested ones, in the order of their names in the source.
    pub(crate) statements: Vec<Statement>,
    /// Every class, function, lambda and Ruby block, in source order.
    pub(crate) definitions: Vec<Rc<Definition>>,
    /// Every import and `require`, in source order.
    pub(crate) imports: Vec<Import>,
    /// Python's `from module import *`, in the order in which they run.
    pub(crate) stars: Vec<StarImport>,
    pub(crate) error: Option<SyntaxError>,
    /// The environment variables that are assumed to have their fallback value, by the byte offset of that fallback.
    fallbacks: BTreeMap<usize, Rc<str>>,
    /// The index that [`fallbacks()`] searches.
    named: OnceCell<BTreeMap<String, Vec<Span>>>,
}

/// One imported name.
#[derive(Clone, Debug)]
pub(crate) struct Import {
    /// The module as it is written: `../defaults`, `..limits`, `a.b`.
    pub(crate) module: String,
    /// The imported name, `*` for all names, or `None` for the module itself and for `require`.
    pub(crate) name: Option<String>,
    pub(crate) local: Option<String>,
    /// The input file that `module` resolves to; `None` if there is none or it is ambiguous.
    pub(crate) file: Option<FileId>,
}

/// One `from module import *`.
#[derive(Clone, Debug)]
pub(crate) struct StarImport {
    /// The module as it is written, such as `.local`.
    pub(crate) module: String,
    /// The input file that `module` resolves to; `None` if there is none or it is ambiguous.
    pub(crate) file: Option<FileId>,
    pub(crate) span: Span,
    pub(crate) guard: Guard,
}

impl Program {
    /// The statements whose name starts inside a range, such as a definition's `whole` or an argument's span.
    pub(crate) fn within(&self, span: Span) -> &[Statement] {
        let index = |at| self.statements.partition_point(|it| it.span.from < at);
        &self.statements[index(span.from)..index(span.to.max(span.from))]
    }

    /// The call whose name has this span, such as a [`Reference::created_by`] in this file.
    pub(crate) fn call_at(&self, span: Span) -> Option<&Statement> {
        self.within(span).iter().find(|it| it.span == span && matches!(it.given, Given::Call(..)))
    }
}

type Parsed = Result<Rc<Module>, SyntaxError>;

/// The parsed and evaluated files of one run.
#[derive(Default)]
pub(crate) struct Programs {
    parsed: RefCell<BTreeMap<(FileId, Language), Parsed>>,
    evaluated: RefCell<BTreeMap<(FileId, Language), Rc<Program>>>,
    /// The files that a reader passed to `parse`. Only their syntax errors are reported.
    requested: RefCell<BTreeSet<(FileId, Language)>>,
    modules: RefCell<BTreeMap<Language, Rc<Index>>>,
}

/// The files of a language, and how imports resolve to them.
struct Index {
    files: Vec<FileId>,
    modules: modules::Modules,
}

fn index(language: Language, sources: &Sources) -> Rc<Index> {
    let mut indexes = sources.programs.modules.borrow_mut();
    Rc::clone(indexes.entry(language).or_insert_with(|| {
        let files = || sources.files().iter().filter(|it| Language::of(&it.name) == Some(language));
        let modules = modules::Modules::new(language, files().map(|it| &*it.name));
        Rc::new(Index { files: files().map(|it| it.id).collect(), modules })
    }))
}

/// Parses a file and caches the result. Also registers the file, so that the analysis reports its syntax error, if any.
pub(crate) fn parse(file: &SourceFile, language: Language, sources: &Sources) -> Parsed {
    sources.programs.requested.borrow_mut().insert((file.id, language));
    peek(file, language, sources)
}

/// Like [`parse`], but the analysis does not report a syntax error. For a reader that is still deciding if the file is relevant.
pub(crate) fn peek(file: &SourceFile, language: Language, sources: &Sources) -> Parsed {
    let mut parsed = sources.programs.parsed.borrow_mut();
    let result = parsed.entry((file.id, language)).or_insert_with(|| {
        parse_text(file, language).map(Rc::new).map_err(|error| SyntaxError {
            kind: match error.kind {
                syntax::ErrorKind::TooDeep => ErrorKind::CodeTooDeep,
                syntax::ErrorKind::Syntax => ErrorKind::InvalidCode,
            },
            at: file.text().floor_char_boundary(error.at),
        })
    });
    result.clone()
}

fn parse_text(file: &SourceFile, language: Language) -> Result<Module, syntax::Error> {
    let (text, is_named) = (file.text(), Language::of(&file.name) == Some(language));
    match language {
        Language::Python => syntax::python::parse(text),
        Language::Ruby => syntax::ruby::parse(text),
        Language::JavaScript => syntax::javascript::parse(text, if is_named { &file.name } else { "" }),
        Language::Jvm if is_named => syntax::jvm::parse(text, file.extension() == Some("kt")),
        Language::Jvm => syntax::jvm::parse_snippet(text),
    }
}

/// Evaluates a file, with imported values resolved, and caches the result. The analysis reports its syntax error, if any.
pub(crate) fn read(file: &SourceFile, language: Language, sources: &Sources) -> Rc<Program> {
    if let Err(error) = parse(file, language, sources) {
        return Rc::new(Program { error: Some(error), ..Program::default() });
    }
    let mut evaluated = sources.programs.evaluated.borrow_mut();
    if !evaluated.contains_key(&(file.id, language)) {
        // Pasted code has no path that an import could be relative to.
        let index = if Language::of(&file.name) == Some(language) && sources.get(file.id).is_some() {
            index(language, sources)
        } else {
            let modules = modules::Modules::new(language, std::iter::empty());
            Rc::new(Index { files: vec![file.id], modules })
        };
        let files = index.files.iter().map(|id| sources.get(*id).unwrap_or(file));
        let trees: Vec<_> = files.map(|it| (it, peek(it, language, sources).ok())).collect();
        let programs = batch::evaluate(&trees, &index.modules, language);
        evaluated.extend(index.files.iter().zip(programs).map(|(id, it)| ((*id, language), Rc::new(it))));
    }
    evaluated.get(&(file.id, language)).cloned().unwrap_or_default()
}

/// The syntax error of a file that readers asked for, unless it is valid in one of the languages that they tried.
pub(crate) fn syntax_error(file: &SourceFile, sources: &Sources) -> Option<SyntaxError> {
    let requested = sources.programs.requested.borrow();
    let languages = requested.range((file.id, Language::Python)..=(file.id, Language::Jvm));
    let errors: Option<Vec<_>> = languages.map(|it| peek(file, it.1, sources).err()).collect();
    errors?.into_iter().max_by_key(|it| it.at)
}

/// The input file that `module` names when `importer` uses it in an import or in Celery's `config_from_object("shop.settings")`.
/// Returns `None` if there is none or it is ambiguous.
pub(crate) fn resolve<'a>(
    importer: &SourceFile,
    module: &str,
    language: Language,
    sources: &'a Sources,
) -> Option<&'a SourceFile> {
    let index = index(language, sources);
    sources.get(index.files[index.modules.resolve(&importer.name, module)?])
}
