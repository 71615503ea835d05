//! `kk` delivers Kubernetes platforms across an air gap.
//!
//! A module imports from its own layer or from a lower one; `docs/architecture.md` says more, and a test holds it:
//!
//! | layer | modules |
//! |---|---|
//! | 5 | [`cli`]: one file for each first word of a command; flags in, one job called |
//! | 4 | [`jobs`]: what a command does, under the same words, and what commands share; [`ui`]: the only place that prints |
//! | 3 | [`plan`]: cluster + inventory + facts → Plan (pure); [`run`]: executes a Plan; [`kube`]: acts on an application |
//! | 2 | [`install`]: what each part of a cluster needs on a host; builds steps, runs nothing |
//! | 1 | [`host`], [`bundle`], [`image`], [`fetch`], [`apiserver`], [`peer`], [`backup`]: one kind of effect each; [`chart`], [`sbom`]: what is inside what is carried; [`fleet`]: who has which release |
//! | 0 | [`manifest`], [`application`], [`cluster`], [`catalog`]: the files users write, and data; [`ledger`]: the state machine of applications; [`probe`]: the proof of a cluster; [`oci`]: names of images; [`manual`]: the pages of `kk docs`; [`version`]: versions of programs; [`trust`]: keys, signatures, receipts; [`yaml`], [`digest`], [`event`], [`debug_log`], [`language`], [`quantity`], [`printable`], [`redact`], [`handshake`], [`pace`], [`http_server`]; [`disk`]: the files on this machine |
//!
//! Three rules hold everywhere: the bundle is the contract (inside the gap nothing else names a version); plan,
//! then run (a Plan leaves no choice to the executor); steps hold or are made to hold (a second run changes nothing).

pub mod apiserver;
pub mod application;
pub mod backup;
pub mod bundle;
pub mod catalog;
pub mod change;
pub mod chart;
pub mod cli;
pub mod cluster;
pub mod debug_log;
pub mod digest;
pub mod disk;
pub mod error;
pub mod event;
pub mod fetch;
pub mod files;
pub mod fleet;
pub mod handshake;
pub mod host;
pub mod html;
pub mod http_server;
pub mod image;
pub mod install;
pub mod jobs;
pub mod kube;
pub mod language;
pub mod ledger;
pub mod manifest;
pub mod manual;
pub mod oci;
pub mod pace;
pub mod packages;
pub mod peer;
pub mod plan;
pub mod preset;
pub mod printable;
pub mod probe;
pub mod quantity;
pub mod redact;
pub mod relay;
pub mod run;
pub mod sbom;
pub mod site;
pub mod trust;
pub mod ui;
pub mod version;
pub mod yaml;
