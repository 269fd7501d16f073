//! Fuzzes the parsers of user files with randomly mutated samples, for a given number of minutes.
//!
//! Run it as `cargo xtask fuzz 60 letters`. The run fails on a panic, or on an input that takes more than ten seconds or exceeds
//! the memory limit for its size. That input is saved in `target/tmp/fuzz/`; turn it into a regression test. The seed is fixed, so
//! every run generates the same sequence of inputs.

#![expect(
    clippy::disallowed_methods,
    clippy::disallowed_types,
    reason = "a run of so many minutes looks at the clock, and the samples are files"
)]

mod damage;
mod corpus;
mod target;
mod triage;

use corpus::Sample;
use damage::{Rng, mutate};
use peak_alloc::PeakAlloc;
use std::path::Path;
use std::sync::mpsc;
use std::time::{Duration, Instant};
use target::{TARGETS, Target};

#[global_allocator]
static MEMORY: PeakAlloc = PeakAlloc;

const TIMEOUT: Duration = Duration::from_secs(10);

/// The peak memory of the analysis, and whether the sample was accepted.
fn measure(target: Target, sample: &Sample, rng: &mut Rng) -> (usize, bool) {
    let before = MEMORY.current_usage();
    MEMORY.reset_peak_usage();
    let mut peak = 0;
    let is_accepted = target.run(sample, rng, || peak = MEMORY.peak_usage().saturating_sub(before));
    (peak, is_accepted)
}

/// Saves the failing input under its sample's file name, and exits.
fn fail(folder: &Path, sample: &Sample, what: &str) -> ! {
    std::fs::create_dir_all(folder).expect("target/ is writable");
    let file = folder.join(Path::new(&sample.name).file_name().expect("a sample is a file"));
    std::fs::write(&file, &sample.bytes).expect("target/ is writable");
    eprintln!("{what}: {}", file.display());
    std::process::exit(1);
}

fn main() {
    let arguments: Vec<String> = std::env::args().collect();
    let minutes: u64 = arguments.iter().find_map(|argument| argument.parse().ok()).unwrap_or(1);
    // Cargo adds flags of its own.
    let is_name = |argument: &&String| !argument.starts_with('-') && argument.parse::<u64>().is_err();
    let name = arguments.iter().skip(1).find(is_name).map_or("letters", String::as_str);
    let Some(&(_, target)) = TARGETS.iter().find(|it| it.0 == name) else {
        let names: Vec<_> = TARGETS.iter().map(|it| it.0).collect();
        eprintln!("Unknown target `{name}`. Use one of: {}.", names.join(", "));
        std::process::exit(1);
    };
    let found = Path::new(env!("CARGO_TARGET_TMPDIR")).join("fuzz").join(name);
    let samples = target.samples();
    assert!(!samples.is_empty(), "every target has a sample");
    let mut rng = Rng(0x9e37_79b9_7f4a_7c15);
    let began = Instant::now();
    let (send_job, jobs) = mpsc::channel::<(Sample, u64)>();
    let (send_result, results) = mpsc::channel();
    let worker = std::thread::spawn(move || {
        for (sample, seed) in jobs {
            if send_result.send(measure(target, &sample, &mut Rng(seed))).is_err() {
                return;
            }
        }
    });
    let (mut inputs, mut accepted, mut max_peak) = (0_u64, 0_u64, 0);
    while began.elapsed() < Duration::from_secs(60 * minutes) {
        let sample = mutate(&mut rng, &samples);
        let length = sample.bytes.len();
        send_job.send((sample.clone(), rng.seed())).expect("the worker is waiting");
        match results.recv_timeout(TIMEOUT) {
            Ok((peak, _)) if peak > target.max_memory(length) => {
                fail(&found, &sample, &format!("{peak} bytes of memory for {length} bytes of input"))
            }
            Ok((peak, is_accepted)) => {
                max_peak = max_peak.max(peak);
                accepted += u64::from(is_accepted);
            }
            Err(mpsc::RecvTimeoutError::Timeout) => fail(&found, &sample, "longer than ten seconds"),
            Err(mpsc::RecvTimeoutError::Disconnected) => fail(&found, &sample, "panic"),
        }
        inputs += 1;
    }
    drop(send_job);
    worker.join().expect("each input was answered");
    println!(
        "{name}: no failure in {minutes} min; {inputs} inputs from {} samples, {accepted} accepted; peak memory {max_peak} bytes",
        samples.len()
    );
}
