//! Harbor's own garbage collection, which runs while it serves.

use std::time::{Duration, Instant};

use reqwest::Method;
use serde::Deserialize;
use serde_json::json;

use super::HarborClient;
use crate::image::error::RegistryError;

/// How long it may take. A registry with terabytes of images needs hours.
const PATIENCE: Duration = Duration::from_secs(12 * 3600);
const PAUSE: Duration = Duration::from_secs(2);

#[derive(Deserialize)]
struct GarbageRun {
    id: u64,
    #[serde(default)]
    job_status: String,
    /// JSON in a text.
    #[serde(default)]
    job_parameters: String,
}

/// What a run has done, as Harbor counts it (`src/controller/gc/callback.go`).
#[derive(Deserialize, Default)]
struct Freed {
    #[serde(default)]
    purged_blobs: u64,
}

impl HarborClient {
    /// Frees the space of what no image names, waits for the end, and says how many blobs went. Images without a tag stay: they may
    /// be others'.
    ///
    /// Harbor spares what has come within the last two hours.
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
