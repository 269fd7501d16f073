//! Open sets of string IDs: unlike a released enum, they can grow without breaking a caller.

/// Defines an ID type with one constant per value.
macro_rules! open_ids {
    ($(#[$doc:meta])* $name:ident { $($constant:ident = $id:literal,)+ }) => {
        $(#[$doc])*
        #[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, serde::Serialize)]
        #[cfg_attr(feature = "types", derive(ts_rs::TS))]
        pub struct $name(&'static str);

        impl $name {
            $(#[doc = concat!("`", $id, "`")] pub const $constant: Self = Self($id);)+

            /// Every ID that this version knows.
            pub const ALL: &[Self] = &[$(Self::$constant),+];

            /// The stable ID, as written in JSON.
            pub const fn as_str(self) -> &'static str {
                self.0
            }

            /// Looks up a known ID.
            pub fn from_id(id: &str) -> Option<Self> {
                Self::ALL.iter().copied().find(|known| known.0 == id)
            }
        }

        impl std::fmt::Display for $name {
            fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
                formatter.pad(self.0)
            }
        }
    };
}

pub(crate) use open_ids;
