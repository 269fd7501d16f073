//! An upper bound on the parser's stack and time, computed from the tokens alone.
//!
//! Every token adds a weight, which is taken back only where its construct has certainly ended: at a closing bracket, a comma
//! or the start of the next statement.

use crate::MAX_DEPTH;

const BRACKET: u32 = 64;
/// A token after which the parser may call itself, such as `!`, `=>`, `?` or `if`.
const RECURSIVE: u32 = 32;
const MAX_WEIGHT: u32 = MAX_DEPTH * BRACKET;
/// How often the parser may read each byte on average, by backtracking.
const MAX_REREADS: u64 = 16;

/// The state between one pair of brackets.
#[derive(Default)]
struct Level {
    /// The weight outside the brackets.
    base: u32,
    /// The weight at the statement's first comma, to which later ones return.
    first_comma: Option<u32>,
    /// The weights at each open `<` and `class`, whose commas do not end an expression.
    lists: Vec<u32>,
    /// The weights at the last `if` and `do`, which `else` and `while` continue.
    last_if: u32,
    last_do: u32,
    /// Whether a decorator still waits for its class or member.
    is_decorated: bool,
    /// Whether an interface's name has been read, and its body has not.
    awaits_interface: bool,
    is_interface: bool,
    /// How many enclosing levels may be read both as type arguments and as a comparison.
    ambiguities: u32,
}

pub(super) struct Nesting {
    weight: u32,
    level: Level,
    outer: Vec<Level>,
    /// How many more tokens the parser may read.
    budget: u64,
}

impl Nesting {
    pub(super) fn new(length: usize) -> Self {
        let budget = length as u64 * MAX_REREADS + (1 << 18);
        Nesting { weight: 0, level: Level::default(), outer: Vec::new(), budget }
    }

    pub(super) fn is_too_deep(&self) -> bool {
        self.weight > MAX_WEIGHT || self.budget == 0
    }

    pub(super) fn open(&mut self) {
        let ambiguities = self.level.ambiguities + u32::from(!self.level.lists.is_empty());
        self.weight += BRACKET;
        let inner = Level { base: self.weight, ambiguities, ..Level::default() };
        self.outer.push(std::mem::replace(&mut self.level, inner));
    }

    /// Opens a `{`, which may be the body of an interface.
    pub(super) fn open_brace(&mut self) {
        let is_interface = self.level.lists.is_empty() && std::mem::take(&mut self.level.awaits_interface);
        self.open();
        self.level.is_interface = is_interface;
    }

    /// Whether this is directly in an interface, where `>` and `void` end a type and are not operators.
    pub(super) fn is_in_interface(&self) -> bool {
        self.level.is_interface && self.level.lists.is_empty()
    }

    pub(super) fn close(&mut self) {
        if let Some(outer) = self.outer.pop() {
            self.weight = self.level.base - BRACKET;
            self.level = outer;
        }
    }

    /// A name, a literal or a decorator follows a complete expression, so it starts a statement or a member.
    pub(super) fn adjacent_operand(&mut self) {
        if !self.level.is_decorated {
            self.end_statement();
        }
    }

    fn end_statement(&mut self) {
        self.weight = self.level.base;
        self.level.first_comma = None;
        self.level.lists.clear();
        self.level.awaits_interface = false;
        self.level.is_decorated = false;
    }

    /// Counts a keyword or a punctuator. Any other token is an empty string.
    pub(super) fn token(&mut self, token: &str) {
        self.budget = self.budget.saturating_sub(1 << self.level.ambiguities.min(62));
        self.weight += match token {
            "!" | "~" | "=" | "=>" | "?" | ":" | "**" | "<" | "@" | "..." | "++" | "--" | "if" | "for"
            | "while" | "do" | "with" | "new" | "typeof" | "void" | "delete" | "await" | "yield"
            | "class" | "extends" | "keyof" | "readonly" | "unique" | "infer" | "is" | "in" | "as"
            | "satisfies" | "export" | "declare" | "import" => RECURSIVE,
            _ => 2,
        };
        let level = &mut self.level;
        match token {
            ";" | "case" => self.end_statement(),
            "," => {
                let first = *level.first_comma.get_or_insert(self.weight);
                self.weight = level.lists.last().map_or(first, |it| first.max(*it));
            }
            "<" | "class" => level.lists.push(self.weight),
            ">" => drop(level.lists.pop()),
            // No type has these operators, so every `<` before them was a comparison.
            "&&" | "||" | "==" | "===" | "!=" | "!==" => level.lists.clear(),
            "interface" => level.awaits_interface = true,
            "if" => level.last_if = self.weight,
            "do" => level.last_do = self.weight,
            "else" => self.weight = self.weight.max(level.last_if),
            "while" => self.weight = self.weight.max(level.last_do),
            "@" => level.is_decorated = true,
            ":" | "=" | "{" if level.lists.is_empty() => level.is_decorated = false,
            _ => {}
        }
        if token == "class" {
            self.level.is_decorated = false;
        }
    }

    /// Counts a token that the parser may recurse on only in this position, such as a sign.
    pub(super) fn recursive_token(&mut self) {
        self.token("~");
    }
}
