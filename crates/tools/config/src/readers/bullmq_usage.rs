//! Decides whether a JavaScript or TypeScript file uses BullMQ.

use crate::input::source::{SourceFile, Sources};
use crate::parse::program::{self, Language, Visit, walk};
use syntax::ast::{Entry, Expr, ExprKind, Module, StmtKind};

/// Whether a file uses BullMQ. An unparsable file counts if its text suggests so, so that it is reported as not checked.
pub(super) fn is_program(file: &SourceFile, sources: &Sources) -> bool {
    let has = |it: &str| file.text().contains(it);
    let has_options = has("removeOnFail") || has("attempts") || has("defaultJobOptions");
    let is_likely = [
        "bullmq'",
        "bullmq\"",
        "bullmq`",
        "bullmq/",
        "bullmq-pro",
        "upsertJobScheduler",
        "BullModule",
        "InjectQueue",
    ]
    .into_iter()
    .any(has);
    let is_possible =
        if has("Queue") { has("add") || has_options } else { has("add") && has_options || has("queue.add") };
    if !is_likely && !is_possible {
        return false;
    }
    match program::peek(file, Language::JavaScript, sources) {
        Ok(module) => uses_library(&module),
        Err(_) => is_likely || has("removeOnFail") || has("defaultJobOptions"),
    }
}

/// Whether a file may name a queue through the application's own function, as in `createQueue('mail')`.
pub(super) fn calls_factory(file: &SourceFile, sources: &Sources) -> bool {
    if !["Queue", "Worker"].iter().any(|it| file.text().contains(it)) {
        return false;
    }
    program::peek(file, Language::JavaScript, sources).is_ok_and(|module| {
        let is_factory = |call: &Call| {
            (call.method.ends_with("Queue") || call.method.ends_with("Worker")) && call.text().is_some()
        };
        // Other libraries have classes of these names too.
        calls(&module).any(|it| is_factory(&it))
            && !calls(&module).any(|it| matches!(it.method, "Queue" | "Worker" | "Processor"))
    })
}

/// Whether a file configures NestJS's root module, and so is the root of an application.
pub(super) fn is_root(file: &SourceFile, sources: &Sources) -> bool {
    file.text().contains("forRoot")
        && program::peek(file, Language::JavaScript, sources).is_ok_and(|module| {
            let names = local_names(&module, "BullModule");
            calls(&module).any(|it| it.method.starts_with("forRoot") && names.contains(&it.receiver))
        })
}

struct Call<'m> {
    /// The last name before the method, such as `getQueue` in `getQueue().add`, or an empty string.
    receiver: &'m str,
    method: &'m str,
    arguments: &'m [Entry],
}

impl Call<'_> {
    /// The first argument, if it is a string literal.
    fn text(&self) -> Option<&str> {
        if let ExprKind::String(text) = &self.arguments.first()?.value.kind { Some(text) } else { None }
    }
}

fn last_name(expression: &Expr) -> &str {
    match &expression.kind {
        ExprKind::Name(name) | ExprKind::Member(_, name) => name,
        _ => "",
    }
}

fn expressions(module: &Module) -> impl Iterator<Item = &Expr> {
    walk(&module.body).filter_map(|it| if let Visit::Expr(it) = it { Some(it) } else { None })
}

fn calls(module: &Module) -> impl Iterator<Item = Call<'_>> {
    expressions(module).filter_map(|it| {
        let ExprKind::Call { callee, arguments } = &it.kind else { return None };
        let receiver = match &callee.kind {
            ExprKind::Member(object, _) => match &object.kind {
                ExprKind::Call { callee, .. } => last_name(callee),
                _ => last_name(object),
            },
            _ => "",
        };
        Some(Call { receiver, method: last_name(callee), arguments })
    })
}

/// A name and the aliases under which a module imports it.
fn local_names<'m>(module: &'m Module, name: &'m str) -> Vec<&'m str> {
    let aliases = module.body.iter().filter_map(|it| match &it.kind {
        StmtKind::Import(import) if import.name.as_deref() == Some(name) => import.local.as_deref(),
        _ => None,
    });
    aliases.chain([name]).collect()
}

pub(super) fn is_library(module: &str) -> bool {
    matches!(
        module.split('/').collect::<Vec<_>>()[..],
        ["bullmq", ..] | ["@nestjs", "bullmq", ..] | [_, "bullmq-pro", ..]
    )
}

fn uses_library(module: &Module) -> bool {
    let sets = |option: &str| {
        expressions(module).any(|it| match &it.kind {
            ExprKind::Map(entries) => entries
                .iter()
                .filter_map(|it| it.key.as_ref())
                .any(|it| matches!(&it.kind, ExprKind::String(key) if key == option)),
            ExprKind::Assign(_, target, _) => last_name(target) == option,
            _ => false,
        })
    };
    let (removes, retries, has_defaults) =
        (sets("removeOnFail"), sets("attempts"), sets("defaultJobOptions"));
    let queues = local_names(module, "Queue");
    // A file that creates a queue without BullMQ uses another library.
    let passes_options = |call: &Call| {
        call.receiver == "queue"
            && (call.arguments.len() == 3 || call.method == "addBulk")
            && !calls(module).any(|it| matches!(it.method, "Queue" | "Bull"))
    };
    module.body.iter().any(|it| matches!(&it.kind, StmtKind::Import(import) if is_library(&import.module)))
        || calls(module).any(|call| match call.method {
            "require" | "import" => call.text().is_some_and(is_library),
            "upsertJobScheduler" | "InjectQueue" => true,
            "add" | "addBulk" => {
                removes || retries || call.receiver.ends_with("Queue") || passes_options(&call)
            }
            method => {
                call.receiver == "BullModule" || (queues.contains(&method) && (removes || has_defaults))
            }
        })
}
