//! Builds the table of students and exercises, with its totals and the codes that do not count.

use super::{BrokenHandIn, Doubt, Gradebook, excerpt, gather};
use crate::Verdict;
use crate::finder::{Found, Kind};
use incident::DrillId;
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};

/// The exercises that can be graded, in the order of their columns.
#[derive(Clone, Default, PartialEq, Eq, Debug, Deserialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(deny_unknown_fields)]
pub struct Catalog {
    sets: Vec<CatalogSet>,
}

#[derive(Clone, PartialEq, Eq, Debug, Deserialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(deny_unknown_fields)]
struct CatalogSet {
    name: String,
    exercises: Vec<String>,
    is_assigned: bool,
    is_self_reported: bool,
    /// Whether the set stays out of the table even if no set is assigned.
    is_excluded: bool,
}

impl Catalog {
    /// Adds an exercise set. If any set is assigned, the table has every exercise of the assigned sets and no other.
    /// Otherwise it has the exercises for which something was submitted.
    pub fn add_set(&mut self, name: &str, exercises: &[&str], is_assigned: bool) {
        self.add(name, exercises, is_assigned, false);
    }

    /// Adds a set of coding tasks. Their passes are self-reported, so they do not count toward a student's total.
    pub fn add_coding_tasks(&mut self, name: &str, tasks: &[&str], is_assigned: bool) {
        self.add(name, tasks, is_assigned, true);
    }

    fn add(&mut self, name: &str, exercises: &[&str], is_assigned: bool, is_self_reported: bool) {
        let exercises = exercises.iter().map(|it| (*it).to_owned()).collect();
        self.sets.push(CatalogSet {
            name: name.to_owned(),
            exercises,
            is_assigned,
            is_self_reported,
            is_excluded: false,
        });
    }
}

/// A student's result for one exercise. The best submission counts; these are in ascending order.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Mark {
    /// Nothing was submitted.
    Missing,
    /// Only codes that do not count were submitted.
    Invalid,
    /// A self-reported pass after viewing the solution.
    AfterSolution,
    /// A self-reported pass.
    SelfReported,
    /// A code was replayed and solves the exercise.
    Solved,
}

/// The grades of a class.
#[derive(Clone, Default, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Table {
    /// The exercise sets that have columns.
    pub groups: Vec<ColumnGroup>,
    /// The highest possible total.
    pub max_total: usize,
    /// In order of first appearance.
    pub students: Vec<StudentRow>,
    /// The students' codes that do not count, in the order of the input.
    pub problems: Vec<Problem>,
    /// The lines whose codes have no certain owner.
    pub unattributed: Vec<Unattributed>,
    /// Drill codes that several students submitted. They count.
    pub shared: Vec<SharedCode>,
    /// How many codes and passes were found, including repeats.
    pub found: usize,
    /// How many of the codes and passes in `found` have no certain owner.
    pub unattributed_codes: usize,
    /// The number of passed exercises outside the assigned sets, summed over all students.
    pub unassigned: usize,
    /// How many senders are missing from the class list, if there is one.
    pub unlisted: usize,
    /// Rows that may be one student.
    pub doubts: Vec<Doubt>,
    /// Hand-ins that are damaged or incomplete.
    pub broken_hand_ins: Vec<BrokenHandIn>,
}

/// The columns of one exercise set.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct ColumnGroup {
    /// The set's name in the catalog.
    pub set: String,
    /// Whether its passes are self-reported, and so outside the total.
    pub is_self_reported: bool,
    /// Its exercises.
    pub columns: Vec<Column>,
}

/// One exercise.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Column {
    /// Its name in a code.
    pub exercise: String,
    /// Its index in a student's marks and notes.
    pub index: usize,
    /// Whether the exercise is a drill, for which a student's note lists the solved variants.
    pub has_variants: bool,
    /// How many students passed it.
    pub passed: usize,
}

/// One student.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct StudentRow {
    /// Empty if the input has none.
    pub id: String,
    /// The first name that was found for the student, or else the email address.
    pub name: String,
    /// Empty if the input has none.
    pub email: String,
    /// The other names in the student's rows and hand-ins.
    pub other_names: Vec<String>,
    /// One per column.
    pub marks: Vec<Mark>,
    /// One per column: a drill's solved variants, or the languages of a self-reported pass.
    pub notes: Vec<String>,
    /// The exercises passed in each group.
    pub subtotals: Vec<usize>,
    /// The exercises solved, without self-reported passes.
    pub total: usize,
    /// The exercises that the student passed outside the assigned sets. They do not count toward any total.
    pub other_work: Vec<String>,
    /// How many of the student's codes do not count.
    pub problems: usize,
    /// The lines whose owner was guessed and that first passed an exercise that no line with a certain owner passed.
    pub guessed_lines: Vec<u32>,
    /// Whether the student is in an unresolved [`Doubt`], or may have sent a damaged or incomplete hand-in.
    pub is_in_doubt: bool,
}

/// A student's code that does not count. A repeat is listed once.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Problem {
    /// The index of the student.
    pub student: usize,
    /// The line of the input, from 1.
    pub line: u32,
    /// The exercise that the code names.
    pub exercise: String,
    /// Why it does not count.
    pub verdict: Verdict,
    /// Whether it belongs to an author's exercise that is not in the catalog.
    pub needs_exercise: bool,
    /// The code, shortened if it is long.
    pub code: String,
}

/// A line or a row whose codes are not credited to any student.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Unattributed {
    /// The line of the input, from 1.
    pub line: u32,
    /// Its text, shortened if it is long.
    pub text: String,
    /// How many codes it has.
    pub codes: usize,
    /// Whether the line names an owner, but the name matches more than one student.
    pub is_ambiguous: bool,
}

/// The same run of one drill variant, from several students.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct SharedCode {
    /// The drill.
    pub exercise: String,
    /// The variant's number.
    pub variant: String,
    /// The indexes of the students.
    pub students: Vec<usize>,
}

/// A student's best mark for an exercise, and the notes of the submissions that earned it.
type Cell<'a> = (Mark, BTreeSet<&'a str>);

/// Whether an exercise is self-reported, and its name.
type Key<'a> = (bool, &'a str);

fn is_drill(exercise: &str) -> bool {
    DrillId::all().any(|drill| drill.name() == exercise)
}

fn part(code: &str, index: usize) -> &str {
    code.split('.').nth(index).unwrap_or_default()
}

impl Gradebook {
    /// The table, from the verdicts that were recorded.
    pub fn grade(&self, catalog: &Catalog) -> Table {
        let mut table = Table::default();
        let mut cells: BTreeMap<Key, BTreeMap<usize, Cell>> = BTreeMap::new();
        for set in &catalog.sets {
            for name in &set.exercises {
                cells.insert((set.is_self_reported, name), BTreeMap::new());
            }
        }
        let mut seen = BTreeSet::new();
        let mut drills: BTreeMap<&str, Vec<usize>> = BTreeMap::new();
        // The first guessed line that passed each exercise, unless a line with a certain owner passed it too.
        let mut guessed: BTreeMap<(usize, Key), Option<u32>> = BTreeMap::new();
        for (submission, owner) in
            self.submissions.iter().zip(&self.owners).filter(|(it, _)| !it.codes.is_empty())
        {
            let codes = submission.codes.len();
            table.found += codes;
            let Some(student) = *owner else {
                let (text, is_ambiguous) = (submission.source.clone(), submission.identity.is_some());
                table.unattributed.push(Unattributed { line: submission.line, text, codes, is_ambiguous });
                table.unattributed_codes += codes;
                continue;
            };
            for (line, found) in &submission.codes {
                let exercise = found.exercise();
                let key = (matches!(found.kind, Kind::Pass | Kind::DamagedPass), exercise);
                let column = cells.get_mut(&key);
                let marked = self.mark(found, column.is_some());
                if marked.is_ok() {
                    let first = guessed.entry((student, key)).or_insert(Some(*line));
                    *first = first.filter(|_| submission.is_guessed);
                }
                if !seen.insert((student, &found.text)) {
                    continue;
                }
                let (mark, note) = marked.unwrap_or_else(|verdict| {
                    let needs_exercise = verdict == Verdict::UnknownLevel && exercise.starts_with("custom-");
                    let (exercise, code) = (excerpt(exercise), excerpt(&found.text));
                    table.problems.push(Problem {
                        student,
                        line: *line,
                        exercise,
                        verdict,
                        needs_exercise,
                        code,
                    });
                    (Mark::Invalid, None)
                });
                if mark == Mark::Solved && is_drill(exercise) {
                    drills.entry(&found.text).or_default().push(student);
                }
                if let Some(cell) = column.map(|it| it.entry(student).or_insert((mark, BTreeSet::new()))) {
                    if mark > cell.0 {
                        *cell = (mark, BTreeSet::new());
                    }
                    cell.1.extend(note.filter(|_| mark == cell.0));
                }
            }
        }
        for (code, students) in drills.into_iter().filter(|(_, students)| students.len() > 1) {
            table.shared.push(SharedCode {
                exercise: part(code, 1).into(),
                variant: part(code, 4).into(),
                students,
            });
        }
        table.students = self.empty_rows();
        table.unlisted = self.unlisted();
        table.doubts.clone_from(&self.doubts);
        table.broken_hand_ins.clone_from(&self.broken_hand_ins);
        let lines = guessed.into_iter().filter_map(|((student, _), line)| Some((student, line?)));
        for (student, line) in gather::<_, BTreeSet<(usize, u32)>>(lines) {
            table.students[student].guessed_lines.push(line);
        }
        for problem in &table.problems {
            table.students[problem.student].problems += 1;
        }
        let has_assigned = catalog.sets.iter().any(|set| set.is_assigned);
        for set in &catalog.sets {
            let columns = set
                .exercises
                .iter()
                .filter_map(|name| Some((name, cells.remove(&(set.is_self_reported, name.as_str()))?)));
            let columns: Vec<_> = columns.filter(|(_, cells)| set.is_assigned || !cells.is_empty()).collect();
            if set.is_excluded || (has_assigned && !set.is_assigned) {
                table.add_other_work(&columns);
            } else if !columns.is_empty() {
                table.add_group(set, &columns);
            }
        }
        table
    }

    /// The mark that a code earns and its note, or the reason why it does not count.
    fn mark<'a>(&self, found: &'a Found, is_in_catalog: bool) -> Result<(Mark, Option<&'a str>), Verdict> {
        let text = &found.text;
        match (found.kind, self.verdict(found).0) {
            (Kind::Code | Kind::Pass, _) if !is_in_catalog => Err(Verdict::UnknownLevel),
            (Kind::Pass, _) if part(text, 3) == "own" => Ok((Mark::SelfReported, Some(part(text, 2)))),
            (Kind::Pass, _) => Ok((Mark::AfterSolution, Some(part(text, 2)))),
            (Kind::Code, Verdict::Right) => {
                Ok((Mark::Solved, is_drill(found.exercise()).then(|| part(text, 4))))
            }
            (_, verdict) => Err(verdict),
        }
    }

    fn unlisted(&self) -> usize {
        // Entries from the class list have line number 0.
        let entries = self.submissions.iter().zip(&self.owners).filter(|(it, _)| it.line == 0);
        let listed: BTreeSet<usize> = gather(entries.filter_map(|(_, owner)| *owner));
        if listed.is_empty() { 0 } else { self.students.len() - listed.len() }
    }

    fn empty_rows(&self) -> Vec<StudentRow> {
        let row = |student: &super::Student| StudentRow {
            id: student.identity.id.clone(),
            name: student.identity.display_name().to_owned(),
            email: student.identity.email.clone(),
            other_names: student.other_names.iter().cloned().collect(),
            marks: Vec::new(),
            notes: Vec::new(),
            subtotals: Vec::new(),
            total: 0,
            other_work: Vec::new(),
            problems: 0,
            guessed_lines: Vec::new(),
            is_in_doubt: student.is_in_doubt,
        };
        self.students.iter().map(row).collect()
    }
}

fn passes(cells: &BTreeMap<usize, Cell>) -> usize {
    cells.values().filter(|(mark, _)| *mark > Mark::Invalid).count()
}

impl Table {
    fn add_other_work(&mut self, columns: &[(&String, BTreeMap<usize, Cell>)]) {
        for (name, cells) in columns {
            self.unassigned += passes(cells);
            for (student, _) in cells.iter().filter(|(_, (mark, _))| *mark > Mark::Invalid) {
                self.students[*student].other_work.push((*name).clone());
            }
        }
    }

    fn add_group(&mut self, set: &CatalogSet, columns: &[(&String, BTreeMap<usize, Cell>)]) {
        for (student, row) in self.students.iter_mut().enumerate() {
            let mut subtotal = 0;
            for cell in columns.iter().map(|(_, cells)| cells.get(&student)) {
                let mark = cell.map_or(Mark::Missing, |(mark, _)| *mark);
                subtotal += usize::from(mark > Mark::Invalid);
                row.total += usize::from(mark == Mark::Solved);
                row.marks.push(mark);
                row.notes
                    .push(cell.iter().flat_map(|(_, notes)| notes).copied().collect::<Vec<_>>().join(" "));
            }
            row.subtotals.push(subtotal);
        }
        if !set.is_self_reported {
            self.max_total += columns.len();
        }
        let first: usize = self.groups.iter().map(|group| group.columns.len()).sum();
        let columns = (first..).zip(columns).map(|(index, (name, cells))| Column {
            exercise: (*name).clone(),
            index,
            has_variants: !set.is_self_reported && is_drill(name),
            passed: passes(cells),
        });
        self.groups.push(ColumnGroup {
            set: set.name.clone(),
            is_self_reported: set.is_self_reported,
            columns: columns.collect(),
        });
    }
}
