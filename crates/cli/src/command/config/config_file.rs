//! Finds and parses `dlq-lab.toml`, a project's defaults for the config checker.

use super::options;
use crate::command::context::{Source, text_of};
use crate::command::{Arguments, Context, Error};
use crate::host::Host;
use serde::Deserialize;
use std::collections::BTreeMap;
use toml::{Spanned, Value};

const NAME: &str = "dlq-lab.toml";
const VERSION: u32 = 1;

/// The parts of the file that add to the flags. Its other keys become the flags' defaults.
#[derive(Default)]
pub(super) struct ConfigFile {
    /// The absolute directory that `exclude` is relative to.
    pub(super) directory: String,
    pub(super) exclude: Vec<String>,
    pub(super) ignore: Vec<String>,
    pub(super) answers: BTreeMap<String, i64>,
}

/// Parsed first, because another version may have other keys.
#[derive(Deserialize)]
struct Header {
    version: Option<Spanned<u32>>,
}

#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields, rename_all = "kebab-case")]
struct Document {
    #[serde(rename = "version")]
    _version: u32,
    select: Vec<Spanned<String>>,
    ignore: Vec<Spanned<String>>,
    exclude: Vec<String>,
    fail_on: Option<Spanned<String>>,
    strict: bool,
    unsafe_fixes: bool,
    baseline: Option<String>,
    unread: Option<Spanned<String>>,
    look: Option<Spanned<String>>,
    busy: Option<Spanned<String>>,
    answers: BTreeMap<String, Spanned<Value>>,
}

impl ConfigFile {
    /// Loads the file that applies to the run, if any, and adds its defaults to `arguments`.
    pub(super) fn load(arguments: &mut Arguments, context: &Context<'_>) -> Result<Self, Error> {
        let path = match arguments.get("config") {
            Some(path) => Some(path.to_owned()),
            None if arguments.has("isolated") => None,
            None => find(arguments, context.host),
        };
        let Some(path) = path else { return Ok(ConfigFile::default()) };
        Self::parse(&context.read_file(&path)?, super::paths::directory_of(&path, context.host), arguments)
    }

    fn parse(source: &Source, directory: String, arguments: &mut Arguments) -> Result<Self, Error> {
        let text = text_of(&source.name, &source.bytes)?;
        let locate = |error: Error, offset: usize| {
            let before = text.get(..offset).unwrap_or_default();
            let column = before.chars().rev().take_while(|it| *it != '\n').count() + 1;
            error.at(source.input(), before.split('\n').count().try_into().ok(), column.try_into().ok())
        };
        let invalid = |cause: toml::de::Error| {
            locate(Error::new("bad_config", cause.message()), cause.span().unwrap_or_default().start)
        };
        let header: Header = toml::from_str(&text).map_err(invalid)?;
        if let Some(version) = header.version.filter(|it| *it.get_ref() != VERSION) {
            let error = Error::new("bad_config", version.get_ref()).explained_by("config_version");
            return Err(locate(error.with("supported", VERSION), version.span().start));
        }
        let document: Document = toml::from_str(&text).map_err(invalid)?;

        for id in document.select.iter().chain(&document.ignore) {
            options::rule(id.get_ref()).map_err(|error| locate(error, id.span().start))?;
        }
        for (name, value) in [
            ("fail-on", document.fail_on),
            ("unread", document.unread),
            ("look", document.look),
            ("busy", document.busy),
        ] {
            let Some(value) = value else { continue };
            let (offset, value) = (value.span().start, value.into_inner());
            if name != "fail-on" && crate::command::time::duration(&value).is_none() {
                return Err(locate(Error::new("not_a_duration", value), offset));
            }
            arguments.add_defaults(vec![(name.to_owned(), value)]).map_err(|error| locate(error, offset))?;
        }
        let answers = document.answers.into_iter().map(|(id, value)| match answer(value.get_ref()) {
            Some(answer) => Ok((id, answer)),
            None => {
                Err(locate(Error::new("bad_answer", id).explained_by("answer_value"), value.span().start))
            }
        });
        let answers = answers.collect::<Result<_, _>>()?;

        // `--select` replaces the file's whole selection, so it can run a rule that the file ignores.
        let ignore = document.ignore.into_iter().filter(|_| !arguments.has("select"));
        let ignore = ignore.map(Spanned::into_inner).collect();
        let select = document.select.into_iter().map(|id| ("select", id.into_inner()));
        let defaults = select
            .chain(document.strict.then(|| ("strict", "yes".to_owned())))
            .chain(document.unsafe_fixes.then(|| ("unsafe-fixes", "yes".to_owned())))
            .chain(document.baseline.map(|path| ("baseline", super::paths::join(&directory, &path))));
        arguments.add_defaults(defaults.map(|(name, value)| (name.to_owned(), value)).collect())?;
        Ok(ConfigFile { directory, exclude: document.exclude, ignore, answers })
    }
}

fn answer(value: &Value) -> Option<i64> {
    match value {
        Value::Boolean(value) => Some(i64::from(*value)),
        Value::Integer(value) => Some(*value),
        Value::String(value) => options::answer_value(value),
        _ => None,
    }
}

/// The closest file above all checked paths, within their repository.
fn find(arguments: &Arguments, host: &dyn Host) -> Option<String> {
    let absolute = |path| host.canonicalize(path).ok().map(|it| it + "/");
    let paths: Vec<_> = arguments.files().filter_map(absolute).collect();
    let first = paths.first().cloned().or_else(|| absolute("."))?;
    let ancestors = first.rmatch_indices('/').map(|(at, _)| &first[..=at]);
    for directory in ancestors.filter(|it| paths.iter().all(|path| path.starts_with(it))) {
        let path = format!("{directory}{NAME}");
        if host.canonicalize(&path).is_ok() {
            return Some(path);
        }
        if host.canonicalize(&format!("{directory}.git")).is_ok() {
            break;
        }
    }
    None
}
