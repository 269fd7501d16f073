//! History and links: any navigation gives the same state as replaying its path, and links round-trip exactly.

use lifecycle::{
    Action, Answer, Approval, Body, Fixture, Lifecycle, Link, OperationId, Remediation, Session,
    SessionViews as _, SideEffect, StateName,
};
use machine::{History, LinkFault, MAX_LINK, Machine, MomentId, MomentPlace};
use proptest::prelude::*;

fn body(text: &str) -> Body {
    Body::parse(text.as_bytes()).unwrap()
}

fn fixture() -> impl Strategy<Value = Fixture> {
    prop_oneof![
        Just(Fixture::Tick),
        any::<u32>().prop_map(Fixture::Clock),
        proptest::collection::btree_set(any::<u32>(), 0..4)
            .prop_map(|set| Fixture::Supported(set.into_iter().collect())),
        any::<bool>().prop_map(|unknown| Fixture::SideEffect(if unknown {
            SideEffect::Unknown
        } else {
            SideEffect::None
        })),
        "[a-z\u{e01}\u{1f600}\"~.<]{0,9}".prop_map(|text| {
            Fixture::Body(body(&format!("{{\"a\":{:?}}}", text.replace(['"', '\u{e01}'], "ก"))))
        }),
        Just(Fixture::ChangeOneByte),
        Just(Fixture::RestoreBody),
        "[a-z\u{e01}~.# ]{0,9}".prop_map(|text| Fixture::OperationId(OperationId::new(&text).unwrap())),
        Just(Fixture::RestoreOperationId),
        Just(Fixture::Approval(Approval::Granted)),
        Just(Fixture::Approval(Approval::Missing)),
        Just(Fixture::Remediation(Remediation::Fixed)),
        Just(Fixture::Remediation(Remediation::NotFixed)),
        Just(Fixture::Candidate(Some(body("{}")))),
        Just(Fixture::Candidate(None)),
        proptest::sample::select(StateName::ALL.to_vec()).prop_map(Fixture::State),
    ]
}

fn action() -> impl Strategy<Value = Action> {
    prop_oneof![
        Just(Action::ReceiveOnce),
        Just(Action::ReceiveCycle),
        Just(Action::Redrive),
        Just(Action::Consume),
        fixture().prop_map(Action::Turn),
    ]
}

#[derive(Clone, Debug)]
enum Navigation {
    Act(Action),
    Back,
    Forward,
    Jump(u32),
}

fn navigation() -> impl Strategy<Value = Navigation> {
    prop_oneof![
        4 => action().prop_map(Navigation::Act),
        2 => Just(Navigation::Back),
        1 => Just(Navigation::Forward),
        1 => (0u32..30).prop_map(Navigation::Jump),
    ]
}

fn navigate(session: &mut Session, commands: &[Navigation]) {
    for command in commands {
        match command {
            Navigation::Act(action) => drop(session.act(action).unwrap()),
            Navigation::Back => drop(session.back()),
            Navigation::Forward => drop(session.forward()),
            Navigation::Jump(number) => drop(session.jump(*number)),
        }
    }
}

proptest! {
    #![proptest_config(ProptestConfig { failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn every_history_entry_matches_a_replay_of_its_path(commands in proptest::collection::vec(navigation(), 0..40)) {
        let mut session = Session::new(Lifecycle::course());
        navigate(&mut session, &commands);
        let (lab, history) = (session.lab(), session.history());
        for (id, moment) in history.moments() {
            let actions = history.path_to(id).into_iter().filter_map(|id| history.action(id));
            let replayed = actions.fold(lab.initial(), |world, action| lab.apply(&world, action).state);
            prop_assert_eq!(&replayed, &moment.state);
        }
    }

    #[test]
    fn two_paths_diverge_at_their_last_shared_entry(
        commands in proptest::collection::vec(navigation(), 0..40),
        one in 0u32..40,
        other in 0u32..40,
    ) {
        let mut session = Session::new(Lifecycle::course());
        navigate(&mut session, &commands);
        let history = session.history();
        let moment = |number| history.find(number).unwrap_or(history.here());
        let (one, other) = (moment(one), moment(other));
        let parting = history.parting(one, other);
        let joined = |rest: &[MomentId]| [history.path_to(parting.common), rest.to_vec()].concat();
        prop_assert_eq!(joined(&parting.one), history.path_to(one));
        prop_assert_eq!(joined(&parting.other), history.path_to(other));
        if let (Some(one), Some(other)) = (parting.one.first(), parting.other.first()) {
            prop_assert_ne!(history.action(*one), history.action(*other));
        }
    }

    #[test]
    fn back_and_forward_undo_each_other(commands in proptest::collection::vec(navigation(), 0..40)) {
        let mut session = Session::new(Lifecycle::course());
        navigate(&mut session, &commands);
        let here = session.history().here();
        if session.back() {
            prop_assert!(session.forward());
        }
        prop_assert_eq!(session.history().here(), here);
        if session.forward() {
            prop_assert!(session.back());
        }
        prop_assert_eq!(session.history().here(), here);
    }

    #[test]
    fn a_link_restores_the_state_and_the_redo_steps(commands in proptest::collection::vec(navigation(), 0..40)) {
        let mut session = Session::new(Lifecycle::course());
        navigate(&mut session, &commands);
        let link = session.link("pq").unwrap();
        prop_assert!(link.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-._~".contains(&byte)), "{}", link);
        let mut opened = Session::new(Lifecycle::course());
        prop_assert_eq!(opened.open(&link), Ok("pq".to_owned()));
        prop_assert_eq!(opened.state(), session.state());
        prop_assert_eq!(opened.link("pq").unwrap(), link);
        let states = |session: &Session| -> Vec<_> {
            let history = session.history();
            let way = history.path().into_iter().chain(history.ahead());
            way.map(|id| history.moment(id).state.clone()).collect()
        };
        prop_assert_eq!(states(&opened), states(&session));
    }

    #[test]
    fn actions_round_trip_through_a_link(actions in proptest::collection::vec(action(), 0..40), ahead in 0usize..40) {
        let position = actions.len().saturating_sub(ahead);
        let link = Link { position, ..Link::to(actions) };
        let text = link.write().unwrap();
        prop_assert_eq!(Link::read(&text), Ok(link));
    }

    #[test]
    fn an_invalid_link_leaves_the_session_unchanged(text in "(1\\.lifecycle\\.)?[a-z0-9~.%<>#\u{e01}-]{0,40}") {
        let mut session = Session::new(Lifecycle::course());
        session.act(&Action::ReceiveCycle).unwrap();
        let world = session.state().clone();
        if session.open(&text).is_err() {
            prop_assert_eq!(session.state(), &world);
        }
    }
}

#[test]
fn a_new_branch_keeps_the_old_one() {
    let mut session = Session::new(Lifecycle::course());
    for action in [Action::ReceiveOnce, Action::ReceiveOnce] {
        session.act(&action).unwrap();
    }
    session.back();
    session.act(&Action::Redrive).unwrap();
    let places: Vec<_> = session.timeline().iter().map(|moment| moment.place).collect();
    assert_eq!(places, [MomentPlace::Behind, MomentPlace::Behind, MomentPlace::Aside, MomentPlace::Here]);
    session.back();
    // `forward` follows the most recently visited branch, and repeating the other action reuses its old branch.
    assert!(session.forward());
    assert_eq!(session.state().record.life.state.name(), StateName::Held);
    session.back();
    session.act(&Action::ReceiveOnce).unwrap();
    assert_eq!(session.history().moments().count(), 4);
    assert!(session.jump(3));
    assert_eq!(session.state().record.life.state.name(), StateName::Held);
    assert!(!session.jump(4));
}

#[test]
fn an_action_without_effect_adds_no_history_entry() {
    let mut session = Session::new(Lifecycle::course());
    let step = session.act(&Action::Consume).unwrap();
    assert_eq!(step.answer, Answer::Unchanged(StateName::Ready));
    assert_eq!(session.history().here(), MomentId::START);
    for nothing in [Fixture::RestoreBody, Fixture::Approval(Approval::Missing), Fixture::Clock(0)] {
        session.act(&Action::Turn(nothing)).unwrap();
        assert_eq!(session.history().here(), MomentId::START);
    }
    let step = session.what_if(&Action::Redrive);
    assert_eq!(step.state.record.life.state.name(), StateName::Held);
    assert_eq!(session.state().record.life.state.name(), StateName::Ready);
}

#[test]
fn an_invalid_link_returns_the_matching_error() {
    let many_schemas =
        format!("1.lifecycle.s{}", (1..=65).map(|it| it.to_string()).collect::<Vec<_>>().join("-"));
    let long = format!("1.lifecycle.{}", "c~".repeat(MAX_LINK));
    for (link, fault) in [
        ("", LinkFault::Broken),
        ("1", LinkFault::Broken),
        ("x.lifecycle.c", LinkFault::Broken),
        ("0.lifecycle.c", LinkFault::Broken),
        ("6.lifecycle.c", LinkFault::Newer),
        ("99.lifecycle.anything", LinkFault::Newer),
        ("2.streams.c", LinkFault::OtherLab),
        ("1.streams.c", LinkFault::OtherLab),
        ("1.lifecycle.c~", LinkFault::Broken),
        ("1.lifecycle.z", LinkFault::Broken),
        ("1.lifecycle.cc", LinkFault::Broken),
        ("1.lifecycle.n", LinkFault::Broken),
        ("1.lifecycle.n-1", LinkFault::Broken),
        ("1.lifecycle.n+1", LinkFault::Broken),
        ("1.lifecycle.n99999999999", LinkFault::Broken),
        ("1.lifecycle.bW10", LinkFault::Broken),
        ("1.lifecycle.b%%", LinkFault::Broken),
        ("1.lifecycle.i_w", LinkFault::Broken),
        ("1.lifecycle.qxyz", LinkFault::Broken),
        (many_schemas.as_str(), LinkFault::Broken),
        ("1.lifecycle.c.9", LinkFault::Broken),
        ("1.lifecycle.c.x", LinkFault::Broken),
        ("1.lifecycle.c.1.<b>", LinkFault::Broken),
        ("1.lifecycle.c.1.p.extra", LinkFault::Broken),
        // This link parses but fails on replay, because a consume has no effect in READY.
        ("1.lifecycle.k", LinkFault::Broken),
        ("1.lifecycle.t9999", LinkFault::TooLong),
        (long.as_str(), LinkFault::TooLong),
    ] {
        let mut session = Session::new(Lifecycle::course());
        assert_eq!(session.open(link), Err(fault), "{link}");
        assert_eq!(session.history().moments().count(), 1);
    }
    let codes =
        [LinkFault::TooLong, LinkFault::Newer, LinkFault::OtherLab, LinkFault::Broken].map(LinkFault::code);
    assert_eq!(codes, ["link_too_long", "link_newer", "link_other_lab", "link_broken"]);
}

#[test]
fn a_large_body_makes_a_link_too_long() {
    let mut session = Session::new(Lifecycle::course());
    let large = body(&format!(r#"{{"a":"{}"}}"#, "x".repeat(9_000)));
    session.act(&Action::Turn(Fixture::Body(large))).unwrap();
    assert_eq!(session.link(""), Err(LinkFault::TooLong));
}

#[test]
fn a_link_is_limited_to_two_thousand_steps() {
    let ticks = |count: usize| Link::to(vec![Action::Turn(Fixture::Tick); count]);
    assert_eq!(ticks(3).write().as_deref(), Ok("1.lifecycle.t3"));
    let most = ticks(2_000);
    assert_eq!(Link::read(&most.write().unwrap()), Ok(most));
    assert_eq!(ticks(2_001).write(), Err(LinkFault::TooLong));
}

#[test]
fn the_link_length_limit_is_exact() {
    let start = "1.lifecycle.";
    // At two characters per step, this link is exactly at the length limit but has too many steps.
    let full = format!("{start}{}", "c~".repeat((MAX_LINK - start.len()) / 2));
    assert_eq!(full.len(), MAX_LINK);
    assert_eq!(Link::read(&full), Err(LinkFault::TooLong));
    // The unknown action code is reported only if the link is within the length limit.
    let unknown = format!("{start}{}", "z".repeat(MAX_LINK - start.len()));
    assert_eq!(Link::read(&unknown), Err(LinkFault::Broken));
    assert_eq!(Link::read(&format!("{unknown}z")), Err(LinkFault::TooLong));

    let id =
        |length: usize| Action::Turn(Fixture::OperationId(OperationId::new(&"a".repeat(length)).unwrap()));
    // Each 256-byte ID takes 342 base64 characters, plus its action code and a separator.
    let mut link = Link::to(vec![id(256); 23]);
    let room = MAX_LINK - link.write().unwrap().len();
    assert!(room > 0);
    // Base64 encodes three bytes as four characters; the separator and the action code take two more.
    link.actions.push(id((room - 2) * 3 / 4));
    link.position = 24;
    assert_eq!(link.write().map(|text| text.len()), Ok(MAX_LINK));
    link.options.push('p');
    assert_eq!(link.write(), Err(LinkFault::TooLong));
}

#[test]
fn a_full_history_rejects_new_entries() {
    let lab = Lifecycle::course();
    let mut history = History::new(&lab);
    for now in 1..machine::MAX_MOMENTS {
        history.record(Action::Turn(Fixture::Clock(now)), lab.initial()).unwrap();
    }
    let here = history.here();
    assert!(history.act(&lab, Action::Redrive).is_err());
    assert_eq!(history.here(), here);
    // Existing entries can still be revisited.
    history.jump(MomentId::START);
    assert!(history.act(&lab, Action::Turn(Fixture::Clock(1))).is_ok());
}

#[test]
fn every_preset_situation_is_one_move_from_its_stated_outcome() {
    let file = include_str!("../../../../../web/src/labs/lifecycle/situations.json");
    let situations: Vec<serde_json::Value> = serde_json::from_str(file).unwrap();
    let mut codes = std::collections::BTreeSet::new();
    for situation in &situations {
        let text = |member: &str| situation[member].as_str().unwrap();
        assert!(text("link").len() < 300, "{situation}");
        let mut session = Session::new(Lifecycle::course());
        session.open(text("link")).unwrap_or_else(|fault| panic!("{situation}: {fault:?}"));
        let action = match text("move") {
            "redrive" => Action::Redrive,
            "consume" => Action::Consume,
            other => panic!("no move {other}"),
        };
        let answer = match session.act(&action).unwrap().answer {
            Answer::Moved(state) => state.code().to_owned(),
            Answer::Held { reason, .. } => format!("HELD:{}", reason.code()),
            other => format!("{other:?}"),
        };
        assert_eq!(answer, text("answer"), "{situation}");
        codes.insert((text("move").to_owned(), answer));
    }
    // The eight redrive reason codes, the five consume reason codes, and one passing outcome for each of the two moves.
    assert_eq!(codes.len(), 8 + 5 + 2);
}
