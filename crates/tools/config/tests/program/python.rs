//! Python's scopes, mutation and packages.

use super::setting;
use config::SettingId;

/// The visibility timeout `T`, in seconds.
fn timeout(code: &str, others: &[(&str, &str)]) -> Option<i64> {
    let code = format!(
        "from celery import Celery\n{code}\napp = Celery('a', broker='redis://', task_acks_late=True)\n\
        app.conf.broker_transport_options = {{'visibility_timeout': T}}\n"
    );
    let files = [&[("site/shop/jobs/app.py", &*code)], others].concat();
    setting(&files, SettingId::VisibilityTimeout).map(|it| it / 1000)
}

#[test]
fn a_variable_is_known_only_if_every_assignment_is() {
    for (code, expected) in [
        ("A, (B, T) = 1, (2, 30)", Some(30)),
        ("T = 30\ndef f():\n    T = 9", Some(30)),
        ("T = 30\nL = [T for T in range(3)]", Some(30)),
        ("T = -7 // 2 + -7 % 5 + int(31.9)", Some(30)),
        ("import os\nT = os.getenv('T')\nif not T:\n    T = 30", Some(30)),
        ("from datetime import timedelta as td\nT = td(minutes=0.5).total_seconds()", Some(30)),
        ("class A:\n    T = 30\nclass B(A):\n    pass\nT = B().T", Some(30)),
        ("o = {'t': 30}\no.setdefault('t', 9)\nT = o.get('t', 5)", Some(30)),
        ("T = 30\ndef f():\n    global T\n    T = 9", None),
        ("T = 30\nfor T in a:\n    pass", None),
        ("T = 30\nwith a() as T:\n    pass", None),
        ("T = 30\n*A, T = a", None),
        ("o = {'t': 30}\no.update(a)\nT = o['t']", None),
        ("o = {'t': 30}\nif a:\n    o.clear()\nT = o['t']", None),
        ("import lib\no = {'t': 30}\nlib.update(o)\nT = o['t']", None),
        ("from flask import Flask\no = {'t': 30}\nFlask().config.update(o)\nT = o['t']", Some(30)),
        ("async def f():\n    return 30\nT = f()", None),
        ("def f(it):\n    it['t'] = 30\n    yield\no = {'t': 9}\nf(o)\nT = o['t']", None),
        ("def f():\n    def g():\n        yield\n    return 30\nT = f()", Some(30)),
        ("T = 30\nfrom .missing import *", None),
    ] {
        assert_eq!(timeout(code, &[]), expected, "{code}");
    }
}

#[test]
fn a_file_that_only_builds_a_signature_is_read() {
    let app = ("app.py", "from celery import Celery\napp = Celery('a', broker='redis://')");
    let files = [app, ("views.py", "from jobs import export\nexport.signature(countdown=30).delay()")];
    assert_eq!(setting(&files, SettingId::DeliveryDelay), Some(30_000));
}

#[test]
fn imports_resolve_by_the_rules_of_the_language() {
    let files = [
        ("site/shop/jobs/limits.py", "T = 10"),
        ("site/shop/limits.py", "T = 20"),
        ("site/shop/all/__init__.py", "from .deep import *"),
        ("site/shop/all/deep.py", "from ..limits import T as BASE\nT = 2 * BASE"),
        ("site/shop/a.py", "from .b import T"),
        ("site/shop/b.py", "from .a import T"),
    ];
    for (code, expected) in [
        ("from .limits import T", Some(10)),
        ("from ..limits import T", Some(20)),
        ("from .. import limits\nT = limits.T", Some(20)),
        ("import shop.limits\nT = shop.limits.T", Some(20)),
        ("import shop.jobs.limits as own\nT = own.T", Some(10)),
        ("from shop.all import T", Some(40)),
        ("from limits import T", None),
        ("from ...limits import T", None),
        ("from ..a import T", None),
    ] {
        assert_eq!(timeout(code, &files), expected, "{code}");
    }
}
