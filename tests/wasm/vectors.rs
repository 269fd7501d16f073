//! Runs all test vectors against the wasm build, in Node.js.

use wasm_bindgen_test::wasm_bindgen_test;

#[wasm_bindgen_test]
fn every_step_of_the_courses_traces_agrees() {
    let report = conformance::check(include_str!("../vectors/lifecycle.json")).unwrap();
    assert!(report.holds(), "{report}");
    assert_eq!(report.total, 3646);
}

#[wasm_bindgen_test]
fn every_canonical_body_agrees() {
    let report = conformance::check(include_str!("../vectors/canonical_json.json")).unwrap();
    assert!(report.holds(), "{report}");
    assert_eq!(report.total, 500);
}

#[cfg(feature = "all")]
#[wasm_bindgen_test]
fn every_link_matches_its_native_digest() {
    let report = conformance::check(include_str!("../vectors/moments.json")).unwrap();
    assert!(report.holds(), "{report}");
    assert_eq!(report.total, 22);
}

#[cfg(feature = "all")]
#[wasm_bindgen_test]
fn every_flow_run_matches_its_native_metrics() {
    let report = conformance::check(include_str!("../vectors/runs.json")).unwrap();
    assert!(report.holds(), "{report}");
    assert_eq!(report.total, 133);
}

#[cfg(feature = "all")]
#[wasm_bindgen_test]
fn every_model_check_matches_its_native_result() {
    let report = conformance::check(include_str!("../vectors/checks.json")).unwrap();
    assert!(report.holds(), "{report}");
    assert_eq!(report.total, 28);
}

#[cfg(feature = "all")]
#[wasm_bindgen_test]
fn every_matrix_matches_its_native_snapshot() {
    for matrix in conformance::matrices() {
        assert_eq!(matrix.found, matrix.pinned, "{}", matrix.file);
    }
}
