//! A value in canonical JSON, with its path.

use super::error::{ExerciseError, join};
use canonical::BodyFault;
use scanner::Scanner;

pub(super) type Checked<T = ()> = Result<T, ExerciseError>;

/// The maximum size of an exercise, in bytes.
pub const MAX_BYTES: usize = 65_536;

/// The canonical text of a JSON object.
pub(super) fn canonical(source: &[u8]) -> Checked<String> {
    if source.len() > MAX_BYTES {
        return Err(ExerciseError::new("", "too_large", "64 KiB"));
    }
    let source = source.strip_prefix("\u{feff}".as_bytes()).unwrap_or(source);
    canonical::object(source, "").map(|(text, _)| text).map_err(|error| match error.fault {
        BodyFault::NotObject => ExerciseError::new("", "not_object", ""),
        _ => ExerciseError::new("", "not_json", &format!("{}:{}", error.line, error.column)),
    })
}

#[derive(Clone)]
pub(super) struct Json<'a> {
    pub(super) text: &'a str,
    /// The name of the field that has this value, with its quotes; empty in a list and at the root.
    pub(super) key: &'a str,
    pub(super) path: String,
}

impl<'a> Json<'a> {
    pub(super) fn root(text: &'a str) -> Self {
        Json { text, key: "", path: String::new() }
    }

    pub(super) fn error(&self, code: &'static str, detail: &str) -> ExerciseError {
        ExerciseError::new(&self.path, code, detail)
    }

    /// Builds an error for the field `name` of this object. The field need not exist.
    #[inline(never)]
    pub(super) fn field_error(&self, name: &str, code: &'static str, detail: &str) -> ExerciseError {
        ExerciseError::new(&join(&self.path, name), code, detail)
    }

    pub(super) fn name(&self) -> &'a str {
        inside(self.key)
    }

    pub(super) fn fields(&self) -> Checked<Vec<Self>> {
        self.children(b'{', "not_object")
    }

    pub(super) fn items(&self) -> Checked<Vec<Self>> {
        self.children(b'[', "not_list")
    }

    /// The fields of an object, which must all have one of these names.
    pub(super) fn known_fields(&self, names: &[&str]) -> Checked<Vec<Self>> {
        let fields = self.fields()?;
        match fields.iter().find(|field| !names.contains(&field.name())) {
            Some(unknown) => Err(unknown.error("unknown", &names.join(", "))),
            None => Ok(fields),
        }
    }

    /// A required field.
    #[inline(never)]
    pub(super) fn get(&self, name: &str) -> Checked<Self> {
        let found = self.fields()?.into_iter().find(|field| field.name() == name);
        found.ok_or_else(|| self.field_error(name, "missing", ""))
    }

    pub(super) fn string(&self) -> Checked<String> {
        if !self.text.starts_with('"') {
            return Err(self.error("not_text", ""));
        }
        Ok(scanner::unescape(inside(self.text)).value.into_owned())
    }

    #[inline(never)]
    fn children(&self, bracket: u8, otherwise: &'static str) -> Checked<Vec<Self>> {
        let mut scanner = Scanner::of(self.text);
        if !scanner.take(bracket) {
            return Err(self.error(otherwise, ""));
        }
        let mut children = Vec::new();
        // The text is valid JSON, so `value` fails only at the closing bracket.
        while let Ok(first) = scanner.value() {
            let is_field = scanner.take(b':');
            children.push(if is_field {
                Json {
                    text: scanner.value().unwrap_or_default(),
                    key: first,
                    path: join(&self.path, inside(first)),
                }
            } else {
                Json { text: first, key: "", path: format!("{}[{}]", self.path, children.len()) }
            });
            scanner.take(b',');
        }
        Ok(children)
    }
}

/// Strips the enclosing brackets or quotes.
fn inside(text: &str) -> &str {
    text.get(1..text.len().saturating_sub(1)).unwrap_or_default()
}
