//! The preset scenes. Each has a main day with its faults, and twins that differ from that day in one way.

use super::day::DAY;
use super::intervention::{Fault, Intervention};
use super::lab::Periodic;
use super::settings::Parameter;

/// A preset day whose results demonstrate a claim from the course.
pub type Scene = machine::Scene<Periodic>;

/// A day to compare with a scene's main day. It differs in one setting, or in its faults.
pub type Twin = machine::Twin<Periodic>;

const NOON: u32 = DAY / 2;

const fn at(at: u32, fault: Fault) -> Intervention {
    Intervention { at, fault }
}

const fn set(name: &'static str, parameter: Parameter, value: u32) -> Twin {
    Twin { name, set: Some((parameter, value)), turns: None }
}

/// All scenes, in the order of the course.
pub static SCENES: &[Scene] = &[
    // Without leader election, three replicas run the job three times.
    Scene {
        name: "every-replica",
        set: &[(Parameter::Coordination, 0)],
        turns: &[],
        twins: &[set("leader", Parameter::Coordination, 1), set("idempotent", Parameter::Idempotent, 1)],
    },
    // The leader pauses in the middle of a run. Before it resumes, another replica takes over and reruns the slot.
    Scene {
        name: "lead-lost",
        set: &[(Parameter::Length, 60)],
        turns: &[at(NOON + 10, Fault::Pause(0, 120))],
        twins: &[
            set("fenced", Parameter::Fenced, 1),
            set("idempotent", Parameter::Idempotent, 1),
            Twin { name: "awake", set: None, turns: Some(&[]) },
        ],
    },
    // A leader that cannot reach the lease store keeps acting as leader after its lease has expired.
    Scene {
        name: "cut-off",
        set: &[(Parameter::Belief, 3_600)],
        turns: &[at(NOON, Fault::CutOff(0, 1_800))],
        twins: &[set("doubts-in-time", Parameter::Belief, 40), set("fenced", Parameter::Fenced, 1)],
    },
    // The leader crashes after the side effect, but before recording completion.
    Scene {
        name: "retried",
        set: &[(Parameter::Length, 60)],
        turns: &[at(NOON + 40, Fault::Die(0))],
        twins: &[
            set("idempotent", Parameter::Idempotent, 1),
            Twin { name: "died-sooner", set: None, turns: Some(&[at(NOON + 20, Fault::Die(0))]) },
        ],
    },
    // A seven-minute run is scheduled every five minutes.
    Scene {
        name: "overrun",
        set: &[(Parameter::Length, 420)],
        turns: &[],
        twins: &[set("queue", Parameter::Overrun, 1), set("overlap", Parameter::Overrun, 2)],
    },
    // Ten jobs that share one database all start at :00.
    Scene {
        name: "on-the-hour",
        set: &[(Parameter::Jobs, 10), (Parameter::Period, 3_600), (Parameter::Length, 60)],
        turns: &[],
        twins: &[set("jitter", Parameter::Jitter, 300)],
    },
];
