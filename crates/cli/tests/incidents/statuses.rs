//! The words in which providers report how a payment ended.

use super::random::Random;

/// One provider's outcome column and its values.
#[derive(Clone, Debug)]
pub(super) struct Statuses {
    pub(super) column: &'static str,
    pub(super) charged: &'static [&'static str],
    pub(super) not_charged: Vec<String>,
    /// The payment may or may not have been charged.
    pub(super) unresolved: &'static [&'static str],
}

const DECLINE_REASONS: &str = "insufficient_funds do_not_honor expired_card lost_card stolen_card fraudulent \
    incorrect_cvc invalid_account card_velocity_exceeded pickup_card restricted_card generic_decline";

impl Statuses {
    pub(super) fn generate(random: &mut Random) -> Self {
        let words = |text: &str| text.split(' ').map(str::to_owned).collect();
        let column =
            random.pick(&["status", "status", "Status", "result", "state", "Payment Status", "txn_st"]);
        let (column, charged, not_charged, unresolved): (_, &[_], _, &[_]) = match random.below(8) {
            0 => (column, &["charged"], words("not_charged"), &["pending"]),
            1 => (column, &["Charged", "Charged.", "captured"], words("Declined Voided"), &["Timeout", ""]),
            2 => (column, &["captured", "settled"], words(DECLINE_REASONS), &["processing"]),
            3 => (column, &["OK"], words("NOK ERR"), &["WAIT"]),
            4 => (column, &["E000"], (1..200).map(|code| format!("E{code:03}")).collect(), &["E999"]),
            5 => ("response_code", &["00", "10"], words("05 14 51 54 61"), &["68"]),
            6 => (random.pick(&["charged", "is_paid", "ok"]), &["TRUE"], words("FALSE"), &[""]),
            _ => (random.pick(&["สถานะ", column]), &["สำเร็จ"], words("ไม่สำเร็จ ยกเลิก"), &["รอดำเนินการ"]),
        };
        Statuses { column, charged, not_charged, unresolved }
    }

    /// A status that is true of such a payment.
    pub(super) fn pick(&self, is_charged: bool, random: &mut Random) -> String {
        if random.one_in(12) {
            random.pick(self.unresolved).to_owned()
        } else if is_charged {
            random.pick(self.charged).to_owned()
        } else {
            self.not_charged[random.below(self.not_charged.len())].clone()
        }
    }
}
