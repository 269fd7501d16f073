//! Each delivery runs in a worker with its own process ID, thread ID and host name.

use super::{Project, sample};

/// Handlers that read the expression at import or in each delivery, and then run `statements` with it as `worker`.
fn handlers(file: &str, expression: &str, statements: &str) -> [String; 2] {
    if file == "a.py" {
        let imports = "import _thread, os, platform, socket, threading, uuid\nfrom os import getpid\nfrom threading import get_ident";
        let handler = "def handler(msg, api):\n    id = msg.body['refundId']";
        return [
            format!("{imports}\nworker = {expression}\n{handler}\n    {statements}"),
            format!("{imports}\n{handler}\n    worker = {expression}\n    {statements}"),
        ];
    }
    let imports = "import os, { hostname } from 'node:os'; import { pid } from 'node:process'; import { threadId } from 'node:worker_threads';";
    let handler = "async function handler(msg, api) { const id = msg.body.refundId;";
    [
        format!("{imports} const worker = {expression}; {handler} {statements} }}"),
        format!("{imports} {handler} const worker = {expression}; {statements} }}"),
    ]
}

#[test]
fn a_key_with_the_process_id_the_thread_id_or_the_host_name_duplicates_the_refund() {
    let project = Project::new();
    project.check(&[&sample("idempotency-key.pid.py")]).assert_prints(1, &["Duplicated ("]);
    let python = [
        "getpid()",
        "os.getppid()",
        "socket.gethostname()",
        "socket.getfqdn()",
        "socket.gethostbyname(socket.gethostname())",
        "socket.getaddrinfo(socket.gethostname(), None)[0][4]",
        "platform.node()",
        "platform.uname().node",
        "os.uname()[1] if hasattr(os, 'uname') else getpid()",
        "os.getenv('HOSTNAME')",
        "uuid.getnode()",
        "get_ident()",
        "threading.get_ident()",
        "threading.get_native_id()",
        "_thread.get_ident()",
        "_thread.get_native_id()",
        "threading.current_thread().ident",
        "threading.current_thread().native_id",
        "threading.current_thread().name",
        "threading.main_thread().ident",
        "threading.current_thread()",
    ];
    let javascript = [
        "process.pid",
        "process.ppid",
        "pid",
        "hostname()",
        "require('os').hostname()",
        "process.env.HOSTNAME",
        "threadId",
        "require('worker_threads').threadId",
    ];
    for (file, expressions, pay) in [
        ("a.py", &python[..], "api.payments.refund(msg.body, key=f'{worker}-{id}'); api.broker.ack()"),
        (
            "a.js",
            &javascript,
            "await api.payments.refund(msg.body, { key: worker + id }); await api.broker.ack();",
        ),
    ] {
        for source in expressions.iter().flat_map(|expression| handlers(file, expression, pay)) {
            let run = project.write(file, &source).check(&[file, "--task=idempotency-key"]);
            assert!(run.stdout.starts_with("Duplicated ("), "{source}\n{}", run.stdout);
            assert!(!run.stdout.contains("relies on a variable"), "{source}\n{}", run.stdout);
        }
    }
}

#[test]
fn a_handler_that_only_logs_or_stores_them_passes() {
    let project = Project::new();
    project.check(&[&sample("idempotency-key.logs-worker.py")]).assert_prints(0, &[]);
    let threads = "from concurrent.futures import ThreadPoolExecutor\n    \
                   with ThreadPoolExecutor(1) as pool, threading.RLock(): key = pool.submit(str, id).result()\n    \
                   assert threading.current_thread() is threading.main_thread()\n    \
                   assert threading.current_thread().ident == worker\n    \
                   api.db.put(id, worker); api.payments.refund(msg.body, key=key); api.broker.ack()";
    let [source, _] = handlers("a.py", "get_ident()", threads);
    project.write("a.py", &source).check(&["a.py", "--task=idempotency-key"]).assert_prints(0, &[]);
    let store = "await api.db.put(id, worker); await api.payments.refund(msg.body, { key: id }); await api.broker.ack();";
    for source in handlers("a.js", "[os.hostname(), pid, process.pid, threadId]", store) {
        project.write("a.js", &source).check(&["a.js", "--task=idempotency-key"]).assert_prints(0, &[]);
    }
}
