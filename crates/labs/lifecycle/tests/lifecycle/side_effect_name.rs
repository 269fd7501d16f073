//! Tests for the side effect's name, which version 4 links carry.

use lifecycle::operator::{self, Command};
use lifecycle::{Action, Lifecycle, Link, MAX_SIDE_EFFECT_CHARS, Rules, Session, SessionViews as _};
use machine::LinkFault;

/// "Email sent" in base64url.
const NAME: &str = "RW1haWwgc2VudA";

fn opened(link: &str) -> Result<Session, LinkFault> {
    let mut session = Session::new(Lifecycle::course());
    session.open(link).map(|_| session)
}

#[test]
fn a_name_round_trips_through_a_link() {
    let longest = "ก".repeat(MAX_SIDE_EFFECT_CHARS);
    for name in ["Email sent", "ส่งอีเมลแล้ว 📧", "<b>a.b~c</b> & $1", &longest] {
        let link = Session::with_label(Lifecycle::course(), name).unwrap().link("").unwrap();
        assert_eq!(opened(&link).unwrap().label(), Some(name), "{link}");
    }
}

#[test]
fn a_name_is_one_short_line() {
    let too_long = "a".repeat(MAX_SIDE_EFFECT_CHARS + 1);
    for name in ["", "  ", "a\nb", "a\u{85}b", "a\u{202e}b", &too_long] {
        assert_eq!(Session::with_label(Lifecycle::course(), name).err(), Some(LinkFault::Broken), "{name:?}");
    }
}

#[test]
fn a_damaged_name_or_one_in_an_older_version_is_rejected() {
    let (older, extra) = (format!("3.lifecycle.c.....{NAME}"), format!("4.lifecycle.c.....{NAME}.x"));
    for link in [&older, &extra, "4.lifecycle.c.....", "4.lifecycle.c....._w", "4.lifecycle.c.....YQpi"] {
        assert_eq!(Link::read(link), Err(LinkFault::Broken), "{link}");
    }
}

#[test]
fn a_hold_and_other_rules_keep_the_name() {
    let mut session = opened(&format!("4.lifecycle.c.....{NAME}")).unwrap();
    let screen = operator::run(&mut session, &Command::Act(Action::Hold), "").unwrap();
    assert_eq!(screen.side_effect.as_deref(), Some("Email sent"));
    assert_eq!(screen.link, Some(format!("5.lifecycle.c~hold.....{NAME}")));
    session.replay_under(Rules::read("r5").unwrap(), 1).unwrap();
    assert_eq!(session.link(""), Ok(format!("4.lifecycle.c...p3-1-12~r5..{NAME}")));
}

#[test]
fn a_name_stays_with_its_message() {
    let mut session = opened(&format!("4.lifecycle.c.....{NAME}")).unwrap();
    session.open("1.lifecycle.c").unwrap();
    assert_eq!(session.link("").as_deref(), Ok("1.lifecycle.c"));

    let mut session = Session::with_label(Lifecycle::course(), "Email sent").unwrap();
    session.open("1.lifecycle.c").unwrap();
    assert_eq!(session.label(), Some("Email sent"));
    session.open("2.lifecycle.c....ib3JkZXItNDE").unwrap();
    assert_eq!(session.label(), None);
    session.restart();
    assert_eq!(session.label(), Some("Email sent"));
}

#[test]
fn the_note_flags_a_link_that_reveals_a_custom_body() {
    for (link, reveals) in [
        ("2.lifecycle.c....beyJzY2hlbWFfdmVyc2lvbiI6M30", true),
        ("2.lifecycle.c....ib3JkZXItNDE", false),
        ("1.lifecycle.c..a", false),
    ] {
        let mut session = opened(link).unwrap();
        session.act(&Action::Redrive).unwrap();
        assert_eq!(session.note().unwrap().link_tells_body, reveals, "{link}");
    }
}
