//! The retry policy for registry calls.

use std::time::Duration;

use super::error::RegistryError;
use super::registry::Patience;
use crate::retry;

/// A failed connection usually means a wrong name or a closed port, which retries do not fix.
const MOST_CONNECTS: u32 = 3;

/// Returns the delay after the failed `attempt`, or `None` to stop retrying. `asked` is the delay that the registry requested.
pub(super) fn next(
    patience: &Patience,
    error: &RegistryError,
    attempt: u32,
    asked: Option<Duration>,
) -> Option<Duration> {
    let most = match error {
        RegistryError::Connect { .. } => patience.attempts.min(MOST_CONNECTS),
        _ => patience.attempts,
    };
    if !error.is_transient() || attempt >= most {
        return None;
    }
    retry::pause(patience.first_pause, attempt, asked)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_closed_port_is_tried_less_often() {
        let patience = Patience::default();
        let connect = RegistryError::Connect { subject: Box::default(), source: "closed".into() };
        let timeout = RegistryError::Timeout { subject: Box::default(), seconds: 1 };
        assert!(next(&patience, &connect, 2, None).is_some() && next(&patience, &connect, 3, None).is_none());
        assert!(next(&patience, &timeout, 4, None).is_some() && next(&patience, &timeout, 5, None).is_none());
    }
}
