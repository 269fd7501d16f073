//! One file for each system: what its settings are called, what they are when nobody says so, and which rules they make.

pub(crate) mod terraform;
pub(crate) mod cloudformation;
pub(crate) mod rabbitmq;
pub(crate) mod celery;
mod celery_config;
mod celery_fixes;
pub(crate) mod connect;
pub(crate) mod spring;
pub(crate) mod bullmq;
pub(crate) mod sidekiq;
