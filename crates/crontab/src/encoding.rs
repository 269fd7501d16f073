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

impl Decoded {
    pub(crate) fn of(bytes: &[u8]) -> Self {
        let input = scanner::decode(bytes);
        let is_wide = input.encoding != scanner::Encoding::Utf8;
        // Commands in a legacy encoding must be written back unchanged.
        let bytes = if !is_wide && input.invalid_at.is_some() {
            bytes.strip_prefix("\u{feff}".as_bytes()).unwrap_or(bytes).to_vec()
        } else {
            scanner::blank_fences(input.text).into_owned().into_bytes()
        };
        let mut decoded = Decoded { bytes, has_mark: input.has_bom, is_wide, is_one_line: false };
        if !decoded.bytes.contains(&b'\n') && decoded.bytes.trim_ascii_end().contains(&b'\r') {
            decoded.is_one_line = true;
            decoded.bytes.iter_mut().filter(|byte| **byte == b'\r').for_each(|byte| *byte = b'\n');
        }
        decoded
    }

    /// The text with one substitute character per invalid byte, so that offsets match `bytes`.
    pub(crate) fn text(&self) -> String {
        self.bytes
            .utf8_chunks()
            .flat_map(|chunk| chunk.valid().chars().chain(chunk.invalid().iter().map(|_| '\u{1a}')))
            .collect()
    }

    /// Nothing of the file is text for a cron.
    pub(crate) fn is_unreadable(&self) -> bool {
        self.is_wide || self.is_one_line
    }
}
