//! Finds the lines that continue a flow collection or a quoted string with too little indentation.
//!
//! YAML 1.2 forbids them, but CloudFormation, Kubernetes and `PyYAML` accept them. Indenting such a line changes no value.

/// Spaces to insert at the start of a line.
pub(super) struct Padding {
    /// The byte offset of the line.
    pub(super) at: usize,
    pub(super) width: usize,
}

/// The padding that makes each continuation line deeper than the key or dash that its value belongs to.
pub(super) fn paddings(text: &str) -> Vec<Padding> {
    let mut scanner = Scanner { text, at: 0, line_start: 0, parent: None, paddings: Vec::new() };
    while scanner.at < text.len() {
        scanner.block_line();
    }
    scanner.paddings
}

struct Scanner<'a> {
    text: &'a str,
    at: usize,
    line_start: usize,
    /// The column of the latest key or dash.
    parent: Option<usize>,
    paddings: Vec<Padding>,
}

const fn is_blank(byte: u8) -> bool {
    matches!(byte, b' ' | b'\t' | b'\r' | b'\n')
}

impl Scanner<'_> {
    /// The byte that is `offset` ahead. The text ends with newlines.
    fn peek(&self, offset: usize) -> u8 {
        self.text.as_bytes().get(self.at + offset).copied().unwrap_or(b'\n')
    }

    fn skip_until(&mut self, is_end: impl Fn(&Self) -> bool) {
        while self.peek(0) != b'\n' && !is_end(self) {
            self.at += 1;
        }
    }

    fn next_line(&mut self) {
        self.skip_until(|_| false);
        self.at += 1;
        self.line_start = self.at;
    }

    /// The indentation of the line that starts here, unless it is blank.
    fn indentation(&self) -> Option<usize> {
        let width = (0..self.text.len()).take_while(|it| self.peek(*it) == b' ').count();
        (!matches!(self.peek(width), b'\r' | b'\n')).then_some(width)
    }

    fn is_indicator(&self, byte: u8) -> bool {
        self.peek(0) == byte && is_blank(self.peek(1))
    }

    fn is_document_marker(&self) -> bool {
        self.at == self.line_start && [0, 1, 2].map(|it| self.peek(it)) == *b"---" && is_blank(self.peek(3))
    }

    /// Scans a line outside any flow collection, and the lines that continue its value.
    fn block_line(&mut self) {
        if self.is_document_marker() {
            (self.at, self.parent) = (self.at + 3, None);
        }
        // A tag or an anchor is part of the key that follows it.
        let mut node_column = None;
        loop {
            self.skip_until(|it| !is_blank(it.peek(0)));
            let column = *node_column.get_or_insert(self.at - self.line_start);
            match self.peek(0) {
                b'\n' | b'#' => return self.next_line(),
                b'!' | b'&' => {
                    self.skip_until(|it| is_blank(it.peek(0)));
                    continue;
                }
                b'-' | b'?' | b':' if is_blank(self.peek(1)) => {}
                b'"' | b'\'' | b'[' | b'{' => {
                    self.flow_node();
                    self.skip_until(|it| !is_blank(it.peek(0)));
                    if !self.is_indicator(b':') {
                        return self.next_line();
                    }
                }
                _ => {
                    self.skip_until(|it| {
                        it.is_indicator(b':') || (is_blank(it.peek(0)) && it.peek(1) == b'#')
                    });
                    if self.peek(0) != b':' {
                        return self.skip_scalar();
                    }
                }
            }
            (self.at, self.parent, node_column) = (self.at + 1, Some(column), None);
        }
    }

    /// Skips a plain or block scalar. Quotes and brackets in it are only text.
    fn skip_scalar(&mut self) {
        self.next_line();
        while self.at < self.text.len()
            && !self.is_document_marker()
            && self.indentation().is_none_or(|it| Some(it) > self.parent)
        {
            self.next_line();
        }
    }

    /// Scans a quoted string or a flow collection to its end.
    fn flow_node(&mut self) {
        let (mut depth, mut quote, mut is_in_plain) = (0_usize, None, false);
        while self.at < self.text.len() && !self.is_document_marker() {
            match (quote, self.peek(0)) {
                (_, b'\n') => {
                    self.continuation_line();
                    continue;
                }
                (Some(b'"'), b'\\') if self.peek(1) != b'\n' => self.at += 1,
                (Some(b'\''), b'\'') if self.peek(1) == b'\'' => self.at += 1,
                (Some(open), byte) => quote = (byte != open).then_some(open),
                (None, b'#') if is_blank(self.text.as_bytes()[self.at - 1]) => {
                    self.skip_until(|_| false);
                    continue;
                }
                (None, b'!' | b'&') if !is_in_plain => {
                    self.skip_until(|it| is_blank(it.peek(0)) || b",]}".contains(&it.peek(0)));
                    continue;
                }
                (None, byte @ (b'"' | b'\'')) if !is_in_plain => quote = Some(byte),
                (None, b'[' | b'{') => (depth, is_in_plain) = (depth + 1, false),
                (None, b']' | b'}') => (depth, is_in_plain) = (depth.saturating_sub(1), false),
                (None, b',') => is_in_plain = false,
                (None, b':') => is_in_plain &= !is_blank(self.peek(1)),
                (None, byte) => is_in_plain |= !is_blank(byte),
            }
            self.at += 1;
            if depth == 0 && quote.is_none() {
                return;
            }
        }
    }

    fn continuation_line(&mut self) {
        self.next_line();
        if let Some((own, parent)) = self.indentation().zip(self.parent)
            && own <= parent
            && !self.is_document_marker()
        {
            self.paddings.push(Padding { at: self.at, width: parent + 1 - own });
        }
    }
}
