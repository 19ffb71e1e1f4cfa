//! Makes one half-finished edit in a manifest, and sorts a manifest's keys as kubectl does.

use std::ops::Range;

use fastrand::Rng;

use super::edits::{Kind, Manifest, Mistake};

/// A field, and what someone may call it instead.
const OTHER_WORDS: &str = "ami:imageId architecture:arch architectures:platforms \
    capabilities:features capabilityFlavors:flavors class:tier classification:stage \
    cloudProfile:profile cpu:cores credentialsBindingName:credentials cri:runtimes \
    expirationDate:expiryDate image:os infrastructureConfig:infrastructure kubernetes:k8s \
    machine:instance machineCapabilities:features machineImages:images machineTypes:instanceTypes \
    maximum:max memory:ram minimum:min name:title networking:net nodes:nodeCidr parent:base \
    providerConfig:settings region:location regions:locations size:capacity type:flavor \
    usable:enabled values:options version:release versions:releases volume:disk \
    volumeTypes:diskTypes workers:workerPools zones:availabilityZones";

/// The lists that a profile is rejected without.
const REQUIRED_LISTS: [&str; 4] = ["machineImages", "machineTypes", "regions", "versions"];

impl Manifest<'_> {
    fn is_inside(&self, index: usize, key: &str) -> bool {
        (0..index).any(|outer| self.lines[outer].key == key && self.field(outer).contains(&index))
    }

    fn use_other_word(&self, index: usize) -> Option<Mistake> {
        let line = &self.lines[index];
        let word = OTHER_WORDS
            .split(' ')
            .find_map(|pair| pair.strip_prefix(line.key)?.strip_prefix(':'))?;
        Some(self.replace(Kind::OtherWord, index, vec![line.text.replacen(line.key, word, 1)]))
    }

    /// Writes a dash in the indentation of a later field of a list entry, or after it.
    fn add_dash(&self, index: usize) -> Vec<Mistake> {
        let line = &self.lines[index];
        let first = &self.lines[self.entry(index).start];
        if line.has_dash() || !first.has_dash() || first.column != line.column {
            return Vec::new();
        }
        let field = &line.text[line.column..];
        let texts = [format!("{}{field}", first.prefix()), format!("{}- {field}", line.prefix())];
        texts.map(|text| self.replace(Kind::ExtraDash, index, vec![text])).into()
    }

    fn break_first_line(&self, index: usize) -> Vec<Mistake> {
        let line = &self.lines[index];
        let texts =
            [("- ", "-"), (": ", ":"), (":", "")].map(|(old, new)| line.text.replacen(old, new, 1));
        let broken = texts.into_iter().filter(|text| line.has_dash() && text != line.text);
        broken.map(|text| self.replace(Kind::Punctuation, index, vec![text])).collect()
    }

    fn empty_list(&self, index: usize, random: &mut Rng) -> Option<Mistake> {
        let line = &self.lines[index];
        let is_parent = self.lines[1].value == "CloudProfile";
        if !is_parent || !REQUIRED_LISTS.contains(&line.key) {
            return None;
        }
        let mut replacement = vec![String::new(); self.field(index).len()];
        replacement[0] = line.with_value(random.choice(["[]", "null", ""])?);
        Some(self.replace(Kind::EmptyList, index, replacement))
    }

    /// Drops a version from `providerConfig`. What is left to mark is the version in `spec`.
    fn drop_provider_image(&self, index: usize) -> Option<Mistake> {
        let line = &self.lines[index];
        if line.key != "version" || !self.is_inside(index, "providerConfig") {
            return None;
        }
        let entry = self.entry(index);
        let listed = self.lines.iter().position(|other| other.value == line.value)?;
        let mistake =
            self.replace(Kind::MissingProviderImage, entry.start, vec![String::new(); entry.len()]);
        Some(Mistake { marked: self.entry(listed), ..mistake })
    }

    fn rename_capability(&self, index: usize) -> Option<Mistake> {
        let line = &self.lines[index];
        (line.key == "name" && self.is_inside(index, "machineCapabilities")).then(|| {
            self.replace(Kind::RenamedCapability, index, vec![line.with_value("platform")])
        })
    }

    /// Writes `x86_64` in all entries of a list.
    fn repeat_value(&self, index: usize) -> Option<Mistake> {
        let entry = self.field(index);
        let lines = self.lines[entry.clone()].iter().map(|line| line.text);
        if !self.lines[index].key.starts_with("machine")
            || lines.clone().filter(|line| line.contains("amd64")).count() < 2
        {
            return None;
        }
        let replacement =
            lines.map(|line| line.replace(" amd64", " x86_64").replace("[amd64", "[x86_64"));
        Some(Mistake { entry, ..self.replace(Kind::RepeatedValue, index, replacement.collect()) })
    }

    /// Writes the map or the list entries in `range` with sorted keys.
    fn write_sorted(&self, mut range: Range<usize>, text: &mut String) {
        while !range.is_empty() {
            let first = &self.lines[range.start];
            let end = self.entry(range.start).end;
            let mut keys = Vec::from_iter(
                (range.start..end).filter(|key| self.lines[*key].column == first.column),
            );
            keys.sort_by_key(|key| self.lines[*key].key);
            let mut prefix = first.prefix().to_owned();
            for key in keys {
                text.extend([&prefix, &self.lines[key].text[first.column..], "\n"]);
                self.write_sorted(key + 1..self.field(key).end, text);
                prefix = " ".repeat(first.column);
            }
            range.start = end;
        }
    }
}

pub(super) fn sort_keys(text: &str) -> String {
    let manifest = Manifest::parse(text);
    let mut sorted = String::new();
    manifest.write_sorted(0..manifest.lines.len(), &mut sorted);
    sorted
}

pub(super) fn list_slips(text: &str, random: &mut Rng) -> Vec<Mistake> {
    let manifest = Manifest::parse(text);
    let mut mistakes = Vec::new();
    for index in 0..manifest.lines.len() {
        mistakes.extend(manifest.use_other_word(index));
        mistakes.extend(manifest.add_dash(index));
        mistakes.extend(manifest.break_first_line(index));
        mistakes.extend(manifest.empty_list(index, random));
        mistakes.extend(manifest.drop_provider_image(index));
        mistakes.extend(manifest.rename_capability(index));
        mistakes.extend(manifest.repeat_value(index));
    }
    mistakes
}
