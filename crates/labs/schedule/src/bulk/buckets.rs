//! The bucket calendar: timers are bucketed by due time, and a bucket is sorted when it comes due.

use super::near::Near;
use super::plan::{BATCH, ID_BITS, SPAN};
use super::store::{Refusal, bytes, filled};

/// The number of low due-time bits that a bucket spans: what a 32-bit entry has left after the timer ID.
const WIDTH: u32 = 32 - ID_BITS;

/// The number of buckets. They form a circular buffer, so time can continue past the last one.
const BUCKETS: u32 = SPAN >> WIDTH;

/// Words per chunk: a link to the previous chunk, then entries. Larger chunks waste memory, and smaller ones are slower.
const CHUNK: u32 = 64;

/// The end of a chain: chunk 0 belongs to no bucket.
const NONE: u32 = 0;

/// A bucket calendar. Each entry is 32 bits: the seconds since the start of its bucket, then the timer ID.
///
/// A bucket is a linked list of chunks, and entries are appended to the last chunk. This is fast because the last chunks are few
/// enough to stay in the CPU cache, an entry is not read again until its bucket is due, and a timer takes only 4 bytes.
pub(super) struct Buckets {
    /// For each bucket, the index in `chunks` of the last word written.
    last: Vec<u32>,
    chunks: Vec<u32>,
    /// The head of the linked list of freed chunks.
    free: u32,
    /// The first chunk that has never been used.
    fresh: u32,
    /// The sorted entries of the most recently opened bucket.
    near: Near,
    /// The first bucket that has not been opened, counted from time 0.
    next: u32,
}

impl Buckets {
    pub(super) fn bytes_for(timers: u32) -> u64 {
        let words = u64::from(max_chunks(timers)) * u64::from(CHUNK);
        4 * (u64::from(BUCKETS) + words + u64::from(near_capacity(timers)))
    }

    pub(super) fn new(timers: u32) -> Result<Self, Refusal> {
        Ok(Buckets {
            last: filled(BUCKETS, last_word(NONE))?,
            chunks: filled(max_chunks(timers) * CHUNK, 0)?,
            free: NONE,
            fresh: NONE + 1,
            near: Near::new(near_capacity(timers))?,
            next: 0,
        })
    }

    pub(super) fn bytes(&self) -> u64 {
        bytes(&self.last) + bytes(&self.chunks) + self.near.bytes()
    }

    #[inline]
    pub(super) fn insert(&mut self, timer: u32, due: u32) {
        // The shift drops the high bits of the due time, which the bucket implies.
        let entry = due << ID_BITS | timer;
        if due >> WIDTH < self.next {
            return self.near.insert(entry);
        }
        let last = &mut self.last[((due >> WIDTH) % BUCKETS) as usize];
        let mut word = *last + 1;
        if word.is_multiple_of(CHUNK) {
            let chunk = if self.free == NONE { self.fresh } else { self.free };
            let first = &mut self.chunks[(chunk * CHUNK) as usize];
            if self.free == NONE {
                self.fresh += 1;
            } else {
                self.free = *first;
            }
            *first = *last / CHUNK;
            word = chunk * CHUNK + 1;
        }
        self.chunks[word as usize] = entry;
        *last = word;
    }

    pub(super) fn claim(&mut self, now: u32, batch: &mut Vec<u32>) {
        loop {
            let is_open = now >> WIDTH < self.next;
            // Every entry in a bucket earlier than the current one is due.
            let end = if is_open { now << ID_BITS | ((1 << ID_BITS) - 1) } else { u32::MAX };
            if !self.near.claim(end, batch) || is_open {
                return;
            }
            self.open();
        }
    }

    /// Moves the next bucket's entries into `near`, with a counting sort by second.
    fn open(&mut self) {
        let last = std::mem::replace(&mut self.last[(self.next % BUCKETS) as usize], last_word(NONE));
        self.next += 1;
        let mut places = [0_u32; 1 << WIDTH];
        let (mut chunk, mut words) = (last / CHUNK, last % CHUNK);
        while chunk != NONE {
            let (before, entries) = split(&mut self.chunks, chunk, words);
            for entry in entries {
                places[(*entry >> ID_BITS) as usize] += 1;
            }
            (chunk, words) = (*before, CHUNK - 1);
        }
        let mut count = 0;
        for place in &mut places {
            count += *place;
            *place = count;
        }
        let (chunks, free) = (&mut self.chunks, &mut self.free);
        self.near.refill(|near| {
            near.resize(count as usize, 0);
            let (mut chunk, mut words) = (last / CHUNK, last % CHUNK);
            while chunk != NONE {
                let (before, entries) = split(chunks, chunk, words);
                // Iterate in reverse so that the sort is stable.
                for entry in entries.iter().rev() {
                    let place = &mut places[(*entry >> ID_BITS) as usize];
                    *place -= 1;
                    near[*place as usize] = *entry;
                }
                let next = std::mem::replace(before, *free);
                *free = chunk;
                (chunk, words) = (next, CHUNK - 1);
            }
        });
    }
}

/// Splits a chunk into its link to the previous chunk and its first `words` entries.
fn split(chunks: &mut [u32], chunk: u32, words: u32) -> (&mut u32, &[u32]) {
    let at = (chunk * CHUNK) as usize;
    let (before, entries) = chunks[at..=at + words as usize].split_at_mut(1);
    (&mut before[0], entries)
}

fn last_word(chunk: u32) -> u32 {
    chunk * CHUNK + CHUNK - 1
}

/// An upper bound on the chunks needed: the full ones, a partial one per bucket, and the reserved chunk 0.
fn max_chunks(timers: u32) -> u32 {
    timers / (CHUNK - 1) + timers.min(BUCKETS) + 1
}

/// The capacity of `near`: twice the average bucket size, plus room for retried batches.
fn near_capacity(timers: u32) -> u32 {
    timers.min(timers / BUCKETS * 2 + 8 * BATCH)
}
