//! Generates a class, each student's work, and the text that the teacher receives. It shares no code with the gradebook's parser.

use std::collections::{BTreeMap, BTreeSet};

const FIRST_NAMES: [&str; 2] = [
    "สมชาย มาลี อนันต์ กฤต ปิยะ มานะ ชนะ แก้วตา วิชัย สุดา ธนพล ณัฐวุฒิ พิมพ์ชนก อรทัย ศิริพร กมล นภา ภูมิ ชลธิชา วรเมธ",
    "Malee Anan Krit Ploy José Zoë Mark May Sun Nok Olivia Liam Priya Wei Tom Fatima Noah Mint Will Ann",
];
const LAST_NAMES: [&str; 2] = [
    "ใจดี สุขใส ศรีสุข ทองคำ แก้วมณี เพิ่มพูน ส่งศรี บุญมา วงศ์ไทย รักเรียน จันทร์เพ็ญ พงษ์พานิช มีสุข แสงทอง นาคสวัสดิ์ อินทร์แก้ว ชัยมงคล ปัญญาดี สายสมร คำภา",
    "Jaidee Suksai O'Neil Smith-Jones Nguyen García Lee Patel Chen Brown Müller Kim Wong Silva Khan Rossi Ito Novak Berg Cruz",
];
const ATTACHED_BEFORE: [[&str; 4]; 2] = [["", "ส่งงานครับ", "👉", "("], ["", "homework", "👉", "("]];
const ATTACHED_AFTER: [[&str; 5]; 2] = [["", "ค่ะ", "🙏", ".", "ครับผม"], ["", "thanks", "🙏", ".", ")!"]];
const REMARKS: [[&str; 3]; 2] =
    [["ส่งงานค่ะ", "อาจารย์ครับ ขอส่งช้านะครับ", "เสร็จแล้ว"], ["here you go", "Sorry, this is late", "my homework"]];

/// A linear congruential generator.
pub(crate) struct Random(pub(crate) u64);

impl Random {
    pub(crate) fn below(&mut self, count: usize) -> usize {
        self.0 = self.0.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        usize::try_from(self.0 >> 33).unwrap() % count
    }

    pub(crate) fn pick<'a>(&mut self, items: &[&'a str]) -> &'a str {
        items[self.below(items.len())]
    }
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Medium {
    PastedCells,
    PastedCellsWithoutHeader,
    GoogleForms,
    Moodle,
    LineExport,
    LineDesktop,
    WhatsApp,
    Zoom,
    Discord,
    Slack,
    Teams,
    List,
}

pub(crate) const MEDIA: [Medium; 12] = {
    use Medium::{
        Discord, GoogleForms, LineDesktop, LineExport, List, Moodle, PastedCells, PastedCellsWithoutHeader,
        Slack, Teams, WhatsApp, Zoom,
    };
    [
        PastedCells,
        PastedCellsWithoutHeader,
        GoogleForms,
        Moodle,
        LineExport,
        LineDesktop,
        WhatsApp,
        Zoom,
        Discord,
        Slack,
        Teams,
        List,
    ]
};

#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub(crate) struct Work {
    pub(crate) solved: BTreeSet<String>,
    /// The first line of each distinct damaged code.
    pub(crate) damaged_lines: Vec<u32>,
}

pub(crate) struct Class {
    pub(crate) text: String,
    /// The expected work of each student, keyed by ID and name.
    pub(crate) truth: BTreeMap<(String, String), Work>,
    /// The number of codes that were sent without a name.
    pub(crate) anonymous: usize,
}

struct Student {
    id: String,
    first: &'static str,
    last: &'static str,
}

struct Writer<'a> {
    random: Random,
    medium: Medium,
    /// 0 for Thai, 1 for English.
    language: usize,
    codes: &'a [String],
}

impl Writer<'_> {
    fn is_sheet(&self) -> bool {
        MEDIA[..4].contains(&self.medium)
    }

    fn damage(&mut self, code: &str) -> String {
        match self.random.below(3) {
            0 => code[..code.len() - 1 - self.random.below(6)].to_owned(),
            1 => format!("{}x{}", &code[..code.len() - 8], &code[code.len() - 8..]),
            _ => format!("{}!{}", &code[..code.len() - 3], &code[code.len() - 3..]),
        }
    }

    /// The lines of one message, each with the damaged code that ends it, if any.
    fn message(&mut self, work: &mut Work) -> Vec<(String, Option<String>)> {
        let lines = if self.medium == Medium::List { 1 } else { 1 + self.random.below(3) };
        let line = |_| {
            let chosen: Vec<&str> = (0..=self.random.below(6))
                .map(|_| &*self.codes[self.random.below(self.codes.len())])
                .collect();
            work.solved.extend(chosen.iter().map(|code| code.split('.').nth(1).unwrap().to_owned()));
            let mut text = if self.random.below(5) == 0 {
                format!("https://lab.example/practice.html#1.progress.{}", chosen.join(","))
            } else {
                let before = self.random.pick(&ATTACHED_BEFORE[self.language]);
                let codes = chosen.join(self.random.pick(&[" ", "", ", ", ";"]));
                format!("{before}{codes}{}", self.random.pick(&ATTACHED_AFTER[self.language]))
            };
            if self.medium != Medium::List && self.random.below(3) == 0 {
                text = format!("{} {text}", self.random.pick(&REMARKS[self.language]));
            }
            let index = self.random.below(self.codes.len() * 6);
            let damaged = self.codes.get(index).map(|code| self.damage(code));
            text.extend(damaged.iter().flat_map(|code| [" ", code]));
            // What follows a stray character is not part of the code.
            (text, damaged.map(|code| code.split('!').next().unwrap().to_owned()))
        };
        (0..lines).map(line).collect()
    }

    fn header(&self) -> &'static str {
        let both = match self.medium {
            Medium::PastedCells => {
                ["รหัสนักศึกษา\tชื่อ-นามสกุล\tรหัส\tหมายเหตุ\n", "Student ID\tName\tCodes\tComment\n"]
            }
            Medium::GoogleForms => [
                "\u{feff}ประทับเวลา,ที่อยู่อีเมล,ชื่อ,นามสกุล,รหัสประจำตัว,วางรหัสที่นี่,ความคิดเห็น\n",
                "\u{feff}Timestamp,Email Address,First name,Last name,Student ID,Paste your codes,Comment\n",
            ],
            Medium::Moodle => [
                "ชื่อ;นามสกุล;หมายเลขประจำตัว;อีเมล;ข้อความออนไลน์\n",
                "First name;Surname;ID number;Email address;Online text\n",
            ],
            Medium::LineExport => [
                "[LINE] ประวัติการแชทในกลุ่ม DLQ\nบันทึกเมื่อ: 23/12/2569 18:00\n\nพ. 23/12/2569\n",
                "[LINE] Chat history in DLQ\nSaved on: 12/23/2026, 18:00\n\nWed, 12/23/2026\n",
            ],
            Medium::LineDesktop => ["2026.12.23 วันพุธ\n", "2026.12.23 Wednesday\n"],
            Medium::WhatsApp => ["", "12/23/26, 9:00 AM - Messages and calls are end-to-end encrypted.\n"],
            _ => ["", ""],
        };
        both[self.language]
    }

    /// What precedes and follows a message.
    fn frame(&mut self, Student { id, first, last }: &Student, is_multiline: bool) -> (String, &'static str) {
        let clock = format!("{}:{:02}", 10 + self.random.below(2), self.random.below(60));
        let name = format!("{first} {last}");
        let is_thai = self.language == 0;
        match self.medium {
            Medium::PastedCells | Medium::PastedCellsWithoutHeader => {
                (format!("{id}\t{name}\t\""), "\"\tDone")
            }
            Medium::GoogleForms => (
                format!("2026/12/23 {clock}:11 AM GMT+7,s{id}@example.edu,{first},{last},{id},\""),
                "\",\"Thanks, \"\"fun\"\"\"",
            ),
            Medium::Moodle => (format!("{first};{last};{id};s{id}@example.edu;\"<p>"), "</p>\""),
            Medium::LineExport if is_multiline => (format!("{clock}\t{name}\t\""), "\""),
            Medium::LineExport => (format!("{clock}\t{name}\t"), ""),
            Medium::LineDesktop => (format!("{clock} {name} "), ""),
            Medium::WhatsApp if is_thai => (format!("[23/12/69 {clock}:11] {name}: "), ""),
            Medium::WhatsApp => (format!("12/23/26, {clock}\u{202f}AM - {name}: "), ""),
            Medium::Zoom if is_thai => (format!("{clock}:11 จาก {name} ถึง ทุกคน:\n\t"), ""),
            Medium::Zoom => (format!("{clock}:11 From {name} to Everyone: "), ""),
            Medium::Discord if is_thai => (format!("{name} — วันนี้ เวลา {clock}\n"), ""),
            Medium::Discord => (format!("{name} — Today at {clock} AM\n"), ""),
            Medium::Slack => (format!("{name}\n  {clock} AM\n"), "\n"),
            Medium::Teams => (format!("[12/23 {clock} AM] {name}\n"), ""),
            Medium::List => (format!("{name}{}", self.random.pick(&[" ", ": "])), ""),
        }
    }
}

/// Generates a class of at most 400 students, who hand in some of `codes`. All of `codes` must be correct.
pub(crate) fn class(seed: u64, size: usize, medium: Medium, is_thai: bool, codes: &[String]) -> Class {
    let language = usize::from(!is_thai);
    let mut writer = Writer { random: Random(seed), medium, language, codes };
    let offset = writer.random.below(400);
    let nth = |list: [&'static str; 2], index: usize| list[language].split(' ').nth(index % 20).unwrap();
    let student = |number: usize| {
        // In a sheet, the first two students have the same name. 7 and 400 are coprime, so all other names differ.
        let index = (offset + 7 * if writer.is_sheet() { number.max(1) } else { number }) % 400;
        Student {
            id: format!("0{}", 650_000 + number),
            first: nth(FIRST_NAMES, index),
            last: nth(LAST_NAMES, index / 20),
        }
    };
    let students: Vec<Student> = (0..size).map(student).collect();
    let mut class = Class { text: writer.header().to_owned(), truth: BTreeMap::new(), anonymous: 0 };
    let mut line = 1 + class.text.matches('\n').count();
    let mut damaged = BTreeSet::new();
    for turn in 0..size * 3 {
        let student = &students[if turn < size { turn } else { writer.random.below(size) }];
        let can_be_anonymous = turn >= size && matches!(medium, Medium::PastedCells | Medium::List);
        let entry = if can_be_anonymous && writer.random.below(10) == 0 {
            class.anonymous += 1;
            format!("{}{}\n", if writer.is_sheet() { "\t\t" } else { "" }, codes[0])
        } else {
            let id = if writer.is_sheet() { student.id.clone() } else { String::new() };
            let key = (id, format!("{} {}", student.first, student.last));
            let work = class.truth.entry(key.clone()).or_default();
            let is_empty = writer.is_sheet() && writer.random.below(5) == 0;
            let message = if is_empty { Vec::new() } else { writer.message(work) };
            let (before, after) = writer.frame(student, message.len() > 1);
            for (number, (_, code)) in (line + before.matches('\n').count()..).zip(&message) {
                if code.as_ref().is_some_and(|code| damaged.insert((key.clone(), code.clone()))) {
                    work.damaged_lines.push(number.try_into().unwrap());
                }
            }
            let texts: Vec<String> = message.into_iter().map(|(text, _)| text).collect();
            format!("{before}{}{after}\n", texts.join("\n"))
        };
        line += entry.matches('\n').count();
        class.text.push_str(&entry);
    }
    if seed % 2 == 1 {
        class.text = class.text.replace('\n', "\r\n");
    }
    class
}
