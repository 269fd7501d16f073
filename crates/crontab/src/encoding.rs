//! The text of a file from its bytes, however Windows or an old editor saved it.

/// A file as text, and what stood in the way.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(crate) struct Decoded {
    pub(crate) bytes: Vec<u8>,
    /// A byte order mark stood before the first line.
    pub(crate) has_mark: bool,
    /// Every character took two bytes.
    pub(crate) is_wide: bool,
    /// Lines ended with a carriage return alone.
    pub(crate) is_one_line: bool,
}

/// From how many bytes on a file without a mark is taken for UTF-16: fewer may be anything.
const ENOUGH: usize = 16;

impl Decoded {
    pub(crate) fn of(bytes: &[u8]) -> Self {
        let (first, second): (Vec<u8>, Vec<u8>) =
            bytes.chunks_exact(2).map(|pair| (pair[0], pair[1])).unzip();
        // Schedules have digits and stars: in UTF-16 every other byte of them is 0.
        let is_empty =
            |half: &[u8]| half.iter().map(|byte| usize::from(*byte == 0)).sum::<usize>() * 4 > half.len() * 3;
        let is_full = |half: &[u8]| !half.contains(&0);
        let is_long = bytes.len() >= ENOUGH && bytes.len().is_multiple_of(2);
        let is_little = bytes.starts_with(&[0xff, 0xfe]) || (is_long && is_empty(&second) && is_full(&first));
        let is_big = bytes.starts_with(&[0xfe, 0xff]) || (is_long && is_empty(&first) && is_full(&second));
        let mut decoded = Decoded { is_wide: is_little || is_big, ..Decoded::default() };
        if decoded.is_wide {
            let join = |(first, second): (u8, u8)| {
                if is_little {
                    u16::from_le_bytes([first, second])
                } else {
                    u16::from_be_bytes([first, second])
                }
            };
            let units = first.into_iter().zip(second).map(join);
            let text: String =
                char::decode_utf16(units).map(|it| it.unwrap_or(char::REPLACEMENT_CHARACTER)).collect();
            decoded.bytes = text.into_bytes();
        } else {
            decoded.bytes = bytes.to_vec();
        }
        if decoded.bytes.starts_with("\u{feff}".as_bytes()) {
            decoded.has_mark = true;
            decoded.bytes.drain(..3);
        }
        if !decoded.bytes.contains(&b'\n') && decoded.bytes.trim_ascii_end().contains(&b'\r') {
            decoded.is_one_line = true;
            decoded.bytes.iter_mut().filter(|byte| **byte == b'\r').for_each(|byte| *byte = b'\n');
        }
        decoded
    }

    /// Nothing of the file is text for a cron.
    pub(crate) fn is_unreadable(&self) -> bool {
        self.is_wide || self.is_one_line
    }
}
