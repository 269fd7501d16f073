//! The SQL statements that a handler may send. Each is matched over tokens, and anything else is refused.

use super::call::Text;
use logos::Logos;
use serde::Deserialize;
use serde_json::Value;

#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) enum Statement {
    /// The first word, which a driver reports as the command.
    Begin(&'static str),
    Commit,
    Rollback,
    Row(RowStatement),
}

/// A statement on the one row that has this ID.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct RowStatement {
    pub(super) table: Table,
    pub(super) id: Text,
    pub(super) verb: Verb,
    /// The select list, or that of `RETURNING`.
    pub(super) columns: Vec<Column>,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Table {
    ProcessedMessages,
    Accounts,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Verb {
    Select { locks: bool },
    Insert { balance: i32, ignores_conflict: bool },
    Add(i32),
    Set(i32),
    Delete,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct Column {
    pub(super) name: String,
    pub(super) expression: Expression,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Expression {
    Id,
    Balance,
    Integer(i32),
    Count { is_bigint: bool },
    Exists,
}

/// How a statement reached the database, which decides its placeholders.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(super) enum Driver {
    Psycopg,
    PgClient,
    /// `pool.query`, which may use another connection for each statement.
    PgPool,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Refusal {
    Unsupported,
    /// The values do not fit the placeholders or the columns.
    Parameters,
}

type Parsed<T> = Result<T, Refusal>;

#[derive(Logos, Clone, Copy, PartialEq, Debug)]
#[logos(skip r"[ \t\r\n]+")]
#[logos(skip(r"--[^\r\n]*", allow_greedy = true))]
enum Token<'a> {
    #[regex("[A-Za-z_][A-Za-z0-9_$]*")]
    Word(&'a str),
    #[regex(r#""[^"]+""#)]
    Quoted(&'a str),
    #[regex("'([^']|'')*'")]
    String(&'a str),
    // Letters are part of the token, so that `1x` is refused and not read as two.
    #[regex("[0-9][A-Za-z0-9_]*")]
    Number(&'a str),
    #[regex(r"\$[0-9][A-Za-z0-9_]*")]
    Numbered(&'a str),
    #[regex(r"%(\([^)]+\))?s")]
    Percent(&'a str),
    #[regex("[(),*=+;-]|::")]
    Symbol(&'a str),
}

/// `values` is a list, or for psycopg's named placeholders an object.
pub(super) fn parse(text: &str, values: &Value, driver: Driver) -> Parsed<Statement> {
    let tokens: Vec<_> = Token::lexer(text).collect::<Result<_, _>>().map_err(|()| Refusal::Unsupported)?;
    let placeholders = tokens.iter().filter(|it| matches!(it, Token::Percent(_))).count();
    // psycopg also looks for placeholders in strings and comments.
    if driver == Driver::Psycopg && !values.is_null() && text.matches('%').count() != placeholders {
        return Err(Refusal::Parameters);
    }
    let mut parser = Parser { tokens: &tokens, values, driver, used: Vec::new(), has_bad_value: false };
    let statement = parser.statement()?;
    parser.accept(";");
    let controls_transaction = !matches!(statement, Statement::Row(_));
    if !parser.tokens.is_empty() || (controls_transaction && driver == Driver::PgPool) {
        return Err(Refusal::Unsupported);
    }
    parser.used.sort_unstable();
    let uses_each_once = parser.used.iter().copied().eq(0..values.as_array().map_or(0, Vec::len));
    if parser.has_bad_value || !uses_each_once { Err(Refusal::Parameters) } else { Ok(statement) }
}

struct Parser<'a> {
    /// The tokens that are left.
    tokens: &'a [Token<'a>],
    values: &'a Value,
    driver: Driver,
    /// The positions in `values` that placeholders have taken.
    used: Vec<usize>,
    /// Reported last, because an unsupported statement is the greater obstacle.
    has_bad_value: bool,
}

impl<'a> Parser<'a> {
    fn statement(&mut self) -> Parsed<Statement> {
        let is_start = self.accept("start transaction");
        if is_start || self.accept_control("begin") {
            self.accept("isolation level read committed");
            Ok(Statement::Begin(if is_start { "START" } else { "BEGIN" }))
        } else if self.accept_control("commit") || self.accept_control("end") {
            Ok(Statement::Commit)
        } else if self.accept_control("rollback") || self.accept_control("abort") {
            Ok(Statement::Rollback)
        } else if self.accept("select exists (") {
            self.expect("select")?;
            let inner = self.select()?;
            require(!has_count(&inner.columns))?;
            self.expect(")")?;
            let columns = vec![self.named("exists", Expression::Exists)?];
            Ok(Statement::Row(RowStatement { columns, ..inner }))
        } else if self.accept("select") {
            self.select().map(Statement::Row)
        } else {
            let mut write = self.write()?;
            if self.accept("returning") {
                write.columns = resolved(self.columns()?, write.table)?;
                require(!has_count(&write.columns))?;
            }
            Ok(Statement::Row(write))
        }
    }

    fn select(&mut self) -> Parsed<RowStatement> {
        let columns = self.columns()?;
        self.expect("from")?;
        let table = self.table()?;
        let (columns, id, locks) = (resolved(columns, table)?, self.where_id()?, self.accept("for update"));
        require(!has_count(&columns) || (columns.len() == 1 && !locks))?;
        Ok(RowStatement { table, id, verb: Verb::Select { locks }, columns })
    }

    fn write(&mut self) -> Parsed<RowStatement> {
        let (table, verb, id) = if self.accept("insert into") {
            let table = self.table()?;
            self.accept(if table == Table::Accounts { "( id , balance )" } else { "( id )" });
            self.expect("values (")?;
            let id = self.text()?;
            let balance =
                if table == Table::Accounts { self.expect(",").and_then(|()| self.integer())? } else { 0 };
            self.expect(")")?;
            let ignores_conflict =
                self.accept("on conflict do nothing") || self.accept("on conflict ( id ) do nothing");
            (table, Verb::Insert { balance, ignores_conflict }, id)
        } else if self.accept("update accounts set balance =") {
            (Table::Accounts, self.assignment()?, self.where_id()?)
        } else {
            self.expect("delete from")?;
            (self.table()?, Verb::Delete, self.where_id()?)
        };
        Ok(RowStatement { table, id, verb, columns: Vec::new() })
    }

    fn assignment(&mut self) -> Parsed<Verb> {
        if self.accept("balance +") {
            return self.integer().map(Verb::Add);
        }
        if self.accept("balance -") {
            return self.integer().map(|amount| Verb::Add(-amount));
        }
        let amount = self.integer()?;
        Ok(if self.accept("+ balance") { Verb::Add(amount) } else { Verb::Set(amount) })
    }

    /// `None` stands for `*`.
    fn columns(&mut self) -> Parsed<Vec<Option<Column>>> {
        let mut columns = Vec::new();
        loop {
            columns.push(if self.accept("*") { None } else { Some(self.column()?) });
            if !self.accept(",") {
                return Ok(columns);
            }
        }
    }

    fn column(&mut self) -> Parsed<Column> {
        if self.accept("id") {
            self.named("id", Expression::Id)
        } else if self.accept("balance") {
            self.named("balance", Expression::Balance)
        } else if self.accept("count ( * )") || self.accept("count ( 1 )") || self.accept("count ( id )") {
            let is_bigint = !self.accept_integer_cast();
            self.named("count", Expression::Count { is_bigint })
        } else if let Token::Number(digits) = self.next()? {
            self.named("?column?", Expression::Integer(digits.parse().map_err(|_| Refusal::Unsupported)?))
        } else {
            Err(Refusal::Unsupported)
        }
    }

    /// `PostgreSQL` cuts a longer name.
    fn named(&mut self, default: &str, expression: Expression) -> Parsed<Column> {
        const MAX_NAME_BYTES: usize = 63;
        let name = match self.accept("as").then(|| self.next()).transpose()? {
            None => default.to_owned(),
            Some(Token::Word(word)) => word.to_ascii_lowercase(),
            Some(Token::Quoted(quoted)) => unquoted(quoted).to_owned(),
            Some(_) => return Err(Refusal::Unsupported),
        };
        require(name.len() <= MAX_NAME_BYTES).map(|()| Column { name, expression })
    }

    fn table(&mut self) -> Parsed<Table> {
        if self.accept("accounts") {
            return Ok(Table::Accounts);
        }
        self.expect("processed_messages").map(|()| Table::ProcessedMessages)
    }

    fn where_id(&mut self) -> Parsed<Text> {
        self.expect("where id =")?;
        self.text()
    }

    fn text(&mut self) -> Parsed<Text> {
        let value = self.value()?;
        self.accept(":: text");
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

    /// A literal, or the value of a placeholder. It is null if that is missing, or the placeholder is another driver's.
    fn value(&mut self) -> Parsed<Value> {
        let is_negative = self.accept("-");
        let position = match (self.next()?, self.driver) {
            (Token::Number(digits), _) => {
                let number: i64 = digits.parse().map_err(|_| Refusal::Unsupported)?;
                return Ok(if is_negative { -number } else { number }.into());
            }
            _ if is_negative => return Err(Refusal::Unsupported),
            (Token::String(quoted), _) => return Ok(unquoted(quoted).replace("''", "'").into()),
            (Token::Percent("%s"), Driver::Psycopg) => Some(self.used.len()),
            (Token::Percent(named), Driver::Psycopg) => {
                return Ok(self.values[&named[2..named.len() - 2]].clone());
            }
            (Token::Numbered(number), Driver::PgClient | Driver::PgPool) => {
                number[1..].parse().ok().and_then(|it: usize| it.checked_sub(1))
            }
            (Token::Percent(_) | Token::Numbered(_), _) => None,
            _ => return Err(Refusal::Unsupported),
        };
        self.used.extend(position);
        Ok(position.map_or(Value::Null, |it| self.values[it].clone()))
    }

    fn accept_integer_cast(&mut self) -> bool {
        self.accept(":: int") || self.accept(":: integer") || self.accept(":: int4")
    }

    fn accept_control(&mut self, keyword: &str) -> bool {
        let is_found = self.accept(keyword);
        _ = is_found && (self.accept("transaction") || self.accept("work"));
        is_found
    }

    /// Skips these words and symbols, which are separated by spaces, if they all come next.
    fn accept(&mut self, expected: &str) -> bool {
        const NAMES: [&str; 4] = ["id", "balance", "accounts", "processed_messages"];
        let mut rest = self.tokens.iter();
        let is_found = expected.split(' ').all(|word| match rest.next() {
            Some(Token::Word(text) | Token::Symbol(text) | Token::Number(text)) => {
                text.eq_ignore_ascii_case(word)
            }
            Some(Token::Quoted(quoted)) => unquoted(quoted) == word && NAMES.contains(&word),
            _ => false,
        });
        if is_found {
            self.tokens = rest.as_slice();
        }
        is_found
    }

    fn expect(&mut self, expected: &str) -> Parsed<()> {
        require(self.accept(expected))
    }

    fn next(&mut self) -> Parsed<Token<'a>> {
        self.tokens.split_off_first().copied().ok_or(Refusal::Unsupported)
    }
}

fn require(condition: bool) -> Parsed<()> {
    if condition { Ok(()) } else { Err(Refusal::Unsupported) }
}

fn unquoted(token: &str) -> &str {
    &token[1..token.len() - 1]
}

fn has_count(columns: &[Column]) -> bool {
    columns.iter().any(|it| matches!(it.expression, Expression::Count { .. }))
}

/// Expands `*`, and refuses a column that the table lacks.
fn resolved(columns: Vec<Option<Column>>, table: Table) -> Parsed<Vec<Column>> {
    let all = [("id", Expression::Id), ("balance", Expression::Balance)]
        .map(|(name, expression)| Column { name: name.to_owned(), expression });
    let own = &all[..if table == Table::Accounts { 2 } else { 1 }];
    let columns: Vec<_> =
        columns.into_iter().flat_map(|it| it.map_or_else(|| own.to_vec(), |it| vec![it])).collect();
    require(table == Table::Accounts || columns.iter().all(|it| it.expression != Expression::Balance))?;
    Ok(columns)
}
