//! The names in each drill's invented system: message types, errors and services.

use crate::generate::scenario::Scenario;
use crate::generate::variant::DrillId;

pub(crate) struct Kind {
    pub(crate) name: &'static str,
    /// The prefix of its operation IDs.
    pub(crate) prefix: &'static str,
    /// The provider's endpoint, and the handler's file.
    pub(crate) resource: &'static str,
    /// The provider's word for an executed call.
    pub(crate) executed: &'static str,
    /// Our database's word for an operation that it has not recorded as done.
    pub(crate) pending: &'static str,
    pub(crate) has_amount: bool,
    /// The tools that an agent run calls, in order; empty if the message is one call.
    pub(crate) writes: &'static [&'static str],
}

pub(crate) struct Vocabulary {
    pub(crate) queue: &'static str,
    pub(crate) kinds: [Kind; 4],
    /// Indexed by `ErrorId`.
    pub(crate) errors: &'static [&'static str],
    /// Why an attempt failed before it started, when a later one got further.
    pub(crate) transient_error: &'static str,
    pub(crate) segment_field: &'static str,
    pub(crate) segments: [&'static str; 3],
    /// The consumer, its configuration, and a third service.
    pub(crate) services: [&'static str; 3],
    /// Commit messages: in version 1, three per service; in version 2, one per exception.
    pub(crate) changes: &'static [&'static str],
}

const fn kind(words: [&'static str; 5], has_amount: bool) -> Kind {
    let [name, prefix, resource, executed, pending] = words;
    Kind { name, prefix, resource, executed, pending, has_amount, writes: &[] }
}

/// An agent run. `executed` is the provider's word for its last write.
const fn run(name: &'static str, writes: &'static [&'static str; 3], executed: &'static str) -> Kind {
    Kind { writes, ..kind([name, "run", "runs", executed, "open"], true) }
}

/// The account that the report covers and that redrives use.
pub(crate) const MAIN_ACCOUNT: &str = "main";
pub(crate) const FALLBACK_ACCOUNT: &str = "fallback";

const ORDERS: Vocabulary = Vocabulary {
    queue: "orders",
    kinds: [
        kind(["card.charge", "chg", "charges", "charged", "unpaid"], true),
        kind(["invoice.create", "inv", "invoices", "issued", "draft"], true),
        kind(["parcel.ship", "shp", "shipments", "shipped", "packing"], false),
        kind(["refund.pay", "rfd", "refunds", "refunded", "requested"], true),
    ],
    errors: &[
        "KeyError: 'tax_id'",
        "ValidationError: region",
        "IntegrityError: branch_id",
        "TypeError: NoneType",
        "ReadTimeout",
        "504 Gateway Timeout",
        "ValueError: no FX rate",
    ],
    transient_error: "no database connection, handler not started",
    segment_field: "currency",
    segments: ["THB", "USD", "SGD"],
    services: ["orders-consumer", "orders-config", "storefront"],
    changes: &[
        "Read customer details from the new profile model",
        "Upgrade the ORM and the validation library",
        "Move tax calculation into a shared module",
        "Enable the flag profile_model_v2 in all regions",
        "Remove unused regional defaults",
        "Switch branch lookups to the new directory",
        "Add the weekend promotion banner",
        "Load product images lazily",
        "Fix the order of the address fields",
    ],
};

const AGENT: Vocabulary = Vocabulary {
    queue: "agent-runs",
    kinds: [
        kind(["issue_refund", "rfd", "refunds", "refunded", "requested"], true),
        kind(["send_email", "eml", "emails", "sent", "queued"], false),
        kind(["create_ticket", "tkt", "tickets", "created", "requested"], false),
        kind(["grant_credit", "crd", "credits", "granted", "requested"], true),
    ],
    errors: &[
        "400 prompt too long",
        "400 invalid tool schema",
        "JSONDecodeError",
        "404 model not found",
        "ToolTimeout",
        "504 Gateway Timeout",
        "KeyError: prompt template",
    ],
    transient_error: "429 from the model API, run not started",
    segment_field: "language",
    segments: ["th", "en", "ja"],
    services: ["agent-runner", "agent-config", "help-center"],
    changes: &[
        "Route each step through the new model client",
        "Keep the whole conversation between steps",
        "Stream tool arguments",
        "Update the prompts and tool definitions",
        "Change the default model",
        "Add the returns policy to the system prompt",
        "Add the holiday opening hours",
        "Improve article search",
        "Update the contact form",
    ],
};

const ORDERS_V2: Vocabulary = Vocabulary {
    errors: &[
        "KeyError: 'tax_id'",
        "ValidationError: region",
        "IntegrityError: branch_id",
        "AttributeError: phone",
        "ReadTimeout",
        "504 Gateway Timeout",
        "ValueError: no FX rate",
        "UnknownSchemaVersion",
    ],
    services: ["orders-consumer", "orders-config", "customer-api"],
    changes: &[
        "Move tax_id to the billing profile",
        "Validate region against the new list",
        "Make branch_id a required column",
        "Split phone into country code and number",
    ],
    ..ORDERS
};

const AGENT_V2: Vocabulary = Vocabulary {
    kinds: [
        run("damaged_item", &["issue_refund", "create_ticket", "send_email"], "emailed"),
        run("late_delivery", &["grant_credit", "send_email", "issue_refund"], "refunded"),
        run("wrong_item", &["issue_refund", "send_email", "grant_credit"], "credited"),
        run("lost_parcel", &["grant_credit", "send_email", "create_ticket"], "ticketed"),
    ],
    errors: &[
        "503 model unavailable",
        "529 model overloaded",
        "500 model API error",
        "429 model rate limit",
        "ToolTimeout",
        "504 Gateway Timeout",
        "KeyError: prompt template",
        "UnknownSchemaVersion",
    ],
    services: ["agent-runner", "agent-config", "tool-gateway"],
    changes: &[
        "Add a trace ID to each step",
        "Add the holiday opening hours to the prompt",
        "Accept photo attachments",
        "Record token usage per run",
    ],
    ..AGENT
};

/// Whether a message type or an agent's tool has an amount.
pub(crate) fn moves_money(effect: &str) -> bool {
    ORDERS.kinds.iter().chain(&AGENT.kinds).any(|kind| kind.name == effect && kind.has_amount)
}

impl Scenario {
    pub(crate) fn vocabulary(&self) -> &'static Vocabulary {
        match self.variant.drill {
            DrillId::FirstIncident | DrillId::Payments => &ORDERS,
            DrillId::Agent => &AGENT,
            DrillId::AgentV2 => &AGENT_V2,
            _ => &ORDERS_V2,
        }
    }

    pub(crate) fn is_agent(&self) -> bool {
        matches!(self.variant.drill, DrillId::Agent | DrillId::AgentV2)
    }

    /// The distinct types of these messages.
    pub(crate) fn types(&self, messages: &[usize]) -> Vec<&'static str> {
        let names = self.vocabulary().kinds.iter().map(|kind| kind.name);
        names.filter(|name| messages.iter().any(|message| self.kind(*message).name == *name)).collect()
    }

    pub(crate) fn kind(&self, message: usize) -> &'static Kind {
        &self.vocabulary().kinds[self.cohort(message).kind]
    }
}
