//! Generates random scenarios from a number: settings, interventions and a seed.

use flow::{Flow, Intervention, InterventionKind, Parameter, SCENES, Setting, Settings, Way};
use machine::Machine;
use machine::rng::{Chance, MILLION, Purpose, below};

/// Each setting's maximum in a random scenario, chosen so that a run of a few seconds exercises many behaviors.
const MAX_VALUES: &[(Parameter, u32)] = &[
    (Parameter::Broker, 1),
    (Parameter::Rate, 6_000),
    (Parameter::Arrivals, 1),
    (Parameter::BurstFrom, 20_000),
    (Parameter::BurstUntil, 20_000),
    (Parameter::Burst, 300),
    (Parameter::Day, 30_000),
    (Parameter::Keys, 20),
    (Parameter::Spread, 2),
    (Parameter::HotShare, MILLION),
    (Parameter::CodeShare, 300_000),
    (Parameter::NoticeShare, 300_000),
    (Parameter::MoneyShare, 300_000),
    (Parameter::CodeAge, 2_000),
    (Parameter::NoticeAge, 5_000),
    (Parameter::Workers, 12),
    (Parameter::Service, 200_000),
    (Parameter::ServiceShape, 1),
    (Parameter::Ack, 1),
    (Parameter::CommitEvery, 10),
    (Parameter::Idempotent, 1),
    (Parameter::Visibility, 300),
    (Parameter::Budget, 5),
    (Parameter::Wait, 2_000),
    (Parameter::Growth, 1),
    (Parameter::Cap, 5_000),
    (Parameter::Jitter, 2),
    (Parameter::Place, 1),
    (Parameter::Fail, 400_000),
    (Parameter::Poison, 200_000),
    (Parameter::Late, MILLION),
    (Parameter::Crash, 50_000),
    (Parameter::Restart, 3_000),
    (Parameter::OutageFrom, 10_000),
    (Parameter::OutageUntil, 20_000),
    (Parameter::Limit, 50),
    (Parameter::Partitions, 8),
    (Parameter::Retention, 5_000),
    (Parameter::RetentionCount, 50),
    (Parameter::Rebalance, 1_000),
    (Parameter::DeadLetters, 200),
    (Parameter::FixedShare, MILLION),
    (Parameter::Doubtful, MILLION),
    (Parameter::Gates, 1),
    (Parameter::DeadLetterAge, 20_000),
    (Parameter::Alert, 10),
    (Parameter::Response, 5_000),
];

/// Generates the scenario with this number. About half of its settings keep their defaults.
pub(crate) fn scenario(number: u32) -> (Flow, Vec<Intervention>) {
    let chance = Chance::new(number, Purpose::Nature);
    let mut draws = 0;
    let mut draw = |count: u32| {
        draws += 1;
        below(count, u32::try_from(chance.draw(draws) >> 32).unwrap_or(0))
    };
    let mut settings = Settings::usual().with(Parameter::Length, 5_000 + draw(25_000));
    for &(parameter, max) in MAX_VALUES {
        if draw(2) == 0 {
            let (min, _) = parameter.bounds();
            settings = settings.with(parameter, min + draw(max - min + 1));
        }
    }
    let lab = Flow { setting: Setting { scene: &SCENES[0], seed: draw(1000), settings } };
    let mut interventions = Vec::new();
    let mut at = 0;
    for _ in 0..draw(9) {
        at += draw(5_000);
        let deed = match draw(13) {
            0 => InterventionKind::Workers(draw(12)),
            1 => InterventionKind::Kill(draw(6)),
            2 => InterventionKind::Break,
            3 => InterventionKind::Heal,
            4 => InterventionKind::Partitions(draw(16)),
            5 => InterventionKind::Retention(draw(6_000)),
            6 => InterventionKind::Replay(draw(10_000)),
            7 => InterventionKind::Join,
            8 => InterventionKind::Approve,
            9 => InterventionKind::Redrive(Way::All),
            10 => InterventionKind::Redrive(Way::Rate(1 + draw(6_000))),
            11 => InterventionKind::Redrive(Way::Canary {
                first: draw(20),
                watch: draw(3_000),
                rate: 1 + draw(6_000),
                most_failed: draw(MILLION),
            }),
            _ => InterventionKind::Pause,
        };
        interventions = lab.apply(&interventions, &Intervention { at, deed }).state;
    }
    (lab, interventions)
}
