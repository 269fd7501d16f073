//! Reads an exercise file's types from [`Json`], with the path of the field in every error.
//!
//! `serde_json` reports an error as an English sentence. The page needs a code and its details, to explain it in Thai too.

use super::error::ExerciseError;
use super::json::{Checked, Json};
use serde::de::{DeserializeSeed, EnumAccess, MapAccess, SeqAccess, VariantAccess, Visitor};
use serde::{Deserializer, forward_to_deserialize_any};

/// The items of a list, or the fields of an object.
struct Children<'a> {
    rest: std::vec::IntoIter<Json<'a>>,
    /// The field whose name was read last.
    current: Json<'a>,
}

impl<'a> Json<'a> {
    fn access(&self, children: Vec<Self>) -> Children<'a> {
        Children { rest: children.into_iter(), current: self.clone() }
    }

    /// The field's name as a JSON string, or the value itself if it is not a field.
    fn tag(&self) -> Self {
        Json { text: if self.key.is_empty() { self.text } else { self.key }, ..self.clone() }
    }

    fn located<T>(&self, result: Checked<T>) -> Checked<T> {
        result.map_err(|error| error.within(&self.path))
    }

    /// An enum's variant: a name, or an object with one field.
    pub(super) fn variant(&self) -> Checked<Self> {
        if self.text.starts_with('"') {
            return Ok(Json { key: "", ..self.clone() });
        }
        let mut fields = self.fields().unwrap_or_default();
        let only = fields.pop().filter(|_| fields.is_empty());
        only.ok_or_else(|| self.error("shape", r#""NAME" / {"NAME": …}"#))
    }
}

/// Defines `Deserializer` methods that share one body.
macro_rules! read {
    ($($method:ident)+ => |$json:ident, $visitor:ident| $read:expr) => {$(
        fn $method<V: Visitor<'de>>(self, $visitor: V) -> Checked<V::Value> {
            let $json = self;
            $json.located($read)
        }
    )+};
}

impl<'de> Deserializer<'de> for &Json<'_> {
    type Error = ExerciseError;

    read!(deserialize_any => |json, visitor| visitor.visit_string(json.string()?));
    read!(deserialize_seq => |json, visitor| visitor.visit_seq(json.access(json.items()?)));
    read!(deserialize_u32 deserialize_u64 => |json, visitor| {
        visitor.visit_u32(machine::number(json.text).map_err(|_| json.error("not_number", ""))?)
    });
    read!(deserialize_bool => |json, visitor| {
        visitor.visit_bool(json.text.parse().map_err(|_| json.error("not_boolean", ""))?)
    });
    read!(deserialize_option => |json, visitor| {
        if json.text == "null" { visitor.visit_none() } else { visitor.visit_some(json) }
    });

    fn deserialize_struct<V: Visitor<'de>>(self, _: &str, _: &[&str], visitor: V) -> Checked<V::Value> {
        self.located(visitor.visit_map(self.access(self.fields()?)))
    }

    fn deserialize_enum<V: Visitor<'de>>(self, _: &str, _: &[&str], visitor: V) -> Checked<V::Value> {
        visitor.visit_enum(&self.variant()?)
    }

    forward_to_deserialize_any! {
        i8 i16 i32 i64 i128 u8 u16 u128 char str string bytes byte_buf unit unit_struct newtype_struct tuple
        tuple_struct map identifier ignored_any
    }

    // Not in the list above, since core crates do not name the float types.
    read!(deserialize_f32 deserialize_f64 => |json, visitor| json.deserialize_any(visitor));
}

impl<'de> SeqAccess<'de> for Children<'_> {
    type Error = ExerciseError;

    fn next_element_seed<T: DeserializeSeed<'de>>(&mut self, seed: T) -> Checked<Option<T::Value>> {
        self.rest.next().map(|item| seed.deserialize(&item)).transpose()
    }
}

impl<'de> MapAccess<'de> for Children<'_> {
    type Error = ExerciseError;

    fn next_key_seed<K: DeserializeSeed<'de>>(&mut self, seed: K) -> Checked<Option<K::Value>> {
        let Some(field) = self.rest.next() else { return Ok(None) };
        self.current = field;
        seed.deserialize(&self.current.tag()).map(Some)
    }

    fn next_value_seed<V: DeserializeSeed<'de>>(&mut self, seed: V) -> Checked<V::Value> {
        seed.deserialize(&self.current)
    }
}

impl<'de> EnumAccess<'de> for &Json<'_> {
    type Error = ExerciseError;
    type Variant = Self;

    fn variant_seed<V: DeserializeSeed<'de>>(self, seed: V) -> Checked<(V::Value, Self)> {
        Ok((seed.deserialize(&self.tag())?, self))
    }
}

impl Json<'_> {
    /// Checks that a variant was written as an object if it has a value, and otherwise as a name.
    fn expect_value(&self, has_value: bool) -> Checked {
        match (has_value, self.key) {
            (true, "") => Err(self.error("shape", &format!("{{{}: …}}", self.text))),
            (false, key) if !key.is_empty() => Err(self.error("shape", key)),
            _ => Ok(()),
        }
    }
}

impl<'de> VariantAccess<'de> for &Json<'_> {
    type Error = ExerciseError;

    fn unit_variant(self) -> Checked {
        self.expect_value(false)
    }

    fn newtype_variant_seed<T: DeserializeSeed<'de>>(self, seed: T) -> Checked<T::Value> {
        self.expect_value(true)?;
        seed.deserialize(self)
    }

    fn tuple_variant<V: Visitor<'de>>(self, length: usize, visitor: V) -> Checked<V::Value> {
        self.expect_value(true)?;
        if self.items()?.len() != length {
            return Err(self.error("shape", "[…, …]"));
        }
        self.deserialize_seq(visitor)
    }

    fn struct_variant<V: Visitor<'de>>(
        self,
        fields: &'static [&'static str],
        visitor: V,
    ) -> Checked<V::Value> {
        self.deserialize_struct("", fields, visitor)
    }
}
