//! Parses, serializes and replays a submission's steps, which use the syntax of a link's `STEPS` field.

use machine::{Link, Linked};

/// Parses steps into actions; `None` if they are invalid.
pub(crate) fn read<M: Linked>(steps: &str) -> Option<Vec<M::Action>> {
    // A dot would start the link's next field.
    let is_plain = !steps.contains('.');
    let link = Link::<M>::read(&format!("{}.{}.{steps}", M::VERSION, M::LAB));
    link.ok().filter(|_| is_plain).map(|link| link.actions)
}

/// Serializes actions as steps; `None` if they do not fit in a link.
pub(crate) fn write<M: Linked>(actions: &[M::Action]) -> Option<String> {
    let link = Link::<M>::to(actions.to_vec()).write().ok()?;
    link.split('.').nth(2).map(str::to_owned)
}

/// Parses a link and drops the actions after its current position; `None` if the link is invalid.
pub(crate) fn read_link_to_position<M: Linked>(link: &str) -> Option<Link<M>> {
    let mut link = Link::<M>::read(link).ok()?;
    link.actions.truncate(link.position);
    Some(link)
}

/// Applies the actions from the initial state and returns the final state; `None` if any action leaves the state unchanged.
pub(crate) fn replay<M: Linked>(lab: &M, actions: &[M::Action]) -> Option<M::State> {
    actions.iter().try_fold(lab.initial(), |state, action| {
        let next = lab.apply(&state, action).state;
        (next != state).then_some(next)
    })
}

/// An action's one-character code: the first character of its step in a link.
pub(crate) fn action_code<M: Linked>(action: &M::Action) -> Option<char> {
    let mut text = String::new();
    M::push_step(action, &mut text);
    text.chars().next()
}
