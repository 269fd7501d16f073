//! Finds the passwords on a command line: in options, and in environment variables.

use super::quoted_length;
use std::ops::Range;

/// A short option that takes a password in some programs, and means something else in others.
struct ShortOption {
    /// How the programs' names start, separated by spaces. `login` is a subcommand, as in `docker login`.
    programs: &'static str,
    letters: &'static str,
    /// Whether the value may be the next word. `mysql -p shop` prompts, and opens the database `shop`.
    may_be_detached: bool,
}

const SHORT_OPTIONS: [ShortOption; 7] = [
    ShortOption { programs: "mysql mariadb xtrabackup 7z", letters: "p", may_be_detached: false },
    ShortOption { programs: "mongo mydumper myloader rabbitmqadmin", letters: "p", may_be_detached: true },
    ShortOption { programs: "curl lftp", letters: "uU", may_be_detached: true },
    ShortOption { programs: "redis- valkey-", letters: "a", may_be_detached: true },
    ShortOption { programs: "sqlcmd mosquitto_ zip unzip", letters: "P", may_be_detached: true },
    ShortOption { programs: "ldap", letters: "w", may_be_detached: true },
    ShortOption { programs: "sshpass login", letters: "p", may_be_detached: true },
];

/// The rows of [`SHORT_OPTIONS`] that have further rules.
const CURL: usize = 2;
const SSHPASS: usize = 6;

/// curl's options without a value, which can share a dash with `u`, as in `-sSu`.
const CURL_SWITCHES: &str = "46#fgGiIkLOqsSv";

/// The options of `find` that look like a password after `find /backup/mysql`.
const FIND_OPTIONS: [&str; 6] = ["-path", "-perm", "-print", "-print0", "-printf", "-prune"];

/// How the name of a long option or a variable with a secret ends, in lowercase and without separators.
const SECRET_ENDINGS: [&str; 10] = [
    "pass",
    "passphrase",
    "passwd",
    "password",
    "pwd",
    "secret",
    "token",
    "apikey",
    "accesskey",
    "secretkey",
];

/// The byte ranges of the passwords, in ascending order.
pub(super) fn passwords(text: &str) -> Vec<Range<usize>> {
    let (mut found, mut command, mut at) = (Vec::new(), Command::default(), 0);
    let mut previous = "";
    while let Some(offset) = text[at..].find(|it| !is_delimiter(it)) {
        command.follow(text, at..at + offset);
        let start = at + offset;
        let word = text[start..].split(is_delimiter).next().unwrap_or_default();
        at = start + word.len();
        let is_script = previous.starts_with('-') && previous.ends_with('c');
        let password = match command.value_of(word) {
            Some(Value::At(offset)) => Some(attached(text, start, start + offset, is_script)),
            Some(Value::NextWord) => detached(text, at),
            None => None,
        };
        if let Some(password) = password.filter(|it| !it.is_empty()) {
            command.follow(text, at.min(password.start)..password.start);
            at = password.end;
            found.push(password);
        } else {
            command.note_program(word);
        }
        previous = word;
    }
    found
}

/// Quotes and brackets delimit too, because a command can be inside a script, a JSON array or a sentence.
fn is_delimiter(character: char) -> bool {
    character.is_ascii_whitespace() || "\"'`;|&()[],".contains(character)
}

/// Where the value of an option or a variable is.
enum Value {
    /// At this offset in the same word.
    At(usize),
    NextWord,
}

/// What is known about the command that is being read.
#[derive(Default)]
struct Command {
    /// For each of [`SHORT_OPTIONS`], whether one of its programs was named. Any word can be the program, as after `docker exec db`.
    programs: [bool; SHORT_OPTIONS.len()],
    /// What closes the quote or command substitution that is open in the program's arguments.
    closer: Option<char>,
}

impl Command {
    /// Follows the delimiters in a range of `text`, at which the command may end.
    fn follow(&mut self, text: &str, range: Range<usize>) {
        for (offset, character) in text[range.clone()].char_indices() {
            let (before, rest) = text.split_at(range.start + offset);
            match character {
                '\n' if !before.trim_end_matches('\r').ends_with('\\') => *self = Command::default(),
                _ if before.ends_with('\\') || !self.programs.contains(&true) => {}
                _ if self.closer.is_some() => self.closer = self.closer.filter(|it| *it != character),
                '"' | '\'' | '`' if opens_quote(before, rest) => self.closer = Some(character),
                '(' => self.closer = Some(')'),
                ';' | '|' => *self = Command::default(),
                '&' if rest.starts_with("&&") => *self = Command::default(),
                _ => {}
            }
        }
    }

    fn note_program(&mut self, word: &str) {
        let name = word.rsplit(['/', '=', '$', '{']).next().unwrap_or_default().to_ascii_lowercase();
        for (is_named, option) in self.programs.iter_mut().zip(&SHORT_OPTIONS) {
            *is_named |= option.programs.split(' ').any(|it| name.starts_with(it));
        }
        // In the program that sshpass runs, `-p` is no password.
        self.programs[SSHPASS] &= !matches!(&*name, "ssh" | "scp" | "sftp" | "rsync");
    }

    /// Where the secret is, if `word` is an option or an assignment that has one.
    fn value_of(&self, word: &str) -> Option<Value> {
        let name = word.split('=').next().unwrap_or_default();
        let value = if name == word { Value::NextWord } else { Value::At(name.len() + 1) };
        if let Some(long) = name.strip_prefix("--") {
            let is_switch = long.starts_with("no-") || long.starts_with("ask-");
            let is_curls = self.programs[CURL] && matches!(long, "user" | "proxy-user");
            return (is_curls || (names_secret(long) && !is_switch)).then_some(value);
        }
        if word.starts_with('-') {
            return if name == "-password" { Some(value) } else { self.value_of_short_option(word) };
        }
        let is_variable =
            name != word && name.bytes().all(|it| matches!(it, b'A'..=b'Z' | b'0'..=b'9' | b'_'));
        let is_secret = || names_secret(name) || name.ends_with("_AUTH") || name.ends_with("_KEY");
        (is_variable && is_secret()).then_some(value)
    }

    fn value_of_short_option(&self, word: &str) -> Option<Value> {
        let letters = word[1..].trim_start_matches(|it| self.programs[CURL] && CURL_SWITCHES.contains(it));
        let mut options = SHORT_OPTIONS.iter().zip(self.programs).filter(|(_, is_named)| *is_named);
        options.find_map(|(option, _)| match letters.strip_prefix(|it| option.letters.contains(it))? {
            _ if FIND_OPTIONS.contains(&word) => None,
            "" if option.may_be_detached => Some(Value::NextWord),
            value => Some(Value::At(word.len() - value.len())),
        })
    }
}

fn names_secret(name: &str) -> bool {
    let name = name.to_ascii_lowercase().replace(['_', '-'], "");
    SECRET_ENDINGS.iter().any(|it| name.ends_with(it))
}

/// Whether the quote that starts `rest` opens a string. At the end of a word, it closes one that has the whole command.
fn opens_quote(before: &str, rest: &str) -> bool {
    before.ends_with([' ', '\t', '='])
        || rest[1..].starts_with(|it: char| !it.is_ascii_whitespace() && !",;)]`".contains(it))
}

/// The value at `start` of the word at `word`. A quote before the word encloses both, unless it starts the script of `sh -c`.
fn attached(text: &str, word: usize, start: usize, is_script: bool) -> Range<usize> {
    let mut end = start + word_length(&text[start..]);
    if !is_script && text[..word].ends_with(['"', '\'']) && text[start..].starts_with(|it: char| it > ' ') {
        let quoted = &text[word - 1..][..quoted_length(&text[word - 1..])];
        end = end.max(word - 1 + quoted.strip_suffix(&quoted[..1]).unwrap_or(quoted).len());
    }
    start..end
}

/// What remains of the shell word that has the offset `start`.
pub(super) fn rest_of_word(text: &str, start: usize) -> Range<usize> {
    let (before, rest) = text.split_at(start);
    if rest.starts_with(['"', '\'']) && !opens_quote(before, rest) {
        return start..start;
    }
    let word = before.trim_end_matches(|it: char| !it.is_ascii_whitespace() && !"\"'".contains(it)).len();
    attached(text, word, start, false)
}

/// The value that follows the option which ends at `end`, also in a list such as `["-a", "secret"]`.
fn detached(text: &str, end: usize) -> Option<Range<usize>> {
    let rest = &text[end..];
    if rest.starts_with(['"', '\'']) && opens_quote("", rest) {
        return Some(end..end + word_length(rest));
    }
    let rest = rest.strip_prefix(['"', '\'']).map_or(rest, |it| it.strip_prefix(',').unwrap_or(it));
    let value = rest.trim_start_matches([' ', '\t']);
    let start = text.len() - value.len();
    let is_value = start > end && !value.starts_with("--") && !value.starts_with(['<', '>', '&', '|']);
    is_value.then(|| start..start + word_length(value))
}

/// The length of the shell word that starts `text`, with its quotes and escapes.
fn word_length(text: &str) -> usize {
    let mut length = 0;
    while let Some(character) = text[length..].chars().next() {
        let (before, rest) = text.split_at(length);
        let next = rest[character.len_utf8()..].chars().next().filter(|it| !matches!(it, '\r' | '\n'));
        length += match character {
            '\\' if length == 0 && matches!(next, Some('"' | '\'')) => quoted_length(rest),
            '\\' => 1 + next.map_or(0, char::len_utf8),
            '"' | '\'' if (length == 0 && next.is_some()) || opens_quote(before, rest) => quoted_length(rest),
            // A shell would end the word here, but the user may not know that.
            ';' | '&' | '|' if next.is_some_and(|it| !it.is_ascii_whitespace()) => 1,
            '"' | '\'' | ';' | '&' | '|' => break,
            ',' | ']' if before.ends_with(['"', '\'']) => break,
            ' ' if ["bearer", "basic"].iter().any(|it| before.eq_ignore_ascii_case(it)) => 1,
            _ if character.is_ascii_whitespace() => break,
            _ => character.len_utf8(),
        };
    }
    length
}
