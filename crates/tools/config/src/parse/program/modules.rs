//! Resolves an import's module name to files, by each language's rules. An import that matches several files is ambiguous.

use super::Language;
use crate::collect::CollectTree as _;
use crate::input::layout::directory;
use crate::input::source::normalize;
use std::collections::BTreeMap;

/// Python packages that always resolve to the library, even if the project has a file of that name, such as `celery.py`.
const PYTHON_LIBRARIES: [&str; 8] =
    ["celery", "kombu", "django", "flask", "os", "datetime", "typing", "pydantic"];

/// Prefixes of JavaScript modules that are never a path alias.
const JAVASCRIPT_LIBRARIES: [&str; 4] = ["@nestjs/", "@taskforcesh/", "@bull-board/", "node:"];

/// The most files of one name that are compared with an import. If there are more, the search by suffix finds none.
const MAX_NAMESAKES: usize = 64;

/// An index of one language's files. Lookups return positions in the list of file names that it was built from.
pub(super) struct Modules {
    language: Language,
    by_path: BTreeMap<String, usize>,
    /// The module paths, without an extension or an index file's name, by their last part and by their last two.
    by_suffix: BTreeMap<String, Vec<String>>,
}

/// Whether a Python module is part of a well-known library.
pub(crate) fn is_library(module: &str) -> bool {
    PYTHON_LIBRARIES.contains(&module.split('.').next().unwrap_or_default())
}

fn ancestors(path: &str) -> impl Iterator<Item = &str> {
    std::iter::successors(Some(directory(path)), |it| (!it.is_empty()).then(|| directory(it)))
}

fn joined(root: &str, path: &str) -> String {
    normalize(&if root.is_empty() { path.to_owned() } else { format!("{root}/{path}") })
}

/// The last `parts` components of a path, or the whole path if it has fewer.
fn suffix(path: &str, parts: usize) -> &str {
    path.rmatch_indices('/').nth(parts - 1).map_or(path, |(at, _)| &path[at + 1..])
}

impl Modules {
    pub(super) fn new<'a>(language: Language, names: impl Iterator<Item = &'a str>) -> Self {
        let by_path: BTreeMap<_, _> = names.map(normalize).zip(0..).collect_tree();
        let mut by_suffix: BTreeMap<_, Vec<_>> = BTreeMap::new();
        let index = if language == Language::Python { "/__init__" } else { "/index" };
        for path in by_path.keys() {
            let stem = path.rsplit_once('.').map_or(&**path, |it| it.0);
            let module = stem.strip_suffix(index).unwrap_or(stem);
            for parts in 1..=(1 + usize::from(module.contains('/'))) {
                by_suffix.entry(suffix(module, parts).to_owned()).or_default().push(module.to_owned());
            }
        }
        Modules { language, by_path, by_suffix }
    }

    /// The file that an import of `module` refers to; `None` if no file or several files match.
    pub(super) fn resolve(&self, importer: &str, module: &str) -> Option<usize> {
        if let [only] = self.candidates(importer, module)[..] { Some(only) } else { None }
    }

    pub(super) fn candidates(&self, importer: &str, module: &str) -> Vec<usize> {
        let importer = normalize(importer);
        let mut found = match self.language {
            Language::Python => self.python(&importer, module),
            Language::JavaScript => self.javascript(&importer, module),
            Language::Ruby | Language::Jvm => self.anywhere(&importer, &module.replace('.', "/")),
        };
        found.sort_unstable();
        found.dedup();
        found
    }

    /// The file that a path denotes, trying extensions and index files in the language's order.
    fn file(&self, importer: &str, path: &str) -> Option<usize> {
        let get = |stem: &str, ends: &[&str]| {
            ends.iter().find_map(|end| self.by_path.get(&normalize(&[stem, end].concat())).copied())
        };
        let directory = if path.is_empty() { "." } else { path };
        match self.language {
            Language::Python => get(directory, &["/__init__.py"]).or_else(|| get(path, &[".py"])),
            Language::Ruby => get(path, &[".rb"]),
            Language::Jvm => get(path, &[".java", ".kt"]),
            Language::JavaScript => {
                let is_typescript = importer.ends_with("ts");
                // TypeScript imports a file by the name that it has after compilation.
                let source = [(".js", ".ts"), (".mjs", ".mts"), (".cjs", ".cts")]
                    .iter()
                    .find_map(|(output, source)| get(path.strip_suffix(output)?, &[source]));
                let ends = if is_typescript {
                    [".ts", ".js", ".mjs", ".cjs"]
                } else {
                    [".js", ".mjs", ".cjs", ".ts"]
                };
                let exact = source.filter(|_| is_typescript).or_else(|| get(path, &[""])).or(source);
                exact.or_else(|| get(path, &ends)).or_else(|| get(&format!("{directory}/index"), &ends))
            }
        }
    }

    /// The files whose module path ends with `path`, in any directory.
    fn anywhere(&self, importer: &str, path: &str) -> Vec<usize> {
        let modules = self.by_suffix.get(suffix(path, 2)).filter(|it| it.len() <= MAX_NAMESAKES);
        let is_match =
            |it: &&String| it.strip_suffix(path).is_some_and(|it| it.is_empty() || it.ends_with('/'));
        modules.into_iter().flatten().filter(is_match).filter_map(|it| self.file(importer, it)).collect()
    }

    fn python(&self, importer: &str, module: &str) -> Vec<usize> {
        let name = module.trim_start_matches('.');
        let (dots, path) = (module.len() - name.len(), name.replace('.', "/"));
        if dots > 0 {
            let relative = joined(directory(importer), &format!("./{}{path}", "../".repeat(dots - 1)));
            if path.is_empty() {
                return Vec::from_iter(self.by_path.get(&joined(&relative, "__init__.py")).copied());
            }
            return Vec::from_iter(self.file(importer, &relative));
        }
        if is_library(module) || !self.by_suffix.contains_key(suffix(&path, 1)) {
            return Vec::new();
        }
        // `sys.path` is unknown. Try the importer's ancestor directories that are not packages first.
        let roots = ancestors(importer).filter(|it| !self.by_path.contains_key(&joined(it, "__init__.py")));
        let own = self.by_path.get(importer).copied();
        let above = |roots: &mut dyn Iterator<Item = &str>| -> Vec<_> {
            roots
                .filter_map(|it| self.file(importer, &joined(it, &path)))
                .filter(|it| Some(*it) != own)
                .collect()
        };
        let mut found = above(&mut { roots });
        if found.is_empty() {
            // A script's own directory is on the path even if it is a package.
            found = above(&mut ancestors(importer));
        }
        if found.is_empty() && path.contains('/') {
            found = self.anywhere(importer, &path);
        }
        found
    }

    fn javascript(&self, importer: &str, module: &str) -> Vec<usize> {
        if module.starts_with('.') {
            return Vec::from_iter(self.file(importer, &joined(directory(importer), module)));
        }
        if JAVASCRIPT_LIBRARIES.iter().any(|it| module.starts_with(it)) {
            return Vec::new();
        }
        // The aliases of tsconfig.json and of workspaces are not known, so their common forms are tried in turn.
        let path = module
            .trim_start_matches(['@', '~', '#', '$', '/'])
            .trim_end_matches(".js")
            .trim_end_matches(".ts");
        let is_root_alias = module.get(1..2) == Some("/");
        let paths = match path.split_once('/') {
            None if path == module => return Vec::new(),
            Some((_, rest)) if module.starts_with('@') && !is_root_alias => match rest.split_once('/') {
                Some((package, file)) => {
                    vec![path.to_owned(), rest.to_owned(), format!("{package}/src/{file}"), file.to_owned()]
                }
                None => vec![path.to_owned(), format!("{rest}/src"), rest.to_owned()],
            },
            _ => vec![path.to_owned()],
        };
        let own = self.by_path.get(importer).copied();
        let found = paths.iter().map(|path| {
            let in_root = |root: &str| self.file(importer, &joined(root, path)).filter(|it| Some(*it) != own);
            if let Some(file) = ancestors(importer).find_map(|it| in_root(&joined(it, "src"))) {
                return vec![file];
            }
            let above: Vec<_> = ancestors(importer).filter_map(in_root).collect();
            if above.is_empty() && !is_root_alias { self.anywhere(importer, path) } else { above }
        });
        { found }.find(|it| !it.is_empty()).unwrap_or_default()
    }
}
