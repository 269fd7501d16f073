//! Sorts with less code than the standard methods, because the triage pages have a size budget.

use std::cmp::Ordering;

/// An alternative to [`slice::sort_by_key`], which compiles about 4 KB of WebAssembly for each call site.
pub(crate) trait SortByIndex<T> {
    /// A stable sort. Every caller shares one algorithm, which orders the indexes.
    fn sort_by_index<K: Ord>(&mut self, key: impl Fn(&T) -> K);
}

impl<T> SortByIndex<T> for [T] {
    fn sort_by_index<K: Ord>(&mut self, key: impl Fn(&T) -> K) {
        for (a, b) in swaps(self.len(), &|a, b| key(&self[a]).cmp(&key(&self[b]))) {
            self.swap(a, b);
        }
    }
}

/// The swaps that sort a list, at most one for each item.
#[inline(never)]
fn swaps(length: usize, compare: &dyn Fn(usize, usize) -> Ordering) -> Vec<(usize, usize)> {
    let mut sources: Vec<_> = (0..length).collect();
    sources.sort_by(|a, b| compare(*a, *b));
    let mut swaps = Vec::new();
    for start in 0..length {
        let mut at = start;
        while sources[at] != start {
            let source = std::mem::replace(&mut sources[at], at);
            swaps.push((at, source));
            at = source;
        }
        sources[at] = at;
    }
    swaps
}

#[cfg(test)]
mod tests {
    use super::SortByIndex as _;

    #[test]
    fn agrees_with_the_standard_stable_sort() {
        // Every list of up to six items with three keys.
        for length in 0..=6 {
            for digits in 0..3_u32.pow(length) {
                let mut own: Vec<_> = (0..length).map(|at| (digits / 3_u32.pow(at) % 3, at)).collect();
                let mut expected = own.clone();
                expected.sort_by_key(|it| it.0);
                own.sort_by_index(|it| it.0);
                assert_eq!(own, expected);
            }
        }
    }
}
