//! Runs the broker commands that the triage page prints against the real client programs, and records what arrived.

use crate::failure::Outcome;
use crate::install::python;
use crate::process::{cargo, program, run};
use crate::{say, target};

/// Regenerates `tests/triage/commands/arrivals.json`. The README in that folder lists what each program needs.
pub(crate) fn commands() -> Outcome {
    let printed = target().join("commands.json");
    say("asking the core for its commands");
    let tests =
        ["test", "--quiet", "--package", "triage", "--test", "triage", "commands::", "--", "--ignored"];
    run(cargo(&tests).env("COMMANDS", &printed), "Read the first failing test above.")?;
    say("running them");
    let script =
        ["tests/triage/commands/run.py", &printed.to_string_lossy(), "tests/triage/commands/arrivals.json"];
    run(
        &mut program(python::COMMAND, &script),
        "Install what the first line of tests/triage/commands/run.py names.",
    )
}
