//! Ruby's constants, which other files define without an import.

use super::setting;
use config::SettingId;

#[test]
fn constants_are_found_in_their_namespace() {
    let limits = ("lib/billing/limits.rb", "module Billing\n  module Limits\n    RETRIES = 4\n  end\nend\n");
    for (body, expected) in [
        ("sidekiq_options retry: Billing::Limits::RETRIES", Some(5)),
        ("sidekiq_options retry: Limits::RETRIES", None),
        ("sidekiq_options retry: ENV.fetch('N') { 2 }", Some(3)),
        ("O = { retry: 2 }\n  O.merge!(retry: 6)\n  sidekiq_options O", Some(7)),
        ("n = 2\n  n = 6 if a\n  sidekiq_options retry: n", None),
    ] {
        let job = format!("class A\n  include Sidekiq::Job\n  {body}\nend\n");
        assert_eq!(setting(&[("app/a.rb", &job), limits], SettingId::MaxAttempts), expected, "{body}");
    }
}
