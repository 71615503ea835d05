//! The message queue of one bot. DingTalk and WeCom accept 20 messages a minute and then block for ten minutes; Feishu accepts five a
//! second. In a large outage Alertmanager sends more than that, so queued messages are merged into one.

use std::collections::VecDeque;
use std::sync::{Mutex, PoisonError};
use std::time::Duration;

use tokio::sync::oneshot;
use tokio::time::Instant;

use super::AlertError;
use super::notification::Message;

/// Maximum messages per minute, including retries.
const MOST: usize = 15;
const MINUTE: Duration = Duration::from_secs(60);
/// Minimum interval between two messages.
const GAP: Duration = Duration::from_millis(250);

#[derive(Default)]
pub(super) struct Outbox {
    waiting: Mutex<Vec<WaitingMessage>>,
    /// The times of the last messages. The holder of this lock sends for all waiting callers.
    sent: tokio::sync::Mutex<VecDeque<Instant>>,
}

struct WaitingMessage {
    message: Message,
    tell: oneshot::Sender<Result<(), AlertError>>,
}

impl Outbox {
    /// Sends a message, possibly merged with others. `most` is the bot's text limit in bytes.
    pub async fn send<F: Future<Output = Result<(), AlertError>>>(
        &self,
        message: Message,
        most: usize,
        send: impl Fn(Message) -> F,
    ) -> Result<(), AlertError> {
        let (tell, mut told) = oneshot::channel();
        self.waiting().push(WaitingMessage { message, tell });
        let mut sent = self.sent.lock().await;
        loop {
            // Another caller may have sent the message meanwhile, or been cancelled halfway.
            match told.try_recv() {
                Ok(result) => return result,
                Err(oneshot::error::TryRecvError::Closed) => {
                    return Err(AlertError::Unreachable("it was given up".into()));
                }
                Err(oneshot::error::TryRecvError::Empty) => {}
            }
            pause(&mut sent).await;
            let (message, tellers) = joined(&mut self.waiting(), most);
            sent.push_back(Instant::now());
            let result = send(message).await;
            for tell in tellers {
                // The client may have disconnected.
                let _ = tell.send(result.clone());
            }
        }
    }

    fn waiting(&self) -> std::sync::MutexGuard<'_, Vec<WaitingMessage>> {
        // The list is consistent between any two statements, so poisoning is harmless.
        self.waiting.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// Waits until another message may be sent.
async fn pause(sent: &mut VecDeque<Instant>) {
    while sent.len() >= MOST
        && let Some(first) = sent.pop_front()
    {
        tokio::time::sleep_until(first + MINUTE).await;
    }
    if let Some(last) = sent.back() {
        tokio::time::sleep_until(*last + GAP).await;
    }
}

/// Merges the first waiting message with as many of the following ones as fit.
fn joined(waiting: &mut Vec<WaitingMessage>, most: usize) -> (Message, Vec<oneshot::Sender<Result<(), AlertError>>>) {
    let mut length = 0;
    let fits = waiting.iter().take_while(|one| {
        length += one.message.text.len() + PARTED.len();
        length <= most
    });
    let count = fits.count().max(1).min(waiting.len());
    let (messages, tellers): (Vec<Message>, Vec<_>) = waiting.drain(..count).map(|one| (one.message, one.tell)).unzip();
    let title = messages.first().map(|message| message.title.clone()).unwrap_or_default();
    let more = if count > 1 { format!(" (+{})", count - 1) } else { String::new() };
    let texts: Vec<&str> = messages.iter().map(|message| message.text.as_str()).collect();
    (Message { title: title + &more, text: texts.join(PARTED) }, tellers)
}

/// The separator between merged messages.
const PARTED: &str = "\n\n";

#[cfg(test)]
mod tests {
    use futures::future::join_all;

    use super::*;

    fn message(number: usize) -> Message {
        Message { title: format!("alert {number}"), text: format!("**alert {number}**") }
    }

    #[tokio::test(start_paused = true)]
    async fn an_outage_fits_into_what_a_robot_takes() {
        let (outbox, begun, seen) = (Outbox::default(), Instant::now(), Mutex::new(Vec::new()));
        let send = async |message: Message| {
            seen.lock().unwrap().push((begun.elapsed(), message.text));
            tokio::time::sleep(Duration::from_millis(100)).await;
            Ok(())
        };
        let all = (0..40).map(async |number| {
            tokio::time::sleep(Duration::from_secs(number as u64)).await;
            outbox.send(message(number), 4096, &send).await.unwrap();
        });
        join_all(all).await;
        let seen = seen.into_inner().unwrap();
        for (at, _) in &seen {
            assert!(seen.iter().filter(|(other, _)| other >= at && *other < *at + MINUTE).count() <= MOST);
        }
        let texts: Vec<&str> = seen.iter().flat_map(|(_, text)| text.split(PARTED)).collect();
        let wanted: Vec<String> = (0..40).map(|number| format!("**alert {number}**")).collect();
        assert_eq!(texts, wanted, "each comes once");
        assert!(begun.elapsed() < Duration::from_secs(70), "{:?}", begun.elapsed());
    }

    #[tokio::test(start_paused = true)]
    async fn all_of_a_message_are_told_that_it_was_refused() {
        let outbox = Outbox::default();
        let send = async |_: Message| {
            tokio::time::sleep(Duration::from_secs(1)).await;
            Err(AlertError::Refused("too many".into()))
        };
        let results = join_all((0..3).map(|number| outbox.send(message(number), 30, &send))).await;
        assert!(results.iter().all(|result| matches!(result, Err(AlertError::Refused(_)))), "{results:?}");
    }
}
