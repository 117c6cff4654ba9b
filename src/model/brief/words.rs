//! Enumerations whose values are words of the file.

/// An enumeration whose values are words of the file.
pub trait Word {
    /// The word in the file.
    fn word(&self) -> &'static str;
}

/// Declares enumerations whose values are words of the file; `since 2` behind a word names the first format that has
/// it.
#[doc(hidden)]
#[macro_export]
macro_rules! words {
    ($( $(#[doc = $doc:literal])* $Name:ident { $( $(#[doc = $vdoc:literal])* $Variant:ident = $word:literal $(since $since:literal)? ),+ $(,)? } )+) => { $(
        $(#[doc = $doc])*
        #[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, PartialOrd, Ord)]
        pub enum $Name { $( $(#[doc = $vdoc])* #[doc = concat!("`", $word, "`")] $Variant ),+ }

        impl $Name {
            /// Every value, in the order of the file format.
            pub const ALL: &'static [$Name] = &[ $( $Name::$Variant ),+ ];
            /// Every word, in the same order.
            pub const WORDS: &'static [&'static str] = &[ $( $word ),+ ];
            /// The first version of the file format that has each word, in the same order.
            const SINCE: &'static [u64] = &[ $( $crate::record!(@or 1 $(, $since)?) ),+ ];
            /// The word in the file.
            pub const fn word(self) -> &'static str {
                match self { $( $Name::$Variant => $word ),+ }
            }
            /// The word as it reads in a sentence.
            pub fn in_prose(self) -> String {
                $crate::brief::record::in_prose(self.word())
            }
        }
        impl $crate::brief::words::Word for $Name {
            fn word(&self) -> &'static str { (*self).word() }
        }
        impl std::fmt::Display for $Name {
            fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result { f.pad(self.word()) }
        }
        impl std::str::FromStr for $Name {
            type Err = String;
            fn from_str(s: &str) -> Result<Self, String> {
                $crate::brief::record::word_at(Self::WORDS, s).map(|i| Self::ALL[i])
            }
        }
        impl $crate::brief::record::FieldValue for $Name {
            fn ty() -> $crate::brief::record::Ty { $crate::brief::record::Ty::Words(Self::WORDS) }
            fn read(node: &$crate::brief::reader::Node<'_>, _: &$crate::brief::record::Field, reader: &mut $crate::brief::reader::Reader) -> Option<Self> {
                $crate::brief::scalars::read_word(node, Self::WORDS, reader).map(|i| {
                    reader.needs(Self::SINCE[i]);
                    Self::ALL[i]
                })
            }
            fn value(&self) -> $crate::brief::Value { $crate::brief::Value::String(self.word().to_owned()) }
        }
    )+ };
}
