//! Seeded calendar expressions: every construct of the grammar, common mistakes, and typos.

use machine::rng::{below, mix, upper};

pub(crate) struct Generator(pub(crate) u64);

impl Generator {
    pub(crate) fn expression(&mut self) -> String {
        let mut words = Vec::new();
        match self.between(0, 29) {
            0..3 => words.push(self.pick(
                "minutely hourly daily Daily weekly MONTHLY quarterly semiannually bi-annually yearly annually nightly @daily",
            )),
            3 => words.push(format!("@{}", self.between(1_750_000_000, 1_900_000_000))),
            _ => {
                words.extend(self.chance(35).then(|| self.list(Self::weekdays)));
                words.extend(self.chance(55).then(|| self.date()));
                words.extend((words.is_empty() || self.chance(85)).then(|| self.time()));
            }
        }
        let mut text = words.join(" ");
        if self.chance(12) {
            let at = self.between(1, u32::try_from(text.len()).unwrap() - 1) as usize;
            let end = at + usize::from(self.chance(50));
            text.replace_range(at..end, &self.pick("* , . - ~ : / 0 9 ? L _ ").replace('_', " "));
        }
        if self.chance(35) {
            text += " ";
            text += &self.pick("UTC utc Europe/Berlin Europe/Berlin America/New_York Asia/Kolkata Australia/Sydney Mars/Olympus");
        }
        text.trim().to_owned()
    }

    fn weekdays(&mut self) -> String {
        let first = self.pick("Mon Mon Monday tue Wed THU Friday Sat Sun");
        if self.chance(55) {
            first
        } else {
            first + &self.pick(".. .. -") + &self.pick("Wednesday Fri Fri sat Sun Sunday")
        }
    }

    fn date(&mut self) -> String {
        let year = match self.between(0, 9) {
            0..2 => String::new(),
            2..5 => self.component(2024, 2036) + "-",
            5 => self.component(25, 35) + "-",
            _ => "*-".to_owned(),
        };
        year + &self.component(1, 12) + &self.pick("- - - ~") + &self.component(1, 31)
    }

    fn time(&mut self) -> String {
        // Clocks change in the small hours.
        let last_hour = if self.chance(30) { 3 } else { 23 };
        let time = self.component(0, last_hour) + ":" + &self.component(0, 59);
        match self.between(0, 19) {
            0..5 => time + ":" + &self.component(0, 59),
            5 => time + ":" + &self.pick("05.25 0/7.5 1.5..9 23.4200004/3.1700005 59.9999999 0/0.5"),
            _ => time,
        }
    }

    fn component(&mut self, min: u32, max: u32) -> String {
        if self.chance(30) {
            return "*".to_owned();
        }
        self.list(|this| {
            let start = this.between(min, max);
            let end = this.between(start, max);
            let step = this.between(1, (max - min) / 2);
            match this.between(0, 99) {
                0 => format!("*/{step}"),
                1 => format!("{end}..{start}"),
                2 => format!("{start}..{}/{step}", max + 1),
                3 => (max + 1).to_string(),
                4..10 => format!("{min}/{step}"),
                10..16 => format!("{start}/{step}"),
                16..30 => format!("{start}..{end}"),
                30..40 => format!("{start:02}..{end:02}/{step}"),
                40..60 => start.to_string(),
                _ => format!("{start:02}"),
            }
        })
    }

    fn list(&mut self, item: impl Fn(&mut Self) -> String) -> String {
        let count = if self.chance(75) { 1 } else { self.between(2, 3) };
        (0..count).map(|_| item(self)).collect::<Vec<_>>().join(",")
    }

    /// One of the space-separated choices.
    fn pick(&mut self, choices: &str) -> String {
        let choices: Vec<_> = choices.split(' ').collect();
        choices[self.between(1, choices.len().try_into().unwrap()) as usize - 1].to_owned()
    }

    fn chance(&mut self, percent: u32) -> bool {
        self.between(1, 100) <= percent
    }

    fn between(&mut self, min: u32, max: u32) -> u32 {
        self.0 += 1;
        min + below(max - min + 1, upper(mix(self.0)))
    }
}
