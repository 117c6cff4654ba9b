//! The macro that turns one declaration into a typed record, its field table and its defaults.

/// Declares a record. Each field: docs, `name: Type = NEED`, then optionally `since 2` (the first format that has it),
/// `when "..."`, `range (lo, hi)` with `was (lo, hi)` for the narrower range of format 1, `unstated "..."`, `remark
/// "..."`, `default "toml"`, `suggest "..."`, `effect Recorded` or `effect Simulated`, and `omitted Only ["..."]` or
/// `omitted Except ["..."]`. `names ToCallee` before `since` widens a reference whose type is released, and `served Read`
/// at the end gives its [`Bearing`](super::effect::Bearing). `beside` adds members that the file does not have.
#[doc(hidden)]
#[macro_export]
macro_rules! record {
    ($(#[doc = $rdoc:literal])+ $Name:ident {
        $( $(#[doc = $doc:literal])* $field:ident : $ty:ty = $need:ident $(names $Target:ident)? $(since $since:literal)? $(when $when:literal)? $(range ($lo:expr, $hi:expr) $(was ($lo1:expr, $hi1:expr))?)?
           $(unstated $un:literal)? $(remark $rm:literal)? $(default $def:literal)? $(suggest $sg:literal)?
           $(effect $effect:ident)? $(omitted $omitted:ident [$($value:literal),*])? $(served $bearing:ident)? $(@ $resolved:ident)? ; )*
    } $( tables { $( $(#[doc = $mdoc:literal])* $map:ident : $mty:ty $(= since $msince:literal)? ; )* } )?
      $( beside { $($extra:ident : $ety:ty),+ } )? ) => {
        $(#[doc = $rdoc])+
        #[derive(Debug, Clone, Default, PartialEq)]
        pub struct $Name {
            $( $(#[doc = $doc])* pub $field: Option<$ty>, )*
            $( $( $(#[doc = $mdoc])* pub $map: $mty, )* )?
            $( $( #[doc(hidden)] pub $extra: $ety, )+ )?
        }

        impl<'a> $crate::brief::record::Stated<'a, $Name> {
            $( $crate::record!(@stated $field: $ty $(, $resolved)?); )*
            $( $( $(#[doc = $mdoc])* pub fn $map(self) -> &'a $mty { &self.0.$map } )* )?
        }

        impl $crate::brief::record::Defaults<$Name> {
            $(
                /// The default of this field.
                #[inline]
                pub fn $field() -> &'static Option<$ty> { &<$Name as $crate::brief::record::Record>::defaults().$field }
            )*
        }

        impl $crate::brief::record::Record for $Name {
            fn fields() -> &'static [$crate::brief::record::Field] {
                static FIELDS: &[$crate::brief::record::Field] = &[
                    $( $crate::brief::record::Field {
                        name: $crate::brief::record::plain(stringify!($field)),
                        doc: concat!("" $(, $doc)*),
                        need: $crate::brief::record::Need::$need,
                        when: concat!("" $(, $when)?),
                        lo: $crate::record!(@or f64::NEG_INFINITY $(, $lo)?),
                        hi: $crate::record!(@or f64::INFINITY $(, $hi)?),
                        since: $crate::record!(@or 1 $(, $since)?),
                        was: $crate::record!(@or None $($(, Some(($lo1, $hi1)))?)?),
                        unstated: $crate::record!(@or "-" $(, $un)?),
                        remark: concat!("" $(, $rm)?),
                        default: concat!("" $(, $def)?),
                        suggested: concat!("" $(, $sg)?),
                        repeated: false,
                        effect: $crate::record!(@or $crate::brief::effect::Effect::Calculated $(, $crate::brief::effect::Effect::$effect)?),
                        omitted: $crate::record!(@or $crate::brief::effect::Omitted::Only(&[]) $(, $crate::brief::effect::Omitted::$omitted(&[$($value),*]))?),
                        served: $crate::record!(@or None $(, Some($crate::brief::effect::Bearing::$bearing))?),
                        ty: $crate::record!(@or <$ty as $crate::brief::record::FieldValue>::ty $(, <$crate::brief::refs::Ref<$Target> as $crate::brief::record::FieldValue>::ty)?),
                    }, )*
                    $( $( $crate::brief::record::Field {
                        name: $crate::brief::record::plain(stringify!($map)),
                        doc: concat!("" $(, $mdoc)*),
                        need: $crate::brief::record::Need::O,
                        when: "",
                        lo: f64::NEG_INFINITY,
                        hi: f64::INFINITY,
                        since: $crate::record!(@or 1 $(, $msince)?),
                        was: None,
                        unstated: "-",
                        remark: "",
                        default: "",
                        suggested: "",
                        repeated: true,
                        effect: $crate::brief::effect::Effect::Calculated,
                        omitted: $crate::brief::effect::Omitted::Only(&[]),
                        served: None,
                        ty: <$mty>::ty,
                    }, )* )?
                ];
                FIELDS
            }
            fn defaults() -> &'static Self {
                static DEFAULTS: std::sync::LazyLock<$Name> = std::sync::LazyLock::new(|| {
                    let mut record = $Name::default();
                    $crate::brief::record::read_defaults(&mut record);
                    record
                });
                &DEFAULTS
            }
        }

        impl $crate::brief::record::Fields for $Name {
            fn table(&self) -> &'static [$crate::brief::record::Field] {
                <Self as $crate::brief::record::Record>::fields()
            }
            fn index_of(&self, name: &str) -> Option<usize> {
                // A list of its own, because a search through the table misses the cache at each field.
                const NAMES: &[&str] = &[
                    $( $crate::brief::record::plain(stringify!($field)), )*
                    $( $( $crate::brief::record::plain(stringify!($map)), )* )?
                ];
                $crate::brief::record::position(NAMES, name)
            }
            fn slot(&self, i: usize) -> &dyn $crate::brief::record::Slot {
                let mut at = 0;
                $( if at == i { return &self.$field; } at += 1; )*
                $( $( if at == i { return &self.$map; } at += 1; )* )?
                unreachable!("field {i} of {at}")
            }
            fn slot_mut(&mut self, i: usize) -> &mut dyn $crate::brief::record::Slot {
                let mut at = 0;
                $( if at == i { return &mut self.$field; } at += 1; )*
                $( $( if at == i { return &mut self.$map; } at += 1; )* )?
                unreachable!("field {i} of {at}")
            }
        }

        impl $crate::brief::record::Slot for $Name {
            fn is_set(&self) -> bool { true }
            fn clear(&mut self) { *self = Self::default(); }
            fn read_into(&mut self, node: &$crate::brief::reader::Node<'_>, _: &$crate::brief::record::Field, reader: &mut $crate::brief::reader::Reader) {
                $crate::brief::record::read_record(self, node, reader);
            }
            fn value(&self) -> Option<$crate::brief::Value> { Some($crate::brief::record::record_value(self)) }
            fn inside(&self) -> $crate::brief::record::Inside<'_> { $crate::brief::record::Inside::Fields(self) }
            fn inside_mut(&mut self, _: bool) -> $crate::brief::record::InsideMut<'_> { $crate::brief::record::InsideMut::Fields(self) }
        }

        impl $crate::brief::record::FieldValue for $Name {
            fn ty() -> $crate::brief::record::Ty {
                $crate::brief::record::Ty::Record(<$Name as $crate::brief::record::Record>::fields())
            }
            fn read(node: &$crate::brief::reader::Node<'_>, _: &$crate::brief::record::Field, reader: &mut $crate::brief::reader::Reader) -> Option<Self> {
                let mut record = Self::default();
                $crate::brief::record::read_record(&mut record, node, reader).then_some(record)
            }
            fn value(&self) -> $crate::brief::Value { $crate::brief::record::record_value(self) }
            fn enter(&self) -> Option<&dyn $crate::brief::record::Fields> { Some(self) }
            fn enter_mut(&mut self) -> Option<&mut dyn $crate::brief::record::Fields> { Some(self) }
            fn empty() -> Option<Self> { Some(Self::default()) }
        }
    };
    (@or $default:expr) => { $default };
    (@or $default:expr, $given:expr) => { $given };
    (@stated $field:ident: $ty:ty) => {
        /// The stated value.
        #[inline]
        pub fn $field(self) -> &'a Option<$ty> { &self.0.$field }
    };
    (@stated $field:ident: $ty:ty, resolved) => {};
}
