//! A message can have several keys, and its copy only some of them.

use super::copies::{plan, sent, sets};
use super::operation_ids::sqs;
use serde_json::{Value, json};

const ID: &str = "body.event_id";

/// The content hash, and the name for `not-copies`, that release `ebef5562` gave to a message with the keys `k-1` and `k-2`.
const RELEASED_HASH: &str = "21fbcc9a1180d3749842735ce7bfc5af1928fae94c44031deefd1dcd721d48a5";
const RELEASED_NAME: &str = "6769ea534b0d6b03";

/// One publish of an order for each list of keys.
fn export(keys: &[&[&str]]) -> Vec<Value> {
    let publish = |(number, keys): (usize, &&[&str])| {
        let mut body = json!({"event_id": number, "order_id": "o-1"});
        for (name, key) in ["idempotency_key", "operation_id"].into_iter().zip(*keys) {
            body[name] = json!(key);
        }
        sqs(number, &body)
    };
    keys.iter().enumerate().map(publish).collect()
}

#[test]
fn keys_agree_if_all_of_one_are_among_the_others() {
    let terms = json!({"hold-copies": true});
    let both: &[&str] = &["k-1", "k-2"];
    let cases: [(&[&str], bool); 6] = [
        (&["k-1"], true),
        (&["k-2"], true),
        (&["k-2", "k-1"], true),
        (&["k-1", "k-3"], false),
        (&["k-3"], false),
        (&["k-"], false),
    ];
    for (other, is_copy) in cases {
        for pair in [[both, other], [other, both]] {
            let export = export(&pair);
            assert_eq!(sent(&export, ID, &terms, &[]).len() == 1, is_copy, "{pair:?}");
            let earlier = plan(&export[..1], ID, &terms, &[]).0;
            assert_eq!(sent(&export[1..], ID, &terms, &earlier).is_empty(), is_copy, "{pair:?}");
        }
    }
}

#[test]
fn the_message_with_the_most_keys_is_the_original() {
    let terms = json!({"hold-copies": true});
    assert_eq!(sent(&export(&[&[], &["k-1"], &["k-1", "k-2"]]), ID, &terms, &[]), [3]);
    assert_eq!(sent(&export(&[&["k-1"], &["k-1", "k-2"], &["k-1", "k-3"]]), ID, &terms, &[]), [2, 3]);
    assert_eq!(sent(&export(&[&["k-1"], &["k-2"], &["k-1", "k-2"]]), ID, &terms, &[]), [3]);
}

#[test]
fn released_labels_hashes_and_names_keep_their_meaning() {
    let export = export(&[&["k-1", "k-2"], &["k-1", "k-2"], &["k-1"], &["k-1"]]);
    let first = &plan(&export, ID, &json!({}), &[]).0[0];
    assert_eq!([&first["content_sha256"], &first["key"]], [RELEASED_HASH, "k-1 k-2"]);
    assert_eq!(sent(&export, ID, &json!({"hold-copies": true, "not-copies": RELEASED_NAME}), &[]), [1, 2, 3]);
}

#[test]
fn a_released_answer_does_not_release_a_conflict() {
    let export = export(&[&["k-1", "k-2"], &["k-1"]]);
    let (sent, held) = plan(&export, "body.idempotency_key", &json!({"hold-copies": true}), &[]);
    assert_eq!((sent.len(), [&held[0]["cause"], &held[1]["cause"]]), (0, [&json!("conflict"); 2]));
    // No answer could send one, so there is no question.
    assert_eq!(sets(export, "body.idempotency_key"), "");
}
