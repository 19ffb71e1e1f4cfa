//! Turns the bytes of an export into a stream of UTF-8, whatever the file is called.

use std::io::{self, Read};

use cpcap_base::yaml::detect_utf16;
use encoding_rs::{UTF_16BE, UTF_16LE};
use encoding_rs_io::DecodeReaderBytesBuilder;
use flate2::read::MultiGzDecoder;

use super::ExportError;

const GZIP_SIGNATURE: &[u8] = b"\x1f\x8b";
/// The formats that are refused by name: the offset of the signature, the signature and the name.
const PACKED_FORMATS: &[(usize, &[u8], &str)] = &[
    (0, GZIP_SIGNATURE, "compressed with gzip twice"),
    (0, b"\x28\xb5\x2f\xfd", "compressed with zstd"),
    (0, b"\xfd7zXZ\0", "compressed with xz"),
    (0, b"BZh", "compressed with bzip2"),
    (0, b"\x04\x22\x4d\x18", "compressed with LZ4"),
    (0, b"PK\x03\x04", "a ZIP archive"),
    (0, b"7z\xbc\xaf\x27\x1c", "a 7-Zip archive"),
    (257, b"ustar\0", "a tar archive"),
    (257, b"ustar  \0", "a tar archive"),
];
/// The number of bytes in which signatures are found.
const SIGNATURE_BYTES: u64 = 512;
/// Any gzip file may expand to this size.
const FREE_EXPANSION: u64 = 256 << 20;
/// How much a file may expand beyond that. A fleet of similar Shoots reaches about 100.
const MAX_RATIO: u64 = 250;

pub(super) fn is_gzip(head: &[u8]) -> bool {
    head.starts_with(GZIP_SIGNATURE)
}

/// Decompresses gzip and converts UTF-16, which Windows PowerShell writes.
pub(crate) fn decode<'a>(input: impl Read + 'a) -> Result<Box<dyn Read + 'a>, ExportError> {
    let (mut head, mut input) = peek(Box::new(input))?;
    if is_gzip(&head) {
        (head, input) = peek(Box::new(GzipReader {
            decoder: MultiGzDecoder::new(input.take(u64::MAX)),
            expanded: 0,
        }))?;
    }
    for (offset, signature, name) in PACKED_FORMATS {
        if head.get(*offset..offset + signature.len()) == Some(signature) {
            return Err(ExportError::Packed(name));
        }
    }
    Ok(match detect_utf16(&head) {
        Some(is_big_endian) => {
            let encoding = if is_big_endian { UTF_16BE } else { UTF_16LE };
            Box::new(DecodeReaderBytesBuilder::new().encoding(Some(encoding)).build(input))
        }
        None => input,
    })
}

/// Returns the first bytes of `input`, and a reader that still has them.
fn peek<'a>(mut input: Box<dyn Read + 'a>) -> io::Result<(Vec<u8>, Box<dyn Read + 'a>)> {
    let mut head = Vec::new();
    input.by_ref().take(SIGNATURE_BYTES).read_to_end(&mut head)?;
    Ok((head.clone(), Box::new(io::Cursor::new(head).chain(input))))
}

/// Reads all members of a gzip file, unless it is a decompression bomb.
struct GzipReader<R> {
    /// The limit of the inner reader only counts the compressed bytes.
    decoder: MultiGzDecoder<io::Take<R>>,
    expanded: u64,
}

impl<R: Read> Read for GzipReader<R> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let corrupt = |reason| io::Error::other(ExportError::CorruptGzip(reason));
        let count = self.decoder.read(buffer).map_err(|error| match error.kind() {
            io::ErrorKind::UnexpectedEof => corrupt("truncated".to_owned()),
            io::ErrorKind::InvalidInput | io::ErrorKind::InvalidData => {
                corrupt(format!("damaged ({error})"))
            }
            _ => error,
        })?;
        self.expanded += count as u64;
        let compressed = u64::MAX - self.decoder.get_ref().limit();
        if self.expanded.saturating_sub(FREE_EXPANSION) / MAX_RATIO > compressed {
            return Err(io::Error::other(ExportError::CompressionRatio));
        }
        Ok(count)
    }
}
