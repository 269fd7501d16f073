//! Grades a text with the lifecycle exercises, as the Teach page does, and compares the table with the expected results.

use super::generator::{Class, Work};
use exercises::gradebook::{Catalog, Gradebook, Mark, Options, Table};
use exercises::{Code, Level, roster};
use std::collections::BTreeMap;

pub(crate) struct Course(pub(crate) Vec<(String, Level)>);

impl Course {
    /// A correct code for each exercise.
    pub(crate) fn codes(&self) -> Vec<String> {
        let code = |(name, level): &(String, Level)| {
            Code { level: name.clone(), version: level.version, submission: level.solution.clone() }.write()
        };
        self.0.iter().map(code).collect()
    }

    pub(crate) fn replay(&self, bytes: &[u8], options: &Options) -> Gradebook {
        let mut book = Gradebook::read(bytes, options).unwrap();
        let find = |name: &str| self.0.iter().find(|(it, _)| it == name).map(|(_, level)| level);
        for row in roster(&book.codes().join("\n"), &find).unwrap() {
            book.record(&row.code, row.verdict, row.used);
        }
        book
    }

    pub(crate) fn catalog(&self, is_assigned: bool) -> Catalog {
        let mut catalog = Catalog::default();
        catalog.add_set(
            "levels",
            &self.0.iter().map(|(name, _)| name.as_str()).collect::<Vec<_>>(),
            is_assigned,
        );
        catalog
    }

    pub(crate) fn grade(&self, text: &str) -> Table {
        self.replay(text.as_bytes(), &Options::default()).grade(&self.catalog(false))
    }
}

pub(crate) fn assert_truth(table: &Table, class: &Class, label: &str) {
    let mut graded = BTreeMap::new();
    for (index, student) in table.students.iter().enumerate() {
        let columns = table.groups.iter().flat_map(|group| &group.columns);
        let solved = columns.filter(|column| student.marks[column.index] == Mark::Solved);
        let work = Work {
            solved: solved.map(|column| column.exercise.clone()).collect(),
            damaged_lines: table.problems.iter().filter(|it| it.student == index).map(|it| it.line).collect(),
        };
        assert_eq!((student.total, student.subtotals[0]), (work.solved.len(), work.solved.len()), "{label}");
        let key = (student.id.clone(), student.name.clone());
        assert_eq!(Some(&work), class.truth.get(&key), "{label}: {key:?}; {:?}", table.unattributed.first());
        assert!(graded.insert(key, work).is_none(), "{label}: a student has two rows");
    }
    assert_eq!(table.unattributed_codes, class.anonymous, "{label}: {:?}", table.unattributed.first());
    assert_eq!(graded.len(), class.truth.len(), "{label}");
}
