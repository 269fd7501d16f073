//! Which diagnostics fail a check of a directory. Any other problem only makes the result incomplete.
//!
//! 1. The scheduler is known, and its schedule, or a setting or key that affects it, is wrong: [`MISTAKES`].
//! 2. The scheduler is assumed, and the expression or time zone would be wrong for every scheduler. The readers mark the other
//!    mistakes as depending on the scheduler.
//! 3. A file that [certainly declares a schedule](declares_schedule) cannot be read.
//! 4. The user's own load limit or dependency is broken, which no diagnostic reports.
//!
//! A diagnostic that rests on a guess is a doubt, whatever its code is. It does not fail a named file either.

use crate::parse::template_tags::is_template;
use crate::{Diagnostic, File, Severity, System};

/// Separated by white space. A code that is missing here never fails a directory.
const MISTAKES: &str = "
    missing unreadable out_of_range reversed step_alone extension too_long six_fields look_alike quoted separated both_days
    field_count needs_quotes aws_expression rule_expression schedule_list every_minute every_second minimum_interval
    invalid_interval several_triggers canary_rate github_expression

    unknown_zone offset_zone posix_offset cron_zone command_zone late_zone rule_zone zone_key zone_in_schedule
    invalid_setting unknown_key misplaced_key schedule_key duplicate_key short_deadline

    empty_value bad_quotes job_in_value wide_text one_line byte_order_mark no_newline carriage_return return_alone user_column
    no_user field_as_command percent long_command dash not_expanded remark_in_value blank_in_command file_ignored lines_ignored

    systemd_invalid_boolean systemd_invalid_calendar systemd_invalid_span systemd_last_days systemd_no_trigger
    systemd_not_a_setting systemd_out_of_range systemd_remains_active systemd_reversed_range systemd_star_step
    systemd_unknown_key systemd_wrong_section";

/// Whether a workflow or manifest that is no template has a schedule, even if it cannot be parsed.
pub fn declares_schedule(text: &str) -> bool {
    const DECLARATIONS: [&str; 6] = [
        "kind: CronJob",
        "\"kind\": \"CronJob\"",
        "- cron:",
        ": cron(",
        "ScheduleExpression",
        "schedule_expression",
    ];
    let mut code =
        text.lines().map(str::trim_start).filter(|it| !it.starts_with('#') && !it.starts_with("//"));
    code.any(|line| DECLARATIONS.iter().any(|it| line.contains(it))) && !is_template(text)
}

/// Whether a zone is written as Java or POSIX allow, such as `GMT+5:30`, `PST` or `CET-1CEST`.
fn is_java_or_posix(zone: &str) -> bool {
    let rest = zone.trim_start_matches(|it: char| it.is_ascii_uppercase());
    (rest.is_empty() && zone.len() == 3)
        || rest.starts_with(|it: char| it.is_ascii_digit() || "+-<".contains(it))
}

/// Whether some scheduler may accept a time zone that is no IANA name.
pub(crate) fn may_suit_another_scheduler(zone: &str) -> bool {
    !zone.contains('/') || is_java_or_posix(zone)
}

impl File {
    /// Whether one of this file's diagnostics says that something was not evaluated, rather than that it is certainly wrong.
    pub(crate) fn is_unevaluated(&self, diagnostic: &Diagnostic) -> bool {
        diagnostic.is_doubt
            || diagnostic.code == "template"
            || (diagnostic.code == "no_schedule" && is_template(&self.text))
            || (diagnostic.is_problem() && !self.is_certain(diagnostic))
    }

    /// Gitea and Forgejo have GitHub's format, but take macros such as `@daily` and have no minimum interval.
    pub(crate) fn doubt_githubs_own_limits(&mut self) {
        let is_for_another = self.name.split(['/', '\\']).any(|it| matches!(it, ".gitea" | ".forgejo"));
        if self.system != System::Github || !is_for_another {
            return;
        }
        for diagnostic in &mut self.diagnostics {
            if matches!(diagnostic.code, "extension" | "minimum_interval") {
                *diagnostic = diagnostic.clone().doubt();
            }
        }
    }

    /// Turns the errors that do not fail a directory into warnings.
    pub(crate) fn lower_uncertain_errors(&mut self) {
        for index in 0..self.diagnostics.len() {
            let diagnostic = &self.diagnostics[index];
            if diagnostic.severity == Severity::Error && !self.is_certain(diagnostic) {
                self.diagnostics[index].severity = Severity::Warning;
            }
        }
    }

    fn is_certain(&self, diagnostic: &Diagnostic) -> bool {
        let is_assumed = || self.diagnostics.iter().any(|it| it.code == "assumed_system");
        let zone = diagnostic.arguments.get("zone");
        match diagnostic.code {
            "yaml_syntax" | "too_complex" => self.system != System::Spring && declares_schedule(&self.text),
            // Other schedulers have names of their own, such as `Eastern Standard Time` and `local`.
            "unknown_zone" if zone.is_some_and(|it| !it.contains('/')) && is_assumed() => false,
            "unknown_zone" | "offset_zone" if zone.is_some_and(|it| is_java_or_posix(it)) => {
                let takes_only_names = matches!(
                    self.system,
                    System::Kubernetes | System::Github | System::Eventbridge | System::Systemd
                );
                takes_only_names && !is_assumed()
            }
            code => !diagnostic.depends_on_scheduler && MISTAKES.split_whitespace().any(|it| it == code),
        }
    }
}
