//! Image lists as people export them, and values that cannot be images.

use super::{assert_report, fixture, plain_repository};
use crate::common::{Dir, Ran};

const ADD: [&str; 8] = [
    "add",
    "image",
    "gardenlinux",
    "1.1.0",
    "profile.yaml",
    "--like=1.0.0",
    "--artifacts=list",
    "--write",
];

/// Also returns the profile afterwards.
fn add(list: &[u8]) -> (Ran, String) {
    let dir = Dir::with(&[("profile.yaml", &fixture("profile.yaml"))]);
    dir.write("list", list);
    (dir.run(&ADD), std::fs::read_to_string(dir.path().join("profile.yaml")).unwrap())
}

#[test]
fn an_export_gives_the_result_of_the_clean_list() {
    let (_, expected) = add(b"region,ami\neu-west-1,ami-1");
    assert!(expected.contains("ami-1"));
    for list in [
        &b"region,ami,note\r\neu-west-1,ami-1,\"a\r\nb\"\r\n"[..],
        b"#,tag: Name,region,ami\n1,a,eu-west-1,ami-1",
        b"a, b;region;ami;Gr\xf6\xdfe\n1,5;eu-west-1;ami-1;gro\xdf",
        b"Release: 1.1\n\nImage,gardenlinux\nregion,ami\neu-west-1,ami-1",
        b"[Draft]\nnote,note,region,ami\n5\" disk, \"b, c\",eu-west-1, \"ami-1\"",
        b"version,region,arch,ami\nv1.1,eu-west-1,X86_64,ami-1",
        b"sep=|\nregion|ami\neu-west-1|ami-1",
        br#"[{"region": "eu-west-1", "ami": "ami-1", "note": "\ud83d\ude00"}]"#,
        b"# region,ami\n- {region: eu-west-1, ami: ami-1, note: gro\xdf}",
        b"\xef\xbb\xbf[{\"region\": \"eu-west-1\", \"ami\": \"ami-1\"}]\r\n",
    ] {
        let (ran, profile) = add(list);
        assert_eq!(profile, expected, "{}: {}", list.escape_ascii(), ran.stderr);
    }
}

#[test]
fn an_error_names_its_cause() {
    for (list, cause) in [
        ("eu-west-1,ami-1", "list:1: no header"),
        ("region,AMI ID\neu-west-1,ami-1", "column `ami` is missing"),
        ("location,ami\neu-west-1,ami-1", "column `region` is missing"),
        ("region,ami,note\n\n\neu-west-1,ami-1,\"a\n", "list:4: unclosed quote"),
        ("region,ami,profile\neu-west-1,ami-1,default", "column `profile`"),
        (r#"[["region", "ami"], ["eu-west-1", "ami-1"]]"#, "expected a list of rows"),
        ("version,region,ami\n1.0.0,eu-west-1,ami-1", "list:2: the row is for version `1.0.0`"),
        ("[{region: eu-west-1, ami: ami-1}]\n[{region: a, ami: ami-2}]", "list:2: more text"),
        (&format!("region,ami\n{}", "a,b\n".repeat(100_001)), "more than 100000 rows"),
        (&"a".repeat(9 << 20), "more than 8 MiB"),
        ("PK\x03\x04\x14\0\0\0", "export it as CSV"),
    ] {
        let (ran, _) = add(list.as_bytes());
        assert!(
            ran.stderr.contains(cause) && !ran.stderr.contains("missing row"),
            "{}",
            ran.stderr
        );
    }
}

#[test]
fn a_value_that_cannot_be_an_image_is_never_released() {
    let (_, released) = add(b"region,ami\neu-west-1,ami-1");
    let dir = plain_repository(&[]);
    for value in [
        "#N/A",
        "TODO",
        "pending",
        "-",
        "0",
        "ami-0000001b (new)",
        "ami-0000001b\u{200b}",
        "ami–0000001b",
        "ami-00000...",
    ] {
        let (ran, profile) = add(format!("region,ami\neu-west-1,{value}").as_bytes());
        assert!(ran.exit.code() == 2 && ran.stderr.contains("list:2: "), "{value}: {}", ran.stderr);
        assert_eq!(profile, fixture("profile.yaml"));
        dir.write("profile.yaml", released.replace("ami-1", &format!("'{value}'")));
        assert_report(&dir, &[], "!", "provider/malformed-artifact");
    }
    for (value, is_reported) in
        [("ami-1", false), ("ami-0123456789abcdef0", false), ("ami-0123456789abcdef", true)]
    {
        dir.write("profile.yaml", released.replace("ami-1", value));
        assert_eq!(
            dir.run(&["lint"]).stdout.contains("malformed-artifact"),
            is_reported,
            "{value}"
        );
    }
}

#[test]
fn a_written_edit_shows_the_warnings_of_check() {
    let dir = Dir::with(&[("profile.yaml", &fixture("profile.yaml"))]);
    dir.write("list", "region,ami\neu-west-1,ami-0123456789abcdef");
    let ran = dir.run(&[&ADD[..], &["--classification=preview"]].concat());
    assert!(ran.stderr.contains("provider/malformed-artifact"), "{}", ran.stderr);
}
