//! The combinations of setting values that an export tries, to cover what any site could get. Pure.

use std::collections::{BTreeMap, BTreeSet};

use super::answers::{default_of, kind};
use super::{Setting, SettingType};

/// Above this number of combinations, each value is tried separately.
pub const MOST: usize = 64;
/// The value for a text setting that has neither a default nor an example.
pub const PLACEHOLDER: &str = "kk-example";

pub type PlainAnswers = BTreeMap<String, String>;

/// The default or the example of a setting.
pub fn given(setting: &Setting) -> Option<String> {
    default_of(setting).or_else(|| Some(setting.example.clone()).filter(|example| !example.is_empty()))
}

/// Returns the values of a setting that may change the result, the usual value first.
fn candidates(setting: &Setting) -> Vec<String> {
    let others: Vec<String> = match kind(setting) {
        _ if !setting.choices.is_empty() => setting.choices.clone(),
        SettingType::Boolean => vec![true.to_string(), false.to_string()],
        SettingType::Number => setting.min.iter().chain(&setting.max).map(i64::to_string).collect(),
        SettingType::Text => Vec::new(),
    };
    let mut seen = BTreeSet::new();
    let mut all: Vec<String> =
        given(setting).into_iter().chain(others).filter(|one| seen.insert(one.clone())).collect();
    if all.is_empty() {
        all.push(if kind(setting) == SettingType::Number { "1" } else { PLACEHOLDER }.to_owned());
    }
    all
}

/// Sets of setting values, the defaults first.
pub struct Variants {
    pub answers: Vec<PlainAnswers>,
    /// Whether the list covers all combinations.
    pub complete: bool,
}

/// Returns the variants that differ in the settings named in `used`.
pub fn variants(settings: &[Setting], used: &BTreeSet<&str>) -> Variants {
    let plain = settings.iter().filter(|setting| !setting.secret);
    let candidates: Vec<(&String, Vec<String>)> = plain.map(|setting| (&setting.name, candidates(setting))).collect();
    let usual: PlainAnswers = candidates.iter().map(|(name, all)| ((*name).clone(), all[0].clone())).collect();
    let varied: Vec<_> = candidates.iter().filter(|(name, _)| used.contains(name.as_str())).collect();
    let count = varied.iter().try_fold(1usize, |count, (_, all)| count.checked_mul(all.len()));
    let complete = count.is_some_and(|count| count <= MOST);
    let mut answers = vec![usual.clone()];
    for (name, all) in &varied {
        let bases = if complete { answers.clone() } else { vec![usual.clone()] };
        for (base, answer) in bases.iter().flat_map(|base| all[1..].iter().map(move |answer| (base, answer))) {
            let mut variant = base.clone();
            variant.insert((*name).clone(), answer.clone());
            answers.push(variant);
        }
    }
    if !complete {
        let mut all_on = usual;
        let switches = varied.iter().filter(|(_, all)| all.iter().any(|answer| answer == "true"));
        all_on.extend(switches.map(|(name, _)| ((*name).clone(), true.to_string())));
        answers.push(all_on);
    }
    Variants { answers, complete }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn switches(count: usize) -> Variants {
        let setting = |index| Setting { name: format!("s{index}"), default: false.into(), ..Setting::default() };
        let settings: Vec<Setting> = (0..=count).map(setting).collect();
        variants(&settings, &settings[1..].iter().map(|setting| setting.name.as_str()).collect())
    }

    #[test]
    fn few_settings_are_tried_in_all_combinations_and_many_alone() {
        let few = switches(3);
        assert_eq!((few.answers.iter().collect::<BTreeSet<_>>().len(), few.complete), (8, true));
        assert!(few.answers[0].values().all(|answer| answer == "false"));
        let many = switches(100);
        assert_eq!((many.answers.len(), many.complete), (102, false));
        assert_eq!(many.answers[101].values().filter(|answer| *answer == "true").count(), 100);
    }
}
