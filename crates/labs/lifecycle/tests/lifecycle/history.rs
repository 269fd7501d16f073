//! One history: after any of the operator's commands, Undo and a link restore everything that the operator sees.

use lifecycle::operator::{self, Command, LabScreen, LiveGate};
use lifecycle::{Lifecycle, NoteView, Session, SideEffect, View};
use machine::Linked as _;
use proptest::prelude::*;
use proptest::sample::select;

/// The message, the gates and the note, with the operator's two decisions.
#[derive(Clone, PartialEq, Debug)]
struct Shown {
    view: View,
    gates: Vec<LiveGate>,
    note: Option<NoteView>,
    effect: SideEffect,
    is_holding: bool,
}

fn shown(screen: &LabScreen) -> Shown {
    let LabScreen { view, gates, note, effect, is_holding, .. } = screen.clone();
    // These two describe the history, not the decision: a link has one branch, and includes the steps that were undone.
    let note = note.map(|note| NoteView { moment: 0, link_tells_body: false, ..note });
    Shown { view, gates, note, effect, is_holding }
}

fn run(session: &mut Session, command: &Command) -> LabScreen {
    operator::run(session, command, "").unwrap()
}

fn command() -> impl Strategy<Value = Command> {
    let act = |steps: &'static str| {
        let steps: Vec<_> = steps.split(' ').collect();
        select(steps).prop_map(|step| Command::Act(Lifecycle::read_action(step).unwrap()))
    };
    let links =
        vec!["1.lifecycle.c~s1-2~a~f", "3.lifecycle.c~u~a.2.oe", "5.lifecycle.c~hold~happened~hold.3"];
    prop_oneof![
        6 => act("c hold happened u v"),
        6 => act("o d k t n12 s1 s1-2 a w f g x y be30 ib3RoZXI j ee30 h qqua"),
        5 => select(vec![Command::Undo, Command::Redo, Command::Rewind, Command::FollowGuide, Command::Show]),
        1 => (0_u32..12).prop_map(Command::Jump),
        1 => select(links).prop_map(|link| Command::Open(link.to_owned())),
    ]
}

proptest! {
    #[test]
    fn undo_and_a_link_restore_what_was_shown(commands in prop::collection::vec(command(), 1..30)) {
        let mut session = Session::new(Lifecycle::course());
        let mut before = shown(&run(&mut session, &Command::Show));
        for command in &commands {
            let step_before = session.history().here();
            let screen = run(&mut session, command);
            let after = shown(&screen);
            if let Command::Act(_) = command {
                if session.history().here() == step_before {
                    prop_assert_eq!(&after, &before, "{:?} is no step, so it must change nothing", command);
                } else {
                    let mut copy = session.clone();
                    prop_assert_eq!(&shown(&run(&mut copy, &Command::Undo)), &before);
                    prop_assert_eq!(&shown(&run(&mut copy, &Command::Redo)), &after);
                }
            }

            let mut reopened = Session::new(Lifecycle::course());
            prop_assert_eq!(&shown(&run(&mut reopened, &Command::Open(screen.link.unwrap()))), &after);
            for travel in [Command::Undo, Command::Redo] {
                let expected = shown(&run(&mut session.clone(), &travel));
                prop_assert_eq!(shown(&run(&mut reopened.clone(), &travel)), expected);
            }
            before = after;
        }
    }
}
