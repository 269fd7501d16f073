//! Sidekiq: which queues are served, and that only the meaning of Ruby code affects the result.

use config::{Analysis, Input, Options, QueueStatus, Severity, analyze, is_relevant};

const CONFIG: &str = "config/sidekiq.yml";
const DEFAULT_ONLY: (&str, &str) =
    (CONFIG, include_str!("../../../../../tests/config/cases/sidekiq-unserved/config/sidekiq.yml"));
const BILLING: (&str, &str) = (
    "app/jobs/invoice_job.rb",
    include_str!("../../../../../tests/config/cases/sidekiq-unserved/app/jobs/invoice_job.rb"),
);

const WARNING: Option<Severity> = Some(Severity::Warning);
const NOTE: Option<Severity> = Some(Severity::Note);

/// Checks files as if they were found in a directory.
fn check(files: &[(&str, &str)]) -> Analysis {
    let inputs = files.iter().map(|(name, text)| Input::new(name, text.as_bytes()));
    let mut options = Options::default();
    options.discovered = files.iter().map(|it| it.0.to_owned()).collect();
    analyze(&inputs.filter(is_relevant).collect::<Vec<_>>(), &options).unwrap()
}

fn unserved(files: &[(&str, &str)]) -> Option<Severity> {
    check(files)
        .diagnostics()
        .filter(|(_, it)| it.rule.id == "unserved_queue")
        .map(|(_, it)| it.severity)
        .max()
}

#[test]
fn an_unlisted_queue_is_reported_where_the_job_names_it() {
    let analysis = check(&[DEFAULT_ONLY, BILLING]);
    let found: Vec<_> =
        analysis.diagnostics().map(|(_, it)| (it.rule.id, it.location.line, it.location.column)).collect();
    assert_eq!(found, [("unserved_queue", 3, 26)]);
    assert_eq!(unserved(&[BILLING]), None);
    assert_eq!(unserved(&[BILLING, ("other/config/sidekiq.yml", DEFAULT_ONLY.1)]), None);
}

#[test]
fn the_config_file_lists_the_served_queues() {
    for (config, expected) in [
        (":queues:\n  - [billing, 2]\n  - default", None),
        ("queues: ['billing,2']", None),
        (":queues:\n  - default\n  # - billing", WARNING),
        (":concurrency: 5", WARNING),
        (":queues: [default]\nproduction:\n  :queues: [billing]", None),
        (":queues: [billing]\nproduction:\n  :queues: [default]", WARNING),
        (":queues: [default]\nstaging:\n  :queues: [billing]", NOTE),
        (":queues: [default]\n:capsules:\n  :serial:\n    :queues: [billing]", None),
        (":concurrency: <%= ENV['THREADS'] %>\n:queues: [default]", WARNING),
        (":queues: <%= ENV['QUEUES'] %>", NOTE),
        (":queues:\n  - <%= ENV['QUEUE'] %>", NOTE),
        (":queues:\n<% if a %>\n  - billing\n<% end %>", None),
        (":queues: ['*']", NOTE),
    ] {
        assert_eq!(unserved(&[(CONFIG, config), BILLING]), expected, "{config}");
    }
}

#[test]
fn commands_capsules_and_other_config_files_serve_queues() {
    let capsule =
        "Sidekiq.configure_server do |config|\n  config.capsule('a') { |it| it.queues = %w[billing] }\nend";
    for (name, text, expected) in [
        ("Procfile", "a: bundle exec sidekiq\nb: bundle exec sidekiq -q billing,2", None),
        ("Procfile", "a: bundle exec sidekiq -c $THREADS\n# b: sidekiq -q billing", WARNING),
        ("Procfile", "a: bundle exec sidekiq -q $QUEUE", NOTE),
        ("Procfile", "a: bundle exec sidekiq $FLAGS", NOTE),
        ("Procfile", "a: bundle exec sidekiq -C config/generated.yml", NOTE),
        ("Procfile.dev", "a: bundle exec sidekiq -q billing", NOTE),
        ("bin/worker.sh", "exec sidekiq \\\n  --queue=billing", None),
        ("Dockerfile", "CMD [\"sidekiq\", \"-q\", \"billing\"]", None),
        ("deploy/worker.yaml", "args:\n  - sidekiq\n  - -q\n  - billing", None),
        ("chart/values.yaml", "sidekiq:\n  queues: billing", NOTE),
        ("config/sidekiq_billing.yml", "queues: [billing]", None),
        ("config/sidekiq_schedule.yml", "invoices:\n  queue: billing", WARNING),
        ("config/initializers/sidekiq.rb", capsule, None),
        ("config/initializers/sidekiq.rb", "Sidekiq.configure_server { |it| it.queues = names }", NOTE),
        ("config/deploy.rb", "set :sidekiq_queue, %w[billing]", None),
    ] {
        assert_eq!(unserved(&[DEFAULT_ONLY, BILLING, (name, text)]), expected, "{text}");
    }
    let (listed, flags) = ((CONFIG, ":queues: [billing]"), "worker: bundle exec sidekiq -q default");
    assert_eq!(unserved(&[listed, BILLING, ("Procfile", flags)]), WARNING);
    assert_eq!(unserved(&[listed, BILLING, ("Procfile.dev", flags)]), None);
    assert_eq!(unserved(&[BILLING, ("Procfile", flags)]), WARNING);
}

#[test]
fn a_job_is_reported_only_if_its_queue_is_known() {
    let config = (CONFIG, ":concurrency: 5\n:queues: [low, shop_mail]");
    for (body, expected) in [
        ("def perform; end", WARNING),
        ("", None),
        ("include Routing\ndef perform; end", NOTE),
        ("sidekiq_options queue: 'low'\ndef perform; end", None),
        ("queue_as :high", WARNING),
        ("NAME = :high\nsidekiq_options queue: NAME", WARNING),
        ("sidekiq_options queue: name\ndef perform; end", None),
        ("sidekiq_options queue: :high if urgent?", WARNING),
        ("sidekiq_options queue: :high\ndef self.later = set(queue: :low).perform_async", NOTE),
    ] {
        let job = format!("class A\ninclude Sidekiq::Job\n{body}\nend");
        assert_eq!(unserved(&[config, ("app/a.rb", &job)]), expected, "{body}");
    }
    let adapter = "config.active_job.queue_adapter = :sidekiq\n";
    let prefixed = format!("{adapter}config.active_job.queue_name_prefix = 'shop'");
    for (application, queue, expected) in [
        (adapter, "low", None),
        (adapter, "mail", WARNING),
        (&prefixed, "mail", None),
        (&prefixed, "high", NOTE),
        ("config.active_job.queue_adapter = :resque", "high", None),
    ] {
        let job = format!("class A < ApplicationJob\nqueue_as :{queue}\nend");
        let files = [config, ("config/application.rb", application), ("app/a.rb", &job)];
        assert_eq!(unserved(&files), expected, "{application} {queue}");
    }
}

/// A Ruby template. `~` is a space or a continued line, `·` is optional space or a line end, and `«»` are optional parentheses.
const PROGRAM: &str = "Sidekiq.configure_server do |config|
config.average_scheduled_poll_interval~=~5
end
module Shop
class Base
include«Sidekiq::Job»
LOSSY~=~{·dead:~false,·retry:~2~*~3·}.freeze
sidekiq_options«retry:~false,·queue:~:billing»
end
class Invoice < Base
sidekiq_options«:retry~=>~0,·'dead'~=>~false»
end
class Report < Base
sidekiq_options«Base::LOSSY»
end
class Export < Base
sidekiq_options«retry:~limit»
end
class Import < Base
sidekiq_options«retries:~3»
end
end";

const NOISE: [&str; 14] = [
    "# sidekiq_options retry: 9 ' config.super_fetch!",
    "=begin\nend\nclass Hidden\ninclude Sidekiq::Job\n=end",
    "text = 'config.death_handlers # \\' end'",
    "text = \"#{[1].map { |it| \"}#{it}\" }} sidekiq_retries_exhausted\"",
    "text = <<~RUBY + <<-'RAW'\nend\nsidekiq_options retry: 9\nRUBY\n#{ \"\n  RAW",
    "pattern = /['\"#]\\/ end/x",
    "puts %r{sidekiq_options retry: {9}}",
    "half = 8; half = half /2 # /",
    "words = %w[end class ' sidekiq_options]",
    "quote = true ? ?' : :\"end\"",
    "def helper(a, retry_count: 1) = a.class",
    "[1].each do |it| next if it.zero? end",
    "other = { retry: 9, dead: true, if: 1, end: 2 }",
    "class Unrelated; LOSSY = { dead: true }; end",
];

/// Each queue's name, findings and missing values.
fn summary(program: &str) -> Vec<String> {
    let analysis = check(&[DEFAULT_ONLY, ("app/jobs.rb", program)]);
    assert!(analysis.errors.is_empty(), "{:?} in\n{program}", analysis.errors);
    let describe = |queue: &config::QueueReport| {
        let findings: Vec<_> = queue.diagnostics.iter().map(|it| (it.rule.id, it.severity)).collect();
        let missing =
            if let QueueStatus::Undecidable { missing } = &queue.status { &missing[..] } else { &[] };
        format!("{} {findings:?} {missing:?}", queue.name)
    };
    analysis.queues.iter().map(describe).collect()
}

#[test]
fn comments_literals_unrelated_code_and_formatting_change_nothing() {
    let expected = summary(&PROGRAM.replace(['~', '·', '«'], " ").replace('»', ""));
    for part in ["unserved_queue", "no_letters", "crash_loses", "ignored_setting", "[\"limit\"]"] {
        assert!(expected.concat().contains(part), "{part} in {expected:?}");
    }
    let mut seed = 1_u32;
    let mut pick = |choices: &[&'static str]| {
        seed = seed.wrapping_mul(1_664_525).wrapping_add(1_013_904_223);
        choices[(seed >> 8) as usize % choices.len()]
    };
    for _ in 0..option_env!("SIDEKIQ_ROUNDS").map_or(40, |it| it.parse().unwrap()) {
        let mut text = String::new();
        for line in PROGRAM.lines() {
            text.extend([pick(&NOISE), "\n", pick(&["", "  ", "\t"])]);
            let open = pick(&["(", " "]);
            for character in line.chars() {
                match character {
                    '~' => text.push_str(pick(&[" ", "   ", " \\\n "])),
                    '·' => text.push_str(pick(&["", " ", "\n", " # end '\n"])),
                    '«' => text.push_str(open),
                    '»' => text.push_str(if open == "(" { ")" } else { "" }),
                    _ => text.push(character),
                }
            }
            text.push_str(pick(&["\n", "\r\n", ";\n", " # \"\n\n"]));
        }
        text.push_str(pick(&["", "__END__\nclass Late\nsidekiq_options retry: false\n'"]));
        assert_eq!(summary(&text), expected, "{text}");
    }
}

/// The findings above note level, and the missing values.
fn verdict(analysis: &Analysis) -> String {
    let findings = analysis.diagnostics().filter(|it| it.1.severity > Severity::Note).map(|it| it.1.rule.id);
    let missing = analysis.queues.iter().flat_map(|it| &it.questions).filter_map(|it| it.missing.as_deref());
    let all: std::collections::BTreeSet<_> = findings.chain(missing).collect();
    Vec::from_iter(all).join(", ")
}

fn job(body: &str) -> String {
    format!("class A\ninclude Sidekiq::Job\n{body}\ndef perform; end\nend")
}

#[test]
fn an_option_is_known_only_if_it_is_certainly_set_and_not_changed() {
    let rows = [
        ("sidekiq_options retry: false; sidekiq_options retry: 5", ""),
        ("sidekiq_options retry: false if a; sidekiq_options retry: 5", ""),
        ("def a; return 1 if b; end; sidekiq_options retry: false", "no_letters"),
        ("sidekiq_options retry: false; sidekiq_options retry: false if a", "no_letters"),
        ("sidekiq_options retry: nil", "no_letters"),
        ("sidekiq_options retry: false; sidekiq_options retry: 5 unless a", "retry (a.rb:3)"),
        ("sidekiq_options retry: false; a && sidekiq_options(retry: 5)", "retry (a.rb:3)"),
        ("sidekiq_options retry: false; all.each { sidekiq_options retry: 5 }", "retry (a.rb:3)"),
        ("sidekiq_options retry: false; case a when 1 then sidekiq_options retry: 5 end", "retry (a.rb:3)"),
        ("sidekiq_options retry: false\ndef self.a; sidekiq_options retry: 5; end", "retry (a.rb:4)"),
        ("def self.a; sidekiq_options retry: false; end\nsidekiq_options retry: 5", "retry (a.rb:3)"),
        ("sidekiq_options retry: 5\ndef self.a = set(retry: false).perform_async", "retry (a.rb:4)"),
        ("sidekiq_options retry: 5\ndef self.a = set(wait: 5).perform_async", ""),
        ("sidekiq_options dead: false if a", "dead (a.rb:3)"),
        ("sidekiq_options queue: :other if a", "queue (a.rb:3)"),
        ("sidekiq_options queue: :other; sidekiq_options queue: :third if a", "unserved_queue"),
    ];
    let found = rows.map(|it| (it.0, verdict(&check(&[DEFAULT_ONLY, ("app/a.rb", &job(it.0))]))));
    assert_eq!(found, rows.map(|it| (it.0, it.1.to_owned())));
}

#[test]
fn other_files_may_change_a_job() {
    let rows = [
        ("DEFAULTS = { retry: 5 }", ""),
        ("Sidekiq.configure_server { |c| DEFAULTS = { retry: false } }", "no_letters"),
        ("if a\nDEFAULTS = { retry: false }\nelse\nDEFAULTS = { retry: 5 }\nend", "retry (b.rb:2)"),
        ("DEFAULTS = { retry: false }\nreturn if a\nDEFAULTS = { retry: 5 }", "retry (b.rb:3)"),
        ("DEFAULTS = { retry: 5 }\nDEFAULTS['retry'] = false", "retry (b.rb:2)"),
        ("DEFAULTS.merge!('retry' => false)", "retry (b.rb:1)"),
        ("A.set(retry: false).perform_async", "retry (b.rb:1)"),
        ("B.set(retry: false).perform_async", ""),
        ("Sidekiq::Client.push('class' => A, 'retry' => false)", "retry (b.rb:1)"),
        ("Sidekiq.configure_server { |config| config.super_fetch! if a }", "super_fetch! (b.rb:1)"),
    ];
    let found = rows.map(|(code, _)| {
        let other = code.replace("DEFAULTS", "Sidekiq.default_job_options");
        (code, verdict(&check(&[DEFAULT_ONLY, ("app/a.rb", &job("")), ("config/b.rb", &other)])))
    });
    assert_eq!(found, rows.map(|it| (it.0, it.1.to_owned())));
}

#[test]
fn an_answer_selects_one_of_the_possible_values() {
    let code = job("sidekiq_options retry: false if a");
    for (answer, expected) in [(0, "no_letters"), (5, "")] {
        let mut options = Options::default();
        options.answers.insert("value:retry".to_owned(), answer);
        assert_eq!(verdict(&analyze(&[Input::new("a.rb", code.as_bytes())], &options).unwrap()), expected);
    }
}

#[test]
fn an_active_job_without_a_queue_uses_the_default() {
    let adapter = "config.active_job.queue_adapter = :sidekiq\n";
    let renamed = format!("{adapter}config.active_job.default_queue_name = :low");
    for (application, base, expected) in
        [(adapter, "", WARNING), (adapter, "queue_as :low", None), (&renamed, "", None), ("", "", None)]
    {
        let files = [
            (CONFIG, ":concurrency: 5\n:queues: [low]"),
            ("config/application.rb", application),
            ("app/application_job.rb", &format!("class ApplicationJob < ActiveJob::Base\n{base}\nend")),
            ("app/a.rb", "class A < ApplicationJob\ndef perform; end\nend"),
        ];
        assert_eq!(unserved(&files), expected, "{application} {base}");
    }
}

#[test]
fn an_inherited_setting_is_not_a_convention() {
    let defaults = ("config/initializers/sidekiq.rb", "Sidekiq.default_job_options = { retry: false }");
    for body in ["sidekiq_options retry_for: 60", "sidekiq_options retry: true, retry_for: 60"] {
        assert_eq!(verdict(&check(&[DEFAULT_ONLY, defaults, ("app/a.rb", &job(body))])), "no_letters");
    }
}
