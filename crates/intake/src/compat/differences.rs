//! The comparison by exact value.

use crate::{Analysis, Differences};

impl Analysis<'_> {
    /// Like [`Analysis::compare`], but keeps every value apart.
    #[doc(hidden)]
    pub fn differences(&self, members: &[usize]) -> Differences {
        self.compare_exactly(members)
    }
}

#[cfg(test)]
mod tests {
    use crate::{Input, Options, analyze};

    #[test]
    fn values_of_one_kind_stay_apart() {
        let export = br#"{"Messages": [
            {"MessageId": "a", "ReceiptHandle": "r", "Body": "{\"took\": \"300ms\"}"},
            {"MessageId": "b", "ReceiptHandle": "r", "Body": "{\"took\": \"301ms\"}"}]}"#;
        let analysis = analyze(&[Input::new("export.json", export)], &Options::default()).unwrap();
        assert_eq!(analysis.compare(&[0, 1]).masked, ["body.took"]);
        let fields = analysis.differences(&[0, 1]).fields;
        let values: Vec<_> = fields[0].values.iter().filter_map(|it| it.value.as_deref()).collect();
        assert_eq!(values, ["300ms", "301ms"]);
    }
}
