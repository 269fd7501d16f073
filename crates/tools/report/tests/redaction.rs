//! What the redactor hides in command lines and headers, and what it leaves readable.

use report::{Language, redact};

/// `§` stands for the label.
#[track_caller]
fn assert_hides(cases: &[(&str, &str)]) {
    for (text, expected) in cases {
        let shown = redact(text, Language::En);
        assert_eq!(shown.replace("[secret hidden]", "§"), *expected);
        assert_eq!(redact(&shown, Language::Th), shown, "a second pass changes nothing");
    }
}

#[test]
fn a_password_on_a_command_line_is_hidden() {
    assert_hides(&[
        ("mysqldump -uroot -phunter2 shop | gzip", "mysqldump -uroot -p§ shop | gzip"),
        ("/usr/bin/mariadb-dump -p'a b|c;d' shop", "/usr/bin/mariadb-dump -p§ shop"),
        ("$MYSQLADMIN \"-pa b\" ping", "$MYSQLADMIN \"-p§\" ping"),
        ("mysql -e \"a; b\" -pa\\&b\\ c shop", "mysql -e \"a; b\" -p§ shop"),
        ("sh -c 'mysqldump -phunter2' && ssh -p22 a", "sh -c 'mysqldump -p§' && ssh -p22 a"),
        ("mysql -h $(a | b) -u `c; d` -phunter2", "mysql -h $(a | b) -u `c; d` -p§"),
        ("mysqldump \\\n  -phunter2", "mysqldump \\\n  -p§"),
        ("[\"mysqldump\", \"-phunter2\", \"shop\"]", "[\"mysqldump\", \"-p§\", \"shop\"]"),
        ("[\"redis-cli\",\"-a\",\"a b\",\"save\"]", "[\"redis-cli\",\"-a\",§,\"save\"]"),
        ("curl -u me:hunter2 -U 'me:a b' x", "curl -u § -U § x"),
        ("curl \"http://a/mysql?b=1&c=2\" -fsSu me:hunter2", "curl \"http://a/mysql?b=1&c=2\" -fsSu §"),
        ("curl -ume:hunter2 --user me:a --proxy-user=me:b x", "curl -u§ --user § --proxy-user=§ x"),
        ("curl -u'me:a b' x", "curl -u§ x"),
        (
            "sync --password hunter2 --api-key \"a b\" --db-pass=a,b x",
            "sync --password § --api-key § --db-pass=§ x",
        ),
        ("sshpass -p hunter2 ssh -p 22 a", "sshpass -p § ssh -p 22 a"),
        ("redis-cli -h mysql -a hunter2 save", "redis-cli -h mysql -a § save"),
        ("mongodump -u me -p hunter2", "mongodump -u me -p §"),
        ("docker login -u me -p hunter2", "docker login -u me -p §"),
        ("PGPASSWORD='a b' DB_PASS=a,b} REDISCLI_AUTH=c x", "PGPASSWORD=§ DB_PASS=§ REDISCLI_AUTH=§ x"),
        ("sh -c 'PGPASSWORD=hunter2 pg_dump'", "sh -c 'PGPASSWORD=§ pg_dump'"),
        ("docker run -e \"PGPASSWORD=a b\" db", "docker run -e \"PGPASSWORD=§\" db"),
        ("psql 'postgres://me@db:a@b@host/shop'", "psql 'postgres://§@host/shop'"),
        ("amqp://me:a/b+c@host/shop", "amqp://§@host/shop"),
        ("password      = \"a\\\"b\" # c", "password      = § # c"),
    ]);
}

#[test]
fn other_options_and_numbers_stay_readable() {
    for text in [
        "mkdir -p dir",
        "ssh -p22 host",
        "docker run -u 1000:1000 --user app:app -p 80:80 image",
        "mysql -p shop",
        "mysqldump -P3306 shop > a && mkdir -pv b",
        "mysqldump shop | ssh -p2222 host",
        "curl -s http://a:8080/@me; sort -u a",
        "find /backup/mysql -mtime +7 -print",
        "sshpass -f file ssh -p 22 host",
        "pg_dump --no-password shop --password-file a",
        "sync --password --verbose",
        "rsync -a a b",
        "the session expired",
        "authorization: payment declined",
        // These pass the Luhn check.
        "20270105120005",
        "22210105120009",
        "2027010512000005",
        "2721000000000004",
    ] {
        assert_eq!(redact(text, Language::En), text);
    }
}

#[test]
fn a_card_number_that_starts_with_2_is_hidden() {
    for number in ["2221000000000009", "2223 0031 2200 3222", "2720990000000007", "2200-0000-0000-0004"] {
        assert_eq!(redact(number, Language::En), "[card number hidden]");
    }
}

#[test]
fn cookies_and_sessions_are_hidden() {
    assert_hides(&[
        ("401, Cookie: a=1|2; b=\"3\"; token=4\nnext", "401, Cookie: §\nnext"),
        ("HTTP_AUTH=Basic abcdefgh token: Bearer abcdefgh", "HTTP_AUTH=§ token: § §"),
        ("curl -H 'Authorization: token abcdefgh' x", "curl -H 'Authorization: token §' x"),
        ("authorization:Api-Key abcdefgh", "authorization:Api-Key §"),
        ("set-cookie: sid=a; Path=/", "set-cookie: §"),
        ("curl -H 'Cookie: a=1; b=2' x", "curl -H 'Cookie: §' x"),
        ("{'Set-Cookie': ['a=1', 'b=2'], \"Cookie\":\"c=3\"}", "{'Set-Cookie': §, \"Cookie\":§}"),
        ("GET /?session=a&JSESSIONID=b&c=1", "GET /?session=§&JSESSIONID=§&c=1"),
    ]);
}

#[test]
fn a_secret_may_have_a_backtick_a_pipe_or_several_lines() {
    for name in ["token=", "Cookie: ", "sessionid=", "mysql -p", "curl -u ", "PGPASSWORD="] {
        assert_hides(&[(&format!("{name}a`!|?b`\nnext"), &format!("{name}§\nnext"))]);
    }
    assert_hides(&[("private_key=\"-----BEGIN\nabc\" a", "private_key=§ a")]);
}

#[test]
fn no_sequence_of_quotes_and_options_panics() {
    let pieces = ["", "\"", "'", "\\", "`", " ", "\n", "ก", "-p", "-u", "=", ",", "A_KEY=", "--token"];
    for index in 0..pieces.len().pow(4) {
        let tail: String = (0..4).map(|it| pieces[index / pieces.len().pow(it) % pieces.len()]).collect();
        redact(&format!("mysql curl {tail}"), Language::En);
    }
}
