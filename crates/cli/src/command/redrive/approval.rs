//! Checks the destinations, shows what would be sent, asks for the approval, and only then writes the plan.

use super::Incident;
use super::folder::{Folder, Group};
use super::forecast::Forecast;
use super::groups::is_ready;
use super::round::TERMS_NAME;
use super::step::{Step, steps_of};
use super::terminal::{Answer, YES_NO_UNKNOWN};
use super::triage::Triage;
use crate::command::Error;
use report::triage::plan::{self, Summary};
use std::collections::{BTreeMap, BTreeSet};
use std::io;

/// A queue or a cause for each message, by its number.
pub(super) type ByNumber = BTreeMap<u32, String>;

/// The files of a plan, by name.
type Files = Vec<(String, Vec<u8>)>;

impl Incident<'_> {
    /// Returns the approved messages in the order to send them.
    pub(super) fn approve(
        &mut self,
        triage: &mut Triage<'_>,
        groups: Vec<Group>,
        destinations: &ByNumber,
    ) -> Result<Vec<Step>, Error> {
        self.stop_replay()?;

        // This plan stays in memory, so that no approved plan exists before the approval.
        triage.options.draft = false;
        self.set_approval(triage, Some(Answer::Yes))?;
        let (draft, summary) = self.plan_files(triage, destinations, &ByNumber::new())?;
        self.set_approval(triage, None)?;
        // Counted only now, because a message can expire during the questions.
        let ready = triage.analysis.rows().iter().filter(|row| is_ready(row)).count();
        let mut holds = self.holds(triage.analysis.rows().iter().filter(|row| !is_ready(row)));
        let draft = draft.iter().find(|(name, _)| name == plan::PLAN_NAME).filter(|_| summary.scripted > 0);
        let (outcomes, forecast) = match draft {
            Some((_, bytes)) => self.dry_run(&String::from_utf8_lossy(bytes))?,
            None => Default::default(),
        };

        let mut steps = steps_of(&outcomes, &groups);
        let mut refusals: ByNumber = outcomes.iter().map(|it| (it.number, it.code.clone())).collect();
        self.check_canaries(0, &steps)?;
        let accepts_order = self.ask_new_order(&steps)?;
        let waiting = self.remove_stopped(&mut steps, accepts_order);
        refusals.extend(waiting.iter().map(|step| (step.number, "canary".to_owned())));
        for step in &steps {
            refusals.remove(&step.number);
        }
        holds.extend(self.refusal_lines(&outcomes));
        let unnamed = ready.saturating_sub(summary.scripted + summary.manual);
        for (count, why) in [(unnamed, "plan.no_queue"), (waiting.len(), "plan.behind_canary")] {
            holds.extend((count > 0).then(|| self.hold_line(count, &self.text(why, &[]))));
        }

        self.show_plan(&steps, summary.manual, triage.analysis.rows().len(), &forecast)?;
        holds.iter().try_for_each(|line| self.print(line))?;
        let answer = self.ask_approval(steps.len() + summary.manual)?;
        self.set_approval(triage, answer)?;
        if answer != Some(Answer::Yes) {
            steps.clear();
        } else if accepts_order {
            let sent: BTreeSet<_> = steps.iter().filter_map(|step| step.fifo_group.as_ref()).collect();
            self.folder.progress.held_groups.retain(|group| !sent.contains(group));
        }
        self.write_plan(triage, destinations, &refusals)?;
        self.folder.state.groups = Some(groups);
        self.folder.save().map(|()| steps)
    }

    fn set_approval(&self, triage: &mut Triage<'_>, answer: Option<Answer>) -> Result<(), Error> {
        triage.options.now = Some(self.context.host.now());
        triage.state(None, "approved", answer.map(Answer::id)).map_err(|error| self.invalid(&error))
    }

    /// Whether the operator lets messages overtake one of their FIFO group that came back.
    fn ask_new_order(&self, steps: &[Step]) -> Result<bool, Error> {
        let groups = steps.iter().filter_map(|step| step.fifo_group.as_ref());
        let held: Vec<_> = groups.filter(|it| self.folder.progress.held_groups.contains(*it)).collect();
        if held.is_empty() {
            return Ok(false);
        }
        let names = held.iter().copied().map(String::as_str).collect::<BTreeSet<_>>();
        let names = self.context.options.display(&Vec::from_iter(names).join(", "));
        let question = self.text("new_order", &[("count", &held.len()), ("groups", &names)]);
        Ok(self.choose_or_go_back(&question, YES_NO_UNKNOWN)? == Answer::Yes)
    }

    fn show_plan(
        &self,
        steps: &[Step],
        manual: usize,
        exported: usize,
        forecast: &Forecast,
    ) -> Result<(), Error> {
        self.print_question(&self.text("plan.heading", &[]))?;
        let mut counts: BTreeMap<&str, usize> = BTreeMap::new();
        for step in steps {
            *counts.entry(&step.queue).or_default() += 1;
        }
        for (queue, count) in &counts {
            self.say("plan.send", &[("count", count), ("queue", queue)])?;
        }
        if !steps.is_empty() {
            self.say("plan.broker", &[("broker", &self.connection.broker)])?;
            self.show_forecast(steps, exported, forecast)?;
        }
        if manual > 0 {
            self.say("plan.manual", &[("count", &manual), ("folder", &self.folder.plan())])?;
        }
        Ok(())
    }

    /// `None` if there is nothing to approve, or the operator does not know.
    fn ask_approval(&self, count: usize) -> Result<Option<Answer>, Error> {
        if count == 0 {
            return Ok(None);
        }
        match self
            .choose_or_go_back(&self.text("terms.approved.question", &[("count", &count)]), YES_NO_UNKNOWN)?
        {
            Answer::Unknown => self.say("terms.approved.evidence", &[]).map(|()| None),
            answer => Ok(Some(answer)),
        }
    }

    fn plan_files(
        &self,
        triage: &Triage<'_>,
        destinations: &ByNumber,
        refusals: &ByNumber,
    ) -> Result<(Files, Summary), Error> {
        let mut files = Vec::new();
        let mut collect = |name: &str, bytes: &[u8]| {
            files.push((name.to_owned(), bytes.to_vec()));
            io::Result::Ok(())
        };
        let summary = plan::write_with_refusals(
            &triage.analysis,
            &self.context.options,
            destinations,
            refusals,
            &mut collect,
        )
        .map_err(|error| Error::new("no_plan", error).explained_by("refused"))?;
        // The script and `.gitignore` are one folder up, and only `commands.md` needs the bodies.
        files.retain(|(name, _)| {
            ![plan::SCRIPT_NAME, plan::GITIGNORE_NAME].contains(&name.as_str())
                && (summary.manual > 0 || !name.starts_with("bodies/"))
        });
        Ok((files, summary))
    }

    fn write_plan(
        &mut self,
        triage: &Triage<'_>,
        destinations: &ByNumber,
        refusals: &ByNumber,
    ) -> Result<(), Error> {
        let round = self.folder.progress.round;
        self.folder.write(&Folder::in_round(round, TERMS_NAME), triage.options.terms.to_json().as_bytes())?;
        let (files, summary) = self.plan_files(triage, destinations, refusals)?;
        files
            .iter()
            .try_for_each(|(name, bytes)| self.folder.write(&Folder::in_round(round, name), bytes))?;
        self.folder.state.is_manual = summary.manual > 0 && summary.scripted == 0;
        Ok(())
    }
}
