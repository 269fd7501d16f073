# Hooks for pre-commit. They check the whole repository, because a finding can depend on files that did not change.
- id: dlq-lab-config
  name: dlq-lab config
  description: Check queue config for lost, duplicated or blocked messages. Builds the checker with Cargo on first use.
  entry: crates/cli/pre-commit-hook config .
  language: script
  pass_filenames: false
  always_run: true

- id: dlq-lab-config-system
  name: dlq-lab config
  description: Check queue config with the dlq-lab that is on PATH.
  entry: dlq-lab config .
  language: system
  pass_filenames: false
  always_run: true
