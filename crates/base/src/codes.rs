//! The stable identifiers of enum variants in JSON, JSON Schemas and CSV.

/// Assigns an identifier to each variant and implements `Serialize` with it.
#[macro_export]
macro_rules! codes {
    ($of:ty { $($value:pat => $word:literal),+ $(,)? }) => {
        impl $of {
            /// All identifiers, in schema order.
            #[allow(dead_code, reason = "not every schema lists its words")]
            pub const CODES: &'static [&'static str] = &[$($word),+];

            /// The identifier used in JSON and CSV.
            pub fn code(&self) -> &'static str {
                match self {
                    $($value => $word,)+
                }
            }
        }

        impl serde::Serialize for $of {
            fn serialize<S: serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
                serializer.serialize_str(self.code())
            }
        }
    };
}
