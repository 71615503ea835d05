//! User templates: the format's parser reads each value back exactly, whether or not the template quotes it.

use std::collections::BTreeMap;
use std::io::Write;
use std::process::{Command, Stdio};

use serde_json::{Value, json};

use crate::install::concerns::{built_in_templates, templates};

const HOSTILE: &[&str] = &[
    "plain",
    "two words",
    "it's",
    "say \"x\"",
    "$(exit 7) `exit 7` ${HOME} $HOME %h %%",
    "a; b & c | d > e < f",
    r"back\slash\n \",
    "# no comment",
    "a: b",
    "- a",
    "[x, {y: z}]",
    "two\nlines",
    "tab\tbell\u{7}next\u{85}line\u{2028}end\u{7f}",
    "{{ name }}",
    "*?[a-z]~",
    "../..",
    "--flag",
    "yes",
    "12",
    "",
];

/// Renders this text as an override of a built-in template.
fn made(name: &str, text: &str, value: &str) -> Result<String, String> {
    let overrides = BTreeMap::from([(name.to_owned(), text.to_owned())]);
    let rendered = templates(&overrides).unwrap().render(name, json!({ "v": value, "list": [value], "n": 7 }));
    rendered.map_err(|error| std::error::Error::source(&error).unwrap().to_string())
}

#[test]
fn a_shell_reads_the_value_in_any_quotes() {
    let text = "# it's {{ v }}\nx={{ v }}\nprintf '%s\\n' {{ v }} \"{{ v }}\" '{{ v }}' \"$(printf %s \"{{ v }}\")\" --x={{ v }} \"$x\"\n\
                cat <<END\nit's\nEND\nprintf '%s\\n' \"{{ v }}\" # '\nprintf '%s\\n' '{{ v }}' {{ n }}\n";
    for shell in ["dash", "bash"] {
        for value in HOSTILE {
            let script = made("etcd-backup.sh", text, value).unwrap();
            let mut child =
                Command::new(shell).stdin(Stdio::piped()).stdout(Stdio::piped()).spawn().expect("the shell is there");
            child.stdin.take().unwrap().write_all(script.as_bytes()).unwrap();
            let output = child.wait_with_output().unwrap();
            // Command substitution strips trailing newlines.
            let inner = value.trim_end_matches('\n');
            let expected =
                format!("{value}\n{value}\n{value}\n{inner}\n--x={value}\n{value}\nit's\n{value}\n{value}\n7\n");
            assert_eq!(String::from_utf8(output.stdout).unwrap(), expected, "{shell}: {script}");
        }
    }
}

#[test]
fn a_here_document_takes_what_means_nothing_to_the_shell() {
    let text = "cat <<'END'\nit's {{ v }}\nEND\n";
    assert_eq!(made("etcd-backup.sh", text, "a \"b\"").unwrap(), "cat <<'END'\nit's a \"b\"\nEND\n");
    let why = made("etcd-backup.sh", text, "$(id)").unwrap_err();
    assert!(why.contains("line 2 of the file: the value means something to the shell there"), "{why}");
}

#[test]
fn yaml_has_the_value_in_any_quotes() {
    let text = "# it's {{ v }}\na: {{ v }}\nb: \"{{ v }}\"\nc: [{{ v }}, \"{{ v }}\"]\nd: {e: {{ v }}, f: 1}\ng:\n  - {{ v }}\n\
                h: |\n  it's \"\ni: {{ v }} # it's\nj: {{ list }}\nk: {{ v | tojson }}\nl: {{ n }}\nm: don't\n{{ v }}x: \"x{{ v }}\"\n";
    for value in HOSTILE {
        // A key must consist of the value alone.
        let text = text.replace("{{ v }}x:", "z:");
        let yaml = made("registry.yaml", &text, value).unwrap();
        let expected = json!({
            "a": value, "b": value, "c": [value, value], "d": {"e": value, "f": 1}, "g": [value], "h": "it's \"\n",
            "i": value, "j": [value], "k": value, "l": 7, "m": "don't", "z": format!("x{value}"),
        });
        assert_eq!(serde_saphyr::from_str::<Value>(&yaml).unwrap(), expected, "{yaml}");
        assert_eq!(serde_yaml::from_str::<Value>(&yaml).unwrap(), expected, "{yaml}");
    }
    let partly = |value| made("registry.yaml", "a: https://{{ v }}:5000\n", value);
    assert_eq!(partly("192.0.2.1").unwrap(), "a: https://192.0.2.1:5000\n");
    assert!(partly("x #").unwrap_err().contains("put the whole string in double quotes"));
}

#[test]
fn single_quotes_take_what_they_can() {
    for value in HOSTILE {
        let Ok(yaml) = made("registry.yaml", "a: '{{ v }}'\nb: {{ v }}\n", value) else {
            assert!(value.contains(char::is_control) || value.ends_with('\\'), "{value}");
            continue;
        };
        assert_eq!(serde_saphyr::from_str::<Value>(&yaml).unwrap(), json!({ "a": value, "b": value }), "{yaml}");
    }
    assert!(made("hosts.toml", "a = '{{ v }}'\n", "it's").unwrap_err().contains("use double quotes"));
}

#[test]
fn toml_has_the_value_in_any_quotes() {
    let text =
        "# {{ v }}\na = {{ v }} # it's\nb = \"{{ v }}\"\nc = {{ list }}\nd = [{{ v }}]\n[x.{{ v }}]\ne = {{ n }}\n";
    for value in HOSTILE {
        let toml = made("hosts.toml", text, value).unwrap();
        let expected = json!({ "a": value, "b": value, "c": [value], "d": [value], "x": { *value: { "e": 7 } } });
        assert_eq!(toml::from_str::<Value>(&toml).unwrap(), expected, "{toml}");
    }
}

#[test]
fn units_and_haproxy_have_the_value_in_quotes_or_without() {
    let text = "[Unit]\nDescription=it's {{ v }}\n[Service]\nEnvironment=\"A={{ v }}\"\nExecStart=/bin/sh {{ v }} \\\n  \"--x={{ v }}\"\n";
    let unit = made("etcd-backup.service", text, "a $b %c \"d\"").unwrap();
    insta::assert_snapshot!(unit, @r#"
    [Unit]
    Description=it's a $b %%c "d"
    [Service]
    Environment="A=a $b %%c \"d\""
    ExecStart=/bin/sh "a $$b %%c \"d\"" \
      "--x=a $$b %%c \"d\""
    "#);
    assert!(made("etcd-backup.service", text, "a\nExecStart=x").is_err());
    let text = "# it's {{ v }}\nbind {{ v }}\nbind \"{{ v }}\"\n";
    insta::assert_snapshot!(made("haproxy.cfg", text, "a #$b\nc").unwrap(), @r#"
    # it's a #$b c
    bind "a #\$b\x0ac"
    bind "a #\$b\x0ac"
    "#);
}

#[test]
fn no_form_takes_a_zero_byte_and_no_template_our_own_marks() {
    for name in ["etcd-backup.sh", "etcd.service", "etcd.yaml", "hosts.toml", "haproxy.cfg", "sysctl.conf"] {
        assert!(made(name, "x = {{ v }}\n", "a\0b").unwrap_err().contains("zero byte"), "{name}");
    }
    assert_eq!(made("hosts.toml", "x = {{ v }}\n", "\u{1}61\u{2}").unwrap(), "x = \"\\u000161\\u0002\"\n");
    let overrides = BTreeMap::from([("etcd.yaml".to_owned(), "a: \u{1}61\u{2}".to_owned())]);
    assert!(templates(&overrides).is_err());
}

#[test]
fn no_tag_takes_the_end_of_a_line_with_a_setting() {
    let swallowed = |(name, text): (&str, &str)| {
        let is = |line: &&str| line.ends_with("%}") && !line.trim_start().starts_with("{%");
        text.lines().find(is).map(|line| format!("{name}: {line}"))
    };
    let lines: Vec<String> = built_in_templates().into_iter().filter_map(swallowed).collect();
    assert_eq!(lines, Vec::<String>::new(), "the next line would follow without a line end");
}
