//! Builds sets and maps with less code than `collect`, because the config checker's page has a size budget.

/// An alternative to [`Iterator::collect`] for a `BTreeSet` or `BTreeMap`.
pub(crate) trait CollectTree: Iterator + Sized {
    /// Inserts the items one by one; of equal keys, a map keeps the last value. `collect` sorts them first, which compiles
    /// about 4 KB of WebAssembly for nearly every call site.
    fn collect_tree<C: Default + Extend<Self::Item>>(self) -> C {
        let mut tree = C::default();
        tree.extend(self);
        tree
    }
}

impl<I: Iterator> CollectTree for I {}
