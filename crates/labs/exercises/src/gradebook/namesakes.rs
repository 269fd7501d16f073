//! Asks about the chat lines or spreadsheet rows that are grouped as one student but may be from several, and applies the answers.

use super::chat::Sender;
use super::doubts::{Answers, Doubt, DoubtKind};
use super::names::{self, key};
use super::students::{self, Identity};
use super::{Role, SheetColumn, Submission, excerpt, gather};
use std::collections::{BTreeMap, BTreeSet};

/// The doubts, and what their answers leave to do.
#[derive(Default)]
pub(super) struct Namesakes {
    pub(super) doubts: Vec<Doubt>,
    /// The indexes of the submissions in an unanswered doubt.
    pub(super) open: Vec<usize>,
    /// The submission indexes of two students whom a doubt already compares.
    pub(super) compared: Vec<[usize; 2]>,
}

/// Gives each student whom the answers tell apart an identity of their own. A chat has no `columns`.
pub(super) fn separate(
    submissions: &mut [Submission],
    columns: &[SheetColumn],
    answers: &Answers,
) -> Namesakes {
    let (students, owners) = students::group(submissions);
    let mut groups = vec![Vec::new(); students.len()];
    for (index, owner) in owners.into_iter().enumerate() {
        if let Some(owner) = owner {
            groups[owner].push(index);
        }
    }
    let taken: BTreeSet<String> = gather(students.iter().map(|it| key(&it.identity.name)));
    let mut separator = Separator { submissions, answers, result: Namesakes::default() };
    let has_id_column = columns.iter().any(|column| column.role == Role::Id);
    for mut group in groups {
        if columns.is_empty() {
            separator.sender(group, &taken);
            continue;
        }
        separator.shared_seats(&group);
        // A hand-in represents its row.
        group.retain(|it| separator.submissions[*it].is_hand_in || !separator.submissions[*it].has_hand_in);
        separator.rows(group.clone());
        if !has_id_column {
            separator.ids_in_names(group);
        }
    }
    separator.result
}

pub(super) struct Separator<'a> {
    pub(super) submissions: &'a mut [Submission],
    answers: &'a Answers<'a>,
    pub(super) result: Namesakes,
}

impl Separator<'_> {
    /// Records a doubt about `members`, and returns the teacher's answer.
    pub(super) fn ask(&mut self, doubt: Doubt, members: &[usize]) -> Option<bool> {
        let answer = self.answers.get(&*doubt.key).copied();
        if answer.is_none() {
            self.result.open.extend(members);
        }
        self.result.doubts.push(doubt);
        answer
    }

    pub(super) fn identity(&mut self, member: usize) -> &mut Identity {
        self.submissions[member].identity.get_or_insert_default()
    }

    /// An ID in the name's cell may be a room's, so such rows are compared like a chat's senders.
    fn ids_in_names(&mut self, mut members: Vec<usize>) {
        members
            .retain(|it| !self.identity(*it).student_id().is_empty() && self.identity(*it).email.is_empty());
        if members.iter().all(|it| self.submissions[*it].is_hand_in) {
            return;
        }
        for member in &members {
            self.submissions[*member].sender = Some(Sender::marked(self.identity(*member).label()));
        }
        self.lines(&members, false);
    }

    /// Asks about a student's rows, if one of them has only a name.
    fn rows(&mut self, members: Vec<usize>) {
        let has_only_name = |it: &Submission| {
            !it.is_hand_in && it.identity.as_ref().is_some_and(|it| it.id.is_empty() && it.email.is_empty())
        };
        let mut unidentified = members.clone();
        unidentified.retain(|it| has_only_name(&self.submissions[*it]));
        let (Some(&first), 2..) = (unidentified.first(), members.len()) else { return };
        let rows =
            members.iter().map(|it| (self.identity(*it).label(), self.submissions[*it].line)).collect();
        let Identity { name, place, .. } = self.identity(first);
        let key = format!("rows\t{}\t{place}\t{}", key(name), members.len());
        if self.ask(Doubt::new(DoubtKind::RepeatedName, rows, key), &members) == Some(false) {
            for (number, member) in unidentified.into_iter().enumerate() {
                self.identity(member).distinguish(number);
            }
            self.result.compared.extend(<[usize; 2]>::try_from(members).ok());
        }
    }

    /// Asks about a student's chat lines. `taken` has every student's normalized name.
    fn sender(&mut self, mut members: Vec<usize>, taken: &BTreeSet<String>) {
        // A hand-in or the class list can confirm that an emoji is a whole name.
        let is_emoji = (members.iter())
            .all(|it| self.submissions[*it].sender.as_ref().is_some_and(|it| names::is_symbols(&it.name)));
        let hand_in = members.iter().copied().find(|it| self.submissions[*it].is_hand_in);
        members.retain(|it| self.submissions[*it].sender.is_some());
        // A line without an ID was matched with the hand-in by its name alone, so their names are compared too.
        if let Some(hand_in) = hand_in.filter(|_| members.iter().any(|it| self.identity(*it).id.is_empty())) {
            self.submissions[hand_in].sender = Some(Sender::marked(self.identity(hand_in).name.clone()));
            members.push(hand_in);
        }
        if is_emoji {
            let name = excerpt(&names::extended(&self.shared_words(&members), 1));
            if !taken.contains(&key(&name)) {
                for member in &members {
                    self.identity(*member).name.clone_from(&name);
                }
            }
        }
        self.lines(&members, is_emoji);
    }

    fn words(&self, member: usize) -> &[String] {
        self.submissions[member].sender.as_ref().map_or_default(|it| &it.words[..])
    }

    /// The words with which all of these lines start.
    fn shared_words(&self, members: &[usize]) -> Vec<String> {
        let mut shared = members.first().map_or_default(|it| self.words(*it));
        for member in members {
            shared = &shared[..shared.iter().zip(self.words(*member)).take_while(|(a, b)| a == b).count()];
        }
        shared.to_vec()
    }

    /// Asks about lines whose words differ. If they are from different students, the first word that differs divides them,
    /// and each part is examined again.
    fn lines(&mut self, members: &[usize], is_emoji: bool) {
        let spellings = partition(members, |it| self.words(it).join(" "));
        if spellings.len() < 2 {
            return;
        }
        let shared = self.shared_words(members);
        let parts = partition(members, |it| self.words(it).get(shared.len()).cloned().unwrap_or_default());
        let is_name = |word: &str| !word.is_empty() && !names::is_message_word(word);
        let is_apart =
            is_emoji && names::is_symbols(&shared.concat()) && parts.iter().any(|(word, _)| is_name(word));
        let doubt = Doubt::new(
            if is_apart { DoubtKind::SameEmoji } else { DoubtKind::SimilarSender },
            spellings.iter().map(|(it, lines)| (excerpt(it), self.submissions[lines[0]].line)).collect(),
            spellings.iter().fold("lines".to_owned(), |key, (it, _)| key + "\t" + it),
        );
        if self.ask(doubt, members).unwrap_or(!is_apart) {
            return;
        }
        if let [(_, one), (_, other)] = &parts[..] {
            self.result.compared.push([one[0], other[0]]);
        }
        for (number, (word, part)) in parts.iter().enumerate() {
            let written = excerpt(&names::extended(&self.shared_words(part), shared.len() + 1));
            // Two remarks may be by one sender. With the same name, they get a doubt of their own.
            let is_remark = !is_name(word) && !word.starts_with(char::is_uppercase);
            let keeps_name = is_remark && parts.len() > 2 && !shared.is_empty();
            let name = if keeps_name { excerpt(&shared.join(" ")) } else { written.clone() };
            for member in part {
                if self.submissions[*member].is_hand_in {
                    continue;
                }
                let identity = self.identity(*member);
                // An ID that different students share, such as their room's, is a part of the name.
                identity.id.clear();
                identity.name.clone_from(&name);
                identity.distinguish(number);
                self.submissions[*member].other_name = Some(written.clone());
            }
            self.lines(part, is_emoji);
        }
    }
}

/// Groups `members` by a text, in order of first appearance.
pub(super) fn partition(members: &[usize], text_of: impl Fn(usize) -> String) -> Vec<(String, Vec<usize>)> {
    let mut parts: Vec<(String, Vec<usize>)> = Vec::new();
    let mut places: BTreeMap<String, usize> = BTreeMap::new();
    for member in members.iter().copied() {
        let place = *places.entry(text_of(member)).or_insert(parts.len());
        if place == parts.len() {
            parts.push((text_of(member), Vec::new()));
        }
        parts[place].1.push(member);
    }
    parts
}
