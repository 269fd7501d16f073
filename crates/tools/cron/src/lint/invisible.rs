//! Judges the invisible characters and Unicode spaces in a command. The shell does not split words at them, but text can need them.

use crate::lint::diagnostic::Certainty;
use crate::lint::look_alike;

/// How many levels of `sh -c '…'` are read as commands.
const MAX_SCRIPT_DEPTH: usize = 2;

/// A character of a word, and whether it is quoted or escaped.
type Character = (char, bool);

/// How certain it is that such a character breaks the command. `None` if it has none, or only as a part of text.
pub(crate) fn breaks_command(command: &str) -> Option<Certainty> {
    if command.is_ascii() { None } else { judge_script(command, 0) }
}

fn judge_script(script: &str, depth: usize) -> Option<Certainty> {
    let words = words(script);
    let texts: Vec<String> = words.iter().map(|word| word.iter().map(|it| it.0).collect()).collect();
    let judge_word = |(index, word): (usize, &Vec<Character>)| {
        let is_script = matches!(&texts[..index], [.., shell, flag] if runs_script(shell, flag));
        if is_script && depth < MAX_SCRIPT_DEPTH {
            return judge_script(&texts[index], depth + 1);
        }
        (0..word.len()).filter_map(|at| judge_character(word, at, index == 0)).max()
    };
    words.iter().enumerate().filter_map(judge_word).max()
}

fn runs_script(shell: &str, flag: &str) -> bool {
    matches!(shell.rsplit('/').next(), Some("sh" | "bash" | "dash" | "zsh"))
        && flag.starts_with('-')
        && flag.ends_with('c')
}

fn is_hidden(character: char) -> bool {
    look_alike::is_invisible(character) || look_alike::plain(character) == Some(' ')
}

/// `is_first` is whether the word is the command's first, which names the program or sets a variable.
fn judge_character(word: &[Character], at: usize, is_first: bool) -> Option<Certainty> {
    let (character, is_quoted) = word[at];
    if !is_hidden(character) {
        return None;
    }
    let is_text =
        |neighbor: Option<&Character>| neighbor.is_some_and(|it| !it.0.is_ascii() && !is_hidden(it.0));
    let (follows_text, precedes_text) = (is_text(word[..at].last()), is_text(word.get(at + 1)));
    let is_program = is_first && !word[..at].iter().any(|it| it.0 == '=');
    let is_quoted_argument = is_quoted && !is_program;
    // Emoji, and scripts such as Persian and Devanagari, are spelled with joiners and direction marks.
    let is_spelling = matches!(character, '\u{200c}'..='\u{200f}');
    let (touches_text, is_within_text) = (follows_text || precedes_text, follows_text && precedes_text);
    let is_part_of_text = (is_quoted_argument && touches_text) || (is_spelling && is_within_text);
    // A path or a program's name must match a file exactly, and nothing shows whether that file's name has the character.
    let names_file = is_program || matches!(word, [('/', _), ..] | [('.' | '~', _), ('/', _), ..]);
    if is_part_of_text && !names_file {
        return None;
    }
    // Copying from a chat can leave a direction mark at the end of a word, which then names another file.
    if is_quoted_argument || is_within_text || (is_spelling && touches_text) {
        return Some(Certainty::Doubt);
    }
    Some(Certainty::Certain)
}

/// Splits a script at the blanks outside quotes, up to its comment. The quotes are left out.
fn words(script: &str) -> Vec<Vec<Character>> {
    let (mut words, mut word, mut quote) = (Vec::new(), Vec::new(), None);
    let mut characters = script.chars();
    while let Some(character) = characters.next() {
        match (quote, character) {
            (None, '#') if word.is_empty() => break,
            (None, ' ' | '\t') => words.push(std::mem::take(&mut word)),
            (None, '"' | '\'') => quote = Some(character),
            (Some(open), _) if open == character => quote = None,
            (None | Some('"'), '\\') => word.extend(characters.next().map(|it| (it, true))),
            _ => word.push((character, quote.is_some())),
        }
    }
    words.push(word);
    words.retain(|it| !it.is_empty());
    words
}
