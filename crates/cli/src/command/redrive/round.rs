//! One round: an export, its questions, its plan and its sends.

use super::Incident;
use super::approval::ByNumber;
use super::folder::Group;
use super::groups::is_ready;
use super::lost_rows;
use super::part::MAX_EXCERPT;
use super::script::RESULT;
use super::send::Resumed;
use super::step::Step;
use super::terminal::{BACK, REPLAY, wrap};
use super::triage::Triage;
use crate::command::context::Source;
use crate::command::{Error, Status};
use jiff::Timestamp;
use serde::Deserialize;
use serde_json::json;
use std::collections::BTreeSet;
use triage::BlockingCopies;

pub(super) const EXPORT_NAME: &str = "export.json";
pub(super) const TERMS_NAME: &str = "terms.json";

/// What an export read. `lagging` is as in [`Comparison`](super::send::Comparison).
#[derive(Deserialize)]
struct Read {
    count: usize,
    /// As in [`Progress`](super::folder::Progress).
    missed: Option<usize>,
    lagging: usize,
    /// The incident's last plan was carried out, no send is unresolved, and none of its messages was read.
    may_be_over: bool,
}

impl Incident<'_> {
    /// Returns the exit status, or `None` if the user wants another round. Only a run's first can begin an incident.
    pub(super) fn round(&mut self, is_first: bool) -> Result<Option<Status>, Error> {
        if !self.folder.state.is_exported()
            && let Some(status) = self.export(is_first)?
        {
            return Ok(Some(status));
        }
        self.folder.state.grouping = Some(self.grouping_flags());
        let is_resumed = self.folder.state.groups.is_some();
        let mut steps = Vec::new();
        if !is_resumed {
            let export = self.context.read_file(&self.folder.export_path())?;
            steps = self.interview(&export)?;
        }
        if self.folder.state.is_manual {
            return self.end_without_sending();
        }
        if is_resumed {
            steps = match self.resume_plan()? {
                Resumed::Send(steps) => steps,
                Resumed::Decline => return self.end_without_sending(),
                Resumed::ExportAgain => return Ok(None),
            };
        }
        let sent = self.send(steps.clone())?;
        self.finish(&steps, sent)
    }

    fn end_without_sending(&mut self) -> Result<Option<Status>, Error> {
        self.end_plan(false)?;
        self.say_note().map(|()| Some(Status::Findings))
    }

    /// Asks every open question. After a split or a step back, starts again and replays the saved answers.
    fn interview(&mut self, export: &Source) -> Result<Vec<Step>, Error> {
        loop {
            match self.decide(&mut Triage::new(export, self)?) {
                Err(error) if error.code() == BACK => {
                    let state = &mut self.folder.state;
                    state.order.pop().and_then(|key| state.answers.remove(&key));
                    self.folder.save()?;
                }
                Err(error) if error.code() == REPLAY => {}
                result => return result,
            }
            self.script.forget_lines();
            self.replayed.replace(Some(Vec::new()));
        }
    }

    /// Returns the exit status if no message was read, or if they stay hidden.
    fn export(&mut self, is_first: bool) -> Result<Option<Status>, Error> {
        // An interrupted export may have left a partial file.
        while self.context.host.read_dir(&self.folder.plan()).is_ok_and(|files| !files.is_empty()) {
            self.folder.start_round()?;
        }
        let folder = self.folder.plan();
        self.context
            .host
            .create_dir_all(&folder)
            .map_err(|error| Error::io("cannot_write", &folder, &error))?;
        self.script.forget_lines();
        let command = ["export".to_owned(), format!("--output={}", self.folder.export_path())];
        let output = self.script.run_with(
            &command,
            0,
            &json!({"rounds": self.folder.plan_files(), "missed": self.folder.progress.missed}),
            &mut |event| event.map_or_else(|| self.text("progress.exporting", &[]), |it| it.text.clone()),
        )?;
        for event in output.events.iter().filter(|it| RESULT.contains(&it.code.as_str())) {
            self.print(&wrap(&event.text))?;
        }
        let now = Timestamp::from_second(self.context.host.now() / 1_000_000).unwrap_or_default();
        self.folder.state.exported_at = now.to_string();
        self.folder.state.doubts = output.all("doubt")?;
        self.note_returns(&output)?;
        let Read { count, missed, lagging, may_be_over } = output.one("read")?;
        self.folder.progress.missed = missed;
        let is_whole = missed.is_none();
        let is_empty = count == 0 && is_whole && lagging == 0;
        self.folder.progress.is_finished = is_empty && self.folder.progress.round > 1;
        self.folder.save()?;
        if is_empty {
            self.say("empty", &[])?;
        }
        // Another region or virtual host can have an empty queue of the same name.
        if count == 0 {
            self.say("plan.broker", &[("broker", &self.connection.broker)])?;
        }
        let stay_hidden = output.events.iter().any(|it| it.code == "release_denied");
        self.write_note(None)?;
        if count == 0 || stay_hidden {
            self.say_unkept_failures(&output)?;
            self.say_note()?;
            return Ok(Some(Status::findings_if(stay_hidden || !is_whole)));
        }
        if is_first && is_whole && may_be_over && self.offer_new_incident()? {
            return self.export(false);
        }
        Ok(None)
    }

    /// Another operation ID can change which rows and columns of the evidence files are read.
    fn match_evidence(&mut self, triage: &mut Triage<'_>) -> Result<(), Error> {
        if triage.options.joins.is_empty() {
            return Ok(());
        }
        self.keep_outcomes(triage)?;
        triage.regroup().map_err(|it| self.invalid(&it))?;
        let replaced = &self.folder.progress.replaced_operations;
        triage.lost_rows = lost_rows::find(triage, replaced).map_err(|it| self.invalid(&it))?;
        triage.options.is_operation_proposed = false;
        triage.analysis.update(&triage.options).map_err(|it| self.invalid(&it))
    }

    fn decide(&mut self, triage: &mut Triage<'_>) -> Result<Vec<Step>, Error> {
        self.print("")?;
        self.show_sample(triage, 0, MAX_EXCERPT)?;
        // Possible copies get a question of their own.
        for notice in triage.analysis.notices().iter().filter(|it| it.code != "equal_payloads") {
            let subject = self.context.options.display(&notice.subject);
            self.print(&wrap(&report::interpolate(
                self.sentence("notice", notice.code),
                &[("subject", &subject)],
            )))?;
        }
        self.ask_facts(triage)?;
        self.ask_stable_id(triage)?;
        self.match_evidence(triage)?;
        self.ask_unmatched(triage)?;
        self.ask_copies(triage)?;

        let (parts, mut destinations, mut groups) = (self.parts(triage), ByNumber::new(), Vec::new());
        for (part, position) in parts.iter().zip(1..) {
            self.ask_part(triage, part, (position, parts.len()), &BTreeSet::new())?;
            destinations.extend(self.ask_destinations(&without_queue(triage, &part.members))?);
            groups.push(Group {
                key: json!(part.selector).to_string(),
                numbers: part.numbers(triage).collect(),
            });
        }
        // A held copy got no question, but it may have caused the side effect. Its original's other questions wait for that.
        let BlockingCopies { originals, copies } = triage.analysis.blocking_copies();
        for (asked, covered) in
            [(&copies, &copies), (&originals, &BTreeSet::new())].into_iter().filter(|_| !copies.is_empty())
        {
            for (part, position) in
                parts.iter().zip(1..).filter(|(it, _)| it.members.iter().any(|at| asked.contains(at)))
            {
                self.ask_part(triage, part, (position, parts.len()), covered)?;
                let own: Vec<_> = part.members.iter().copied().filter(|at| asked.contains(at)).collect();
                destinations.extend(self.ask_destinations(&without_queue(triage, &own))?);
            }
        }
        let (who, source) = self.author()?;
        for (term, value) in [("who", &who), ("source", &source)] {
            triage.state(None, term, Some(value)).map_err(|error| self.invalid(&error))?;
        }
        self.approve(triage, groups, &destinations)
    }
}

/// The numbers of the messages at these indexes that lack only the approval and a source queue.
fn without_queue(triage: &Triage<'_>, indexes: &[usize]) -> Vec<u32> {
    let analysis = &triage.analysis;
    let number = |at: &usize| {
        let message = analysis.message(*at)?.message;
        message.route(analysis.sources()[0].export.text())?.source.is_none().then_some(message.place.number)
    };
    indexes.iter().filter(|at| is_ready(&analysis.rows()[**at])).filter_map(number).collect()
}
