//! The link encoding of the lifecycle's actions and rules.
//!
//! The form is `VERSION.lifecycle.STEPS.POSITION.OPTIONS.RULES.START.NAME`. Empty fields at the end are omitted, except
//! `STEPS`. `TEXT` is UTF-8 in unpadded base64url.
//!
//! | Field | Value | Meaning |
//! |---|---|---|
//! | `STEPS`, joined by `~` | `o`, `c` | Receive once; run a receive cycle |
//! | | `d`, `k` | Redrive; consume |
//! | | `hold` | The operator holds the message in the DLQ |
//! | | `t`, `t3`, `n11` | Advance the clock by one tick, or by three; set it to 11 |
//! | | `s1-2` | The consumer supports schemas 1 and 2. `s` alone means none. |
//! | | `a`, `w` | Approve; withdraw the approval |
//! | | `f`, `g` | Mark the cause as fixed; as not fixed |
//! | | `u`, `v`, `happened` | The side effect is unknown; it is ruled out; it already happened |
//! | | `iTEXT`, `j` | Change the operation ID; restore it |
//! | | `bTEXT`, `x`, `y` | Replace the body; change one byte of it; restore it |
//! | | `eTEXT`, `h` | Offer a candidate body; withdraw it |
//! | | `qrea`, `qret`, `qqua`, `qhel`, `qred`, `qsuc` | Place the message in READY, RETRY, QUARANTINED, HELD, REDRIVEN or SUCCEEDED |
//! | `OPTIONS` | `a` | The message is an agent's tool call |
//! | | `p` | Predict first |
//! | | `h`, `s` | Hide the diagram; hide the forecast |
//! | | `f`, `q` | Open in Free play; ask the timeout case of this message. A page that lacks them opens the same run. |
//! | `RULES`, joined by `~` | `p3-1-12` | Receive budget (1 to 255), redrive budget (0 to 255) and TTL |
//! | | `r58`, `f2` | Redrive gates 5 and 8 are off; the second final gate (5, Age) is off |
//! | | `va`, `vt`, `vb`, `vq` | A rule variant that the course forbids: a redrive resets the age, resets the total receives or replaces the body with the candidate; a failed consume returns to the DLQ. `vat` combines two. |
//! | `START`, joined by `~` | `iTEXT`, `bTEXT` | The original operation ID and body |
//! | | `s1-2`, `n5` | The schemas that the consumer supports at first; the tick at which the message is created |
//! | `NAME` | `TEXT` | The name of the side effect: 1 to 60 Unicode characters, not only spaces, without control characters, line separators or bidirectional overrides |
//!
//! `START` lists only what differs from the built-in message. In `STEPS`, `i` and `b` tamper with the message instead, so the
//! Identity or Body gate refuses it. A step that changes nothing makes the link invalid.
//!
//! `4.lifecycle.c...p5-2-30.iZW1haWwtNDE.RW1haWwgc2VudA` is the message `email-41` in the DLQ after five receives, with two
//! redrives, TTL 30 and the side effect "Email sent".
//!
//! Rules are part of a link so that the lab can replay what the model checker found under them. The lab then says that they
//! are not the course's rules.
//!
//! A link is written with the lowest version that can hold it:
//!
//! - Version 1 has actions on a built-in message.
//! - Version 2 adds `START`. **Its operation ID and body are readable in the link.**
//! - Version 4 adds `NAME`, the session's [label](machine::Session::label).
//! - Version 5 adds the steps `hold` and `happened`.
//!
//! Stored links of versions 3 and 4 have two options in place of those steps. `o` is read as a `hold` at `POSITION`, and `e`
//! makes the last `u` before `POSITION` a `happened`, unless a `v` follows it there.

use crate::action::{Action, Fixture};
use crate::body::Body;
use crate::gate::{Checkpoint, GateSet};
use crate::lab::{Lifecycle, set};
use crate::policy::Policy;
use crate::record::{OperationId, Record, SideEffect};
use crate::request::{Approval, Remediation};
use crate::rules::{Rules, Variant};
use crate::schema::{MAX_SCHEMAS, SchemaSet};
use crate::state::StateName;
use crate::world::World;
use base64ct::{Base64UrlUnpadded, Encoding as _};
use machine::{LinkFault, Linked, Machine as _, number};
use std::fmt::Write as _;
use std::num::NonZeroU8;

/// A sequence of lifecycle actions that can be written as a short, URL-safe string.
///
/// ```
/// use lifecycle::{Action, Fixture, Link};
/// let actions = vec![Action::ReceiveCycle, Action::Turn(Fixture::Clock(11)), Action::Redrive];
/// let link = Link { position: 2, ..Link::to(actions) };
/// let text = link.write().unwrap();
/// assert_eq!(text, "1.lifecycle.c~n11~d.2");
/// assert_eq!(Link::read(&text), Ok(link));
/// ```
pub type Link = machine::Link<Lifecycle>;

impl Linked for Lifecycle {
    const LAB: &'static str = "lifecycle";

    const VERSION: u32 = 5;

    const WITH_LABEL: Option<u32> = Some(4);

    const WITH_START: u32 = 2;

    const PLAIN: u32 = 1;

    fn push_label(name: &str, text: &mut String) {
        push_base64(name, text);
    }

    fn read_label(text: &str) -> Result<String, LinkFault> {
        String::from_utf8(bytes(text)?).ok().filter(|name| is_side_effect_name(name)).ok_or(LinkFault::Broken)
    }

    fn of_version(&self, _: u32) -> Option<Self> {
        Some(self.clone())
    }

    fn first_version(action: &Action) -> u32 {
        match action {
            Action::Hold | Action::Turn(Fixture::SideEffect(SideEffect::Happened)) => 5,
            _ => 1,
        }
    }

    fn migrate(&self, link: &mut Link) {
        let done = &mut link.actions[..link.position];
        if link.options.contains(STORED_HAPPENED) {
            let last = done.iter_mut().rfind(|action| matches!(action, Action::Turn(Fixture::SideEffect(_))));
            if let Some(Action::Turn(Fixture::SideEffect(effect @ SideEffect::Unknown))) = last {
                *effect = SideEffect::Happened;
            }
        }
        if link.options.contains(STORED_HOLD) {
            let world = done.iter().fold(self.initial(), |world, action| self.apply(&world, action).state);
            if world.can_hold() && !world.is_holding {
                link.actions.insert(link.position, Action::Hold);
                link.position += 1;
            }
        }
    }

    fn chooses(options: &str) -> bool {
        options.contains(AGENT)
    }

    fn usual(&self, options: &str) -> Self {
        if Self::chooses(options) { Lifecycle::refund() } else { Lifecycle::course() }
    }

    fn start(&self, usual: &Self) -> Vec<Action> {
        let World { record, supported, now, .. } = &self.start;
        let usual = &usual.start;
        let changes = [
            (record.operation_id != usual.record.operation_id)
                .then(|| Fixture::OperationId(record.operation_id.clone())),
            (record.body != usual.record.body).then(|| Fixture::Body(record.body.clone())),
            (*supported != usual.supported).then(|| Fixture::Supported(supported.clone())),
            (*now != usual.now).then_some(Fixture::Clock(*now)),
        ];
        changes.into_iter().flatten().map(Action::Turn).collect()
    }

    fn starting(&self, start: &[Action]) -> Option<Self> {
        let mut world = self.start.clone();
        for action in start {
            let Action::Turn(fixture) = action else { return None };
            set(&mut world, fixture).ok()?;
        }
        let World { record: Record { operation_id, body, trace_id, .. }, supported, now, .. } = world;
        let start = World::new(Record::new(operation_id, body, &trace_id, now), supported);
        Some(Lifecycle { start, ..self.clone() })
    }

    type Rules = Rules;

    fn rules(&self) -> Rules {
        self.rules
    }

    fn under(&self, rules: Rules) -> Self {
        Lifecycle { rules, ..self.clone() }
    }

    fn push_rules(rules: &Rules, text: &mut String) {
        push_rules(rules, text);
    }

    fn read_rules(text: &str) -> Result<Rules, LinkFault> {
        Rules::read(text)
    }

    fn push_step(action: &Action, text: &mut String) {
        push_step(action, text);
    }

    fn read_step(code: char, value: &str) -> Result<Action, LinkFault> {
        read_step(code, value)
    }

    fn is_counted(action: &Action) -> bool {
        matches!(action, Action::Turn(Fixture::Tick))
    }
}

/// The link option that selects an AI agent's tool call as the message.
const AGENT: char = 'a';

/// The option of a stored link that stands for the step `hold`.
const STORED_HOLD: char = 'o';

/// The option of a stored link that stands for the step `happened`.
const STORED_HAPPENED: char = 'e';

/// The maximum length of a side effect's name, in characters (Unicode scalar values).
pub const MAX_SIDE_EFFECT_CHARS: usize = 60;

/// Whether `name` is one short, non-blank line without control characters. Bidirectional embeddings, overrides and isolates are
/// also rejected, because they would reorder the surrounding text.
fn is_side_effect_name(name: &str) -> bool {
    let is_control = |letter| matches!(letter, ..' ' | '\x7f'..='\u{9f}' | '\u{2028}'..='\u{202e}' | '\u{2066}'..='\u{2069}');
    let mut count = 0;
    for letter in name.chars() {
        count += 1;
        if is_control(letter) || count > MAX_SIDE_EFFECT_CHARS {
            return false;
        }
    }
    name.bytes().any(|byte| byte != b' ')
}

fn push_rules(rules: &Rules, text: &mut String) {
    let Policy { receive_budget, redrive_budget, ttl } = rules.policy;
    let _ = write!(text, "p{receive_budget}-{redrive_budget}-{ttl}");
    for (letter, at, off) in
        [('r', Checkpoint::Redrive, rules.redrive_off), ('f', Checkpoint::Consume, rules.consume_off)]
    {
        let numbers = (1..).zip(at.gates()).filter(|(_, gate)| off.has(**gate)).map(|(number, _)| number);
        push_marks(letter, numbers.filter_map(|number| char::from_digit(number, 10)), text);
    }
    let variants = Variant::ALL.into_iter().filter(|variant| rules.has(*variant));
    push_marks('v', variants.map(variant_code), text);
}

fn push_marks(letter: char, marks: impl Iterator<Item = char>, text: &mut String) {
    let mut marks = marks.peekable();
    if marks.peek().is_some() {
        text.extend(['~', letter]);
        text.extend(marks);
    }
}

fn variant_code(variant: Variant) -> char {
    match variant {
        Variant::ResetsAge => 'a',
        Variant::ResetsTotal => 't',
        Variant::EditsBody => 'b',
        Variant::ConsumeReturns => 'q',
    }
}

impl Rules {
    /// Parses the `RULES` field of a link. Omitted parts default to the course's rules.
    ///
    /// # Errors
    /// [`LinkFault::Broken`] if the text is malformed or a value is out of range.
    ///
    /// ```
    /// use lifecycle::{Checkpoint, Gate, Rules};
    /// let rules = Rules::read("p3-1-12~r5").unwrap();
    /// assert!(rules.off(Checkpoint::Redrive).has(Gate::Age));
    /// ```
    pub fn read(text: &str) -> Result<Self, LinkFault> {
        read_rules(text)
    }
}

fn read_rules(text: &str) -> Result<Rules, LinkFault> {
    let mut rules = Rules::default();
    for part in text.split('~') {
        let (letter, marks) = machine::lettered(part)?;
        let gates = |at: Checkpoint| -> Result<GateSet, LinkFault> {
            let gate = |mark: char| at.gates().get((mark.to_digit(10)? as usize).checked_sub(1)?).copied();
            marks.chars().map(|mark| gate(mark).ok_or(LinkFault::Broken)).collect()
        };
        match letter {
            'p' => rules.policy = read_policy(marks)?,
            'r' => rules.redrive_off = gates(Checkpoint::Redrive)?,
            'f' => rules.consume_off = gates(Checkpoint::Consume)?,
            'v' => {
                let variant = |mark| Variant::ALL.into_iter().find(|it| variant_code(*it) == mark);
                let variants = marks.chars().map(|mark| variant(mark).ok_or(LinkFault::Broken));
                rules.variants = variants.collect::<Result<_, _>>()?;
            }
            _ => return Err(LinkFault::Broken),
        }
    }
    Ok(rules)
}

fn read_policy(text: &str) -> Result<Policy, LinkFault> {
    let numbers = text.split('-').map(number).collect::<Result<Vec<_>, _>>()?;
    let [receives, redrives, ttl] = numbers[..] else { return Err(LinkFault::Broken) };
    let receives = u8::try_from(receives).ok().and_then(NonZeroU8::new);
    let (Some(receive_budget), Ok(redrive_budget)) = (receives, u8::try_from(redrives)) else {
        return Err(LinkFault::Broken);
    };
    Ok(Policy { receive_budget, redrive_budget, ttl })
}

fn push_step(action: &Action, text: &mut String) {
    let fixture = match action {
        Action::ReceiveOnce => return text.push('o'),
        Action::ReceiveCycle => return text.push('c'),
        Action::Redrive => return text.push('d'),
        Action::Consume => return text.push('k'),
        Action::Hold => return text.push_str("hold"),
        Action::Turn(fixture) => fixture,
    };
    match fixture {
        Fixture::Tick => text.push('t'),
        Fixture::Clock(now) => {
            let _ = write!(text, "n{now}");
        }
        Fixture::Supported(supported) => {
            text.push('s');
            for (place, version) in supported.versions().enumerate() {
                let between = if place == 0 { "" } else { "-" };
                let _ = write!(text, "{between}{version}");
            }
        }
        Fixture::SideEffect(SideEffect::Unknown) => text.push('u'),
        Fixture::SideEffect(SideEffect::None) => text.push('v'),
        Fixture::SideEffect(SideEffect::Happened) => text.push_str("happened"),
        Fixture::Body(body) => push_text('b', body.canonical(), text),
        Fixture::ChangeOneByte => text.push('x'),
        Fixture::RestoreBody => text.push('y'),
        Fixture::OperationId(operation_id) => push_text('i', operation_id.as_str(), text),
        Fixture::RestoreOperationId => text.push('j'),
        Fixture::Approval(Approval::Granted) => text.push('a'),
        Fixture::Approval(Approval::Missing) => text.push('w'),
        Fixture::Remediation(Remediation::Fixed) => text.push('f'),
        Fixture::Remediation(Remediation::NotFixed) => text.push('g'),
        Fixture::Candidate(Some(body)) => push_text('e', body.canonical(), text),
        Fixture::Candidate(None) => text.push('h'),
        Fixture::State(name) => {
            text.push('q');
            text.extend(short_name(*name));
        }
    }
}

fn push_text(letter: char, value: &str, text: &mut String) {
    text.push(letter);
    push_base64(value, text);
}

fn push_base64(value: &str, text: &mut String) {
    text.push_str(&Base64UrlUnpadded::encode_string(value.as_bytes()));
}

fn read_step(code: char, value: &str) -> Result<Action, LinkFault> {
    let fixture = match (code, value) {
        ('o', "") => return Ok(Action::ReceiveOnce),
        ('c', "") => return Ok(Action::ReceiveCycle),
        ('d', "") => return Ok(Action::Redrive),
        ('k', "") => return Ok(Action::Consume),
        // `hold` and `happened` are words, as in an exercise's steps.
        ('h', "old") => return Ok(Action::Hold),
        ('h', "appened") => Fixture::SideEffect(SideEffect::Happened),
        ('t', "") => Fixture::Tick,
        ('n', now) => Fixture::Clock(number(now)?),
        ('s', "") => Fixture::Supported(SchemaSet::default()),
        ('s', versions) if versions.split('-').count() <= MAX_SCHEMAS => {
            Fixture::Supported(versions.split('-').map(number).collect::<Result<_, _>>()?)
        }
        ('u', "") => Fixture::SideEffect(SideEffect::Unknown),
        ('v', "") => Fixture::SideEffect(SideEffect::None),
        ('b', text) => Fixture::Body(body(text)?),
        ('x', "") => Fixture::ChangeOneByte,
        ('y', "") => Fixture::RestoreBody,
        ('i', text) => {
            let text = String::from_utf8(bytes(text)?).map_err(|_| LinkFault::Broken)?;
            Fixture::OperationId(OperationId::new(&text).map_err(|_| LinkFault::Broken)?)
        }
        ('j', "") => Fixture::RestoreOperationId,
        ('a', "") => Fixture::Approval(Approval::Granted),
        ('w', "") => Fixture::Approval(Approval::Missing),
        ('f', "") => Fixture::Remediation(Remediation::Fixed),
        ('g', "") => Fixture::Remediation(Remediation::NotFixed),
        ('e', text) => Fixture::Candidate(Some(body(text)?)),
        ('h', "") => Fixture::Candidate(None),
        ('q', short) => Fixture::State(placed(short)?),
        _ => return Err(LinkFault::Broken),
    };
    Ok(Action::Turn(fixture))
}

fn placed(short: &str) -> Result<StateName, LinkFault> {
    let named = |name: &StateName| short_name(*name).eq(short.chars());
    StateName::ALL.into_iter().find(named).ok_or(LinkFault::Broken)
}

/// Returns a state's link encoding: the first three characters of its name, in lowercase.
fn short_name(name: StateName) -> impl Iterator<Item = char> {
    name.code().chars().take(3).map(|letter| letter.to_ascii_lowercase())
}

fn bytes(text: &str) -> Result<Vec<u8>, LinkFault> {
    Base64UrlUnpadded::decode_vec(text).map_err(|_| LinkFault::Broken)
}

fn body(text: &str) -> Result<Body, LinkFault> {
    Body::parse(&bytes(text)?).map_err(|_| LinkFault::Broken)
}
