//! A subcommand's parsed arguments, and their conversion to typed values.

use super::parser::{FILES, flags_of, format_name};
use super::{Error, Subcommand};
use clap::{Arg, ArgMatches, parser::ValueSource};
use report::Format;
use std::collections::BTreeMap;
use std::ops::RangeInclusive;

/// The values of each flag, from the command line or from a file of defaults.
pub(super) struct Arguments {
    pub(super) command: &'static Subcommand,
    values: BTreeMap<String, Vec<String>>,
}

impl Arguments {
    pub(super) fn new(command: &'static Subcommand, matches: &ArgMatches) -> Result<Self, Error> {
        let mut arguments = Arguments { command, values: BTreeMap::new() };
        for flag in flags_of(command) {
            let name = flag.get_id().as_str();
            if matches.value_source(name) == Some(ValueSource::CommandLine) {
                for value in matches.get_raw(name).into_iter().flatten() {
                    arguments.push(&flag, value.to_string_lossy().into_owned())?;
                }
            }
        }
        Ok(arguments)
    }

    /// Adds `(flag, value)` pairs. A flag on the command line replaces all of its defaults.
    pub(super) fn add_defaults(&mut self, pairs: Vec<(String, String)>) -> Result<(), Error> {
        let flags = flags_of(self.command);
        let mut defaults = Arguments { command: self.command, values: BTreeMap::new() };
        for (name, value) in pairs {
            let flag = flags.iter().find(|flag| {
                flag.get_all_aliases().into_iter().flatten().chain(flag.get_long()).any(|it| it == name)
            });
            defaults.push(flag.ok_or_else(|| Error::new("no_such_option", format!("--{name}")))?, value)?;
        }
        for (name, values) in defaults.values {
            self.values.entry(name).or_insert(values);
        }
        Ok(())
    }

    fn push(&mut self, flag: &Arg, value: String) -> Result<(), Error> {
        let name = flag.get_id().as_str();
        if flag.is_require_equals_set() && !matches!(value.as_str(), "yes" | "no") {
            return Err(Error::new("not_yes_or_no", format!("--{name}={value}")));
        }
        let choices = flag.get_possible_values();
        if !flag.get_action().takes_values() {
            if value == "no" {
                return Ok(());
            }
        } else if !choices.is_empty() && !choices.iter().any(|choice| choice.matches(&value, false)) {
            let choices: Vec<_> = choices.iter().map(clap::builder::PossibleValue::get_name).collect();
            return Err(Error::new("bad_value", value)
                .with("option", name)
                .with("choices", choices.join(", ")));
        }
        self.values.entry(name.to_owned()).or_default().push(value);
        Ok(())
    }

    /// Every value of a flag, in order.
    pub(super) fn all(&self, name: &str) -> impl DoubleEndedIterator<Item = &str> {
        self.values.get(name).into_iter().flatten().map(String::as_str)
    }

    /// The last value of a flag.
    pub(super) fn get(&self, name: &str) -> Option<&str> {
        self.values.get(name)?.last().map(String::as_str)
    }

    pub(super) fn has(&self, name: &str) -> bool {
        self.values.contains_key(name)
    }

    /// The last value of a flag, converted. If `parse` rejects it, the error has this `code`.
    pub(super) fn parse<T>(
        &self,
        name: &str,
        code: &'static str,
        parse: impl Fn(&str) -> Option<T>,
    ) -> Result<Option<T>, Error> {
        let Some(value) = self.get(name) else { return Ok(None) };
        parse(value).map(Some).ok_or_else(|| Error::new(code, format!("--{name} {value}")))
    }

    /// The last value of a flag, as an integer within `range`.
    pub(super) fn number(&self, name: &str, range: RangeInclusive<u32>) -> Result<Option<u32>, Error> {
        self.parse(name, "not_a_number", |value| value.parse().ok().filter(|number| range.contains(number)))
            .map_err(|error| error.with("min", range.start()).with("max", range.end()))
    }

    /// The positional arguments.
    pub(super) fn files(&self) -> impl Iterator<Item = &str> {
        self.all(FILES)
    }

    /// The output format. The precedence is `--format`, `--json`, `--csv`, `--markdown`.
    pub(super) fn format(&self) -> Format {
        let name =
            self.get("format").or_else(|| ["json", "csv", "markdown"].into_iter().find(|it| self.has(it)));
        self.command.formats.iter().copied().find(|it| name == Some(&format_name(*it))).unwrap_or_default()
    }
}
