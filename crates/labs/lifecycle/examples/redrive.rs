//! The DLQ chapter's message fails three times. A redrive without a fix is refused, and one after the fix succeeds.

use lifecycle::{Action, Answer, Approval, Fixture, Lifecycle, Remediation, StateName, World};
use machine::Machine;

fn main() {
    // The message has schema v2, but its consumer reads only v1.
    println!("Without a fix");
    let world =
        run(&[Action::ReceiveCycle, Action::Turn(Fixture::Approval(Approval::Granted)), Action::Redrive]);
    assert_eq!(world.record.life.state.name(), StateName::Held);

    // No action leads out of HELD, so this run starts with the message afresh.
    println!("With a fix");
    let world = run(&[
        Action::ReceiveCycle,
        Action::Turn(Fixture::Supported([1, 2].into())),
        Action::Turn(Fixture::Remediation(Remediation::Fixed)),
        Action::Turn(Fixture::Approval(Approval::Granted)),
        Action::Redrive,
        Action::Consume,
    ]);
    assert_eq!(world.record.life.state.name(), StateName::Succeeded);
}

/// Applies the actions to a new message, and prints each change of its state.
fn run(actions: &[Action]) -> World {
    let lab = Lifecycle::course();
    actions.iter().fold(lab.initial(), |world, action| {
        let step = lab.apply(&world, action);
        match step.answer {
            Answer::Moved(state) => println!("  {action:?}: {}", state.code()),
            Answer::Held { reason, .. } => println!("  {action:?}: HELD, {}", reason.code()),
            _ => {}
        }
        step.state
    })
}
