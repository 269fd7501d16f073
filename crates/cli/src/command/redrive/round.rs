//! One round: an export, its questions, its plan and its sends.

use super::Incident;
use super::folder::{Folder, Group};
use super::groups::is_ready;
use super::terminal::{Answer, YES_NO_UNKNOWN};
use super::triage::Triage;
use crate::command::{Error, Status};
use jiff::Timestamp;
use report::triage::{describe_group, plan};
use serde_json::json;
use std::collections::BTreeMap;
use std::io;

pub(super) const EXPORT_NAME: &str = "export.json";
pub(super) const TERMS_NAME: &str = "terms.json";

impl Incident<'_> {
    /// Returns the exit status, or `None` if the user wants another round.
    pub(super) fn round(&mut self) -> Result<Option<Status>, Error> {
        if !self.folder.state.is_exported() && !self.export()? {
            return Ok(Some(Status::Findings));
        }
        if self.folder.state.groups.is_none() {
            let export = self.context.read_file(&format!("{}/{EXPORT_NAME}", self.folder.plan()))?;
            if export.bytes.is_empty() {
                return self.say("empty", &[]).map(|()| Some(Status::Success));
            }
            self.decide(&mut Triage::new(&export, self)?)?;
            self.write_note()?;
        }
        let result = if self.folder.state.is_manual { Ok(None) } else { self.send() };
        self.write_note()?;
        let remaining = result?;
        let is_complete = self.folder.state.is_manual || remaining.as_ref().is_some_and(|it| it.is_complete);
        let summary = remaining.as_ref().map(|it| format!("\n{}", it.lines.join("\n")));
        let others = remaining.as_ref().map(|it| it.others).filter(|others| is_complete && *others > 0);
        if let Some(others) = others {
            self.print(summary.as_deref().unwrap_or_default())?;
            if self.choose(&self.text("next_round", &[("count", &others)]), &[Answer::Yes, Answer::No])?
                == Answer::Yes
            {
                return Ok(None);
            }
        }
        self.folder.progress.is_finished = is_complete;
        self.folder.save()?;
        self.print_ending(summary.filter(|_| others.is_none()).as_deref())?;
        Ok(Some(Status::findings_if(!is_complete || remaining.is_none_or(|it| it.left > 0))))
    }

    /// Returns false if the DLQ has messages but none could be read.
    fn export(&mut self) -> Result<bool, Error> {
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
        let command = ["export".to_owned(), format!("--output={folder}/{EXPORT_NAME}")];
        let output = self.script.run(&command, 0, &mut |event| {
            event.map_or_else(|| self.text("progress.exporting", &[]), |it| it.text.clone())
        })?;
        for event in output.events.iter().filter(|it| it.code.starts_with("retention")) {
            self.print(&event.text)?;
        }
        let now = Timestamp::from_second(self.context.host.now() / 1_000_000).unwrap_or_default();
        self.folder.state.exported_at = now.to_string();
        self.folder.state.doubts = output.all("doubt")?;
        self.folder.save()?;
        Ok(!output.events.iter().any(|it| it.code == "incomplete" && it.values["count"] == 0))
    }

    /// Asks every open question, and writes the plan.
    fn decide(&mut self, triage: &mut Triage<'_>) -> Result<(), Error> {
        let options = self.context.options;
        let groups = triage.analysis.overview().groups;
        let describe = |triage: &Triage<'_>, index: usize| {
            let group = describe_group(&triage.analysis, &groups[index], &options);
            format!("\n[{}/{}] {}", index + 1, groups.len(), group.trim_end())
        };
        for index in 0..groups.len() {
            self.print(&describe(triage, index))?;
        }
        for notice in triage.analysis.notices() {
            let sentence =
                report::triage::sentence("notice", notice.code, options.language).unwrap_or_default();
            self.print(&report::interpolate(sentence, &[("subject", &options.display(&notice.subject))]))?;
        }
        self.ask_facts(triage)?;

        let (mut destinations, mut counts, mut planned) = (BTreeMap::new(), BTreeMap::new(), Vec::new());
        for (index, group) in groups.iter().enumerate() {
            let rows = triage.analysis.rows().iter().enumerate();
            let members: Vec<usize> =
                rows.filter(|(_, row)| row.group() == index).map(|(at, _)| at).collect();
            if groups.len() > 1 {
                self.print(&describe(triage, index))?;
            }
            match &group.selector {
                Some(selector) => self.ask_group(triage, selector, &members)?,
                None => self.say("no_selector", &[])?,
            }
            let numbers = members.iter().map(|at| triage.analysis.rows()[*at].place().number).collect();
            let unnamed = sources(triage, &members).filter(|(_, source)| *source == Source::InDoubt);
            destinations
                .extend(self.ask_destinations(&unnamed.map(|(number, _)| number).collect::<Vec<_>>())?);
            planned.push(Group { key: json!(group.selector).to_string(), numbers });
        }
        let (who, source) = self.author()?;
        triage.options.now = Some(self.context.host.now());
        for (term, value) in [("who", &who), ("source", &source)] {
            triage.state(None, term, Some(value)).map_err(|error| self.invalid(&error))?;
        }
        let all: Vec<usize> = (0..triage.analysis.rows().len()).collect();
        for (number, source) in sources(triage, &all) {
            let source = destinations.get(&number).cloned().map_or(source, Source::Queue);
            *counts.entry(source).or_default() += 1;
        }
        self.approve(triage, &counts)?;
        self.write_plan(triage, &destinations)?;
        self.folder.state.groups = Some(planned);
        self.folder.save()
    }

    /// Shows what would be sent where and what is held, and asks for the approval.
    fn approve(&self, triage: &mut Triage<'_>, counts: &BTreeMap<Source, usize>) -> Result<(), Error> {
        self.print_question(&self.text("plan.heading", &[]))?;
        for (source, count) in counts {
            match source {
                Source::Queue(queue) => self.say("plan.send", &[("count", count), ("queue", queue)])?,
                Source::InDoubt => {
                    self.say("held", &[("count", count), ("why", &self.text("plan.no_queue", &[]))])?;
                }
                Source::Manual => {
                    self.say("plan.manual", &[("count", count), ("folder", &self.folder.plan())])?;
                }
            }
        }
        let held = triage.analysis.rows().iter().filter(|row| !is_ready(row));
        triage.holds(held, self).iter().try_for_each(|line| self.print(line))?;
        let count: usize =
            counts.iter().filter(|(it, _)| **it != Source::InDoubt).map(|(_, count)| count).sum();
        if count == 0 {
            return Ok(());
        }
        let question = self.text("terms.approved.question", &[("count", &count)]);
        match self.choose(&question, YES_NO_UNKNOWN)? {
            Answer::Unknown => self.say("terms.approved.evidence", &[]),
            answer => triage.state(None, "approved", Some(answer.id())).map_err(|error| self.invalid(&error)),
        }
    }

    fn write_plan(
        &mut self,
        triage: &mut Triage<'_>,
        destinations: &BTreeMap<u32, String>,
    ) -> Result<(), Error> {
        let (options, round) = (&self.context.options, self.folder.progress.round);
        triage.options.draft = false;
        triage.analysis.update(&triage.options).map_err(|error| self.invalid(&error))?;
        self.folder.write(&Folder::in_round(round, TERMS_NAME), triage.options.terms.to_json().as_bytes())?;
        let mut files = Vec::new();
        let mut collect = |name: &str, bytes: &[u8]| {
            files.push((name.to_owned(), bytes.to_vec()));
            io::Result::Ok(())
        };
        let summary = plan::write_with_destinations(&triage.analysis, options, destinations, &mut collect)
            .map_err(|error| Error::new("no_plan", error).explained_by("refused"))?;
        // The script is one folder up, and only `commands.md` needs the bodies.
        files.retain(|(name, _)| {
            name != plan::SCRIPT_NAME && (summary.manual > 0 || !name.starts_with("bodies/"))
        });
        files
            .iter()
            .try_for_each(|(name, bytes)| self.folder.write(&Folder::in_round(round, name), bytes))?;
        self.folder.state.is_manual = summary.manual > 0 && summary.scripted == 0;
        Ok(())
    }
}

/// Where a message would go.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum Source {
    Queue(String),
    InDoubt,
    /// The script cannot send it.
    Manual,
}

/// The number and source of each message at these indexes that lacks only the approval.
fn sources<'a>(triage: &'a Triage<'_>, indexes: &'a [usize]) -> impl Iterator<Item = (u32, Source)> + 'a {
    let analysis = &triage.analysis;
    indexes.iter().filter(|at| is_ready(&analysis.rows()[**at])).filter_map(|at| {
        let message = analysis.message(*at)?.message;
        let route = message.route(analysis.sources()[0].export.text());
        let source = route.map_or(Source::Manual, |it| it.source.map_or(Source::InDoubt, Source::Queue));
        Some((message.place.number, source))
    })
}
