//! Interns the values that many messages have in common, to save memory.

use std::collections::BTreeSet;
use std::sync::Arc;

/// Keeps one copy of each distinct string or slice.
pub(crate) struct Interner<T: ?Sized>(BTreeSet<Arc<T>>);

impl<T: ?Sized> Default for Interner<T> {
    fn default() -> Self {
        Interner(BTreeSet::new())
    }
}

impl<T: Ord + ?Sized> Interner<T> {
    pub(crate) fn intern<'a>(&mut self, value: &'a T) -> Arc<T>
    where
        Arc<T>: From<&'a T>,
    {
        if let Some(shared) = self.0.get(value) {
            return Arc::clone(shared);
        }
        let shared = Arc::from(value);
        self.0.insert(Arc::clone(&shared));
        shared
    }
}

impl<T: Ord> Interner<T> {
    pub(crate) fn share(&mut self, value: T) -> Arc<T> {
        self.0.get(&value).cloned().unwrap_or_else(|| {
            let shared = Arc::new(value);
            self.0.insert(Arc::clone(&shared));
            shared
        })
    }
}
