//! Applies drop-ins that are given as separate files. Each file keeps its own jobs and diagnostics.

use super::timer;
use super::unit::{self, Setting, Unit};
use crate::lint::diagnostic::Diagnostic;
use crate::parse::encoding::Decoded;
use crate::readers::Output;
use scanner::Input;

/// A timer and its drop-ins among the inputs.
#[derive(Debug)]
pub(crate) struct UnitFiles<'a> {
    name: &'a str,
    /// The index of the timer's own file.
    pub(crate) main: usize,
    /// In the order that systemd applies them.
    files: Vec<UnitFile<'a>>,
}

#[derive(Clone, Debug)]
struct UnitFile<'a> {
    input: usize,
    name: &'a str,
    /// The unit that the file's `.d` directory is named after.
    owner: Option<&'a str>,
    text: String,
}

impl<'a> UnitFile<'a> {
    fn new(index: usize, input: &Input<'a>, extension: &str) -> Option<Self> {
        let mut path = input.name.rsplit(['/', '\\']);
        let name = path.next().filter(|name| name.ends_with(extension))?;
        let owner = path.next().and_then(|it| it.strip_suffix(".d")).filter(|it| *it != "timer");
        let text = Decoded::of(input.bytes).text();
        let count = |header| text.lines().filter(|line| line.trim() == header).count();
        let is_one_unit = count("[Timer]").max(count("[Unit]")) == 1;
        is_one_unit.then_some(UnitFile { input: index, name, owner, text })
    }
}

impl<'a> UnitFiles<'a> {
    /// The timers that have drop-ins. A drop-in whose path names no unit is used only if there is exactly one timer.
    pub(crate) fn find(inputs: &[Input<'a>]) -> Vec<Self> {
        let [timers, mut drop_ins] = [".timer", ".conf"].map(|extension| {
            inputs
                .iter()
                .enumerate()
                .filter_map(|(at, it)| UnitFile::new(at, it, extension))
                .collect::<Vec<_>>()
        });
        drop_ins.sort_unstable_by_key(|file| (file.name, file.input));
        let is_only = timers.len() == 1;
        let units = timers.into_iter().map(|timer| {
            let (name, main) = (timer.name, timer.input);
            let own = drop_ins.iter().filter(|file| file.owner.map_or(is_only, |owner| owner == name));
            UnitFiles { name, main, files: std::iter::once(timer).chain(own.cloned()).collect() }
        });
        units.filter(|unit| unit.files.len() > 1).collect()
    }

    pub(crate) fn contains(&self, input: usize) -> bool {
        self.files.iter().any(|file| file.input == input)
    }

    /// Reads the whole unit, and keeps what is located in the file at `input`, which has `length` bytes.
    pub(crate) fn read(&self, input: usize, length: usize, out: &mut Output) {
        // The other files' settings are placed on an extra line, whose results are then dropped.
        let elsewhere = length + 1;
        out.line_starts.push(elsewhere);
        let mut merged = Unit { name: Some(self.name), ..Unit::default() };
        for file in &self.files {
            let is_own = file.input == input;
            if is_own && input != self.main && file.owner.is_none() {
                out.report(0, Diagnostic::note("systemd_assumed_drop_in").with("value", self.name));
            }
            let place = |offset| if is_own { offset } else { elsewhere };
            let mut ignored = Output::default();
            for unit in unit::parse(&file.text, if is_own { &mut *out } else { &mut ignored }) {
                merged.timer = merged.timer.or(unit.timer.map(place));
                merged
                    .settings
                    .extend(unit.settings.into_iter().map(|it| Setting { offset: place(it.offset), ..it }));
            }
        }
        timer::read(&[merged], out);
        let (extra_line, _) = out.locate(elsewhere);
        out.entries.retain(|entry| entry.line < extra_line);
        out.diagnostics.retain(|diagnostic| diagnostic.line < extra_line);
    }
}
