//! Extreme times, locales, time zones and terminals without a size.

use std::process::Command;

use clap::CommandFactory as _;
use cpcap_base::model::time::Time;

use super::{FAULTY, capture_output, cpcap, quiet_world, reads_well, reads_well_all};
use crate::commands::quiet::MORE;
use crate::common::{Dir, run_in, run_to, samples};
use crate::output::widths::COMMANDS;

fn lines() -> impl Iterator<Item = &'static str> {
    COMMANDS.iter().map(|(_, line)| *line).chain(MORE.iter().copied())
}

/// Runs every command with `--now` at the earliest and latest representable time, and with a system
/// clock outside that range.
#[test]
#[ignore = "slow sweep"]
fn extreme_times() {
    let cli = cpcap::cli::Cli::command();
    let mut requested = 0;
    for line in lines() {
        let mut args: Vec<&str> = line.split_whitespace().collect();
        let command = cli.find_subcommand(args[0]).unwrap();
        if let Some(at) = args.iter().position(|arg| *arg == "--now") {
            args.drain(at..at + 2);
        }
        if command.get_arguments().any(|arg| arg.get_id() == "now") {
            for now in ["0001-01-01T00:00:00Z", "9999-12-31T23:59:59Z"] {
                let ran = run_in(&samples(), &[&args[..], &["--now", now]].concat(), "", &[]);
                assert!(!ran.stderr.contains("Usage"), "{line} --now {now}: {}", ran.stderr);
                reads_well_all(&ran);
            }
            requested += 1;
        }
        for now in [Time::MIN, Time::from_unix(i64::MIN), Time::MAX, Time::from_unix(i64::MAX)] {
            let (_, stderr) = run_to(&samples(), &args, &mut Vec::new(), now);
            reads_well(&stderr);
        }
    }
    println!("{requested} command lines take a time");
    assert!(requested > 35, "{requested}");
}

#[test]
fn locales_and_time_zones_do_not_affect_output() {
    let dir = Dir::with(&[("a.yaml", FAULTY)]);
    for args in [
        "lint a.yaml --now 2026-11-27T23:30:00Z",
        "lint a.yaml --format json --now 2026-11-27T23:30:00Z",
        "maintain -p a.yaml --now 2026-11-27T23:30:00Z",
        "maintain -p a.yaml --format html --now 2026-11-27T23:30:00Z",
        "table a.yaml --now 2026-11-27T23:30:00Z",
        "lint no-such-file.yaml",
        "lint a.yaml --no-such-flag",
    ] {
        let usual = capture_output(&mut cpcap(dir.path(), args));
        for (language, zone) in [
            ("tr_TR.UTF-8", "Pacific/Kiritimati"),
            ("C", "Pacific/Pago_Pago"),
            ("ar_EG.UTF-8", "Asia/Kathmandu"),
            ("no-such-language", "no-such-zone"),
            ("", ""),
        ] {
            let mut command = cpcap(dir.path(), args);
            for name in ["LANG", "LC_ALL", "LC_TIME", "LC_NUMERIC", "LANGUAGE"] {
                command.env(name, language);
            }
            let other = capture_output(command.env("TZ", zone));
            assert_eq!(
                (usual.code, &usual.stdout, &usual.stderr),
                (other.code, &other.stdout, &other.stderr),
                "{args} with {language} in {zone}"
            );
        }
    }
}

#[test]
fn the_verdict_of_a_migration_is_on_the_last_screen() {
    let fixtures = crate::common::root().join("testdata/fixtures/publishing");
    // The report on one profile fits the screen, and that on five does not.
    for (arguments, verdicts) in [("profiles/aws.yaml", 1), ("profiles --diff", 2)] {
        let script = format!("\"$CPCAP\" migrate {arguments} --no-config");
        let mut command = Command::new("script");
        command.current_dir(&fixtures).args(["-qec", &script, "/dev/null"]);
        quiet_world(&mut command);
        let output = String::from_utf8(command.output().unwrap().stdout).unwrap();
        assert!(output.lines().rev().take(24).any(|line| line.contains("Passed")), "{output}");
        assert_eq!(output.matches("Passed").count(), verdicts, "{output}");
    }
}

#[test]
fn a_terminal_without_a_size_has_80_columns() {
    let dir = Dir::with(&[("a.yaml", FAULTY)]);
    let on_terminal = |columns: u32| {
        let script = format!(
            "stty cols {columns} rows {}; \"$CPCAP\" lint a.yaml; \"$CPCAP\" lint --help",
            if columns == 0 { 0 } else { 24 }
        );
        let mut command = Command::new("script");
        command.current_dir(dir.path()).args(["-qec", &script, "/dev/null"]);
        quiet_world(&mut command);
        command.env("TERM", "dumb");
        String::from_utf8_lossy(&command.output().unwrap().stdout).into_owned()
    };
    let none = on_terminal(0);
    assert!(none.contains("unknown-update-strategy"), "{none}");
    assert_eq!(none, on_terminal(80));
    assert_ne!(none, on_terminal(40));
}
