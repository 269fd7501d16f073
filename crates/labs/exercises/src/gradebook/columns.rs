//! Detects a spreadsheet's header row, and which columns identify a student.

use super::headers::starts_with_time;
use super::sheet::Record;
use super::{gather, names};
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

/// What a column holds. Codes are found in every column, whatever its role.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Role {
    /// The student ID.
    Id,
    /// The name, or a part of it.
    Name,
    /// An email address or a user name, which identifies a student who has no ID.
    Email,
    /// Codes, times and comments.
    Other,
    /// The classroom or section, or a part of it.
    Room,
    /// The seat number, which is an ID only with its room.
    Seat,
}

/// The number of leading rows that are searched for the header, since title rows may precede it.
const MAX_TITLE_ROWS: usize = 5;

/// The meaning of a column heading. `by_heading` chooses between headings that compete for one role.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Heading {
    StudentId,
    Id,
    Number,
    Email,
    FullName,
    FirstName,
    LastName,
    Nickname,
    /// The heading mentions a name, which may be that of a school or a project.
    SomeName,
    Room,
    Seat,
    Other,
}

fn heading(cell: &str) -> Option<Heading> {
    if cell.len() > 200 || (cell.contains('@') && !cell.contains(' ')) {
        return None;
    }
    let text = cell.to_lowercase();
    let words: Vec<&str> = text.split(|it: char| !it.is_alphanumeric() && !names::is_thai(it)).collect();
    let has = |list: &str| {
        list.split(' ').any(|it| if it.is_ascii() { words.contains(&it) } else { text.contains(it) })
    };
    // What follows in parentheses is an example or a translation.
    let label = text.split('(').next().unwrap_or_default().trim_matches([' ', '*', ':', '.']);
    let is = |list: &str| list.split(',').any(|it| it == label);
    let is_other = has(
        "timestamp time date comment comments feedback file exercise assignment course group team teacher \
        line response completion ประทับเวลา ไฟล์ วิชา กลุ่ม อาจารย์ หมายเหตุ ความคิดเห็น ยืนยัน",
    );
    let is_first = has("first firstname given ชื่อจริง");
    let is_last = has("last lastname surname family สกุล");
    let is_name = has("name firstname lastname surname fullname ชื่อ สกุล");
    Some(
        if is_other || is("title,prefix,name title,name prefix,คำนำหน้า,คำนำหน้าชื่อ,คำนำหน้านาม")
        {
            Heading::Other
        } else if has("email mail username อีเมล ชื่อผู้ใช้") {
            Heading::Email
        } else if has("nickname nick ชื่อเล่น") && !is_last {
            Heading::Nickname
        } else if is_name {
            let has_both = is_last && (is_first || has("ชื่อ") || text.starts_with("name"));
            match (is_first, is_last) {
                _ if has_both => Heading::FullName,
                (_, true) => Heading::LastName,
                (true, _) => Heading::FirstName,
                _ if is(
                    "name,full name,fullname,your name,student name,ชื่อ,ชื่อนักเรียน,ชื่อนักศึกษา,ชื่อนิสิต,ชื่อผู้เรียน,ชื่อผู้ส่ง",
                ) =>
                {
                    Heading::FullName
                }
                _ => Heading::SomeName,
            }
        } else if (has("seat เลขที่") && !has("ประจำตัว"))
            || is("no,number,roll no,roll number,class no,class number")
        {
            Heading::Seat
        } else if has("studentid idnumber ประจำตัว รหัสนัก รหัสนิสิต รหัสผู้เรียน")
            || (has("student id") && has("number no code") || (has("student") && has("id")))
        {
            Heading::StudentId
        } else if has("id") || is("รหัส") {
            Heading::Id
        } else if is("identifier") {
            Heading::Number
        } else if is("student,learner,sender,who,นักเรียน,นักศึกษา,นิสิต,ผู้เรียน,ผู้ส่ง")
        {
            Heading::FullName
        } else if has("room classroom class section sec ห้อง ชั้น") {
            Heading::Room
        } else if is("code,codes,โค้ด") {
            Heading::Other
        } else {
            return None;
        },
    )
}

/// The index of the first row with a heading that identifies students. Searches `MAX_TITLE_ROWS` rows, and stops at any code.
pub(super) fn find_header(records: &[Record]) -> Option<usize> {
    let is_header = |record: &Record| {
        let filled = record.cells.iter().filter(|cell| !cell.text.trim().is_empty());
        let is_data = |text: &str| names::looks_like_id(text.trim()) || starts_with_time(text);
        filled.clone().count() >= 2
            && !filled.clone().any(|cell| is_data(&cell.text))
            && filled
                .filter_map(|cell| heading(&cell.text))
                .any(|it| !matches!(it, Heading::Other | Heading::Room))
    };
    records.iter().take(MAX_TITLE_ROWS).take_while(|record| !record.has_code()).position(is_header)
}

/// The non-empty cells of one column.
struct Values<'a> {
    texts: Vec<&'a str>,
    has_codes: bool,
}

impl<'a> Values<'a> {
    fn of(rows: &'a [Record], column: usize) -> Self {
        // A row of one cell is a title, or the continuation of a cell that was not quoted.
        let rows = rows.iter().filter(|row| row.cells.len() > 1);
        let cells = rows.filter_map(|row| row.cells.get(column)).filter(|it| !it.text.trim().is_empty());
        let texts: Vec<&str> = cells.clone().map(|cell| cell.text.trim()).collect();
        let has_codes = cells.filter(|cell| cell.has_code).count() * 3 > texts.len();
        Values { texts, has_codes }
    }

    fn mostly(&self, is: impl Fn(&str) -> bool) -> bool {
        !self.has_codes && self.texts.iter().filter(|text| is(text)).count() * 3 > self.texts.len() * 2
    }

    fn distinct(&self) -> usize {
        gather::<_, BTreeSet<&str>>(self.texts.iter()).len()
    }
}

/// The role of each column, from the headings if they identify a student, and otherwise from the values. The `bool` is true
/// if the headings are unambiguous.
pub(super) fn roles(header: Option<&Record>, rows: &[Record], width: usize) -> (Vec<Role>, bool) {
    let columns: Vec<Values> = (0..width).map(|column| Values::of(rows, column)).collect();
    let named = header.map(|header| by_heading(header, &columns));
    let names_student = |roles: &[Role]| {
        roles.iter().any(|role| matches!(role, Role::Id | Role::Name | Role::Email))
            || (roles.contains(&Role::Room) && roles.contains(&Role::Seat))
    };
    named
        .filter(|(roles, _)| names_student(roles))
        .unwrap_or_else(|| (by_values(&columns, rows.len()), false))
}

fn by_heading(header: &Record, columns: &[Values]) -> (Vec<Role>, bool) {
    let headings: Vec<_> = header.cells.iter().map(|cell| heading(&cell.text)).collect();
    let all = |wanted| {
        let is_usable = |it: &Values| !it.has_codes && !it.texts.is_empty() && !it.mostly(names::is_title);
        let columns = headings.iter().zip(columns).enumerate();
        columns.filter(move |(_, (it, values))| **it == Some(wanted) && is_usable(values)).map(|(at, _)| at)
    };
    let find = |wanted| all(wanted).next();
    // Microsoft Forms numbers its responses in a column called ID.
    let is_response_id = |column: &usize| {
        let next = columns.get(column + 1);
        *column == 0
            && next.is_some_and(|it| it.mostly(starts_with_time))
            && !columns[0].mostly(names::looks_like_id)
    };
    let id = find(Heading::StudentId).or(find(Heading::Id).filter(|it| !is_response_id(it)));
    let named = find(Heading::FirstName).or(find(Heading::FullName));
    let first = named.or(all(Heading::SomeName).rev().max_by_key(|it| columns[*it].distinct()));
    let name = match find(Heading::LastName) {
        Some(last) => [first, Some(last)],
        None => [find(Heading::FullName).or(first).or(find(Heading::Nickname)), None],
    };
    let (id, email, seat) = (id.or(find(Heading::Number)), find(Heading::Email), find(Heading::Seat));
    let rooms: Vec<usize> = all(Heading::Room).collect();
    let role = |column| match Some(column) {
        it if it == id => Role::Id,
        it if it == email => Role::Email,
        it if name.contains(&it) => Role::Name,
        it if it == seat => Role::Seat,
        _ if rooms.contains(&column) => Role::Room,
        _ => Role::Other,
    };
    ((0..columns.len()).map(role).collect(), first == named || id.is_some())
}

fn by_values(columns: &[Values], rows: usize) -> Vec<Role> {
    let mut roles = vec![Role::Other; columns.len()];
    // Among several candidates, such as a section and a name, pick the one with the most distinct values, then the leftmost.
    let best = |candidates: &mut dyn DoubleEndedIterator<Item = usize>| {
        candidates.rev().max_by_key(|it| columns[*it].distinct())
    };
    let is_email = |text: &str| text.contains('@') && text.contains('.') && !text.contains(' ');
    let is_id = |text: &str| names::looks_like_id(text) && !starts_with_time(text);
    let is_name = |text: &str| {
        names::may_be_name(names::split_id(text).1)
            && !is_email(text)
            && !is_id(text)
            && !names::is_title(text)
    };
    if let Some(column) = best(&mut (0..columns.len()).filter(|it| columns[*it].mostly(is_id))) {
        roles[column] = Role::Id;
    }
    if let Some(column) = columns.iter().position(|it| it.mostly(is_email)) {
        roles[column] = Role::Email;
    }
    let has_names = |column: &usize| {
        columns.get(*column).is_some_and(|it| it.mostly(is_name) && it.texts.len() * 2 > rows)
    };
    let codes = columns.iter().position(|it| it.has_codes).unwrap_or(columns.len());
    let is_anonymous = roles.iter().all(|role| *role == Role::Other);
    let after_codes = || best(&mut (codes..columns.len()).filter(|it| is_anonymous && has_names(it)));
    if let Some(column) = best(&mut (0..codes).filter(has_names)).or_else(after_codes) {
        roles[column] = Role::Name;
        // First and last names are in neighboring columns of single words.
        let is_part =
            |it: &usize| has_names(it) && columns[*it].mostly(|text| !text.contains(' ') && text.len() > 1);
        let neighbor = [column + 1, column.wrapping_sub(1)].into_iter().find(is_part);
        if let Some(neighbor) = neighbor.filter(|_| is_part(&column)) {
            roles[neighbor] = Role::Name;
        }
    }
    roles
}
