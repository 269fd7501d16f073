//! Builds the clap command in the user's language, and translates clap's errors.

use super::{Arguments, Error, MESSAGES, SUBCOMMANDS, Subcommand, flag};
use clap::builder::PossibleValuesParser;
use clap::error::{ContextKind, ContextValue, ErrorKind};
use clap::{Arg, ArgAction, Command, ValueHint, value_parser};
use clap_complete::Shell;
use report::{Catalog, Format, Language};

const PROGRAM: &str = "dlq-lab";

/// The ID of the positional arguments.
pub(super) const FILES: &str = "files";

/// Words that users type for a command or flag, but that are spelled too differently for clap to suggest it.
const SYNONYMS: [(&str, &str); 4] =
    [("letters", "triage"), ("settings", "config"), ("crontab", "cron"), ("--letter", "--message")];

/// What a command line asks for.
pub(super) enum Request {
    /// Help, the version or a completion script.
    Print(Vec<u8>),
    Run(Arguments),
}

/// Finds `--lang` before parsing, because help and usage errors need it. Any language but Thai gives English.
pub(super) fn language(arguments: &[String]) -> Language {
    let flags = || arguments.iter().map(String::as_str).take_while(|it| *it != "--");
    let code = flags().skip_while(|it| *it != "--lang").nth(1);
    match code.or_else(|| flags().find_map(|it| it.strip_prefix("--lang="))) {
        Some("th") => Language::Th,
        _ => Language::En,
    }
}

pub(super) fn parse(arguments: &[String], language: Language, commit: &str) -> Result<Request, Error> {
    let mut root = root(language);
    let matches = match root.try_get_matches_from_mut(arguments) {
        Ok(matches) => matches,
        Err(error) if error.kind() == ErrorKind::DisplayVersion && !commit.is_empty() => {
            return Ok(Request::Print(format!("{} ({commit})\n", error.to_string().trim_end()).into_bytes()));
        }
        Err(error) if !error.use_stderr() => return Ok(Request::Print(error.to_string().into_bytes())),
        Err(error) => {
            let has_command = arguments.first().is_some_and(|name| root.find_subcommand(name).is_some());
            let wants_help = !has_command && arguments.iter().any(|it| it == "--help" || it == "-h");
            return if wants_help { Ok(help(&mut root)) } else { Err(translate(&error, arguments.first())) };
        }
    };
    let (name, matches) = matches.subcommand().ok_or_else(|| Error::new("no_command", ""))?;
    if let Some(command) = SUBCOMMANDS.iter().find(|command| command.name == name) {
        return Arguments::new(command, matches).map(Request::Run);
    }
    if name == "completions" {
        let shell = matches.get_one::<Shell>("shell").ok_or_else(|| Error::new("no_shell", ""))?;
        let mut script = Vec::new();
        clap_complete::generate(*shell, &mut root, PROGRAM, &mut script);
        return Ok(Request::Print(script));
    }
    root.build();
    let topic = matches.get_one::<String>("topic").and_then(|name| root.find_subcommand_mut(name));
    Ok(if let Some(command) = topic { help(command) } else { help(&mut root) })
}

fn help(command: &mut Command) -> Request {
    Request::Print(command.render_help().to_string().into_bytes())
}

fn root(language: Language) -> Command {
    let text = |key: &str| MESSAGES.get(language, key).to_owned();
    let build = |name, prefix, flags: Vec<Arg>| {
        localized(name, flags.into_iter().chain(common_flags()), &MESSAGES, prefix, language)
    };
    let version = Arg::new("version").short('V').long("version").action(ArgAction::Version);
    let shell = Arg::new("shell").value_name("SHELL").value_parser(value_parser!(Shell));
    let topic = Arg::new("topic").value_name("COMMAND").num_args(1..).allow_hyphen_values(true);
    let tools =
        SUBCOMMANDS.iter().map(|tool| localized(tool.name, flags_of(tool), &tool.messages, "", language));
    build(PROGRAM, "", vec![version])
        .bin_name(PROGRAM)
        .no_binary_name(true)
        .version(env!("CARGO_PKG_VERSION"))
        .disable_version_flag(true)
        .disable_help_subcommand(true)
        .subcommand_help_heading(text("headings.commands"))
        .subcommands(tools)
        .subcommand(build("completions", "completions.", vec![shell]))
        .subcommand(build("help", "help.", vec![topic]))
}

/// A command whose help comes from `messages`, or else from the shared messages.
fn localized(
    name: &'static str,
    flags: impl IntoIterator<Item = Arg>,
    messages: &Catalog,
    prefix: &str,
    language: Language,
) -> Command {
    let text =
        |key: &str| messages.find(language, key).unwrap_or_else(|| MESSAGES.get(language, key)).to_owned();
    let flags = flags.into_iter().map(|flag| {
        let heading =
            flag.get_help_heading().unwrap_or(if flag.is_positional() { "arguments" } else { "options" });
        let heading = text(&format!("headings.{heading}"));
        let choices: Vec<_> = flag.get_possible_values().iter().map(|it| it.get_name().to_owned()).collect();
        let help = text(&format!("options.{}", flag.get_id())).replace("{choices}", &choices.join(", "));
        // clap would list the values under an English label.
        let takes_values = flag.get_action().takes_values();
        flag.help(help).help_heading(heading).hide_possible_values(takes_values)
    });
    Command::new(name)
        .about(text(&format!("{prefix}about")))
        .before_help(text(&format!("{prefix}description")))
        .after_help(text(&format!("{prefix}after_help")))
        .help_template(format!(
            "{{before-help}}{}: {{usage}}\n\n{{all-args}}{{after-help}}",
            text("headings.usage")
        ))
        .disable_help_flag(true)
        .args(flags)
}

/// A subcommand's own flags and the shared ones. It takes files, unless its first positional argument is its own.
pub(super) fn flags_of(command: &Subcommand) -> Vec<Arg> {
    let files = Arg::new(FILES).value_name("FILE").action(ArgAction::Append).value_hint(ValueHint::AnyPath);
    let names: Vec<String> = command.formats.iter().copied().map(format_name).collect();
    let format = flag::value("format", "FORMAT").value_parser(PossibleValuesParser::new(&names));
    let mut output = Vec::from_iter((!names.is_empty()).then_some(format));
    let shorthands = ["json", "csv", "markdown"].into_iter().filter(|it| names.iter().any(|name| name == it));
    output.extend(shorthands.chain(["no-redact"]).map(flag::switch));
    let output = output.into_iter().map(|flag| flag.help_heading("output"));
    let own = (command.flags)();
    let files = (!own.iter().any(|flag| flag.get_index() == Some(1))).then(|| files.index(1));
    files.into_iter().chain(own).chain(output).chain(common_flags()).collect()
}

fn common_flags() -> [Arg; 2] {
    [flag::value("lang", "en|th"), Arg::new("help").short('h').long("help").action(ArgAction::Help)]
}

pub(super) fn format_name(format: Format) -> String {
    format!("{format:?}").to_ascii_lowercase()
}

/// Gives a clap error a stable code and a message in each language.
fn translate(error: &clap::Error, first: Option<&String>) -> Error {
    let context = |kind| error.get(kind).map_or_default(ToString::to_string);
    let (argument, value) = (context(ContextKind::InvalidArg), context(ContextKind::InvalidValue));
    let typed = [context(ContextKind::InvalidSubcommand), argument.clone()];
    // The only flag among them is triage's.
    let applies = |word: &str| !word.starts_with('-') || first.is_some_and(|it| it == "triage");
    let synonym = SYNONYMS.into_iter().find(|(word, _)| applies(word) && typed.iter().any(|it| it == word));
    let translated = match error.kind() {
        ErrorKind::InvalidSubcommand => {
            Error::new("no_such_command", context(ContextKind::InvalidSubcommand))
        }
        ErrorKind::UnknownArgument if first == Some(&argument) => Error::new("no_such_command", argument),
        ErrorKind::UnknownArgument => Error::new("no_such_option", argument),
        ErrorKind::InvalidValue if value.is_empty() => Error::new("no_value", argument),
        ErrorKind::InvalidValue => Error::new("bad_value", value)
            .with("option", argument)
            .with("choices", context(ContextKind::ValidValue)),
        ErrorKind::TooManyValues => Error::new("bad_option", argument).explained_by("unexpected_value"),
        _ => Error::new("bad_option", argument),
    };
    if let Some((_, name)) = synonym {
        return translated.suggest(Some(name.to_owned()));
    }
    let kinds = [ContextKind::SuggestedSubcommand, ContextKind::SuggestedArg, ContextKind::SuggestedValue];
    translated.suggest(kinds.into_iter().find_map(|kind| match error.get(kind)? {
        // The closest match is last.
        ContextValue::Strings(candidates) => candidates.last().cloned(),
        candidate => Some(candidate.to_string()),
    }))
}
