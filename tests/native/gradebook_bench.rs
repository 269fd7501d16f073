//! Benchmarks the gradebook on classes of 40 and 400. The grades are asserted; times are only printed.

#[path = "../../crates/labs/exercises/tests/exercises/gradebook/generator.rs"]
mod generator;
#[path = "../../crates/labs/exercises/tests/exercises/gradebook/judge.rs"]
mod judge;
#[expect(dead_code, reason = "the exercises' own tests use the rest")]
#[path = "../../crates/labs/exercises/tests/exercises/level_files.rs"]
mod level_files;

use generator::{Medium, class};
use std::time::Instant;

pub(crate) fn gradebook(sizes: [usize; 2], runs: usize) {
    let course = judge::Course(level_files::all(""));
    let codes = course.codes();
    for medium in [Medium::GoogleForms, Medium::LineExport, Medium::LineDesktop] {
        let [small, large] = sizes.map(|size| {
            let class = class(1, size, medium, true, &codes);
            let time = |_| {
                let start = Instant::now();
                let table = course.grade(&class.text);
                let time = start.elapsed();
                judge::assert_truth(&table, &class, "benchmark");
                time
            };
            (0..runs).map(time).min().unwrap_or_default()
        });
        println!(
            "gradebook, {medium:?}: {} students in {small:.1?}, {} in {large:.1?}: {:.1} times as long",
            sizes[0],
            sizes[1],
            large.div_duration_f64(small)
        );
    }
}
