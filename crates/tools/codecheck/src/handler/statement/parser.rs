//! The grammar of the accepted statements.

use super::tokens::{Kind, Tokens};
use super::{Column, Driver, Expression, Refusal, RowStatement, Statement, Table, Verb};
use crate::handler::advice::SqlAdvice;
use crate::handler::call::Text;
use serde_json::Value;

type Parsed<T> = Result<T, Refusal>;

/// `values` is a list, or for psycopg's named placeholders an object.
pub(in crate::handler) fn parse(text: &str, values: &Value, driver: Driver) -> Parsed<Statement> {
    let mut parser =
        Parser { tokens: Tokens::new(text), values, driver, used: Vec::new(), has_bad_value: false };
    let statement = parser.statement()?;
    parser.end()?;
    let controls_transaction = !matches!(statement, Statement::Row(_));
    if controls_transaction && driver == Driver::PgPool {
        return Err(unsupported("pool_transaction"));
    }
    // psycopg also looks for placeholders in strings and comments.
    let is_formatted = driver == Driver::Psycopg && !values.is_null();
    let has_stray_percent = is_formatted && text.matches('%').count() != parser.tokens.count(Kind::Percent);
    parser.used.sort_unstable();
    let uses_each_once = parser.used.iter().copied().eq(0..values.as_array().map_or(0, Vec::len));
    if parser.has_bad_value || has_stray_percent || !uses_each_once {
        return Err(Refusal::Parameters(parser.tokens.quoted_placeholder(driver)));
    }
    Ok(statement)
}

fn unsupported(code: &'static str) -> Refusal {
    Refusal::Unsupported(SqlAdvice::new(code))
}

/// A column that an `INSERT` can set.
#[derive(Clone, Copy, PartialEq)]
enum Target {
    Id,
    Balance,
    /// Nothing can read it, so it is not stored.
    ProcessedAt,
}

impl Table {
    /// In the table's order.
    fn targets(self) -> [(Target, &'static str); 2] {
        match self {
            Table::Accounts => [(Target::Id, "id"), (Target::Balance, "balance")],
            Table::ProcessedMessages => [(Target::Id, "id"), (Target::ProcessedAt, "processed_at")],
        }
    }

    /// The columns that can be read.
    fn columns(self) -> &'static [(&'static str, Expression)] {
        match self {
            Table::Accounts => &[("id", Expression::Id), ("balance", Expression::Balance)],
            Table::ProcessedMessages => &[("id", Expression::Id)],
        }
    }
}

struct Parser<'a> {
    tokens: Tokens<'a>,
    values: &'a Value,
    driver: Driver,
    /// The positions in `values` that placeholders have taken.
    used: Vec<usize>,
    /// Reported last, because an unsupported statement is the greater obstacle.
    has_bad_value: bool,
}

impl Parser<'_> {
    fn statement(&mut self) -> Parsed<Statement> {
        if let Some(control) = self.transaction_control() {
            return Ok(control);
        }
        let row = if self.tokens.accept("SELECT") { self.query()? } else { self.write()? };
        Ok(Statement::Row(row))
    }

    fn end(&mut self) -> Parsed<()> {
        let has_semicolon = self.tokens.accept_rare(";");
        if self.tokens.is_at_end() {
            Ok(())
        } else if has_semicolon {
            Err(unsupported("several_statements"))
        } else {
            Err(Refusal::Unsupported(self.tokens.advice(true)))
        }
    }

    fn transaction_control(&mut self) -> Option<Statement> {
        let tokens = &mut self.tokens;
        let statement = if tokens.accept_rare("START TRANSACTION") {
            Statement::Begin("START")
        } else {
            let statement = if tokens.accept("BEGIN") {
                Statement::Begin("BEGIN")
            } else if tokens.accept("COMMIT") || tokens.accept_rare("END") {
                Statement::Commit
            } else if tokens.accept("ROLLBACK") || tokens.accept_rare("ABORT") {
                Statement::Rollback
            } else {
                return None;
            };
            if !tokens.accept_rare("TRANSACTION") {
                tokens.accept_rare("WORK");
            }
            statement
        };
        if matches!(statement, Statement::Begin(_)) {
            tokens.accept_rare("ISOLATION LEVEL READ COMMITTED");
        }
        Some(statement)
    }

    /// What follows the first `SELECT`.
    fn query(&mut self) -> Parsed<RowStatement> {
        if self.tokens.accept("EXISTS") {
            self.expect("( SELECT")?;
            let inner = self.select()?;
            self.expect(")")?;
            return Ok(RowStatement { columns: vec![self.named("exists", Expression::Exists)?], ..inner });
        }
        if self.tokens.accept_rare("count") {
            return self.count();
        }
        self.tokens.suggest("count(*)");
        self.select()
    }

    fn count(&mut self) -> Parsed<RowStatement> {
        self.expect("(")?;
        if !self.tokens.accept_rare("1") && !self.tokens.accept_rare("id") {
            self.expect("*")?;
        }
        self.expect(")")?;
        let is_bigint = !self.accept_integer_cast();
        let columns = vec![self.named("count", Expression::Count { is_bigint })?];
        self.expect("FROM")?;
        let (table, id) = (self.table()?, self.where_id()?);
        self.tokens.accept("LIMIT 1");
        Ok(RowStatement { table, id, verb: Verb::Select { locks: false }, columns })
    }

    fn select(&mut self) -> Parsed<RowStatement> {
        // An unknown table is refused below, so its select list only has to be read.
        let reads_messages = self.tokens.selects_from("processed_messages");
        let columns =
            self.columns(if reads_messages { Table::ProcessedMessages } else { Table::Accounts })?;
        self.expect("FROM")?;
        let (table, id) = (self.table()?, self.where_id()?);
        // An ID has one row at most, so the limit changes nothing. It can come before or after the lock.
        let is_limited = self.tokens.accept("LIMIT 1");
        let locks = self.tokens.accept("FOR UPDATE");
        if !is_limited {
            self.tokens.accept("LIMIT 1");
        }
        Ok(RowStatement { table, id, verb: Verb::Select { locks }, columns })
    }

    fn write(&mut self) -> Parsed<RowStatement> {
        let (table, verb, id) = if self.tokens.accept("INSERT INTO") {
            self.insert()?
        } else if self.tokens.accept("UPDATE") {
            self.expect("accounts SET balance =")?;
            (Table::Accounts, self.assignment()?, self.where_id()?)
        } else {
            self.expect("DELETE FROM")?;
            (self.table()?, Verb::Delete, self.where_id()?)
        };
        let columns = if self.tokens.accept("RETURNING") { self.columns(table)? } else { Vec::new() };
        Ok(RowStatement { table, id, verb, columns })
    }

    fn insert(&mut self) -> Parsed<(Table, Verb, Text)> {
        let table = self.table()?;
        let has_list = self.tokens.accept("(");
        let targets = if has_list { self.targets(table)? } else { table.targets().map(|it| it.0).to_vec() };
        self.expect("VALUES (")?;
        let (mut id, mut balance) = (Text::default(), 0);
        for (index, target) in targets.into_iter().enumerate() {
            let is_optional = !has_list && target == Target::ProcessedAt;
            if index > 0 && !self.tokens.accept(",") {
                self.require(is_optional)?;
                break;
            }
            match target {
                Target::Id => id = self.text()?,
                Target::Balance => balance = self.integer()?,
                Target::ProcessedAt => self.current_time()?,
            }
        }
        self.expect(")")?;
        let ignores_conflict = self.tokens.accept("ON CONFLICT DO NOTHING")
            || self.tokens.accept_rare("ON CONFLICT ( id ) DO NOTHING");
        Ok((table, Verb::Insert { balance, ignores_conflict }, id))
    }

    /// The rest of an `INSERT`'s list of columns. Only `processed_at` can be left out.
    fn targets(&mut self, table: Table) -> Parsed<Vec<Target>> {
        let [mut first, mut second] = table.targets();
        if !self.tokens.accept(first.1) {
            self.expect(second.1)?;
            (first, second) = (second, first);
        }
        if second.0 == Target::ProcessedAt && self.tokens.accept(")") {
            return Ok(vec![first.0]);
        }
        self.expect(&format!(", {} )", second.1))?;
        Ok(vec![first.0, second.0])
    }

    fn current_time(&mut self) -> Parsed<()> {
        self.tokens.suggest("now()");
        if self.tokens.accept_rare("now ( )") { Ok(()) } else { self.expect("CURRENT_TIMESTAMP") }
    }

    fn assignment(&mut self) -> Parsed<Verb> {
        if self.tokens.accept("balance +") {
            return self.integer().map(Verb::Add);
        }
        if self.tokens.accept("balance -") {
            return self.integer().map(|amount| Verb::Add(-amount));
        }
        let amount = self.integer()?;
        Ok(if self.tokens.accept_rare("+ balance") { Verb::Add(amount) } else { Verb::Set(amount) })
    }

    fn columns(&mut self, table: Table) -> Parsed<Vec<Column>> {
        let mut columns = Vec::new();
        loop {
            if let Some(&(name, expression)) = table.columns().iter().find(|it| self.tokens.accept(it.0)) {
                columns.push(self.named(name, expression)?);
            } else if self.tokens.accept("*") {
                let all = table.columns().iter();
                columns.extend(all.map(|&(name, expression)| Column { name: name.to_owned(), expression }));
            } else {
                columns.push(self.constant_column()?);
            }
            if !self.tokens.accept_rare(",") {
                return Ok(columns);
            }
        }
    }

    fn constant_column(&mut self) -> Parsed<Column> {
        self.tokens.suggest("1");
        let number = self.tokens.take(Kind::Number).ok_or_else(|| self.unknown_word())?;
        let integer = number.text.parse().map_err(|_| unsupported("large_number"))?;
        self.named("?column?", Expression::Integer(integer))
    }

    /// `PostgreSQL` cuts a longer name.
    fn named(&mut self, default: &str, expression: Expression) -> Parsed<Column> {
        const MAX_NAME_BYTES: usize = 63;
        if !self.tokens.accept("AS") {
            return Ok(Column { name: default.to_owned(), expression });
        }
        let word = self.tokens.take(Kind::Word).map(|it| it.text.to_ascii_lowercase());
        match word.or_else(|| self.tokens.take(Kind::Quoted).map(|it| it.unquoted().to_owned())) {
            Some(name) if name.len() <= MAX_NAME_BYTES => Ok(Column { name, expression }),
            _ => Err(unsupported("alias")),
        }
    }

    fn table(&mut self) -> Parsed<Table> {
        if self.tokens.accept("processed_messages") {
            return Ok(Table::ProcessedMessages);
        }
        self.expect("accounts").map(|()| Table::Accounts)
    }

    fn where_id(&mut self) -> Parsed<Text> {
        self.expect("WHERE id =")?;
        self.text()
    }

    fn text(&mut self) -> Parsed<Text> {
        let value = self.value()?;
        self.tokens.accept_rare(":: text");
        let text = value.as_str().filter(|it| !it.contains('\0'));
        self.has_bad_value |= text.is_none();
        Ok(text.unwrap_or_default().into())
    }

    fn integer(&mut self) -> Parsed<i32> {
        let value = self.value()?;
        self.accept_integer_cast();
        let integer =
            value.as_i64().and_then(|it| it.try_into().ok()).or_else(|| value.as_str()?.parse().ok());
        // A cast binds more tightly than a minus sign, so `-2147483648::int` is out of range.
        let integer = integer.filter(|it| *it != i32::MIN);
        self.has_bad_value |= integer.is_none();
        Ok(integer.unwrap_or_default())
    }

    /// A literal, or the value of a placeholder.
    fn value(&mut self) -> Parsed<Value> {
        let is_negative = self.tokens.accept_rare("-");
        if let Some(digits) = self.tokens.take(Kind::Number) {
            let number: i64 = digits.text.parse().map_err(|_| unsupported("large_number"))?;
            return Ok(if is_negative { -number } else { number }.into());
        }
        if is_negative {
            self.tokens.suggest("1");
            return Err(self.unknown_word());
        }
        match self.tokens.take(Kind::String) {
            Some(string) => Ok(string.unquoted().replace("''", "'").into()),
            None => self.placeholder(),
        }
    }

    /// Its value is null if that is missing, or the placeholder is another driver's.
    fn placeholder(&mut self) -> Parsed<Value> {
        let is_psycopg = self.driver == Driver::Psycopg;
        let Some(token) = self.tokens.take(Kind::Percent).or_else(|| self.tokens.take(Kind::Numbered)) else {
            // Double quotes make it a name.
            if let Some(advice) = self.tokens.quoted_placeholder(self.driver) {
                return Err(Refusal::Unsupported(advice));
            }
            let next_number = format!("${}", self.used.len() + 1);
            self.tokens.suggest(if is_psycopg { "%s" } else { &next_number });
            return Err(self.unknown_word());
        };
        let position = match (token.kind, is_psycopg) {
            (Kind::Percent, true) if token.text == "%s" => Some(self.used.len()),
            (Kind::Percent, true) => return Ok(self.values[&token.text[2..token.text.len() - 2]].clone()),
            (Kind::Numbered, false) => token.text[1..].parse().ok().and_then(|it: usize| it.checked_sub(1)),
            _ => None,
        };
        self.used.extend(position);
        Ok(position.map_or(Value::Null, |it| self.values[it].clone()))
    }

    fn accept_integer_cast(&mut self) -> bool {
        [":: integer", ":: int", ":: int4"].iter().any(|cast| self.tokens.accept_rare(cast))
    }

    fn expect(&mut self, phrase: &str) -> Parsed<()> {
        let is_found = self.tokens.accept(phrase);
        self.require(is_found)
    }

    fn require(&self, condition: bool) -> Parsed<()> {
        if condition { Ok(()) } else { Err(self.unknown_word()) }
    }

    fn unknown_word(&self) -> Refusal {
        Refusal::Unsupported(self.tokens.advice(false))
    }
}
