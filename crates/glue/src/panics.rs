//! Makes a panic trap at once, as nightly Rust's `panic = "immediate-abort"` does.
//!
//! No module installs a panic hook, so a panic already ends in the same trap without printing anything. Once the calls are gone,
//! `wasm-opt` removes the code that prepares their messages.

use std::collections::BTreeSet;
use walrus::ir::{Instr, InstrLocId, Unreachable, VisitorMut, dfs_pre_order_mut};
use walrus::{FunctionId, FunctionKind, Module, ValType};

/// Functions of the standard library that always panic or abort. One that is missing here only costs bytes.
const PANICKING: [&str; 11] = [
    "::panicking::panic",
    "::panicking::assert_failed",
    "::option::unwrap_failed",
    "::option::expect_failed",
    "::result::unwrap_failed",
    "::cell::panic_already",
    "::slice::index::slice_index_fail",
    "::str::slice_error_fail",
    "::slice::sort::shared::smallsort::panic_on_ord_violation",
    "::alloc::handle_alloc_error",
    "::raw_vec::handle_error",
];

pub(crate) fn replace_with_traps(module: &mut Module) {
    let functions =
        module.funcs.iter().filter(|function| function.name.as_deref().is_some_and(always_panics));
    let mut traps = Traps(functions.map(walrus::Function::id).collect());
    for (_, function) in module.funcs.iter_local_mut() {
        dfs_pre_order_mut(&mut traps, function, function.entry_block());
    }
}

/// Makes jiff's errors format as empty text. No page shows one: only an `unwrap` in jiff's parser refers to this code, through
/// the function table, where `wasm-opt` cannot see that it is unused.
pub(crate) fn remove_jiff_messages(module: &mut Module) {
    for function in module.funcs.iter_mut() {
        if function.name.as_deref().is_some_and(formats_jiff_error)
            && module.types.results(function.ty()) == [ValType::I32]
            && let FunctionKind::Local(local) = &mut function.kind
        {
            let mut body = local.builder_mut().func_body();
            body.instrs_mut().clear();
            // `Ok(())`
            body.i32_const(0);
        }
    }
}

fn formats_jiff_error(name: &str) -> bool {
    name.split_once(" as core::fmt::")
        .is_some_and(|(owner, _)| owner.starts_with("<jiff") && owner.contains("Error"))
}

/// A demangled name may have a hash after its crate: `core[c593]::option::unwrap_failed`.
fn always_panics(name: &str) -> bool {
    let (krate, path) = name.split_at(name.find("::").unwrap_or(0));
    matches!(krate.split('[').next(), Some("core" | "alloc"))
        && PANICKING.iter().any(|it| path.starts_with(it))
}

/// The functions whose calls become traps.
struct Traps(BTreeSet<FunctionId>);

impl VisitorMut for Traps {
    fn visit_instr_mut(&mut self, instruction: &mut Instr, _: &mut InstrLocId) {
        if matches!(instruction, Instr::Call(call) if self.0.contains(&call.func)) {
            *instruction = Unreachable {}.into();
        }
    }
}
