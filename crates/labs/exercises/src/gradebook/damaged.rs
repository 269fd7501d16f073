//! Lists the hand-in lines that were cut or changed, and flags every student whose total may be too low because of one.

use super::names::{id_key, key};
use super::students::{Identity, Student};
use super::{BrokenHandIn, Submission, excerpt, gather};
use crate::finder::{Found, Kind};
use crate::hand_in::{self, Claim};
use std::collections::{BTreeMap, BTreeSet};

/// The maximum number of intact lines that a cut line is compared with.
const MAX_COMPARED: usize = 64;

/// A line of a hand-in, intact or not, and where it was found.
pub(super) struct Line {
    pub(super) number: u32,
    pub(super) found: Found,
    /// The index of the spreadsheet row that contains it, if that row certainly identifies a student.
    pub(super) row: Option<usize>,
    /// Who seems to have sent it.
    pub(super) sender: Option<Identity>,
}

impl Line {
    fn payload(&self) -> &str {
        self.found.text[hand_in::MARK.len()..].trim_end_matches('.')
    }

    fn sender_clue(&self) -> Option<Clue> {
        self.sender.as_ref().map(|sender| Clue::Sender(key(&sender.label())))
    }
}

/// For each intact line, the student of its row, its payload and its number.
type IntactLines<'a> = BTreeSet<(Option<usize>, &'a str, u32)>;

/// What connects a damaged line with a student.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
enum Clue {
    Id(String),
    Name(String),
    /// The sender of one of the student's intact hand-ins.
    Sender(String),
}

fn id_clue(id: &str) -> Option<Clue> {
    (!id.is_empty()).then(|| Clue::Id(id_key(id)))
}

fn name_clue(name: &str) -> Option<Clue> {
    (!name.is_empty()).then(|| Clue::Name(key(name)))
}

/// The grouped input. `owners` has the index of each submission's student.
pub(super) struct Class<'a> {
    pub(super) lines: &'a [Line],
    pub(super) submissions: &'a [Submission],
    pub(super) owners: &'a [Option<usize>],
}

impl Class<'_> {
    fn row_owner(&self, line: &Line) -> Option<usize> {
        self.owners[line.row?]
    }

    fn lines_of(&self, kind: Kind) -> impl Iterator<Item = &Line> {
        self.lines.iter().filter(move |line| line.found.kind == kind)
    }

    /// Returns the damaged lines, without previews, and flags the students who may have sent them.
    pub(super) fn flag_damaged(&self, students: &mut [Student]) -> Vec<BrokenHandIn> {
        let mut damaged: Vec<&Line> = self.lines_of(Kind::DamagedHandIn).collect();
        if damaged.is_empty() {
            return Vec::new();
        }
        let intact: IntactLines =
            gather(self.lines_of(Kind::HandIn).map(|it| (self.row_owner(it), it.payload(), it.number)));
        let anybodys: IntactLines =
            gather(intact.iter().map(|&(_, payload, number)| (None, payload, number)));
        damaged.retain(|line| {
            let owner = self.row_owner(line);
            !is_preview(line, owner, if owner.is_some() { &intact } else { &anybodys })
        });

        let mut suspects = self.students_by_clue(students);
        let mut has_unknown_owner = false;
        let mut broken = Vec::new();
        for line in damaged {
            let claim = hand_in::claim(&line.found.text);
            let mut name = claim.name.clone();
            if let Some(owner) = self.row_owner(line) {
                students[owner].is_in_doubt = true;
                if name.is_empty() {
                    students[owner].identity.display_name().clone_into(&mut name);
                }
            } else if !is_copy(line, &anybodys) {
                let clues = clues(line, &claim, &suspects);
                has_unknown_owner |= clues.is_empty();
                for clue in clues {
                    // Each student is flagged once, however many lines point to them.
                    for student in suspects.get_mut(&clue).map_or_default(std::mem::take) {
                        students[student].is_in_doubt = true;
                    }
                }
            }
            broken.push(BrokenHandIn { line: line.number, name: excerpt(&name), missing_lines: 0 });
        }
        if has_unknown_owner {
            self.flag_those_without_work(students);
        }
        broken
    }

    fn students_by_clue(&self, students: &[Student]) -> BTreeMap<Clue, Vec<usize>> {
        let mut by_clue: BTreeMap<Clue, Vec<usize>> = BTreeMap::new();
        for (student, Student { identity, other_names, .. }) in students.iter().enumerate() {
            let names = other_names.iter().chain([&identity.name]).filter_map(|name| name_clue(name));
            for clue in names.chain(id_clue(&identity.id)) {
                by_clue.entry(clue).or_default().push(student);
            }
        }
        let senders: BTreeMap<u32, Clue> =
            gather(self.lines_of(Kind::HandIn).filter_map(|it| Some((it.number, it.sender_clue()?))));
        for (submission, owner) in self.submissions.iter().zip(self.owners).filter(|(it, _)| it.is_hand_in) {
            if let Some(clue) = senders.get(&submission.line) {
                by_clue.entry(clue.clone()).or_default().extend(owner);
            }
        }
        // The teacher's answers can give a sender's lines to students with longer names.
        for (submission, owner) in self.submissions.iter().zip(self.owners) {
            if let (Some(sender), Some(owner)) = (&submission.sender, owner) {
                by_clue.entry(Clue::Name(key(&sender.name))).or_default().push(*owner);
            }
        }
        by_clue
    }

    fn flag_those_without_work(&self, students: &mut [Student]) {
        let with_codes = self.submissions.iter().zip(self.owners).filter(|(it, _)| !it.codes.is_empty());
        let with_work: BTreeSet<usize> = gather(with_codes.filter_map(|(_, owner)| *owner));
        for (index, student) in students.iter_mut().enumerate() {
            student.is_in_doubt |= !with_work.contains(&index);
        }
    }
}

/// Whether a cut line is the start of one of `owner`'s intact lines, as in the preview that a chat shows above a reply.
fn is_preview(line: &Line, owner: Option<usize>, intact: &IntactLines) -> bool {
    let start = line.payload();
    let mut continuations = (intact.range((owner, start, 0)..).take(MAX_COMPARED))
        .take_while(|(other, payload, _)| *other == owner && payload.starts_with(start));
    // A shorter start also fits other hand-ins, so only the student's later one makes up for it.
    let names_one_hand_in = start.len() >= hand_in::ENCODED_BATCH_LENGTH;
    continuations.any(|(_, _, number)| names_one_hand_in || (owner.is_some() && *number >= line.number))
}

/// Whether a changed line belongs to a hand-in that has intact lines. Those show whether anything is missing.
fn is_copy(line: &Line, intact: &IntactLines) -> bool {
    line.payload().get(..hand_in::ENCODED_BATCH_LENGTH).is_some_and(|batch| {
        intact.range((None, batch, 0)..).next().is_some_and(|(_, payload, _)| payload.starts_with(batch))
    })
}

/// The clues of a line outside a student's row that match somebody.
fn clues(line: &Line, claim: &Claim, known: &BTreeMap<Clue, Vec<usize>>) -> Vec<Clue> {
    let matched = |clue: Option<Clue>| clue.filter(|it| known.contains_key(it));
    let student = |id: &str, name: &str| matched(id_clue(id)).or_else(|| matched(name_clue(name)));
    let claimed = student(&claim.id, &claim.name);
    let sender = line.sender.as_ref().and_then(|it| student(&it.id, &it.name));
    // One sender can forward a whole class's hand-ins, so these count only if the line names nobody.
    let same_sender = matched(line.sender_clue().filter(|_| claim.name.is_empty()));
    [claimed, sender, same_sender].into_iter().flatten().collect()
}
