//! Harbor's garbage collection, which runs while Harbor keeps serving.

use std::time::{Duration, Instant};

use reqwest::Method;
use serde::Deserialize;
use serde_json::json;

use super::HarborClient;
use crate::image::error::RegistryError;

/// Timeout for a collection. A registry with terabytes of images needs hours.
const PATIENCE: Duration = Duration::from_secs(12 * 3600);
const PAUSE: Duration = Duration::from_secs(2);

#[derive(Deserialize)]
struct GarbageRun {
    id: u64,
    #[serde(default)]
    job_status: String,
    /// JSON encoded as a string.
    #[serde(default)]
    job_parameters: String,
}

/// The counts that Harbor reports for a run (`src/controller/gc/callback.go`).
#[derive(Deserialize, Default)]
struct Freed {
    #[serde(default)]
    purged_blobs: u64,
}

impl HarborClient {
    /// Deletes unreferenced blobs, waits for completion, and returns how many were deleted. Keeps untagged images, which may belong to
    /// others.
    ///
    /// Harbor keeps anything uploaded within the last two hours.
    pub async fn collect_garbage(&self) -> Result<u64, RegistryError> {
        let before = self.last_run().await?.map_or(0, |run| run.id);
        let order = json!({
            "schedule": { "type": "Manual" },
            "parameters": { "delete_untagged": false, "dry_run": false, "workers": 1 },
        });
        let doing = || "collecting garbage".to_owned();
        self.ask(Method::POST, "system/gc/schedule", Some(order), doing(), &[]).await?;
        let started = Instant::now();
        loop {
            tokio::time::sleep(PAUSE).await;
            let run = self.last_run().await?.filter(|run| run.id > before);
            let reason = match run.as_ref().map(|run| run.job_status.as_str()) {
                Some("Success") => {
                    let freed = run.and_then(|run| serde_json::from_str::<Freed>(&run.job_parameters).ok());
                    return Ok(freed.unwrap_or_default().purged_blobs);
                }
                Some(ended @ ("Error" | "Stopped")) => format!("it ended with {ended}; its log is in Harbor"),
                _ if started.elapsed() > PATIENCE => "it has not finished after 12 hours".into(),
                _ => continue,
            };
            return Err(RegistryError::Protocol { subject: Box::new(self.client.subject("", doing())), reason });
        }
    }

    async fn last_run(&self) -> Result<Option<GarbageRun>, RegistryError> {
        let runs: Vec<GarbageRun> =
            self.read("system/gc?page_size=1&sort=-creation_time", "looking at garbage collection".into()).await?;
        Ok(runs.into_iter().next())
    }
}
