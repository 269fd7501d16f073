//! A scenario's settings: the traits, and macros that generate them from a table with one row per parameter.

use crate::link::setting;
use std::cmp::Ordering;
use std::fmt::Debug;

/// A parameter of a scenario. [`settings!`](crate::settings) implements it.
pub trait Parameter: Copy + Eq + Debug + 'static {
    /// All parameters, in table order.
    const ALL: &'static [Self];

    /// Returns the parameter's key in a link. Saved links depend on it, so it must never change.
    fn link_key(self) -> &'static str;

    /// Returns the minimum and maximum value, inclusive.
    fn bounds(self) -> (u32, u32);
}

/// A value for each parameter of a scenario. [`settings!`](crate::settings) implements it.
pub trait Settings: Clone + Eq + Debug + 'static {
    /// Identifies one setting.
    type Parameter: Parameter;
    /// The validation error.
    type Fault;

    /// Returns the default settings.
    fn usual() -> Self;

    /// Returns these settings with one value changed. Call [`Settings::check`] to validate the result.
    #[must_use]
    fn with(self, parameter: Self::Parameter, value: u32) -> Self;

    /// Returns the value of one parameter.
    fn get(&self, parameter: Self::Parameter) -> u32;

    /// Validates the values against their bounds and against each other.
    ///
    /// # Errors
    /// The first problem found.
    fn check(&self) -> Result<(), Self::Fault>;

    /// Iterates over the parameters whose values differ in `other`.
    fn differences(&self, other: &Self) -> impl Iterator<Item = Self::Parameter> {
        Self::Parameter::ALL.iter().copied().filter(|parameter| self.get(*parameter) != other.get(*parameter))
    }

    /// Returns the first parameter that is out of bounds, with `Less` if it is too small or `Greater` if it is too large.
    fn out_of_bounds(&self) -> Option<(Self::Parameter, Ordering)> {
        Self::Parameter::ALL.iter().find_map(|&parameter| {
            let (min, max) = parameter.bounds();
            match self.get(parameter) {
                value if value < min => Some((parameter, Ordering::Less)),
                value if value > max => Some((parameter, Ordering::Greater)),
                _ => None,
            }
        })
    }

    /// Encodes each value that differs from `other` as a link part: the parameter's key, then its value in `self`.
    fn link_parts(&self, other: &Self) -> impl Iterator<Item = String> {
        self.differences(other).map(|parameter| format!("{}{}", parameter.link_key(), self.get(parameter)))
    }

    /// Applies one link part, such as `ra500`. Returns `None` if it is malformed or its key is unknown.
    fn with_link_part(self, part: &str) -> Option<Self> {
        let (key, value) = setting(part).ok()?;
        let parameter = Self::Parameter::ALL.iter().find(|parameter| parameter.link_key() == key)?;
        Some(self.with(*parameter, value))
    }
}

/// Generates a scenario's `Parameter` and `Settings` types from a table.
///
/// Each row has a parameter's doc comment, variant name, code, link key, unit, bounds and default value.
/// The caller defines `Unit`, `SettingFault` and `Settings::check`.
///
/// If the table starts with a documented `Settings;`, both types are generated. Otherwise only `Parameter` is.
///
/// ```
/// #[derive(Clone, Copy)]
/// pub enum Unit { Count }
/// pub struct SettingFault;
///
/// machine::settings! {
///     /// The settings of a tank.
///     #[derive(Clone, Copy)]
///     Settings;
///     "A parameter of a tank.";
///     /// Pumps that fill it.
///     Pumps "pumps" "p" Unit::Count, 1..=4, 2;
/// }
///
/// impl Settings {
///     fn check(&self) -> Result<(), SettingFault> {
///         machine::Settings::out_of_bounds(self).map_or(Ok(()), |_| Err(SettingFault))
///     }
/// }
///
/// assert_eq!((Settings::usual().get(Parameter::Pumps), Parameter::from_code("pumps")), (2, Some(Parameter::Pumps)));
/// assert!(Settings::usual().with(Parameter::Pumps, 5).check().is_err());
/// ```
#[macro_export]
macro_rules! settings {
    ($of:literal; $($(#[doc = $doc:literal])+ $name:ident $code:literal $key:literal $unit:expr, $min:literal..=$max:literal, $usual:literal;)+) => {
        #[doc = $of]
        #[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
        pub enum Parameter { $($(#[doc = $doc])+ $name,)+ }

        /// All parameters.
        pub const PARAMETERS: &[Parameter] = &[$(Parameter::$name),+];

        struct Row {
            code: &'static str,
            link_key: &'static str,
            unit: Unit,
            min: u32,
            max: u32,
            usual: u32,
        }

        const TABLE: [Row; PARAMETERS.len()] =
            [$(Row { code: $code, link_key: $key, unit: $unit, min: $min, max: $max, usual: $usual }),+];

        impl Parameter {
            fn row(self) -> &'static Row {
                &TABLE[self as usize]
            }

            /// Returns the parameter's stable string code.
            pub fn code(self) -> &'static str {
                self.row().code
            }

            /// Returns the unit of the parameter's value.
            pub fn unit(self) -> Unit {
                self.row().unit
            }

            /// Returns the minimum and maximum value, inclusive.
            pub fn bounds(self) -> (u32, u32) {
                (self.row().min, self.row().max)
            }

            /// Returns the default value.
            pub fn usual(self) -> u32 {
                self.row().usual
            }

            /// Finds a parameter by its code.
            pub fn from_code(code: &str) -> Option<Parameter> {
                PARAMETERS.iter().copied().find(|parameter| parameter.code() == code)
            }
        }

        impl $crate::Parameter for Parameter {
            const ALL: &'static [Parameter] = PARAMETERS;

            fn link_key(self) -> &'static str {
                self.row().link_key
            }

            fn bounds(self) -> (u32, u32) {
                self.bounds()
            }
        }
    };
    ($(#[$about:meta])+ Settings; $($table:tt)+) => {
        $crate::settings! { $($table)+ }

        $(#[$about])+
        #[derive(PartialEq, Eq, Debug)]
        pub struct Settings([u32; PARAMETERS.len()]);

        impl Settings {
            /// Returns the default settings.
            pub fn usual() -> Self {
                Settings(std::array::from_fn(|place| PARAMETERS[place].usual()))
            }

            /// Returns these settings with one value changed. Call [`Settings::check`] to validate the result.
            #[must_use]
            pub fn with(mut self, parameter: Parameter, value: u32) -> Self {
                self.0[parameter as usize] = value;
                self
            }

            /// Returns the value of one parameter.
            pub fn get(&self, parameter: Parameter) -> u32 {
                self.0[parameter as usize]
            }
        }

        impl $crate::Settings for Settings {
            type Parameter = Parameter;
            type Fault = SettingFault;

            fn usual() -> Self {
                Settings::usual()
            }

            fn with(self, parameter: Parameter, value: u32) -> Self {
                self.with(parameter, value)
            }

            fn get(&self, parameter: Parameter) -> u32 {
                self.get(parameter)
            }

            fn check(&self) -> Result<(), SettingFault> {
                self.check()
            }
        }
    };
}

/// Generates the serializable views of a scenario's parameters and presets. The caller defines `Parameter`, `PARAMETERS`,
/// `Settings`, `Unit` and `SCENES`. It must also depend on `serde` and `ts_rs`, which this crate does not provide.
#[macro_export]
macro_rules! setting_views {
    () => {
        /// A parameter's unit, bounds and default, for the UI.
        #[derive(Clone, Copy, PartialEq, Eq, Debug, serde::Serialize)]
        #[cfg_attr(feature = "types", derive(ts_rs::TS))]
        pub struct ParameterView {
            /// The parameter's code.
            #[cfg_attr(feature = "types", ts(type = "Parameter"))]
            pub code: &'static str,
            /// The unit of its value.
            pub unit: Unit,
            /// The minimum value.
            pub min: u32,
            /// The maximum value.
            pub max: u32,
            /// The default value.
            pub usual: u32,
        }

        /// Returns the views of all parameters.
        pub fn parameter_views() -> Vec<ParameterView> {
            let view = |parameter: &Parameter| {
                let (min, max) = parameter.bounds();
                ParameterView {
                    code: parameter.code(),
                    unit: parameter.unit(),
                    min,
                    max,
                    usual: parameter.usual(),
                }
            };
            PARAMETERS.iter().map(view).collect()
        }

        /// Returns the names of all presets.
        pub fn scene_names() -> Vec<&'static str> {
            SCENES.iter().map(|scene| scene.name).collect()
        }

        /// The current value of one setting.
        #[derive(Clone, Copy, PartialEq, Eq, Debug, serde::Serialize)]
        #[cfg_attr(feature = "types", derive(ts_rs::TS))]
        pub struct SetView {
            /// The parameter's code.
            #[cfg_attr(feature = "types", ts(type = "Parameter"))]
            pub code: &'static str,
            /// The parameter's value.
            pub value: u32,
        }

        impl SetView {
            fn of(settings: &Settings, knobs: impl IntoIterator<Item = Parameter>) -> Vec<SetView> {
                let view =
                    |parameter: Parameter| SetView { code: parameter.code(), value: settings.get(parameter) };
                knobs.into_iter().map(view).collect()
            }
        }
    };
}
