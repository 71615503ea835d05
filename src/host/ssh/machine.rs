//! Implements the engine's host interface for an SSH session.

use std::io::{Read, Write};
use std::net::IpAddr;
use std::time::Instant;

use futures::FutureExt;
use futures::future::BoxFuture;

use super::download::download;
use super::session::Session;
use super::sudo::Root;
use super::upload::{WAYPOINT, upload};
use crate::digest::Digest;
use crate::host::machine::{log_call, log_script};
use crate::host::{Machine, MachineError, PortStream, Script, ScriptOutput};
use crate::quantity;

impl Machine for Session {
    fn name(&self) -> &str {
        &self.target().name
    }

    fn peer_address(&self) -> Option<IpAddr> {
        self.target().internal
    }

    fn detour<'a>(&'a self, port: u16) -> BoxFuture<'a, Result<Option<Box<dyn PortStream>>, MachineError>> {
        self.detour_to(port).boxed()
    }

    fn run<'a>(&'a self, script: &'a Script) -> BoxFuture<'a, Result<ScriptOutput, MachineError>> {
        async move {
            let begun = Instant::now();
            let outcome = self.script_within(script.expose(), true, script.timeout).await;
            log_script(self.name(), begun, &outcome);
            outcome
        }
        .boxed()
    }

    fn stream<'a>(
        &'a self,
        script: &'a Script,
        input: Option<Box<dyn Read + Send>>,
        output: Box<dyn Write + Send>,
    ) -> BoxFuture<'a, Result<ScriptOutput, MachineError>> {
        async move {
            let begun = Instant::now();
            let outcome = super::stream::stream(self, script, input, output).await;
            log_script(self.name(), begun, &outcome);
            outcome
        }
        .boxed()
    }

    fn upload<'a>(
        &'a self,
        source: Box<dyn Read + Send>,
        size: u64,
        path: &'a str,
    ) -> BoxFuture<'a, Result<(), MachineError>> {
        async move {
            let begun = Instant::now();
            let outcome = upload(self, source, size, path).await;
            let end = outcome.as_ref().map_or_else(MachineError::chain, |()| quantity::bytes(size));
            log_call(self.name(), &format!("upload to {path}"), begun, &end);
            outcome
        }
        .boxed()
    }

    fn waypoint<'a>(&'a self) -> BoxFuture<'a, Option<&'static str>> {
        async move {
            let live = self.connected().await.ok()?;
            matches!(live.root, Root::SudoWithPassword(_)).then_some(WAYPOINT)
        }
        .boxed()
    }

    fn download<'a>(
        &'a self,
        path: &'a str,
        size: u64,
        sink: Box<dyn Write + Send>,
    ) -> BoxFuture<'a, Result<Digest, MachineError>> {
        async move {
            let begun = Instant::now();
            let outcome = download(self, path, size, sink).await;
            let end = outcome.as_ref().map_or_else(MachineError::chain, |_| quantity::bytes(size));
            log_call(self.name(), &format!("download of {path}"), begun, &end);
            outcome
        }
        .boxed()
    }
}
