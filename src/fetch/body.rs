//! Streams a response body, and aborts if the transfer stalls.

use std::time::Instant;

use bytes::Bytes;
use futures::stream::{BoxStream, StreamExt, try_unfold};
use reqwest::{RequestBuilder, Response};

use super::FetchError;
use super::retry::FailedTry;
use crate::image::error::is_no_http;
use crate::pace::{LeastRate, Pace, TooSlow};
use crate::printable;

/// Why a body ended early.
pub(super) enum BodyError {
    Network(reqwest::Error),
    Slow(TooSlow),
}

impl BodyError {
    /// Converts this to the failure of the whole attempt.
    pub fn miss(self, url: &str) -> FailedTry {
        match self {
            Self::Network(error) => unreachable(url, error),
            Self::Slow(slow) => FailedTry::passing(FetchError::Slow { url: url.to_owned(), slow }),
        }
    }
}

pub(super) fn paced(answer: Response, rate: LeastRate) -> BoxStream<'static, Result<Bytes, BodyError>> {
    try_unfold((answer, Pace::new(rate)), |(mut answer, mut pace)| async move {
        let chunk = pace.wait(answer.chunk()).await.map_err(BodyError::Slow)?.map_err(BodyError::Network)?;
        pace.moved(chunk.as_ref().map_or(0, |chunk| chunk.len() as u64));
        Ok(chunk.map(|chunk| (chunk, (answer, pace))))
    })
    .boxed()
}

/// Sends a request. `url` is the form to show in messages.
pub(super) async fn ask(request: RequestBuilder, url: &str) -> Result<Response, FailedTry> {
    let begun = Instant::now();
    let answer = request.send().await.map_err(|error| unreachable(url, error));
    let end = match &answer {
        Ok(answer) => answer.status().to_string(),
        Err(miss) => printable::chain(&miss.error),
    };
    log::debug!("{url}, {:.3} s: {end}", begun.elapsed().as_secs_f64());
    answer
}

/// Wraps a connection error. The library's own message repeats the URL, including redirect URLs with tokens.
fn unreachable(url: &str, error: reqwest::Error) -> FailedTry {
    let again = !is_no_http(&error);
    let error = FetchError::Unreachable { url: url.to_owned(), source: error.without_url().into() };
    FailedTry { again, ..FailedTry::passing(error) }
}
