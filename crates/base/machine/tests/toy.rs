//! A minimal lab: it defines only its rules and link encoding, and gets history, links and the model checker from this crate.
//!
//! Its rules have two versions, to show that old links still open under the old rules.

use machine::{Bounds, Check, Ended, LinkFault, Linked, Machine, Model, Session, Transition};

/// A dial that goes up by one or two, to a maximum of 4 in version 1 and 6 in version 2.
#[derive(Clone, Copy, PartialEq, Debug)]
struct Dial {
    version: u32,
}

const NEW: Dial = Dial { version: 2 };

#[rustfmt::skip]
impl Machine for Dial {
    type State = u8;
    type Action = u8;
    type Answer = ();
    type Event = ();
    fn initial(&self) -> u8 { 0 }
    fn actions(&self, _: &u8) -> Vec<u8> { vec![1, 2] }
    fn step(&self, at: &u8, by: &u8, _: &mut impl FnMut(())) -> (u8, ()) {
        let end = if self.version == 1 { 4 } else { 6 };
        ((at + by).min(end), ())
    }
}

#[rustfmt::skip]
impl Linked for Dial {
    const LAB: &'static str = "dial";
    const VERSION: u32 = 2;
    type Rules = ();
    fn version(&self) -> u32 { self.version }
    fn of_version(&self, version: u32) -> Option<Self> { Some(Dial { version }) }
    fn push_step(by: &u8, text: &mut String) { text.push(if *by == 1 { 'o' } else { 't' }) }
    fn read_step(code: char, value: &str) -> Result<u8, LinkFault> {
        "ot".find(code).filter(|_| value.is_empty()).map_or(Err(LinkFault::Broken), |at| Ok([1, 2][at]))
    }
}

#[rustfmt::skip]
impl Model for Dial {
    type State = u8;
    const MARKS: usize = 1;
    const EDGES: usize = 0;
    fn initial(&self) -> u8 { 0 }
    fn actions(&self) -> u16 { 2 }
    fn pack(&self, state: &u8) -> u64 { u64::from(*state) }
    fn unpack(&self, packed: u64) -> u8 { packed.try_into().unwrap() }
    fn step(&self, state: &u8, action: u16) -> Option<Transition<u8>> {
        let to = self.apply(state, &if action == 0 { 1 } else { 2 }).state;
        Some(Transition { to, marks: u64::from(to > 6), edge: None })
    }
}

#[test]
fn a_minimal_machine_gets_history_links_and_model_checking() {
    let mut session = Session::new(NEW);
    for by in [1, 2, 2, 1] {
        session.act(&by).unwrap();
    }
    session.back();
    assert_eq!((session.link("p").as_deref(), *session.state()), (Ok("2.dial.o~t~t~o.3.p"), 5));
    assert_eq!(session.open("2.door.o"), Err(LinkFault::OtherLab));
    assert_eq!(
        session.open("2.dial.t~t~t~o"),
        Err(LinkFault::Broken),
        "a step past the maximum has no effect"
    );
    assert_eq!((session.open("2.dial.t~t"), *session.state()), (Ok(String::new()), 4));
    let mut check = Check::new(NEW, Bounds::default());
    assert_eq!((check.run(u64::MAX), check.progress().states, check.first(0)), (Ended::Done, 7, None));
}

#[test]
fn a_view_suffix_does_not_change_the_run() {
    let mut session = Session::new(NEW);
    assert_eq!((session.open("2.dial.t~t/v1~compare~at30"), *session.state()), (Ok(String::new()), 4));
    assert_eq!(session.open("2.dial.t~t/o"), Err(LinkFault::Broken));
}

#[test]
fn a_link_opens_and_continues_under_the_rules_of_its_version() {
    let mut session = Session::new(NEW);
    assert_eq!((session.open("1.dial.t~o~t"), *session.state()), (Ok(String::new()), 4));
    session.act(&2).unwrap();
    assert_eq!((session.link("").as_deref(), *session.state()), (Ok("1.dial.t~o~t"), 4));
    assert_eq!(session.open("1.dial.t~o~t~o"), Err(LinkFault::Broken), "the maximum is 4 in version 1");
    // Opening a version 2 link, or resetting the session, switches back to the current rules.
    assert_eq!((session.open("2.dial.t~o~t"), *session.state()), (Ok(String::new()), 5));
    session.open("1.dial.t").unwrap();
    session.restart();
    assert_eq!(session.lab(), &NEW);
    assert_eq!(session.open("3.dial.t"), Err(LinkFault::Newer));
    assert_eq!(session.open("0.dial.t"), Err(LinkFault::Broken));
}
