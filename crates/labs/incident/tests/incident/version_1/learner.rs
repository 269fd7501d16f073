//! A cautious learner, who shares no code with the reference and can be given one mistake.

use super::on_call::OnCall;
use incident::{
    ArchiveReason, Console, Effect, Group, GroupKey, HoldCause, Order, ProviderAnswer, Run, Split, Status,
    Step, Variant,
};
use machine::rng::{below, mix, upper};

/// The redrive rates that the screen offers.
const RATES: [u32; 4] = [10, 20, 50, 100];

/// One way to mishandle each complication.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Mistake {
    RedrivesBeforeFix,
    TakesTimeoutAsFailure,
    TrustsMissingRow,
    TrustsOurDatabase,
    SkipsCanary,
    ForcesCopies,
    SkipsDatabase,
    LeavesDeadlineForLast,
    IgnoresRateLimit,
}

pub(crate) struct Learner {
    state: u64,
    mistake: Option<Mistake>,
    /// Groups by every field, tries the newest rollback first, and revises every statement.
    is_slow: bool,
    /// The minutes that the first deadline allowed, and those that its group took.
    pub(crate) deadline: Option<(u32, u32)>,
}

impl Learner {
    pub(crate) fn cautious() -> Self {
        Learner { state: 0, mistake: None, is_slow: false, deadline: None }
    }

    pub(crate) fn slow() -> Self {
        Learner { is_slow: true, ..Learner::cautious() }
    }

    pub(crate) fn with(mistake: Mistake) -> Self {
        Learner { mistake: Some(mistake), ..Learner::cautious() }
    }

    pub(crate) fn play(&mut self, variant: Variant) -> Run {
        self.state = variant.seed.into();
        OnCall::play(variant, |on_call| self.respond(on_call))
    }

    fn draw(&mut self, count: usize) -> usize {
        self.state = mix(self.state.wrapping_add(0x9E37_79B9));
        below(count.try_into().unwrap(), upper(self.state)) as usize
    }

    fn makes(&self, mistake: Mistake) -> bool {
        self.mistake == Some(mistake)
    }

    fn respond(&mut self, on_call: &mut OnCall) {
        let allowed = on_call.console().deadline().map(|deadline| deadline.minutes);
        on_call.step(Step::ReadLogs).unwrap();
        on_call.step(Step::ReadDeploys).unwrap();
        if !self.makes(Mistake::SkipsDatabase) {
            on_call.step(Step::ReadDatabase).unwrap();
        }
        if !self.makes(Mistake::TakesTimeoutAsFailure) {
            on_call.step(Step::RequestReport).unwrap();
        }
        if self.makes(Mistake::RedrivesBeforeFix) {
            let groups = on_call.console().groups(Split::default());
            let largest = groups.iter().max_by_key(|group| group.messages).unwrap();
            self.redrive(on_call, largest.key);
        }
        self.remediate(on_call);

        let split = Split { segment: self.is_slow, repeat: self.is_slow, ..Split::default() };
        while let Some(group) = self.next_group(on_call.console(), split) {
            self.decide(on_call, &group);
            if group.expires_in.is_some() {
                self.deadline = allowed.map(|allowed| (allowed, on_call.console().elapsed()));
            }
        }
        if self.makes(Mistake::ForcesCopies) {
            on_call.step(Step::RedriveAll).unwrap();
            on_call.step(Step::Wait).unwrap();
        }
    }

    fn remediate(&mut self, on_call: &mut OnCall) {
        if self.is_slow {
            on_call.step(Step::RollBack { deploy: 0 }).unwrap();
        } else if self.draw(2) == 0 && !self.makes(Mistake::LeavesDeadlineForLast) {
            let began = on_call.console().first_exception_at();
            let later =
                on_call.console().deploys().unwrap().into_iter().filter(|deploy| deploy.time >= began);
            on_call.step(Step::RollBack { deploy: later.count().try_into().unwrap() }).unwrap();
        }
        if on_call.console().new_failures_per_minute() > 0 {
            on_call.step(Step::DeployFix).unwrap();
        }
    }

    fn next_group(&mut self, console: Console, split: Split) -> Option<Group> {
        let mut open = console.groups(split);
        let is_skipped =
            |group: &Group| self.makes(Mistake::ForcesCopies) && group.database == Some(Status::Completed);
        open.retain(|group| group.undecided > 0 && !is_skipped(group));
        let is_first =
            |group: &Group| group.expires_in.is_some() != self.makes(Mistake::LeavesDeadlineForLast);
        if open.iter().any(is_first) {
            open.retain(is_first);
        }
        (!open.is_empty()).then(|| open.swap_remove(self.draw(open.len())))
    }

    fn decide(&mut self, on_call: &mut OnCall, group: &Group) {
        let groups = vec![group.key];
        let reason = if matches!(group.database, Some(Status::Cancelled | Status::DoneBySupport)) {
            ArchiveReason::Superseded
        } else if group.database == Some(Status::Completed) || group.is_repeat == Some(true) {
            ArchiveReason::Copy
        } else if group.expired == group.messages {
            ArchiveReason::Expired
        } else {
            match self.believed_effect(on_call.console(), group) {
                Effect::Happened => ArchiveReason::AlreadyDone,
                Effect::None if self.redrive(on_call, group.key) => return,
                // Only the redrive budget is left to refuse it.
                Effect::None => ArchiveReason::Copy,
                Effect::Unknown if on_call.console().provider().has_lookup_failed => {
                    return on_call.step(Step::Hold { groups, reason: HoldCause::MissingEvidence }).unwrap();
                }
                Effect::Unknown => return on_call.step(Step::LookUp { groups }).unwrap(),
            }
        };
        if self.is_slow {
            on_call.step(Step::StateEffect { groups: groups.clone(), effect: Effect::Happened }).unwrap();
            on_call.step(Step::Hold { groups: groups.clone(), reason: HoldCause::NoFix }).unwrap();
        }
        approve(on_call, group.key);
        on_call.step(Step::Archive { groups, reason }).unwrap();
    }

    fn believed_effect(&self, console: Console, group: &Group) -> Effect {
        match (self.mistake, shown_effect(console, group)) {
            (Some(Mistake::TakesTimeoutAsFailure | Mistake::TrustsMissingRow), Effect::Unknown) => {
                Effect::None
            }
            (Some(Mistake::TrustsOurDatabase), _) if !is_timeout(group) => Effect::None,
            (_, effect) => effect,
        }
    }

    /// Redrives a canary and then the rest. Returns whether any message passed the gates.
    fn redrive(&mut self, on_call: &mut OnCall, key: GroupKey) -> bool {
        approve(on_call, key);
        if self.is_slow {
            for effect in [Effect::Happened, Effect::None, Effect::Unknown] {
                on_call.step(Step::StateEffect { groups: vec![key], effect }).unwrap();
                on_call.step(Step::StateRemediation { groups: vec![key], is_fixed: false }).unwrap();
            }
        }
        on_call.step(Step::StateRemediation { groups: vec![key], is_fixed: true }).unwrap();
        on_call.step(Step::StateEffect { groups: vec![key], effect: Effect::None }).unwrap();
        let is_rash = self.makes(Mistake::SkipsCanary) || self.makes(Mistake::RedrivesBeforeFix);
        let mut count = if is_rash { 500 } else { (3 + self.draw(18)).try_into().unwrap() };
        let mut has_sent = false;
        loop {
            let rate = self.rate(on_call.console());
            if on_call.step(Step::Redrive { groups: vec![key], count, rate, order: Order::Random }).is_err() {
                return has_sent;
            }
            while let Some(progress) = on_call.console().progress().filter(|progress| progress.is_running) {
                on_call.step(if progress.failed > 0 && !is_rash { Step::Stop } else { Step::Tick }).unwrap();
            }
            if on_call.console().can_deploy_fix() && !is_rash {
                on_call.step(Step::DeployFix).unwrap();
            }
            (count, has_sent) = (500, true);
        }
    }

    fn rate(&mut self, console: Console) -> u32 {
        let allowed = RATES.iter().filter(|rate| **rate <= console.provider().rate_limit).count();
        match self.mistake {
            Some(Mistake::IgnoresRateLimit) => RATES[RATES.len() - 1],
            Some(Mistake::LeavesDeadlineForLast) => RATES[0],
            _ => RATES[self.draw(allowed)],
        }
    }
}

fn approve(on_call: &mut OnCall, key: GroupKey) {
    if !on_call.console().selection(&[key], 0).unwrap().is_approved {
        on_call.step(Step::RequestApproval { groups: vec![key] }).unwrap();
    }
}

pub(crate) fn is_timeout(group: &Group) -> bool {
    group.error.contains("Timeout")
}

/// What a group's log and the provider's answer show.
pub(crate) fn shown_effect(console: Console, group: &Group) -> Effect {
    let selection = console.selection(&[group.key], 0).unwrap();
    let arrows = selection.log.unwrap().into_iter().filter_map(|line| match line.text.split_once(' ') {
        Some(("->", _)) => Some(Effect::Unknown),
        Some(("<-", _)) => Some(Effect::Happened),
        _ => None,
    });
    let is_in_report = console.provider().report_cutoff >= Some(selection.last_failure);
    match (arrows.into_iter().next_back().unwrap_or(Effect::None), group.provider) {
        (Effect::Unknown, Some(ProviderAnswer::Executed)) => Effect::Happened,
        (Effect::Unknown, Some(ProviderAnswer::NotExecuted)) => Effect::None,
        (Effect::Unknown, _) if is_in_report => Effect::None,
        (logged, _) => logged,
    }
}
