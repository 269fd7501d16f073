//! Checks that an exercise's text has one entry for each goal, hint and distractor, in every language that it has.

use super::json::{Checked, Json};
use crate::level::Level;

const MAX_TITLE: usize = 120;
const MAX_PARAGRAPH: usize = 2_000;

/// The key prefix of a distractor that is shown as guidance, not as a mistake. The key under `wrong` omits the prefix.
const GUIDANCE: &str = "next:";

pub(super) fn feedback_name(key: &str) -> &str {
    key.strip_prefix(GUIDANCE).unwrap_or(key)
}

/// The number of hints in the first language's text. This count overrides the exercise's top-level `hints` field.
pub(super) fn hint_count(text: &Json) -> u32 {
    let hints =
        text.fields().ok().and_then(|stories| Some(stories.first()?.get("hints").ok()?.items().ok()?.len()));
    hints.and_then(|count| count.try_into().ok()).unwrap_or(0)
}

pub(super) fn check(text: &Json, level: &Level) -> Checked {
    let stories = text.known_fields(&["en", "th"])?;
    if stories.is_empty() {
        return Err(text.error("missing", ""));
    }
    stories.iter().try_for_each(|story| check_story(story, level))
}

fn check_story(story: &Json, level: &Level) -> Checked {
    story.known_fields(&["title", "story", "goals", "hints", "wrong", "done", "retry"])?;
    check_string(&story.get("title")?, MAX_TITLE)?;
    let mut paragraphs = vec![story.get("story")?, story.get("done")?];
    if let Ok(retry) = story.get("retry") {
        paragraphs.push(retry);
    }
    for (name, expected) in [("goals", level.goal.len()), ("hints", level.hints as usize)] {
        let list = story.get(name)?;
        let mut items = list.items()?;
        if items.len() != expected {
            return Err(list.error("count", &format!("{expected}")));
        }
        paragraphs.append(&mut items);
    }
    let wrong = story.get("wrong")?;
    let names: Vec<&str> =
        level.distractors.iter().map(|distractor| feedback_name(&distractor.key)).collect();
    for name in &names {
        paragraphs.push(wrong.get(name)?);
    }
    if let Some(unused) = wrong.fields()?.iter().find(|field| !names.contains(&field.name())) {
        return Err(unused.error("unused", ""));
    }
    paragraphs.iter().try_for_each(|paragraph| check_string(paragraph, MAX_PARAGRAPH))
}

fn check_string(json: &Json, limit: usize) -> Checked {
    let string = json.string()?;
    if string.trim().is_empty() {
        return Err(json.error("missing", ""));
    }
    if string.chars().nth(limit).is_some() {
        return Err(json.error("too_long", &format!("{limit}")));
    }
    Ok(())
}
