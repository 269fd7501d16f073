//! Finds the consumer properties and deserializers that Java or Kotlin code sets for Spring for Apache Kafka.

use super::spring_code::LOG_METHODS;
use super::spring_objects::{Effect, Lookup, Property, Usage, Values};
use super::spring_source::{Call, Source, receiver, simple_name};
use crate::input::source::Span;
use crate::parse::expression::unknown;
use crate::parse::program::{Visit, walk};
use crate::tree::{Node, Value};
use syntax::ast::{Expr, ExprKind};

/// The deserializers of Kafka, Spring and the schema registries that throw on malformed input.
const THROWING: [&str; 20] = [
    "Json",
    "JacksonJson",
    "ParseString",
    "Boolean",
    "Short",
    "Integer",
    "Long",
    "Float",
    "Double",
    "UUID",
    "List",
    "KafkaAvro",
    "SpecificAvro",
    "GenericAvro",
    "KafkaJson",
    "KafkaJsonSchema",
    "KafkaProtobuf",
    "AvroKafka",
    "ProtobufKafka",
    "GlueSchemaRegistryKafka",
];

/// What a deserializer does with malformed input, from the best to the worst.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum OnMalformed {
    /// It accepts any bytes, or it passes the failure to the error handler.
    Continues,
    /// The class is not a known one, so it may throw.
    MayThrow,
    Throws,
}

impl OnMalformed {
    pub(super) fn of(class: &str) -> Self {
        match class.trim().rsplit(['.', '$']).next().and_then(|it| it.strip_suffix("Deserializer")) {
            None | Some("" | "String" | "ByteArray" | "ByteBuffer" | "Bytes" | "ErrorHandling") => {
                Self::Continues
            }
            Some(format) if THROWING.contains(&format) => Self::Throws,
            Some(_) => Self::MayThrow,
        }
    }
}

const FACTORY: &[&str] = &["DefaultKafkaConsumerFactory"];
const BOOT_PROPERTIES: &str = "buildConsumerProperties";
const PUTS: &[&str] = &["put", "setProperty", "set"];
const MAP_READS: &[&str] =
    &["get", "getProperty", "getOrDefault", "containsKey", "size", "isEmpty", "toString"];
const KOTLIN_COPIES: &[&str] = &["toMap", "toMutableMap"];

/// The deserializers that one consumer may have.
pub(super) struct Choice {
    /// The class names. An unknown value may be any class.
    pub(super) classes: Vec<Node>,
    /// Whether the code may set none.
    pub(super) may_be_unset: bool,
    /// Whether the consumer's properties start from those of Spring Boot.
    pub(super) inherits: bool,
    /// Whether the code visibly passes this choice to a consumer factory.
    pub(super) is_applied: bool,
    /// The code that makes the deserializer uncertain.
    pub(super) doubt: Option<Span>,
}

/// An entry of a map of consumer properties.
#[derive(Clone, Copy)]
struct Key<'s, 'a> {
    source: &'s Source<'a>,
    name: &'s str,
    constant: &'s str,
}

impl<'a> Key<'_, 'a> {
    fn is(&self, key: &'a Expr) -> bool {
        self.source.is_key(key, self.name, self.constant)
    }

    /// Whether `key` is computed, rather than a string or a constant, and so might be this entry's key.
    fn may_be(&self, key: &'a Expr) -> bool {
        let definition = self.source.definition(key);
        match &definition.kind {
            ExprKind::String(_) | ExprKind::Template(_) | ExprKind::Binary("+", ..) => false,
            _ => !simple_name(definition).starts_with(char::is_uppercase),
        }
    }

    fn write(&self, key: Option<&'a Expr>, value: Option<&'a Expr>) -> Effect<'a> {
        match key {
            Some(key) if self.is(key) => value.map_or(Effect::Unknown, Effect::Sets),
            Some(key) if !self.may_be(key) => Effect::None,
            _ => Effect::Unknown,
        }
    }
}

impl<'a> Property<'a> for Key<'_, 'a> {
    const IS_COPIED: bool = true;

    fn initial(&self, constructor: Call<'a>) -> Option<&'a Expr> {
        let flat = constructor.arguments.as_chunks::<2>().0.iter().map(|it| (&it[0].value, &it[1].value));
        let pairs = constructor.arguments.iter().filter_map(|it| match Call::of(&it.value)? {
            pair if pair.is(&["to"]) => receiver(pair.callee).zip(pair.argument(0)),
            pair => pair.argument(0).zip(pair.argument(1)),
        });
        flat.chain(pairs).rfind(|it| self.is(it.0)).map(|it| it.1)
    }

    fn effect(&self, usage: Usage<'a>) -> Effect<'a> {
        match usage {
            Usage::Entry(key, value) => self.write(Some(key), Some(value)),
            Usage::Receiver(call) if call.is(PUTS) => self.write(call.argument(0), call.argument(1)),
            Usage::Receiver(call) if call.is(&["putIfAbsent"]) => {
                match self.write(call.argument(0), call.argument(1)) {
                    Effect::Sets(value) => Effect::MaySet(value),
                    effect => effect,
                }
            }
            Usage::Receiver(call) if call.is(&["remove"]) => self.write(call.argument(0), None),
            Usage::Receiver(call) if call.is(MAP_READS) => Effect::None,
            Usage::Receiver(call) if call.is(KOTLIN_COPIES) => Effect::Applies,
            Usage::Argument(call) if call.is(LOG_METHODS) => Effect::None,
            Usage::Argument(call)
                if call.is(FACTORY) || copies_map(call) || call.is(&["putAll", "updateConfigs"]) =>
            {
                Effect::Applies
            }
            Usage::Returned => Effect::Applies,
            _ => Effect::Unknown,
        }
    }

    fn original(&self, call: Call<'a>) -> Option<&'a Expr> {
        if call.is(KOTLIN_COPIES) {
            receiver(call.callee)
        } else {
            call.argument(0).filter(|_| copies_map(call))
        }
    }
}

/// The deserializer instance of a consumer factory.
struct Instance {
    /// The position among the constructor's arguments.
    index: usize,
    property: &'static str,
    setters: &'static [&'static str],
}

impl<'a> Property<'a> for Instance {
    fn initial(&self, constructor: Call<'a>) -> Option<&'a Expr> {
        constructor.argument(self.index).filter(|it| constructor.is(FACTORY) && it.kind != ExprKind::Null)
    }

    // Other uses change nothing: a factory is meant to be passed around, and every file's setters are read.
    fn effect(&self, usage: Usage<'a>) -> Effect<'a> {
        match usage {
            Usage::Receiver(call) if call.is(self.setters) => {
                call.argument(0).map_or(Effect::Unknown, Effect::Sets)
            }
            Usage::Property(name, value) if name == self.property => Effect::Sets(value),
            Usage::Returned => Effect::Applies,
            _ => Effect::None,
        }
    }
}

impl<'a> Source<'a> {
    /// The values that the code gives a consumer property, by its name or its constant in `ConsumerConfig`.
    pub(super) fn consumer_property(&self, name: &str) -> Vec<Node> {
        let constant = format!("{}_CONFIG", name.replace('.', "_").to_ascii_uppercase());
        let maps = Lookup::new(self, Key { source: self, name, constant: &constant });
        let value = |it: Values<'a>| match it.doubt {
            Some(doubt) => Some(unknown(name, self.span(doubt))),
            None => it.possible.first().map(|it| self.value(it)),
        };
        let mut values: Vec<_> =
            maps.others(self.entries(name, &constant)).into_iter().filter_map(value).collect();
        values.extend(self.listener_property(name));
        if values.is_empty() && self.mentions(&[&constant]) {
            values.push(unknown(name, self.file.start()));
        }
        values
    }

    /// The values of a key in `put(key, value)`, `Map.of(…)`, `key to value` and `map[key] = value`.
    fn entries(&self, name: &str, constant: &str) -> impl Iterator<Item = &'a Expr> {
        let calls = self.calls_of(&["put", "putIfAbsent", "setProperty", "of", "entry", "Pair"]);
        let arguments =
            calls.flat_map(|it| it.arguments.as_chunks::<2>().0).map(|it| (&it[0].value, &it[1].value));
        let pairs = self.calls_of(&["to"]).filter_map(|it| receiver(it.callee).zip(it.argument(0)));
        let subscripts = self.assignments.iter().filter_map(|(target, value)| match &target.kind {
            ExprKind::Index(_, key) => Some((&**key, *value)),
            _ => None,
        });
        let is_key = move |key| self.is_key(key, name, constant);
        arguments.chain(pairs).chain(subscripts).filter(move |it| is_key(it.0)).map(|it| it.1)
    }

    fn is_key(&self, key: &'a Expr, name: &str, constant: &str) -> bool {
        let key = self.definition(key);
        simple_name(key) == constant || matches!(&key.kind, ExprKind::String(text) if text == name)
    }

    /// The values in `@KafkaListener(properties = "key=value")`.
    fn listener_property(&self, name: &str) -> Vec<Node> {
        let mut values = Vec::new();
        for list in self.calls_of(&["KafkaListener"]).filter_map(|it| it.attribute("properties")) {
            let list = self.value(list);
            let items = if list.items().is_empty() { std::slice::from_ref(&list) } else { list.items() };
            for item in items {
                let pairs =
                    item.text().unwrap_or_default().lines().filter_map(|it| it.split_once(['=', ':']));
                let found = pairs.filter(|it| it.0.trim() == name).map(|it| it.1.trim().to_owned());
                values.extend(found.map(|it| Node { value: Value::Text(it), span: item.span }));
            }
        }
        values
    }

    /// The deserializers that this file sets for `key` or `value`.
    pub(super) fn deserializers(&self, part: &str) -> Vec<Choice> {
        // Spring's error handling does not apply to a consumer that the application polls itself.
        if self.calls_of(&["KafkaConsumer"]).next().is_some() && !self.mentions(&["ConsumerFactory"]) {
            return Vec::new();
        }
        let instance = if part == "key" {
            Instance {
                index: 1,
                property: "keyDeserializer",
                setters: &["setKeyDeserializer", "setKeyDeserializerSupplier"],
            }
        } else {
            Instance {
                index: 2,
                property: "valueDeserializer",
                setters: &["setValueDeserializer", "setValueDeserializerSupplier"],
            }
        };
        let (name, constant) =
            (format!("{part}.deserializer"), format!("{}_DESERIALIZER_CLASS_CONFIG", part.to_uppercase()));
        let mut maps = Lookup::new(self, Key { source: self, name: &name, constant: &constant });
        let mut instances = Lookup::new(self, instance);
        let inherits = self.mentions(&[BOOT_PROPERTIES]);
        let choice = |values: Values<'a>, is_applied| {
            let doubt = values.doubt.map(|it| self.span(it));
            let any = doubt.filter(|_| values.is_unknown).map(|span| unknown(name.clone(), span));
            let arms = values.possible.into_iter().flat_map(|it| match &self.definition(it).kind {
                ExprKind::Conditional(_, then, otherwise) => vec![then.as_ref(), otherwise.as_ref()],
                _ => vec![it],
            });
            let classes = arms.map(|it| self.class_name(it)).chain(any).collect();
            Choice { classes, may_be_unset: !values.is_set, inherits, is_applied, doubt }
        };
        let (mut choices, mut has_instance) = (Vec::new(), false);
        for factory in self.calls_of(FACTORY) {
            let mut values = instances.get(factory.whole);
            let property = factory.argument(0).map_or_default(|it| maps.get(it));
            // The factory ignores the property if it is given an instance.
            has_instance |= values.is_set;
            if !values.is_set {
                values.possible.extend(property.possible);
                values.is_unknown |= property.is_unknown;
                (values.is_set, values.doubt) = (property.is_set, values.doubt.or(property.doubt));
            }
            choices.push(choice(values, true));
        }
        let mut others = instances.others(std::iter::empty());
        if !has_instance && others.is_empty() {
            others = maps.others(self.entries(&name, &constant));
        }
        choices.extend(others.into_iter().map(|it| choice(it, false)));
        let of_listener = |class| Choice {
            classes: vec![class],
            may_be_unset: false,
            inherits,
            is_applied: false,
            doubt: None,
        };
        choices.extend(self.listener_property(&name).into_iter().map(of_listener));
        choices
    }

    /// The class in `new A()`, `A.class`, `A::new`, `() -> new A()` or `"a.A"`.
    fn class_name(&self, expr: &'a Expr) -> Node {
        let mut class = self.definition(expr);
        if let ExprKind::Function(supplier) = &class.kind
            && let Some(Visit::Expr(result)) =
                walk(&supplier.body).nth(1).filter(|_| supplier.body.len() == 1)
        {
            class = self.definition(result);
        }
        loop {
            let name = Call::of(class).map_or(simple_name(class), |it| it.name());
            if name.starts_with(char::is_uppercase) && name.contains("Deserializer") {
                // `ErrorHandlingDeserializer2` is the wrapper's name before version 2.5.
                return Node {
                    value: Value::Text(name.trim_end_matches('2').to_owned()),
                    span: self.span(expr),
                };
            }
            if let declared @ ("ErrorHandlingDeserializer" | "StringDeserializer") = self.declared_type(class)
            {
                return Node { value: Value::Text(declared.to_owned()), span: self.span(expr) };
            }
            // Continue with the receiver of `.class`, `.getName()` or a fluent setter.
            match receiver(Call::of(class).map_or(class, |it| it.callee)) {
                Some(object) => class = object,
                None => return self.value(expr),
            }
        }
    }
}

/// Whether a call is the constructor of a map, or a function that copies one.
fn copies_map(call: Call) -> bool {
    let name = call.name();
    call.is(&["copyOf", "unmodifiableMap"]) || (name.starts_with(char::is_uppercase) && name.ends_with("Map"))
}
