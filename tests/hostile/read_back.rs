//! Files that hosts would get, read by what reads them there: each must say what its field says.

use kk::host::part::Part;
use serde::Deserialize;
use serde_json::{Map, Value, json};

use super::fields::PLAIN;
use super::ground::text_of;
use super::haproxy;
use super::plans::Steps;

/// Insists that the files of `hostile` say the same as those of `plain`, with `text` in the place of [`PLAIN`].
pub fn compare(plain: &Steps, hostile: &Steps, text: &str) {
    let (plain, hostile) = (files(plain), files(hostile));
    assert_eq!(plain.len(), hostile.len());
    for ((path, one), (other_path, other)) in plain.into_iter().zip(hostile) {
        assert_eq!(path.replace(PLAIN, text), other_path);
        if one == other {
            continue;
        }
        let said = |content: &str| read(&path, content).unwrap_or_else(|error| panic!("{path}: {error}\n{content}"));
        let (expected, found) = (replaced(said(&one), text), replaced(said(&other), text));
        assert_eq!(expected, found, "{path}\n{other}");
    }
}

/// Path and content of every file and of every block of lines.
fn files(steps: &Steps) -> Vec<(String, String)> {
    let parts = steps.iter().flat_map(|(_, step)| &step.parts);
    let files = parts.filter_map(|part| match part {
        Part::File(file) => Some((file.path.clone(), text_of(&file.content).to_owned())),
        Part::Block(block) => Some((block.path.clone(), block.content.to_string())),
        _ => None,
    });
    files.collect()
}

fn read(path: &str, content: &str) -> Result<Value, String> {
    let ending = path.rsplit('.').next().unwrap_or_default();
    match ending {
        "toml" => toml::from_str(content).map_err(|error| error.to_string()),
        "yaml" | "yml" => {
            let documents = serde_yaml::Deserializer::from_str(content);
            let documents: Result<Vec<Value>, _> = documents.map(Value::deserialize).collect();
            documents.map(Value::Array).map_err(|error| error.to_string())
        }
        "service" | "timer" | "conf" => Ok(content.lines().map(|line| json!(unit_line(line))).collect()),
        "cfg" => haproxy::words(content).map(|lines| json!(lines)),
        // Addresses and names; what stands behind a # is for people.
        _ if path == "/etc/hosts" => {
            let lines = content.lines().map(|line| line.split('#').next().unwrap_or_default());
            Ok(lines.filter(|line| !line.trim().is_empty()).map(|line| json!(line.trim())).collect())
        }
        // Scripts are run.
        _ if content.starts_with("#!/bin/sh") => Ok(Value::Null),
        _ => Ok(json!(content)),
    }
}

/// The words of a command line as systemd gives them to the command (systemd.syntax, systemd.service); other lines as they are.
fn unit_line(line: &str) -> Vec<String> {
    let Some(command) = line.strip_prefix("ExecStart=") else { return vec![line.to_owned()] };
    let (mut words, mut word, mut quote) = (Vec::new(), None::<Vec<u8>>, None);
    let mut letters = command.chars();
    while let Some(letter) = letters.next() {
        let mut add = |letter: char| {
            word.get_or_insert_default().extend(letter.encode_utf8(&mut [0; 4]).bytes());
        };
        match (letter, quote) {
            (' ', None) => words.extend(word.take()),
            ('"' | '\'', None) => {
                quote = Some(letter);
                word.get_or_insert_default();
            }
            (_, Some(open)) if letter == open => quote = None,
            ('\\', _) => match letters.next() {
                Some('n') => add('\n'),
                Some('x') => {
                    let digits: String = letters.by_ref().take(2).collect();
                    word.get_or_insert_default().push(u8::from_str_radix(&digits, 16).expect("two digits"));
                }
                Some(letter @ ('\\' | '"' | '\'')) => add(letter),
                other => panic!("systemd knows no \\{other:?}"),
            },
            ('%' | '$', _) => {
                assert_eq!(letters.next(), Some(letter), "a specifier or a variable: {line}");
                add(letter);
            }
            _ => add(letter),
        }
    }
    assert_eq!(quote, None, "{line}");
    words.extend(word);
    words.into_iter().map(|word| String::from_utf8(word).expect("it is text")).collect()
}

/// With the text in its place, and without digests, which are others for other texts.
fn replaced(value: Value, text: &str) -> Value {
    let put =
        |old: &str| match old.len() == 64 && old.bytes().all(|byte| byte.is_ascii_hexdigit()) && !text.contains(old) {
            true => "digest".to_owned(),
            false => old.replace(PLAIN, text),
        };
    match value {
        Value::String(old) => Value::String(put(&old)),
        Value::Array(items) => items.into_iter().map(|item| replaced(item, text)).collect(),
        Value::Object(map) => {
            let map: Map<String, Value> =
                map.into_iter().map(|(key, value)| (put(&key), replaced(value, text))).collect();
            Value::Object(map)
        }
        other => other,
    }
}
