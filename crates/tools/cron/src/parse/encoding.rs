//! Decodes a file's bytes, handling UTF-16, byte order marks and CR-only line endings.

/// A decoded file, and the encoding problems that it had.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(crate) struct Decoded {
    pub(crate) bytes: Vec<u8>,
    /// The file began with a byte order mark.
    pub(crate) has_bom: bool,
    /// The file was UTF-16.
    pub(crate) is_utf16: bool,
    /// Lines ended with only a carriage return, so cron sees a single line.
    pub(crate) is_one_line: bool,
}

impl Decoded {
    pub(crate) fn of(bytes: &[u8]) -> Self {
        let input = scanner::decode(bytes);
        let is_utf16 = input.encoding != scanner::Encoding::Utf8;
        // Commands in a legacy encoding must be written back unchanged.
        let bytes = if !is_utf16 && input.invalid_at.is_some() {
            bytes.strip_prefix("\u{feff}".as_bytes()).unwrap_or(bytes).to_vec()
        } else {
            scanner::blank_fences(input.text).into_owned().into_bytes()
        };
        let mut decoded = Decoded { bytes, has_bom: input.has_bom, is_utf16, is_one_line: false };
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

    /// Whether the encoding prevents cron from reading any of the file.
    pub(crate) fn is_unreadable(&self) -> bool {
        self.is_utf16 || self.is_one_line
    }
}
