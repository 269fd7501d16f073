//! Links: a sequence of actions encoded as a short, versioned, URL-safe string. A link is parsed exactly or rejected.
//!
//! The format is `VERSION.LAB.STEPS.POSITION.OPTIONS.RULES.START`, for example `1.lifecycle.c~s1-2~a~f~n11~d.5`:
//!
//! - `VERSION`, `LAB`: the version of the lab's rules, and the lab's name.
//! - `STEPS`: the actions, separated by `~`. Each is one character, optionally followed by a value.
//! - `POSITION`: how many of the actions lead to the state that the link opens at (default: all).
//! - `OPTIONS`, `RULES`: the page's options (default: none) and the rules (default: the lab's own).
//! - `START`: a custom initial state, written as actions (default: the initial state that the options select).
//! - In some labs, an eighth field holds an author's [label](crate::Session::label), which affects no rule (default: none).
//!
//! Each machine defines the encoding of its actions and rules ([`Linked`]). A link includes the steps that can be redone after
//! its position, but no other branches of the history.
//!
//! A link must always open the same state. When a machine's rules change, it increments its version and keeps replaying older
//! links under the rules of their own version ([`Linked::VERSION`]).
//!
//! A link is rejected if it has a newer version, more than 8,000 characters or more than 2,000 steps. A page may append a view
//! suffix, `/v1~…`, which the core ignores.

use crate::Machine;
use std::fmt::{Debug, Write as _};

/// The maximum length of a link, in characters.
pub const MAX_LINK: usize = 8_000;

/// The maximum number of actions in a link.
const MAX_STEPS: usize = 2_000;

/// A machine whose runs can be shared as links. It defines how its actions and rules are encoded and parsed.
///
/// People save links, so the meaning of an assigned character must never change. An encoded action may contain only ASCII
/// alphanumerics, `-` and `_`.
pub trait Linked: Machine + Clone + PartialEq + Debug {
    /// The lab's name in a link.
    const LAB: &'static str;

    /// The latest version of the lab's rules. A link's first field is its version.
    ///
    /// If you change what an action does, saved links must keep the old behavior:
    /// 1. Increment this constant.
    /// 2. Add a version field to the machine, and keep the old rule next to the new one.
    /// 3. Implement [`Linked::version`] and [`Linked::of_version`] to read and set that field.
    /// 4. Search exercises and pages for `1.LAB`: links written by hand there still run under the old rules.
    ///
    /// Adding an action, or allowing one that used to be rejected, needs no new version.
    const VERSION: u32 = 1;

    /// The version written for links that use no newer feature, so that older pages can still open them.
    const PLAIN: u32 = Self::VERSION;

    /// The version written for links with a custom initial state.
    const WITH_START: u32 = Self::VERSION;

    /// The version of links that carry a [label](crate::Session::label); `None` if this lab has no labels.
    const WITH_LABEL: Option<u32> = None;

    /// Appends an encoded label to the link text.
    fn push_label(_: &str, _: &mut String) {}

    /// Parses a label.
    ///
    /// # Errors
    /// [`LinkFault::Broken`] if the label is invalid or this lab has no labels.
    fn read_label(_: &str) -> Result<String, LinkFault> {
        Err(LinkFault::Broken)
    }

    /// Returns the version of the rules that this lab runs under.
    fn version(&self) -> u32 {
        Self::PLAIN
    }

    /// Returns this lab under the rules of a version from 1 to [`Linked::VERSION`], or `None` if that version is unsupported.
    fn of_version(&self, version: u32) -> Option<Self> {
        (version == Self::VERSION).then(|| self.clone())
    }

    /// Returns the first link version that has this action. A link is written with at least the version of each of its actions.
    fn first_version(_: &Self::Action) -> u32 {
        1
    }

    /// Rewrites a stored link that has steps in an earlier encoding. `self` has the link's rules and initial state.
    fn migrate(&self, _: &mut Link<Self>) {}

    /// The configurable rules that a link can carry. Use `()` if the lab has none.
    type Rules: Clone + PartialEq + Debug + Default;

    /// Returns the rules in effect.
    fn rules(&self) -> Self::Rules {
        Self::Rules::default()
    }

    /// Returns a copy of this lab with different rules.
    #[must_use]
    fn under(&self, _: Self::Rules) -> Self {
        self.clone()
    }

    /// Appends encoded rules to the link text.
    fn push_rules(_: &Self::Rules, _: &mut String) {}

    /// Parses the rules field.
    ///
    /// # Errors
    /// [`LinkFault::Broken`] if the field is invalid.
    fn read_rules(_: &str) -> Result<Self::Rules, LinkFault> {
        Err(LinkFault::Broken)
    }

    /// Whether these page options select the lab's initial state.
    fn chooses(_options: &str) -> bool {
        false
    }

    /// Returns the default lab for these options, used when a link specifies neither rules nor an initial state.
    #[must_use]
    fn usual(&self, _options: &str) -> Self {
        self.clone()
    }

    /// Returns this lab's initial state as the actions of a link's `START` field. Empty if it equals the default lab's.
    fn start(&self, _usual: &Self) -> Vec<Self::Action> {
        Vec::new()
    }

    /// Returns this lab with the initial state that these actions describe, or `None` if they do not describe a valid one.
    fn starting(&self, _start: &[Self::Action]) -> Option<Self> {
        None
    }

    /// Appends an encoded action to the link text: its one-character code, then its value.
    fn push_step(action: &Self::Action, text: &mut String);

    /// Parses an action from its one-character code and its value.
    ///
    /// # Errors
    /// [`LinkFault::Broken`] if the code is unknown or the value is invalid.
    fn read_step(code: char, value: &str) -> Result<Self::Action, LinkFault>;

    /// Parses one action as it is written in a link, such as `n11`.
    ///
    /// # Errors
    /// [`LinkFault::Broken`] if the text is not a valid action.
    fn read_action(text: &str) -> Result<Self::Action, LinkFault> {
        lettered(text).and_then(|(code, value)| Self::read_step(code, value))
    }

    /// Whether repeats of this action are run-length encoded, as in `t3`. Such an action must have no value of its own.
    fn is_counted(_: &Self::Action) -> bool {
        false
    }
}

/// A parsed link.
#[derive(Clone, PartialEq, Debug)]
pub struct Link<M: Linked> {
    /// The version of the rules under which the actions are replayed.
    pub version: u32,
    /// The actions, in order from the initial state.
    pub actions: Vec<M::Action>,
    /// How many of the actions lead to the state that the link opens at.
    pub position: usize,
    /// One-character flags for the page: at most 16, each from `a` to `z`.
    pub options: String,
    /// The rules to apply. `None` keeps the rules of the lab that opens the link.
    pub rules: Option<M::Rules>,
    /// A custom initial state, as actions. If empty, the options or the lab that opens the link determine the initial state.
    pub start: Vec<M::Action>,
}

/// The reason that a link cannot be parsed, opened or written.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum LinkFault {
    /// The link is longer than [`MAX_LINK`] or has too many steps.
    TooLong,
    /// The link was created by a newer version of this lab.
    Newer,
    /// The link belongs to a different lab.
    OtherLab,
    /// A field is malformed or out of range, a step has no effect when replayed, or the lab no longer supports the link's
    /// version.
    Broken,
}

impl LinkFault {
    /// Returns the stable error code.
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
    /// Creates a link to the state after all of these actions.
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

    /// Encodes the link as text.
    ///
    /// # Errors
    /// [`LinkFault::TooLong`] if the text would exceed [`MAX_LINK`] (as with a large message body) or 2,000 steps.
    /// [`LinkFault::Broken`] if the options are invalid.
    pub fn write(&self) -> Result<String, LinkFault> {
        self.write_labelled(None)
    }

    pub(crate) fn write_labelled(&self, label: Option<&str>) -> Result<String, LinkFault> {
        if !are_valid_options(&self.options) {
            return Err(LinkFault::Broken);
        }
        let mut text = format!("{}.{}", self.version, M::LAB);
        // Keep the separator before `STEPS` even if there are no actions.
        let min_len = text.len() + 1;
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
        text.truncate(text.trim_end_matches('.').len().max(min_len));
        let fits = text.len() <= MAX_LINK && self.actions.len() <= MAX_STEPS;
        if fits { Ok(text) } else { Err(LinkFault::TooLong) }
    }

    fn push_steps(actions: &[M::Action], text: &mut String) -> Result<(), LinkFault> {
        text.push('.');
        let mut rest = actions;
        while let Some(action) = rest.first() {
            let repeats =
                rest.iter().take_while(|next| M::is_counted(action) && *next == action).count().max(1);
            if !text.ends_with('.') {
                text.push('~');
            }
            M::push_step(action, text);
            if repeats > 1 {
                let _ = write!(text, "{repeats}");
            }
            if text.len() > MAX_LINK {
                return Err(LinkFault::TooLong);
            }
            rest = &rest[repeats..];
        }
        Ok(())
    }

    /// Parses a link, given without the leading `#`. A label is validated but not returned; [`crate::Session::open`] keeps it.
    ///
    /// # Errors
    /// See [`LinkFault`].
    pub fn read(text: &str) -> Result<Self, LinkFault> {
        Self::read_labelled(text).map(|(link, _)| link)
    }

    pub(crate) fn read_labelled(text: &str) -> Result<(Self, Option<String>), LinkFault> {
        // A page may append `/v1~…` with display settings, which do not affect the run.
        let is_view = |suffix: &str| matches!(suffix.as_bytes(), [b'v', b'1'..=b'9', ..]);
        let text = text.split_once('/').filter(|(_, suffix)| is_view(suffix)).map_or(text, |(run, _)| run);
        if text.len() > MAX_LINK {
            return Err(LinkFault::TooLong);
        }
        let mut parts = text.split('.');
        let version = number(parts.next().unwrap_or_default())?;
        let (lab, steps) = (parts.next(), parts.next());
        // Versions are numbered per lab, so check the lab before the version.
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
        // A `START` field is allowed only if the lab has a version above `PLAIN`.
        let has_no_extra_fields = parts.next().is_none() && (start.is_none() || M::VERSION > M::PLAIN);
        if position > actions.len() || !are_valid_options(options) || !has_no_extra_fields {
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
            let (code, value) = lettered(step)?;
            let counted =
                M::read_step(code, "").ok().filter(|action| !value.is_empty() && M::is_counted(action));
            let (action, repeats) = match counted {
                Some(action) => (action, number(value)? as usize),
                None => (M::read_step(code, value)?, 1),
            };
            if actions.len() + repeats > MAX_STEPS {
                return Err(LinkFault::TooLong);
            }
            actions.extend(std::iter::repeat_n(action, repeats));
        }
        Ok(actions)
    }
}

fn are_valid_options(text: &str) -> bool {
    text.len() <= 16 && text.bytes().all(|byte| byte.is_ascii_lowercase())
}

/// Splits a part of a link into its first character and the rest.
///
/// # Errors
/// [`LinkFault::Broken`] if the part is empty.
pub fn lettered(part: &str) -> Result<(char, &str), LinkFault> {
    let mut chars = part.chars();
    let code = chars.next().ok_or(LinkFault::Broken)?;
    Ok((code, chars.as_str()))
}

/// Splits a setting in a link into its key and its numeric value.
///
/// # Errors
/// [`LinkFault::Broken`] if the text does not end in a valid number.
///
/// ```
/// assert_eq!(machine::setting("ra500"), Ok(("ra", 500)));
/// ```
pub fn setting(text: &str) -> Result<(&str, u32), LinkFault> {
    let key = text.trim_end_matches(|c: char| c.is_ascii_digit());
    Ok((key, number(text.strip_prefix(key).unwrap_or_default())?))
}

/// Parses a number in a link: digits only, with no sign.
///
/// # Errors
/// [`LinkFault::Broken`] if the text is empty, contains a non-digit or exceeds 2³² − 1.
pub fn number(text: &str) -> Result<u32, LinkFault> {
    let digits = text.bytes().all(|byte| byte.is_ascii_digit());
    text.parse().ok().filter(|_| digits).ok_or(LinkFault::Broken)
}
