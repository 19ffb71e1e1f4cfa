//! Reads a cloud's list of machine types. JSON is read as a stream, so that memory follows the distinct types.

mod clouds;
mod columns;
pub mod coverage;
mod ignored_facts;
mod json;
mod rows;
pub mod unused;

use std::cell::Cell;
use std::io::{self, BufRead, BufReader, Read};

use cpcap_base::encoding::decode_table;
use cpcap_base::machine_catalog::{MachineCatalog, MachineFacts};

use crate::landscape::export::decode::decode;

const MAX_BYTES: usize = 1 << 30;
const MAX_RECORD_BYTES: usize = 1 << 20;
const MAX_TYPES: usize = 50_000;
const MAX_NAME_BYTES: usize = 253;

const FORMATS: &str = "expected the JSON of `aws ec2 describe-instance-types`, `az vm list-skus`, \
    `gcloud compute machine-types list` or `openstack flavor list`, or CSV with a `name` column";

/// Reads JSON or CSV, which may be compressed with gzip or encoded as UTF-16.
pub fn read_catalog(name: &str, input: impl Read) -> io::Result<MachineCatalog> {
    let record_bytes = Cell::new(0);
    let mut input = BufReader::new(decode(input).map_err(io::Error::other)?);
    let head = input.fill_buf()?;
    let content = head.strip_prefix("\u{feff}".as_bytes()).unwrap_or(head);
    let first = content.trim_ascii_start().first().copied();
    let mark = head.len() - content.len();
    input.consume(mark);
    let catalog = MachineCatalog { name: name.to_owned(), ..MachineCatalog::default() };
    let mut collector = Collector { catalog, record_bytes: &record_bytes };
    match first {
        None => return Err(io::Error::other("it is empty")),
        Some(b'[' | b'{') => {
            let input = LimitedReader { input, total: 0, record_bytes: &record_bytes };
            json::read_json(input, &mut collector)?;
            clouds::add_implied_facts(&mut collector.catalog);
        }
        Some(_) => {
            let mut bytes = Vec::new();
            if input.take(rows::MAX_BYTES as u64 + 1).read_to_end(&mut bytes)? > rows::MAX_BYTES {
                return Err(rows::report_excess());
            }
            let text = decode_table(&bytes);
            // Text that is pasted from a web page can have zero-width spaces.
            rows::read_rows(&text.replace('\u{200b}', ""), &mut collector)?;
        }
    }
    if collector.catalog.types.is_empty() {
        return Err(io::Error::other(format!("it describes no machine type; {FORMATS}")));
    }
    Ok(collector.catalog)
}

struct Collector<'c> {
    catalog: MachineCatalog,
    /// The bytes that were read since the last record ended.
    record_bytes: &'c Cell<usize>,
}

impl Collector<'_> {
    fn end_record(&self) {
        self.record_bytes.set(0);
    }

    fn add(&mut self, name: &str, facts: &MachineFacts) -> io::Result<()> {
        if *facts == MachineFacts::default() {
            return Ok(());
        }
        if name.len() > MAX_NAME_BYTES {
            return Err(io::Error::other(format!("a name is longer than {MAX_NAME_BYTES} bytes")));
        }
        self.catalog.features.extend(facts.features.keys().cloned());
        self.catalog.types.entry(name.to_owned()).or_default().merge(facts);
        if self.catalog.types.len() > MAX_TYPES {
            return Err(io::Error::other(format!(
                "it is too large: it has more than {MAX_TYPES} machine types"
            )));
        }
        Ok(())
    }
}

struct LimitedReader<'c, R> {
    input: R,
    total: usize,
    record_bytes: &'c Cell<usize>,
}

impl<R: Read> Read for LimitedReader<'_, R> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let count = self.input.read(buffer)?;
        self.total += count;
        self.record_bytes.set(self.record_bytes.get() + count);
        if self.total > MAX_BYTES {
            return Err(io::Error::other(
                "it is too large: the limit is 1 GiB, so list fewer regions",
            ));
        }
        if self.record_bytes.get() > MAX_RECORD_BYTES {
            return Err(io::Error::other(format!(
                "{FORMATS}, but found a record that is too large (over 1 MiB)"
            )));
        }
        Ok(count)
    }
}

/// Returns `None` for a number that is too large, or is none.
fn round_number(number: f64) -> Option<u64> {
    (0.0..1e15).contains(&number).then(|| number.round() as u64)
}

fn parse_flag(text: &str) -> Option<bool> {
    text.trim().to_ascii_lowercase().parse().ok()
}
