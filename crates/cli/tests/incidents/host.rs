//! Runs `dlq-lab redrive` in memory, with the generated operator at its terminal and the fake script as its Python.

use super::incident::Incident;
use super::messages::START;
use super::operator::{Listing, Operator};
use super::script::{Script, World};
use dlq_lab::command::execute;
use dlq_lab::host::{FileKind, Host, Process, Stream};
use std::cell::RefCell;
use std::collections::BTreeSet;
use std::io::{self, ErrorKind};
use std::rc::Rc;

const REPORT: &str = "provider.csv";

/// A longer transcript means that a question repeats forever.
const MAX_TRANSCRIPT_BYTES: usize = 1 << 20;

/// What one run did. Messages are indexes into [`Incident::messages`].
pub(super) struct Run {
    pub(super) status: u8,
    pub(super) planned: Vec<usize>,
    pub(super) sent: Vec<usize>,
    pub(super) shown: BTreeSet<Listing>,
    pub(super) transcript: String,
}

pub(super) fn redrive(incident: &Incident) -> Run {
    let Incident { producer, report, messages, file, .. } = incident;
    let world = World {
        files: [(REPORT.to_owned(), file.bytes())].into(),
        dlq: messages.iter().map(|it| it.record.clone()).collect(),
        sent: Vec::new(),
    };
    let operator =
        Operator::new(*producer, report.statuses.clone(), report.coverage, incident.follows_suggestions);
    let host = MemoryHost {
        world: Rc::new(RefCell::new(world)),
        operator: RefCell::new(operator),
        screen: RefCell::default(),
        transcript: RefCell::default(),
    };
    let status = execute(&["redrive", "payments-dlq", "--join", REPORT].map(str::to_owned), &host);

    let (world, screen, mut operator) = (host.world.take(), host.screen.take(), host.operator.into_inner());
    operator.read(&screen);
    let transcript = host.transcript.take() + &screen;
    Run { status, planned: world.planned(), sent: world.sent, shown: operator.shown, transcript }
}

struct MemoryHost {
    world: Rc<RefCell<World>>,
    operator: RefCell<Operator>,
    /// What was printed since the last answer.
    screen: RefCell<String>,
    /// What was printed and typed before that.
    transcript: RefCell<String>,
}

impl Host for MemoryHost {
    fn now(&self) -> i64 {
        i64::try_from(START + 3_600).unwrap() * 1_000_000
    }

    fn write(&self, _: Stream, bytes: &[u8]) -> io::Result<()> {
        self.screen.borrow_mut().push_str(&String::from_utf8_lossy(bytes));
        Ok(())
    }

    fn is_terminal(&self, _: Stream) -> bool {
        true
    }

    fn env(&self, name: &str) -> Option<String> {
        (name == "NO_COLOR").then(|| "1".to_owned())
    }

    fn read_line(&self) -> io::Result<Vec<u8>> {
        let (screen, mut transcript) = (self.screen.take(), self.transcript.borrow_mut());
        transcript.push_str(&screen);
        assert!(transcript.len() < MAX_TRANSCRIPT_BYTES, "this question repeats:\n{screen}");
        let answer = self.operator.borrow_mut().answer(&screen);
        let line = answer
            .unwrap_or_else(|| panic!("the operator does not know the last question:\n{transcript}"))
            + "\n";
        transcript.push_str(&line);
        Ok(line.into_bytes())
    }

    fn read(&self, path: Option<&str>, _: usize) -> io::Result<Vec<u8>> {
        path.and_then(|it| self.world.borrow().files.get(it).cloned()).ok_or(ErrorKind::NotFound.into())
    }

    /// Lists only the files directly in it. A directory exists if it has any.
    fn read_dir(&self, path: &str) -> io::Result<Vec<(String, FileKind)>> {
        let world = self.world.borrow();
        let files =
            world.files.keys().filter_map(|it| it.rsplit_once('/')).filter(|(parent, _)| *parent == path);
        let entries: Vec<_> = files.map(|(_, name)| (name.to_owned(), FileKind::File)).collect();
        if entries.is_empty() { Err(ErrorKind::NotFound.into()) } else { Ok(entries) }
    }

    fn write_file(&self, path: &str, bytes: &[u8]) -> io::Result<()> {
        self.world.borrow_mut().files.insert(path.to_owned(), bytes.to_vec());
        Ok(())
    }

    fn create_dir_all(&self, _: &str) -> io::Result<()> {
        Ok(())
    }

    fn spawn(&self, _: &str, _: &[&str]) -> io::Result<Box<dyn Process>> {
        Ok(Box::new(Script::new(Rc::clone(&self.world))))
    }
}
