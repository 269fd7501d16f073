//! Sorting and collecting with less generated code, which the triage page has to download.
//!
//! The standard sort compiles to about 4 KB for each call site, and so does `collect()` into a B-tree, because it sorts first.

use std::cmp::Ordering;

/// A stable sort. All callers share one instance of the standard sort, at the cost of an indirect call per comparison.
pub(crate) fn sort_by_key<T, K: Ord>(items: &mut [T], key: impl Fn(&T) -> K) {
    if items.len() > 1 {
        let targets = positions(items.len(), &|a, b| key(&items[a]).cmp(&key(&items[b])));
        permute(targets, &mut |a, b| items.swap(a, b));
    }
}

/// Each item's position in sorted order.
fn positions(len: usize, compare: &dyn Fn(usize, usize) -> Ordering) -> Vec<usize> {
    let mut order: Vec<usize> = (0..len).collect();
    order.sort_by(|a, b| compare(*a, *b));
    let mut positions = vec![0; len];
    for (position, index) in order.into_iter().enumerate() {
        positions[index] = position;
    }
    positions
}

fn permute(mut targets: Vec<usize>, swap: &mut dyn FnMut(usize, usize)) {
    for index in 0..targets.len() {
        while targets[index] != index {
            let target = targets[index];
            swap(index, target);
            targets.swap(index, target);
        }
    }
}

/// Collects into a map or set by insertion. As with `collect()`, the last value of a key wins.
pub(crate) fn collect<T, C: Default + Extend<T>>(items: impl IntoIterator<Item = T>) -> C {
    let mut collection = C::default();
    collection.extend(items);
    collection
}

#[cfg(test)]
mod tests {
    #[test]
    fn sorts_like_the_standard_stable_sort() {
        for len in 0..60 {
            let mut items: Vec<_> = (0..len).map(|index| ((index * index + len) % 7, len - index)).collect();
            let mut expected = items.clone();
            expected.sort_by_key(|it| it.0);
            super::sort_by_key(&mut items, |it| it.0);
            assert_eq!(items, expected);
        }
    }
}
