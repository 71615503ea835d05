//! The retry policy for downloads.

use std::time::Duration;

use reqwest::StatusCode;
use reqwest::header::HeaderMap;

use super::FetchError;
use crate::pace::LeastRate;
use crate::retry;

/// The limits of a download client.
#[derive(Clone, Debug)]
pub struct Retry {
    /// Consecutive attempts without progress.
    pub tries: u32,
    /// Delay before the second attempt. It doubles for each further attempt.
    pub first_wait: Duration,
    /// Timeout for connecting, for the start of the response, and for each further `least` bytes.
    pub silence: Duration,
    /// Minimum number of bytes per `silence`. A slower server counts as a broken connection. Fewer bytes do not count as progress either,
    /// so that one byte per connection cannot continue forever.
    pub least: u64,
}

impl Default for Retry {
    fn default() -> Self {
        Self {
            tries: retry::ATTEMPTS,
            first_wait: Duration::from_secs(1),
            silence: LeastRate::WINDOW,
            least: LeastRate::BYTES,
        }
    }
}

/// A failed attempt.
pub(super) struct FailedTry {
    pub error: FetchError,
    /// A retry may succeed.
    pub again: bool,
    /// The delay that the server requested.
    pub wait: Option<Duration>,
    /// Enough bytes arrived to reset the count of attempts.
    pub progressed: bool,
}

impl FailedTry {
    /// Returns a failure that can be retried.
    pub fn passing(error: FetchError) -> Self {
        Self { again: true, ..Self::from(error) }
    }
}

impl From<FetchError> for FailedTry {
    /// Returns a failure that is not retried.
    fn from(error: FetchError) -> Self {
        Self { error, again: false, wait: None, progressed: false }
    }
}

impl Retry {
    pub(super) fn rate(&self) -> LeastRate {
        LeastRate { bytes: self.least, window: self.silence }
    }

    pub(super) async fn run<T>(&self, mut attempt: impl AsyncFnMut() -> Result<T, FailedTry>) -> Result<T, FetchError> {
        let mut failures = 0;
        loop {
            let failed = match attempt().await {
                Ok(value) => return Ok(value),
                Err(failed) => failed,
            };
            failures = if failed.progressed { 1 } else { failures + 1 };
            match retry::pause(self.first_wait, failures, failed.wait) {
                Some(pause) if failed.again && failures < self.tries => tokio::time::sleep(pause).await,
                _ => return Err(failed.error),
            }
        }
    }
}

/// Converts an unsuccessful response to a failed attempt.
pub(super) fn refused(url: &str, status: StatusCode, headers: &HeaderMap) -> FailedTry {
    let miss = FailedTry::from(FetchError::Status { url: url.to_owned(), status: status.as_u16() });
    match status.as_u16() {
        408 | 425 | 429 | 500 | 502..=504 => FailedTry { again: true, wait: retry::asked(headers), ..miss },
        _ => miss,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn progress_resets_the_attempts() {
        let error = || FetchError::Status { url: String::new(), status: 503 };
        let retry = Retry { tries: 2, first_wait: Duration::ZERO, ..Retry::default() };
        let mut tries = 0;
        let outcome: Result<(), _> = retry
            .run(async || {
                tries += 1;
                Err(FailedTry { progressed: tries < 5, ..FailedTry::passing(error()) })
            })
            .await;
        assert!(outcome.is_err());
        assert_eq!(tries, 5);
    }
}
