//! A sheet in Windows-874 is read, and one in another code page is refused instead of being shown in Thai script.

use super::FIRST;
use encoding_rs::{
    EUC_KR, GBK, WINDOWS_874, WINDOWS_1250, WINDOWS_1251, WINDOWS_1252, WINDOWS_1256, WINDOWS_1257,
};
use exercises::gradebook::{Encoding, Gradebook, Options, Refusal};

/// Reads a sheet of `rows` students, once with each of the comma-separated names first.
fn readings(
    code_page: &'static encoding_rs::Encoding,
    names: &str,
    rows: usize,
) -> Vec<Result<Encoding, Refusal>> {
    let read = |first: usize| {
        let names = names.split(',').cycle().skip(first).take(rows);
        let lines: Vec<_> = (6501..).zip(names).map(|(id, name)| format!("{id},{name},{FIRST}")).collect();
        let sheet = format!("Student ID,Name,Codes\r\n{}\r\n", lines.join("\r\n"));
        Gradebook::read(&code_page.encode(&sheet).0, &Options::default()).map(|book| book.reading().encoding)
    };
    (0..names.split(',').count()).map(read).collect()
}

#[test]
fn thai_names_and_nicknames_are_read_in_a_class_of_any_size() {
    for names in ["สมชาย ใจดี,มาลี ศรีสุข,ณัฐวุฒิ แซ่ลิ้ม,Tom สมิธ", "นก,ฝน,ก้อง,แพร,น้ำ,ต้น,บอล,มด,ปลา,พลอย,ฟ้า"]
    {
        for rows in 3..=60 {
            let readings = readings(WINDOWS_874, names, rows);
            assert!(
                readings.iter().all(|it| *it == Ok(Encoding::Windows874)),
                "{rows} of {names}: {readings:?}"
            );
        }
    }
}

#[test]
fn another_code_page_is_refused() {
    for (code_page, names, sizes) in [
        (WINDOWS_1250, "Dvořák,Wójcik,Jiří Novák,Kovács,Małgorzata,Tomáš,Petrović,Černý,Paweł,Kříž", 1..=40),
        (WINDOWS_1252, "José,Müller,François,Søren,Núñez,João,Zoë", 1..=40),
        (WINDOWS_1257, "Jānis,Bērziņš,Rūta,Eglė,Tõnu", 1..=40),
        (WINDOWS_1251, "Иван Петров,Анна,Олег", 1..=40),
        (WINDOWS_1256, "محمد حسن,أحمد علي,سارة خالد", 3..=40),
        (GBK, "王伟明,李娜,张敏华,杨丽华", 3..=40),
        (EUC_KR, "김민준,이서연,박지훈", 3..=40),
    ] {
        for rows in sizes {
            let readings = readings(code_page, names, rows);
            assert!(
                readings.iter().all(|it| *it == Err(Refusal::UnknownEncoding)),
                "{rows} of {names}: {readings:?}"
            );
        }
    }
}
