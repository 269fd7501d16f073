//! The kinds of flag. Any flag may be repeated.
//!
//! A flag's help is the message `options.NAME`, and `.help_heading("x")` lists it under the message `headings.x`.

use clap::{Arg, ArgAction, ValueHint};

/// `--name`, without a value.
pub(super) fn switch(name: &'static str) -> Arg {
    Arg::new(name).long(name).action(ArgAction::SetTrue).overrides_with(name)
}

/// `--name`, `--name=yes` or `--name=no`.
pub(super) fn yes_no(name: &'static str) -> Arg {
    let flag = Arg::new(name).long(name).action(ArgAction::Append).value_name("yes|no");
    flag.num_args(0..=1).require_equals(true).default_missing_value("yes")
}

/// `--name VALUE`. The value may start with a hyphen. Shells complete the placeholders `FILE` and `DIR`.
pub(super) fn value(name: &'static str, placeholder: &'static str) -> Arg {
    let hint = match placeholder {
        "FILE" => ValueHint::FilePath,
        "DIR" => ValueHint::DirPath,
        _ => ValueHint::Other,
    };
    let flag = Arg::new(name).long(name).action(ArgAction::Append).value_name(placeholder);
    flag.allow_hyphen_values(true).value_hint(hint)
}
