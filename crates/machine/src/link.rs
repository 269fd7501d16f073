//! Links: a path of actions as a short, versioned text of URL-safe characters. A link is read back exactly, or refused.
//!
//! The form is `1.LAB.STEPS.POSITION.OPTIONS.RULES.START`, for example `1.lifecycle.c~s1-2~a~f~n11~d.5`:
//!
//! - the version of the lab's rules, and the lab;
//! - the actions, separated by `~`; each is a letter and, for some, a value;
//! - how many of them come before the moment that the link names (absent: all);
//! - the page's options (absent: none) and the rules (absent: the lab's own);
//! - where the lab starts, as actions (absent: where its options have it start);
//! - in some labs, an eighth field: an author's [label](crate::Session::label), which changes no rule (absent: none).
//!
//! The machine defines how it writes an action and its rules ([`Linked`]). A link holds the branch ahead of its moment,
//! but no side branches.
//!
//! A link opens the same moment for ever. A machine whose rules change raises its version, and still reads the links of each
//! older version by the rules of that version ([`Linked::VERSION`]).
//!
//! A link of a newer version is refused, as is one of more than 8,000 characters or 2,000 steps. A page may append a view
//! suffix, `/v1~…`, which the core ignores.

use crate::Machine;
use std::fmt::{Debug, Write as _};

/// The most characters a link may have.
pub const MAX_LINK: usize = 8_000;

/// The most actions a link may name.
const MAX_STEPS: usize = 2_000;

/// A machine whose moments have links: how one of its actions, and its rules, are written and read.
///
/// What is written is part of links that people keep: a letter, once given, means the same forever. Only letters, digits, `-`
/// and `_` may be written.
pub trait Linked: Machine + Clone + PartialEq + Debug {
    /// The lab's name in a link.
    const LAB: &'static str;

    /// The version of the lab's rules, with which its links begin.
    ///
    /// When an action is to lead elsewhere than it did, links that people keep must not follow it. So:
    /// 1. Count this up.
    /// 2. Give the machine a field that says by which version it runs, and keep the older rule beside the new one.
    /// 3. Write [`Linked::version`] and [`Linked::of_version`], which read and set that field.
    /// 4. Look for `1.LAB` in levels and pages: a start that is written by hand there begins by the older rules.
    ///
    /// A new letter needs no new version, nor does a move that was refused before.
    const VERSION: u32 = 1;

    /// The version of links that need nothing newer: an older page opens them, too.
    const PLAIN: u32 = Self::VERSION;

    /// The version of links that name their own start.
    const WITH_START: u32 = Self::VERSION;

    /// The version of links that carry a [label](crate::Session::label); `None` if this lab has no labels.
    const WITH_LABEL: Option<u32> = None;

    /// Writes a label.
    fn push_label(_: &str, _: &mut String) {}

    /// Reads a label.
    ///
    /// # Errors
    /// [`LinkFault::Broken`].
    fn read_label(_: &str) -> Result<String, LinkFault> {
        Err(LinkFault::Broken)
    }

    /// The version of the rules by which this lab runs.
    fn version(&self) -> u32 {
        Self::PLAIN
    }

    /// The same lab by the rules of a version, from 1 to [`Linked::VERSION`]; none where it no longer has them.
    fn of_version(&self, version: u32) -> Option<Self> {
        (version == Self::VERSION).then(|| self.clone())
    }

    /// What a link can bring beside actions: the rules that hold; `()` where there is nothing to choose.
    type Rules: Clone + PartialEq + Debug + Default;

    /// The rules that hold.
    fn rules(&self) -> Self::Rules {
        Self::Rules::default()
    }

    /// The same lab under other rules.
    #[must_use]
    fn under(&self, _: Self::Rules) -> Self {
        self.clone()
    }

    /// Writes rules.
    fn push_rules(_: &Self::Rules, _: &mut String) {}

    /// Reads rules.
    ///
    /// # Errors
    /// [`LinkFault::Broken`].
    fn read_rules(_: &str) -> Result<Self::Rules, LinkFault> {
        Err(LinkFault::Broken)
    }

    /// Whether the page's options choose where the lab starts.
    fn chooses(_options: &str) -> bool {
        false
    }

    /// The lab that a link with these options has in mind where it names neither rules nor a start.
    #[must_use]
    fn usual(&self, _options: &str) -> Self {
        self.clone()
    }

    /// Where this lab starts, as a link says it; empty where that is the start of `usual`.
    fn start(&self, _usual: &Self) -> Vec<Self::Action> {
        Vec::new()
    }

    /// The same lab with another start; none where that is no start.
    fn starting(&self, _start: &[Self::Action]) -> Option<Self> {
        None
    }

    /// Writes an action: a letter of its own, then its value.
    fn push_step(action: &Self::Action, text: &mut String);

    /// Reads an action.
    ///
    /// # Errors
    /// [`LinkFault::Broken`].
    fn read_step(letter: char, value: &str) -> Result<Self::Action, LinkFault>;

    /// Reads an action as it stands in a link, its letter first.
    ///
    /// # Errors
    /// [`LinkFault::Broken`].
    fn read_action(text: &str) -> Result<Self::Action, LinkFault> {
        lettered(text).and_then(|(letter, value)| Self::read_step(letter, value))
    }

    /// Whether an action, which then has no value, is written once with its count when it stands several times in a row.
    fn is_counted(_: &Self::Action) -> bool {
        false
    }
}

/// What a link says.
#[derive(Clone, PartialEq, Debug)]
pub struct Link<M: Linked> {
    /// The version of the rules by which the actions lead to their moments.
    pub version: u32,
    /// What was done, from the start on.
    pub actions: Vec<M::Action>,
    /// How many of the actions lie before the moment that the link names.
    pub position: usize,
    /// Letters that the page understands; at most 16 lower-case ones.
    pub options: String,
    /// The rules that hold; none: those of the lab that opens it.
    pub rules: Option<M::Rules>,
    /// Where the lab starts; empty: where the options have it start, or the lab that opens it does.
    pub start: Vec<M::Action>,
}

/// Why a link says nothing.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum LinkFault {
    /// It is longer than [`MAX_LINK`], or names more steps than fit.
    TooLong,
    /// A later version of this lab made it.
    Newer,
    /// It is of another lab.
    OtherLab,
    /// A part of it is no part of a link, is out of bounds, or does nothing where it stands; or the lab no longer has the rules
    /// of the version that made it.
    Broken,
}

impl LinkFault {
    /// The stable code.
    pub fn code(self) -> &'static str {
        match self {
            LinkFault::TooLong => "link_too_long",
            LinkFault::Newer => "link_newer",
            LinkFault::OtherLab => "link_other_lab",
            LinkFault::Broken => "link_broken",
        }
    }
}

impl<M: Linked> Link<M> {
    /// The link to the end of these actions.
    pub fn to(actions: Vec<M::Action>) -> Self {
        Link {
            version: M::PLAIN,
            position: actions.len(),
            actions,
            options: String::new(),
            rules: None,
            start: Vec::new(),
        }
    }

    /// The link's text.
    ///
    /// # Errors
    /// The text would be longer than [`MAX_LINK`] (a large body does not fit into a link), or name more than 2,000
    /// steps; or the options are none.
    pub fn write(&self) -> Result<String, LinkFault> {
        self.write_labelled(None)
    }

    pub(crate) fn write_labelled(&self, label: Option<&str>) -> Result<String, LinkFault> {
        if !are_options(&self.options) {
            return Err(LinkFault::Broken);
        }
        let mut text = format!("{}.{}", self.version, M::LAB);
        // The place of the actions is there even when there are none.
        let least = text.len() + 1;
        Self::push_steps(&self.actions, &mut text)?;
        text.push('.');
        if self.position != self.actions.len() {
            let _ = write!(text, "{}", self.position);
        }
        text.push('.');
        text.push_str(&self.options);
        text.push('.');
        if let Some(rules) = &self.rules {
            M::push_rules(rules, &mut text);
        }
        Self::push_steps(&self.start, &mut text)?;
        if let Some(label) = label {
            text.push('.');
            M::push_label(label, &mut text);
        }
        text.truncate(text.trim_end_matches('.').len().max(least));
        let fits = text.len() <= MAX_LINK && self.actions.len() <= MAX_STEPS;
        if fits { Ok(text) } else { Err(LinkFault::TooLong) }
    }

    fn push_steps(actions: &[M::Action], text: &mut String) -> Result<(), LinkFault> {
        text.push('.');
        let mut rest = actions;
        while let Some(action) = rest.first() {
            let again =
                rest.iter().take_while(|next| M::is_counted(action) && *next == action).count().max(1);
            if !text.ends_with('.') {
                text.push('~');
            }
            M::push_step(action, text);
            if again > 1 {
                let _ = write!(text, "{again}");
            }
            if text.len() > MAX_LINK {
                return Err(LinkFault::TooLong);
            }
            rest = &rest[again..];
        }
        Ok(())
    }

    /// Reads a link's text, without the `#`. A label is validated but not returned; [`crate::Session::open`] keeps it.
    ///
    /// # Errors
    /// See [`LinkFault`].
    pub fn read(text: &str) -> Result<Self, LinkFault> {
        Self::read_labelled(text).map(|(link, _)| link)
    }

    pub(crate) fn read_labelled(text: &str) -> Result<(Self, Option<String>), LinkFault> {
        // A page adds `/v1~…` for how it shows the run. That does not change the run.
        let is_view = |suffix: &str| matches!(suffix.as_bytes(), [b'v', b'1'..=b'9', ..]);
        let text = text.split_once('/').filter(|(_, suffix)| is_view(suffix)).map_or(text, |(run, _)| run);
        if text.len() > MAX_LINK {
            return Err(LinkFault::TooLong);
        }
        let mut parts = text.split('.');
        let version = number(parts.next().unwrap_or_default())?;
        let (lab, steps) = (parts.next(), parts.next());
        // Each lab counts its own versions, so the lab is asked first.
        if lab.is_some_and(|lab| lab != M::LAB) {
            return Err(LinkFault::OtherLab);
        }
        match version {
            0 => return Err(LinkFault::Broken),
            _ if version > M::VERSION => return Err(LinkFault::Newer),
            _ => {}
        }
        let actions = Self::read_steps(steps.ok_or(LinkFault::Broken)?)?;
        let position = match parts.next() {
            None | Some("") => actions.len(),
            Some(position) => number(position)? as usize,
        };
        let options = parts.next().unwrap_or_default();
        let rules = parts.next();
        let start = parts.next();
        let may_have_label = M::WITH_LABEL.is_some_and(|first| version >= first);
        let label = if may_have_label { parts.next().map(M::read_label).transpose()? } else { None };
        // Where nothing newer can be said, there is no start to name.
        let is_over = parts.next().is_none() && (start.is_none() || M::VERSION > M::PLAIN);
        if position > actions.len() || !are_options(options) || !is_over {
            return Err(LinkFault::Broken);
        }
        let start = start.map(Self::read_steps).transpose()?.unwrap_or_default();
        let ends_at_rules = start.is_empty() && label.is_none();
        let rules =
            rules.filter(|rules| !rules.is_empty() || ends_at_rules).map(M::read_rules).transpose()?;
        Ok((Link { version, actions, position, options: options.to_owned(), rules, start }, label))
    }

    fn read_steps(steps: &str) -> Result<Vec<M::Action>, LinkFault> {
        let mut actions = Vec::new();
        for step in steps.split('~').filter(|_| !steps.is_empty()) {
            let (letter, value) = lettered(step)?;
            let counted =
                M::read_step(letter, "").ok().filter(|action| !value.is_empty() && M::is_counted(action));
            let (action, again) = match counted {
                Some(action) => (action, number(value)? as usize),
                None => (M::read_step(letter, value)?, 1),
            };
            if actions.len() + again > MAX_STEPS {
                return Err(LinkFault::TooLong);
            }
            actions.extend(std::iter::repeat_n(action, again));
        }
        Ok(actions)
    }
}

fn are_options(text: &str) -> bool {
    text.len() <= 16 && text.bytes().all(|letter| letter.is_ascii_lowercase())
}

/// A part of a link: its letter, and what follows.
///
/// # Errors
/// [`LinkFault::Broken`]: it is empty.
pub fn lettered(part: &str) -> Result<(char, &str), LinkFault> {
    let mut letters = part.chars();
    let letter = letters.next().ok_or(LinkFault::Broken)?;
    Ok((letter, letters.as_str()))
}

/// A setting of a link: the letters that name it, and its number.
///
/// # Errors
/// [`LinkFault::Broken`]: it does not end in a number.
///
/// ```
/// assert_eq!(machine::setting("ra500"), Ok(("ra", 500)));
/// ```
pub fn setting(text: &str) -> Result<(&str, u32), LinkFault> {
    let letters = text.trim_end_matches(|letter: char| letter.is_ascii_digit());
    Ok((letters, number(text.strip_prefix(letters).unwrap_or_default())?))
}

/// Reads a number of a link: digits only, without a sign.
///
/// # Errors
/// [`LinkFault::Broken`]: no digits, other characters, or beyond 2³² − 1.
pub fn number(text: &str) -> Result<u32, LinkFault> {
    let digits = text.bytes().all(|byte| byte.is_ascii_digit());
    text.parse().ok().filter(|_| digits).ok_or(LinkFault::Broken)
}
