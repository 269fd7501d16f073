//! A variant as a [`Machine`], and how a link writes its steps.
//!
//! A drill opens by name (`payments-v2`), by variant (`payments-v2-7`), or at a run:
//! `VERSION.incident.STEPS..OPTIONS.VARIANT`, such as `2.incident.l~d...payments-v2-7`. The only option is `p`, a practice
//! run that earns no code. The version is the drill's, and also covers how its variants are generated: 1 for
//! `first-incident`, `payments` and `agent`, and 2 for the others.
//!
//! | Step | Action |
//! |---|---|
//! | `l`, `d`, `b`, `p` | Read the logs, the deploys or our database; request the provider's report |
//! | `u-N`, `f` | Roll back deploy `N` (from 0); deploy a fix |
//! | `kGROUPS`, `aGROUPS` | Look up the operations; request approval |
//! | `eGROUPS-N`, `mGROUPS-N` | State the side effect (0 none, 1 unknown, 2 happened); state the remediation (0 or 1) |
//! | `rGROUPS-COUNT-RATE-N` | Redrive, oldest first (0) or at random (1) |
//! | `x`, `s` | Redrive everything without gates; stop |
//! | `hGROUPS-N` | Hold: 0 missing evidence, 1 no fix, 2 expired, 3 needs the owner |
//! | `zGROUPS-N` | Archive: 0 already done, 1 superseded, 2 copy, 3 expired |
//! | `t`, `w`, `c` | Let one minute pass; wait five; close the incident. `t3` is three times `t`. |
//! | `n-N`, `g-N` | Version 2: undo the rollback of deploy `N`; fix the second bug for currency `N` |
//! | `iGROUPS`, `oGROUPS-N` | Version 2: claim Safe to repeat; restart (0) or resume (1) agent runs |
//!
//! `GROUPS` is a list of filters joined by `_`. A filter has one digit each for state, type, last error, the provider's
//! answer, our database's status, segment and repeated operation ID. 0 matches any value, and trailing zeros are omitted.

use crate::generate::variant::Variant;
use crate::play::action::{ArchiveReason, HoldCause, Order, Refusal};
use crate::play::group::GroupKey;
use crate::play::step::{Effect, Step};
use crate::play::world::World;
use crate::show::timeline::TimelineEvent;
use machine::{LinkFault, Linked, Machine, number};
use std::fmt::Write as _;

#[derive(Clone, PartialEq, Debug)]
pub(crate) struct Incident(pub(crate) Variant);

impl Machine for Incident {
    type State = World;
    type Action = Step;
    type Answer = Result<(), Refusal>;
    type Event = TimelineEvent;

    fn initial(&self) -> World {
        World::new(self.0.scenario())
    }

    /// The steps that take no argument.
    fn actions(&self, world: &World) -> Vec<Step> {
        let plain = PLAIN.into_iter().map(|(_, step)| step);
        plain.filter(|step| world.clone().act(step).is_ok()).collect()
    }

    fn step(
        &self,
        world: &World,
        action: &Step,
        report: &mut impl FnMut(TimelineEvent),
    ) -> (World, Self::Answer) {
        let mut next = world.clone();
        let answer = next.act(action);
        next.timeline[world.timeline.len()..].iter().for_each(|(_, event)| report(event.clone()));
        (next, answer)
    }
}

const PLAIN: [(char, Step); 10] = [
    ('l', Step::ReadLogs),
    ('d', Step::ReadDeploys),
    ('b', Step::ReadDatabase),
    ('p', Step::RequestReport),
    ('f', Step::DeployFix),
    ('x', Step::RedriveAll),
    ('s', Step::Stop),
    ('t', Step::Tick),
    ('w', Step::Wait),
    ('c', Step::Close),
];
// A link has the position in these lists, which is also each enum's discriminant.
const EFFECTS: [Effect; 3] = [Effect::None, Effect::Unknown, Effect::Happened];
const ORDERS: [Order; 2] = [Order::Oldest, Order::Random];
const HOLDS: [HoldCause; 4] =
    [HoldCause::MissingEvidence, HoldCause::NoFix, HoldCause::Expired, HoldCause::NeedsOwner];
const ARCHIVES: [ArchiveReason; 4] =
    [ArchiveReason::AlreadyDone, ArchiveReason::Superseded, ArchiveReason::Copy, ArchiveReason::Expired];

/// A step is a letter, its group keys joined by `_`, and its numbers, each after a `-`.
impl Linked for Incident {
    const LAB: &'static str = "incident";
    const VERSION: u32 = 2;
    type Rules = Variant;

    fn rules(&self) -> Variant {
        self.0
    }

    fn under(&self, variant: Variant) -> Self {
        Incident(variant)
    }

    fn push_rules(variant: &Variant, text: &mut String) {
        let _ = write!(text, "{variant}");
    }

    fn read_rules(text: &str) -> Result<Variant, LinkFault> {
        Variant::parse(text).ok_or(LinkFault::Broken)
    }

    fn push_step(step: &Step, text: &mut String) {
        let (letter, groups, numbers): (char, &[GroupKey], &[u32]) = match step {
            Step::RollBack { deploy } => ('u', &[], &[*deploy]),
            Step::UndoRollback { deploy } => ('n', &[], &[*deploy]),
            Step::FixSegment { segment } => ('g', &[], &[*segment]),
            Step::LookUp { groups } => ('k', groups, &[]),
            Step::RequestApproval { groups } => ('a', groups, &[]),
            Step::StateRemediation { groups, is_fixed } => ('m', groups, &[u32::from(*is_fixed)]),
            Step::StateEffect { groups, effect } => ('e', groups, &[*effect as u32]),
            Step::StateSafeToRepeat { groups } => ('i', groups, &[]),
            Step::SetResume { groups, is_resumed } => ('o', groups, &[u32::from(*is_resumed)]),
            Step::Redrive { groups, count, rate, order } => ('r', groups, &[*count, *rate, *order as u32]),
            Step::Hold { groups, reason } => ('h', groups, &[*reason as u32]),
            Step::Archive { groups, reason } => ('z', groups, &[*reason as u32]),
            _ => return text.extend(PLAIN.iter().find(|(_, plain)| plain == step).map(|(letter, _)| letter)),
        };
        text.push(letter);
        text.push_str(&groups.iter().copied().map(String::from).collect::<Vec<_>>().join("_"));
        for number in numbers {
            let _ = write!(text, "-{number}");
        }
    }

    fn read_step(letter: char, value: &str) -> Result<Step, LinkFault> {
        fn nth<T: Copy>(choices: &[T], index: u32) -> Result<T, LinkFault> {
            choices.get(index as usize).copied().ok_or(LinkFault::Broken)
        }
        if value.is_empty() {
            return PLAIN
                .into_iter()
                .find(|plain| plain.0 == letter)
                .map(|plain| plain.1)
                .ok_or(LinkFault::Broken);
        }
        let mut parts = value.split('-');
        let keys = parts.next().unwrap_or_default();
        let numbers = parts.map(number).collect::<Result<Vec<_>, _>>()?;
        match (letter, keys, &numbers[..]) {
            ('u', "", &[deploy]) => return Ok(Step::RollBack { deploy }),
            ('n', "", &[deploy]) => return Ok(Step::UndoRollback { deploy }),
            ('g', "", &[segment]) => return Ok(Step::FixSegment { segment }),
            _ => {}
        }
        let groups = keys.split('_').map(GroupKey::parse).collect::<Option<_>>().ok_or(LinkFault::Broken)?;
        Ok(match (letter, &numbers[..]) {
            ('i', []) => Step::StateSafeToRepeat { groups },
            ('o', &[resumed]) => Step::SetResume { groups, is_resumed: nth(&[false, true], resumed)? },
            ('k', []) => Step::LookUp { groups },
            ('a', []) => Step::RequestApproval { groups },
            ('e', &[effect]) => Step::StateEffect { groups, effect: nth(&EFFECTS, effect)? },
            ('m', &[fixed]) => Step::StateRemediation { groups, is_fixed: nth(&[false, true], fixed)? },
            ('r', &[count, rate, order]) => {
                Step::Redrive { groups, count, rate, order: nth(&ORDERS, order)? }
            }
            ('h', &[reason]) => Step::Hold { groups, reason: nth(&HOLDS, reason)? },
            ('z', &[reason]) => Step::Archive { groups, reason: nth(&ARCHIVES, reason)? },
            _ => return Err(LinkFault::Broken),
        })
    }

    fn is_counted(step: &Step) -> bool {
        matches!(step, Step::Tick | Step::Wait)
    }
}
