//! Converts JavaScript values to Rust arguments, and Rust views to JavaScript values.

use crate::error;
use js_sys::{Array, Error, Object};
use serde::de::value::{MapAccessDeserializer, MapDeserializer, SeqDeserializer};
use serde::de::{DeserializeOwned, IntoDeserializer, Visitor};
use serde::{Deserializer, Serialize, forward_to_deserialize_any};
use serde_wasm_bindgen::Serializer;
use std::fmt;
use wasm_bindgen::JsValue;

/// Serializes a view to a JavaScript value.
///
/// # Errors
/// Only if JavaScript cannot allocate the result.
pub fn to_js(view: &impl Serialize) -> Result<JsValue, Error> {
    view.serialize(&Serializer::json_compatible()).map_err(|error| error::bad_argument(&error.to_string()))
}

/// Deserializes an argument. Every field is visited, so `deny_unknown_fields` rejects a misspelled one.
///
/// # Errors
/// `bad_argument` when the value does not match `T`.
pub fn from_js<T: DeserializeOwned>(value: JsValue) -> Result<T, Error> {
    T::deserialize(Value::<false>(value)).map_err(|_| error::bad_argument("another shape"))
}

/// Like [`from_js`], for an internally tagged enum, which serde buffers before it knows the fields' types.
///
/// # Errors
/// `bad_argument` when the value does not match `T`.
pub fn from_tagged_js<T: DeserializeOwned>(value: JsValue) -> Result<T, Error> {
    T::deserialize(Value::<true>(value)).map_err(|_| error::bad_argument("another shape"))
}

/// A deserializer for a JSON-like value that visits every field. serde-wasm-bindgen reads only the declared fields, so a
/// misspelled one would go unnoticed.
struct Value<const IS_TAGGED: bool>(JsValue);

/// A deserialization error without details. The code to format them would be a tenth of a module's size, and no page shows them.
#[derive(Debug)]
struct ShapeError;

impl fmt::Display for ShapeError {
    fn fmt(&self, _: &mut fmt::Formatter) -> fmt::Result {
        Ok(())
    }
}

impl std::error::Error for ShapeError {}

impl serde::de::Error for ShapeError {
    fn custom<T: fmt::Display>(_: T) -> Self {
        ShapeError
    }
}

impl<const IS_TAGGED: bool> IntoDeserializer<'_, ShapeError> for Value<IS_TAGGED> {
    type Deserializer = Self;

    fn into_deserializer(self) -> Self {
        self
    }
}

impl<const IS_TAGGED: bool> Value<IS_TAGGED> {
    fn whole_number(&self) -> Result<i64, ShapeError> {
        let number = self.0.as_f64().ok_or(ShapeError)?;
        #[expect(
            clippy::cast_possible_truncation,
            reason = "what is no whole number is compared and refused"
        )]
        let whole = number as i64;
        #[expect(clippy::cast_precision_loss, clippy::float_cmp, reason = "as above")]
        if whole as f64 == number { Ok(whole) } else { Err(ShapeError) }
    }

    /// Returns an object's entries, or an empty list for any other value, including null and undefined.
    fn members(&self) -> Vec<(Self, Self)> {
        if !self.0.is_object() {
            return Vec::new();
        }
        let member = |entry: JsValue| {
            let entry = Array::from(&entry);
            (Value(entry.get(0)), Value(entry.get(1)))
        };
        Object::entries(&Object::from(self.0.clone())).to_vec().into_iter().map(member).collect()
    }
}

/// Defines several `deserialize_*` methods with one body. Each JSON type has its own body, so that unused ones are not compiled.
macro_rules! read {
    ($($deserialize:ident)+ => |$value:ident, $visitor:ident| $read:expr) => {$(
        fn $deserialize<V: Visitor<'de>>(self, $visitor: V) -> Result<V::Value, ShapeError> {
            let $value = self;
            $read
        }
    )+};
}

impl<'de, const IS_TAGGED: bool> Deserializer<'de> for Value<IS_TAGGED> {
    type Error = ShapeError;

    read! {
        deserialize_str deserialize_string deserialize_identifier deserialize_char => |value, visitor| {
            value.0.as_string().ok_or(ShapeError).and_then(|text| visitor.visit_string(text))
        }
    }

    read! {
        deserialize_i8 deserialize_i16 deserialize_i32 deserialize_i64
        deserialize_u8 deserialize_u16 deserialize_u32 deserialize_u64 => |value, visitor| {
            visitor.visit_i64(value.whole_number()?)
        }
    }

    read! {
        deserialize_bool => |value, visitor| {
            value.0.as_bool().ok_or(ShapeError).and_then(|truth| visitor.visit_bool(truth))
        }
    }

    read! {
        deserialize_seq => |value, visitor| {
            if !Array::is_array(&value.0) {
                return Err(ShapeError);
            }
            visitor.visit_seq(SeqDeserializer::new(Array::from(&value.0).to_vec().into_iter().map(Self)))
        }
    }

    read! {
        deserialize_map => |value, visitor| {
            // Reject an array, whose indices would otherwise be read as keys.
            if !value.0.is_object() || Array::is_array(&value.0) {
                return Err(ShapeError);
            }
            visitor.visit_map(MapDeserializer::new(value.members().into_iter()))
        }
    }

    read! {
        deserialize_option => |value, visitor| {
            if value.0.is_null() || value.0.is_undefined() { visitor.visit_none() } else { visitor.visit_some(value) }
        }
    }

    /// Reads a value of undeclared type: a boolean, a string or an integer, and inside a tagged enum also an array or an object.
    /// Elsewhere only triage's stated facts have no declared type, and they are scalars.
    fn deserialize_any<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, ShapeError> {
        if IS_TAGGED && self.0.is_object() {
            let is_list = Array::is_array(&self.0);
            return if is_list { self.deserialize_seq(visitor) } else { self.deserialize_map(visitor) };
        }
        if let Some(truth) = self.0.as_bool() {
            return visitor.visit_bool(truth);
        }
        match self.0.as_string() {
            Some(text) => visitor.visit_string(text),
            None => visitor.visit_i64(self.whole_number()?),
        }
    }

    fn deserialize_struct<V: Visitor<'de>>(
        self,
        _: &'static str,
        _: &'static [&'static str],
        visitor: V,
    ) -> Result<V::Value, ShapeError> {
        self.deserialize_map(visitor)
    }

    fn deserialize_tuple<V: Visitor<'de>>(self, _: usize, visitor: V) -> Result<V::Value, ShapeError> {
        self.deserialize_seq(visitor)
    }

    fn deserialize_newtype_struct<V: Visitor<'de>>(
        self,
        _: &'static str,
        visitor: V,
    ) -> Result<V::Value, ShapeError> {
        visitor.visit_newtype_struct(self)
    }

    /// Accepts a variant's name, or an object with one entry: the name and its value.
    fn deserialize_enum<V: Visitor<'de>>(
        self,
        _: &'static str,
        _: &'static [&'static str],
        visitor: V,
    ) -> Result<V::Value, ShapeError> {
        if let Some(name) = self.0.as_string() {
            return visitor.visit_enum(name.into_deserializer());
        }
        let members = self.members();
        if members.len() != 1 {
            return Err(ShapeError);
        }
        visitor.visit_enum(MapAccessDeserializer::new(MapDeserializer::new(members.into_iter())))
    }

    forward_to_deserialize_any! {
        i128 u128 f32 f64 bytes byte_buf unit unit_struct tuple_struct ignored_any
    }
}
