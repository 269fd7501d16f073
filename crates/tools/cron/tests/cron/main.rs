//! The tests of `cron` as one program, which links faster than one per file.

mod analyzed;
mod cron_loop;
mod crontab;
mod crontab_files;
mod crontab_hand;
mod crontab_spread;
mod crontab_week;
mod readers;
mod systemd;
