//! Finds the records in a stream of JSON values, however the regions were joined.

use std::fmt;
use std::io::{self, Read};

use serde::de::{self, DeserializeSeed, Deserializer, IgnoredAny, MapAccess, SeqAccess, Visitor};
use serde_json::{Map, Value};

use super::{Collector, clouds};

/// The keys whose values are lists of records, in lowercase.
const LISTS: [&str; 4] = ["flavors", "instancetypes", "items", "value"];
/// The keys that refer to the next page of a response.
const NEXT_PAGE: [&str; 3] = ["nextlink", "nextpagetoken", "nexttoken"];

pub(super) fn read_json(input: impl Read, collector: &mut Collector<'_>) -> io::Result<()> {
    let mut finder = RecordFinder { collector, has_next_page: false };
    let mut deserializer =
        serde_json::Deserializer::from_reader(io::BufReader::new(WithoutMarks(input)));
    // `end` consumes only whitespace, and fails if another value follows.
    while let Err(error) = deserializer.end() {
        let result =
            if error.is_io() { Err(error) } else { (&mut finder).deserialize(&mut deserializer) };
        result.map_err(|error| {
            if error.is_eof() {
                io::Error::other(format!(
                    "it is cut off at line {}, column {}",
                    error.line(),
                    error.column()
                ))
            } else if error.is_syntax() {
                io::Error::other(format!("invalid JSON: {error}"))
            } else {
                io::Error::other(error)
            }
        })?;
    }
    if finder.has_next_page {
        return Err(io::Error::other("it is cut off: its last page refers to another one"));
    }
    Ok(())
}

/// Blanks the byte order mark that each of several joined files may have. No field that is read has
/// other characters outside ASCII.
struct WithoutMarks<R>(R);

impl<R: Read> Read for WithoutMarks<R> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let count = self.0.read(buffer)?;
        if !buffer[..count].is_ascii() {
            buffer[..count]
                .iter_mut()
                .filter(|byte| !byte.is_ascii())
                .for_each(|byte| *byte = b' ');
        }
        Ok(count)
    }
}

struct RecordFinder<'f, 'c> {
    collector: &'f mut Collector<'c>,
    has_next_page: bool,
}

impl<'de> DeserializeSeed<'de> for &mut RecordFinder<'_, '_> {
    type Value = ();

    fn deserialize<D: Deserializer<'de>>(self, deserializer: D) -> Result<(), D::Error> {
        deserializer.deserialize_any(self)
    }
}

impl<'de> Visitor<'de> for &mut RecordFinder<'_, '_> {
    type Value = ();

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("a machine type or a list of them")
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut items: A) -> Result<(), A::Error> {
        while items.next_element_seed(&mut *self)?.is_some() {}
        Ok(())
    }

    fn visit_map<A: MapAccess<'de>>(self, mut entries: A) -> Result<(), A::Error> {
        let mut record = Map::new();
        let mut has_next_page = false;
        while let Some(mut key) = entries.next_key::<String>()? {
            // PowerShell's own commands capitalize the keys.
            key.make_ascii_lowercase();
            if LISTS.contains(&key.as_str()) {
                entries.next_value_seed(&mut *self)?;
            } else if NEXT_PAGE.contains(&key.as_str()) {
                has_next_page =
                    entries.next_value::<Option<String>>()?.is_some_and(|next| !next.is_empty());
            } else if clouds::FIELDS.contains(&key.as_str()) {
                record.insert(key, entries.next_value()?);
            } else {
                entries.next_value::<IgnoredAny>()?;
            }
        }
        self.has_next_page = has_next_page;
        self.collector.end_record();
        let record = Value::Object(record);
        let Some((provider, name, facts)) = clouds::read_record(&record) else {
            return Ok(());
        };
        if *self.collector.catalog.provider.get_or_insert(provider) != provider {
            return Err(de::Error::custom(
                "each cloud needs a file of its own, but another one starts",
            ));
        }
        self.collector.add(name, &facts).map_err(de::Error::custom)
    }
}
