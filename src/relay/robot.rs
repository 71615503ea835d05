//! The request and response formats of each chat service's bots.

use base64::Engine;
use base64::engine::general_purpose::STANDARD as BASE64;
use reqwest::Url;
use ring::hmac;
use secrecy::ExposeSecret;
use serde_json::{Value, json};

use super::notification::Message;
use super::{AlertError, ChatRobot};
use crate::cluster::ReceiverKind;

/// The text limit of a WeCom bot, in bytes ("Group robot configuration", Markdown).
const WECOM: usize = 4096;
/// DingTalk and Feishu accept about 20 KB for a whole request.
const OTHERS: usize = 16_000;

/// A request to a bot.
#[derive(Debug, PartialEq)]
pub struct RobotRequest {
    /// Contains a token.
    pub url: Url,
    pub body: Value,
}

/// Returns a bot's text limit per message, in bytes.
pub fn most(kind: ReceiverKind) -> usize {
    if kind == ReceiverKind::WeCom { WECOM } else { OTHERS }
}

/// Builds the request for a bot, signed with the time `milliseconds` since 1970.
pub fn request(robot: &ChatRobot, message: &Message, milliseconds: u64) -> Result<RobotRequest, AlertError> {
    let mut url: Url = robot
        .url
        .expose_secret()
        .parse()
        .map_err(|_| AlertError::Unreachable(format!("the address of {} is not valid", robot.name)))?;
    let secret = robot.secret.expose_secret();
    let Message { title, text } = message;
    let body = match robot.kind {
        ReceiverKind::DingTalk => {
            if !secret.is_empty() {
                // "Custom robots: security settings": the secret is both the key and part of the signed text.
                let sign = signature(secret, &format!("{milliseconds}\n{secret}"));
                url.query_pairs_mut().append_pair("timestamp", &milliseconds.to_string()).append_pair("sign", &sign);
            }
            json!({ "msgtype": "markdown", "markdown": { "title": title, "text": cut(text, OTHERS) } })
        }
        ReceiverKind::WeCom => json!({ "msgtype": "markdown", "markdown": { "content": cut(text, WECOM) } }),
        ReceiverKind::Feishu => {
            let elements = json!([{ "tag": "markdown", "content": cut(text, OTHERS) }]);
            let mut body = json!({ "msg_type": "interactive", "card": { "elements": elements } });
            if !secret.is_empty() {
                // "Custom bot usage guide": here the timestamp and secret form the key, and the signed text is empty.
                let seconds = (milliseconds / 1000).to_string();
                body["sign"] = signature(&format!("{seconds}\n{secret}"), "").into();
                body["timestamp"] = seconds.into();
            }
            body
        }
        ReceiverKind::Webhook | ReceiverKind::Email => {
            return Err(AlertError::Unknown(robot.name.clone()));
        }
    };
    Ok(RobotRequest { url, body })
}

fn signature(key: &str, text: &str) -> String {
    let key = hmac::Key::new(hmac::HMAC_SHA256, key.as_bytes());
    BASE64.encode(hmac::sign(&key, text.as_bytes()))
}

/// Truncates the text to fit.
fn cut(text: &str, most: usize) -> String {
    if text.len() <= most {
        return text.to_owned();
    }
    let mut end = most - "\n…".len();
    while !text.is_char_boundary(end) {
        end -= 1;
    }
    format!("{}\n…", text.get(..end).unwrap_or_default())
}

/// Checks that the bot accepted the message. Bots report that in the body, regardless of the HTTP status.
pub fn read_answer(status: u16, body: &[u8]) -> Result<(), AlertError> {
    let answer: Value = serde_json::from_slice(body).unwrap_or_default();
    // `errcode` and `errmsg` of DingTalk and WeCom, `code` and `msg` of Feishu, which private installations call `StatusCode`.
    let code = ["errcode", "code", "StatusCode"].iter().find_map(|name| answer[*name].as_i64());
    match code {
        Some(0) if status == 200 => Ok(()),
        Some(code) => {
            let said = answer["errmsg"].as_str().or_else(|| answer["msg"].as_str()).unwrap_or_default();
            Err(AlertError::Refused(format!("{code} {}", crate::printable::value(said))))
        }
        None => Err(AlertError::Refused(format!("HTTP status {status}, without a valid answer"))),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cluster::Language;

    const NOW: u64 = 1_700_000_000_000;

    fn robot(kind: ReceiverKind, secret: &str) -> ChatRobot {
        let url = "https://robots.example.org/send?access_token=t".to_owned().into();
        ChatRobot { name: "ops".into(), kind, url, secret: secret.to_owned().into(), language: Language::English }
    }

    fn message() -> Message {
        Message { title: "node1 is down".into(), text: "**FIRING: node1 is down**".into() }
    }

    #[test]
    fn each_messenger_gets_its_form_and_its_signature() {
        // The signatures were made by another implementation.
        let ding = request(&robot(ReceiverKind::DingTalk, "SEC1"), &message(), NOW).unwrap();
        assert_eq!(
            ding.url.query().unwrap(),
            "access_token=t&timestamp=1700000000000&sign=ukR4%2BWoOOBTGaOauYqugxVrMSFyr92q4hPxJxuOkiio%3D"
        );
        assert_eq!(ding.body["markdown"]["title"], "node1 is down");
        let feishu = request(&robot(ReceiverKind::Feishu, "SEC1"), &message(), NOW).unwrap();
        assert_eq!(feishu.body["sign"], "s3Va4ru9IQUY6HTJcYx7OEVyXl0V0S/y32v4ZbfOHCI=");
        assert_eq!(feishu.body["timestamp"], "1700000000");
        let wecom = request(&robot(ReceiverKind::WeCom, ""), &message(), NOW).unwrap();
        assert_eq!(wecom.body, json!({ "msgtype": "markdown", "markdown": { "content": message().text } }));
        assert!(request(&robot(ReceiverKind::Webhook, ""), &message(), NOW).is_err());
    }

    #[test]
    fn long_texts_are_cut_between_letters() {
        let long = Message { title: String::new(), text: "节".repeat(3000) };
        let wecom = request(&robot(ReceiverKind::WeCom, ""), &long, NOW).unwrap();
        let text = wecom.body["markdown"]["content"].as_str().unwrap();
        assert!(text.len() <= WECOM && text.ends_with("节\n…"), "{}", text.len());
    }

    #[test]
    fn a_refusal_in_an_answer_of_200_is_one() {
        assert!(read_answer(200, br#"{"errcode":0,"errmsg":"ok"}"#).is_ok());
        assert!(read_answer(200, br#"{"code":0,"msg":"success","data":{}}"#).is_ok());
        assert!(read_answer(200, br#"{"StatusCode":0,"StatusMessage":"success"}"#).is_ok());
        let refused = read_answer(200, br#"{"errcode":310000,"errmsg":"sign not match"}"#).unwrap_err();
        assert_eq!(refused.to_string(), "the receiver rejected the message: 310000 sign not match");
        assert!(read_answer(200, b"<html>").is_err());
        assert!(read_answer(502, br#"{"code":0}"#).is_err());
    }
}
