//! A program of a bundle, run so that it can do nothing but compute: no network, no file but the system's own programs and
//! libraries to read and a scratch directory to write, as nobody where `kk` is root.
//!
//! The kernel keeps these limits for each thread, and a program has those of the thread that starts it. So a thread of its own
//! gives up its rights, starts the program and ends; the rest of `kk` keeps what it had. No unsafe code is needed for that, and
//! neither are namespaces, which many systems refuse to ordinary users.
//!
//! - Landlock (Linux 5.13) decides on files.
//! - A filter of system calls (seccomp) closes what Landlock leaves open: sockets of every kind, modes and owners of files,
//!   signals to others. Where the kernel lacks Landlock, it also refuses to write or remove any file, so that the program can read what
//!   its user can, and keep nothing of it.

use std::collections::BTreeMap;
use std::io;
use std::os::unix::fs::chown;
use std::path::Path;

use landlock::{
    ABI, Access, AccessFs, Ruleset, RulesetAttr, RulesetCreatedAttr, RulesetError, RulesetStatus, Scope,
    path_beneath_rules,
};
use rustix::process::{Gid, Uid, geteuid};
use rustix::thread::{set_thread_groups, set_thread_res_gid, set_thread_res_uid};
use seccompiler::{
    BpfProgram, SeccompAction, SeccompCmpArgLen, SeccompCmpOp, SeccompCondition, SeccompFilter, SeccompRule, TargetArch,
};
use tokio::process::{Child, Command};
use tokio::runtime::Handle;
use tokio::sync::oneshot;

/// The user and group `nobody`, which own no files.
const NOBODY: u32 = 65534;

/// The paths that dynamically linked binaries and a shell need.
const SYSTEM: [&str; 11] = [
    "/bin",
    "/sbin",
    "/usr",
    "/lib",
    "/lib32",
    "/lib64",
    "/libx32",
    "/nix/store",
    "/gnu/store",
    "/etc/ld.so.cache",
    "/dev/urandom",
];

/// Devices that expose no data.
const EMPTY: [&str; 2] = ["/dev/null", "/dev/zero"];

/// An error while setting up the sandbox. The process is not started.
#[derive(Debug, thiserror::Error)]
pub enum ConfineError {
    #[error("the kernel cannot restrict a program's access to files")]
    Files(#[from] RulesetError),
    #[error("the kernel cannot restrict a program's access to the network")]
    Calls(#[source] Box<dyn std::error::Error + Send + Sync>),
    #[error("cannot switch to the user nobody")]
    Nobody(#[source] io::Error),
    #[error("it cannot be started")]
    Start(#[source] io::Error),
}

/// The mechanism that restricts file access.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Guard {
    Landlock,
    /// Only the seccomp filter: for kernels before Linux 5.13 and containers that hide Landlock.
    Filter,
}

/// Starts a sandboxed process that may read `folder` and write to `scratch`, which is inside it.
pub async fn start(command: Command, folder: &Path, scratch: &Path) -> Result<Child, ConfineError> {
    start_with(Guard::Landlock, command, folder, scratch).await
}

/// Like [`start`], with the best guard that the kernel supports, up to `guard`.
async fn start_with(guard: Guard, command: Command, folder: &Path, scratch: &Path) -> Result<Child, ConfineError> {
    let (folder, scratch, runtime) = (folder.to_owned(), scratch.to_owned(), Handle::current());
    let (started, child) = oneshot::channel();
    let thread = std::thread::Builder::new().name("confined".into()).spawn(move || {
        let _runtime = runtime.enter();
        // If the caller is gone, the child is dropped too.
        let _ = started.send(give_up_rights(guard, &folder, &scratch).and_then(|()| begin(command)));
    });
    thread.map_err(ConfineError::Start)?;
    child.await.unwrap_or_else(|_| Err(ConfineError::Start(io::Error::other("its thread ended early"))))
}

/// Gives a file or directory to the user that sandboxed processes run as.
pub fn hand_over(path: &Path) -> io::Result<()> {
    if geteuid().is_root() { chown(path, Some(NOBODY), Some(NOBODY)) } else { Ok(()) }
}

fn begin(mut command: Command) -> Result<Child, ConfineError> {
    command.spawn().map_err(ConfineError::Start)
}

/// Drops the privileges of this thread that the child must not inherit.
fn give_up_rights(guard: Guard, folder: &Path, scratch: &Path) -> Result<(), ConfineError> {
    let guard = match guard {
        Guard::Landlock => restrict_files(folder, scratch)?,
        Guard::Filter => Guard::Filter,
    };
    let filter = filter(guard).map_err(|error| ConfineError::Calls(error.into()))?;
    if geteuid().is_root() {
        become_nobody().map_err(|error| ConfineError::Nobody(error.into()))?;
    }
    seccompiler::apply_filter(&filter).map_err(|error| ConfineError::Calls(error.into()))
}

/// Restricts file access with Landlock, if the kernel supports it.
fn restrict_files(folder: &Path, scratch: &Path) -> Result<Guard, RulesetError> {
    // The restrictions of newer ABIs apply only if the kernel supports them.
    let abi = ABI::V6;
    let ruleset = Ruleset::default().handle_access(AccessFs::from_all(abi))?.scope(Scope::from_all(abi))?.create()?;
    let status = ruleset
        .add_rules(path_beneath_rules(SYSTEM, AccessFs::from_read(abi)))?
        .add_rules(path_beneath_rules(EMPTY, AccessFs::ReadFile | AccessFs::WriteFile))?
        .add_rules(path_beneath_rules([folder], AccessFs::from_read(abi)))?
        .add_rules(path_beneath_rules([scratch], AccessFs::from_all(abi)))?
        .restrict_self()?;
    Ok(if status.ruleset == RulesetStatus::NotEnforced { Guard::Filter } else { Guard::Landlock })
}

fn become_nobody() -> rustix::io::Result<()> {
    let (user, group) = (Uid::from_raw(NOBODY), Gid::from_raw(NOBODY));
    set_thread_groups(&[])?;
    set_thread_res_gid(group, group, group)?;
    set_thread_res_uid(user, user, user)
}

/// System calls on all architectures that have effects outside the process and that Landlock does not control.
const REFUSED: &[i64] = &[
    // Without sockets, neither the network nor local services are reachable.
    libc::SYS_socket,
    libc::SYS_io_uring_setup,
    // Landlock allows changing the mode, owner, times and attributes of files that are not writable.
    libc::SYS_truncate,
    libc::SYS_fchmod,
    libc::SYS_fchmodat,
    libc::SYS_fchown,
    libc::SYS_fchownat,
    libc::SYS_utimensat,
    libc::SYS_setxattr,
    libc::SYS_lsetxattr,
    libc::SYS_fsetxattr,
    libc::SYS_removexattr,
    libc::SYS_lremovexattr,
    libc::SYS_fremovexattr,
    // fchmodat2, setxattrat, removexattrat, file_setattr: too new for libc to name. The numbers are the same on all architectures.
    452,
    463,
    466,
    469,
    // Other processes.
    libc::SYS_kill,
    libc::SYS_tkill,
    libc::SYS_rt_sigqueueinfo,
    libc::SYS_rt_tgsigqueueinfo,
    libc::SYS_pidfd_send_signal,
    libc::SYS_pidfd_getfd,
    libc::SYS_ptrace,
    libc::SYS_process_vm_readv,
    libc::SYS_process_vm_writev,
    libc::SYS_setpriority,
    // Kernel facilities.
    libc::SYS_unshare,
    libc::SYS_setns,
    libc::SYS_bpf,
    libc::SYS_perf_event_open,
    libc::SYS_userfaultfd,
    libc::SYS_keyctl,
    libc::SYS_add_key,
    libc::SYS_request_key,
];

/// Legacy variants of these calls, which newer architectures lack.
#[cfg(target_arch = "x86_64")]
const REFUSED_OLD: &[i64] =
    &[libc::SYS_chmod, libc::SYS_chown, libc::SYS_lchown, libc::SYS_utime, libc::SYS_utimes, libc::SYS_futimesat];
#[cfg(not(target_arch = "x86_64"))]
const REFUSED_OLD: &[i64] = &[];

/// Calls that create, change or remove files. Denied if Landlock is unavailable.
const WRITING: &[i64] = &[
    libc::SYS_mkdirat,
    libc::SYS_mknodat,
    libc::SYS_unlinkat,
    libc::SYS_linkat,
    libc::SYS_symlinkat,
    libc::SYS_renameat2,
    // openat2, whose flags a filter cannot see.
    437,
];

/// Legacy variants of these calls.
#[cfg(target_arch = "x86_64")]
const WRITING_OLD: &[i64] = &[
    libc::SYS_creat,
    libc::SYS_mkdir,
    libc::SYS_mknod,
    libc::SYS_rmdir,
    libc::SYS_unlink,
    libc::SYS_link,
    libc::SYS_symlink,
    libc::SYS_rename,
    libc::SYS_renameat,
];
#[cfg(not(target_arch = "x86_64"))]
const WRITING_OLD: &[i64] = &[libc::SYS_renameat];

/// Calls that open a file, with the index of their flags argument.
#[cfg(target_arch = "x86_64")]
const OPENING: &[(i64, u8)] = &[(libc::SYS_openat, 2), (libc::SYS_open, 1)];
#[cfg(not(target_arch = "x86_64"))]
const OPENING: &[(i64, u8)] = &[(libc::SYS_openat, 2)];

/// On x86-64, each call also has an x32 number with this bit set.
const X32: i64 = 0x4000_0000;

fn filter(guard: Guard) -> Result<BpfProgram, seccompiler::BackendError> {
    let mut rules: BTreeMap<i64, Vec<SeccompRule>> = BTreeMap::new();
    let writing = [WRITING, WRITING_OLD].into_iter().filter(|_| guard == Guard::Filter).flatten();
    for call in REFUSED.iter().chain(REFUSED_OLD).chain(writing) {
        rules.insert(*call, Vec::new());
        rules.insert(*call | X32, Vec::new());
    }
    for (call, argument) in OPENING.iter().filter(|_| guard == Guard::Filter) {
        let flags = [libc::O_WRONLY, libc::O_RDWR, libc::O_CREAT, libc::O_TRUNC].map(|flag| flag as u64);
        let has = |flag| SeccompCondition::new(*argument, SeccompCmpArgLen::Dword, SeccompCmpOp::MaskedEq(flag), flag);
        let refused =
            flags.into_iter().map(|flag| SeccompRule::new(vec![has(flag)?])).collect::<Result<Vec<_>, _>>()?;
        rules.insert(*call, refused.clone());
        rules.insert(*call | X32, refused);
    }
    // Go's scheduler sends this one signal to its own threads.
    let other_signal = SeccompCondition::new(2, SeccompCmpArgLen::Dword, SeccompCmpOp::Ne, libc::SIGURG as u64)?;
    // A process may change only its own limits.
    let other_process = SeccompCondition::new(0, SeccompCmpArgLen::Dword, SeccompCmpOp::Ne, 0)?;
    for (call, condition) in [(libc::SYS_tgkill, other_signal), (libc::SYS_prlimit64, other_process)] {
        let rule = SeccompRule::new(vec![condition])?;
        rules.insert(call, vec![rule.clone()]);
        rules.insert(call | X32, vec![rule]);
    }
    let arch = TargetArch::try_from(std::env::consts::ARCH)?;
    SeccompFilter::new(rules, SeccompAction::Allow, SeccompAction::Errno(libc::EPERM as u32), arch)?.try_into()
}

#[cfg(test)]
mod tests {
    use std::fs;
    use std::net::TcpListener;
    use std::os::unix::fs::{MetadataExt, PermissionsExt};
    use std::process::Stdio;

    use super::*;

    /// Returns the output of a shell script, run with or without the sandbox.
    async fn said(script: &str, folder: &Path, guard: Option<Guard>) -> String {
        let scratch = folder.join("scratch");
        let mut command = Command::new("/bin/bash");
        command.args(["-c", script]).env_clear().env("PATH", "/usr/bin:/bin").current_dir(folder);
        command.stdin(Stdio::null()).stdout(Stdio::piped()).stderr(Stdio::piped());
        let child = match guard {
            Some(guard) => start_with(guard, command, folder, &scratch).await.unwrap(),
            None => command.spawn().unwrap(),
        };
        String::from_utf8(child.wait_with_output().await.unwrap().stdout).unwrap()
    }

    fn ground() -> tempfile::TempDir {
        let folder = tempfile::tempdir().unwrap();
        fs::create_dir(folder.path().join("scratch")).unwrap();
        hand_over(folder.path()).unwrap();
        hand_over(&folder.path().join("scratch")).unwrap();
        folder
    }

    /// Each attempt must succeed without the sandbox, or the test would prove nothing.
    #[tokio::test]
    async fn a_confined_program_reaches_nothing_of_others() {
        let others = tempfile::tempdir().unwrap();
        fs::set_permissions(others.path(), fs::Permissions::from_mode(0o777)).unwrap();
        let listener = TcpListener::bind("127.0.0.1:0").unwrap();
        let port = listener.local_addr().unwrap().port();
        let mut sleeper = std::process::Command::new("sleep").arg("600").spawn().unwrap();
        // Without Landlock, the process can read whatever its user can.
        let reading = ["read word < $others/secret", "ls $others", "ls /proc/self/fd", "ls /home"].map(str::to_owned);
        let attempts = [
            "echo canary > $others/canary".to_owned(),
            "echo canary > /tmp/kk-canary-$$ && rm /tmp/kk-canary-$$".to_owned(),
            "chmod 600 $others/secret".to_owned(),
            "touch $others/secret".to_owned(),
            "truncate -s 6 $others/secret".to_owned(),
            "mv $others/goes $others/went && mv $others/went $others/goes".to_owned(),
            "rm $others/goes".to_owned(),
            "mkdir $others/made && rmdir $others/made".to_owned(),
            "ln -s secret $others/link && rm $others/link".to_owned(),
            format!("exec 3<>/dev/tcp/127.0.0.1/{port}"),
            format!("exec 3<>/dev/udp/127.0.0.1/{port}"),
            format!("kill -CONT {}", sleeper.id()),
        ];
        for guard in [Some(Guard::Landlock), Some(Guard::Filter), None] {
            for name in ["secret", "goes"] {
                fs::write(others.path().join(name), "secret\n").unwrap();
                fs::set_permissions(others.path().join(name), fs::Permissions::from_mode(0o666)).unwrap();
            }
            let ground = ground();
            for attempt in reading.iter().chain(&attempts) {
                let script = format!("others={}\n( {attempt} ) >&2 && echo done", others.path().display());
                let done = said(&script, ground.path(), guard).await;
                let refused = guard == Some(Guard::Landlock) || guard.is_some() && !reading.contains(attempt);
                assert_eq!(done.is_empty(), refused, "{attempt}, {guard:?}: {done:?}");
            }
        }
        sleeper.kill().unwrap();
        sleeper.wait().unwrap();
    }

    #[tokio::test]
    async fn it_has_its_folder_and_is_nobody() {
        let ground = ground();
        fs::write(ground.path().join("given"), "given\n").unwrap();
        fs::set_permissions(ground.path().join("given"), fs::Permissions::from_mode(0o644)).unwrap();
        let script =
            "id -u; id -G; cat given; echo x > scratch/file && cat scratch/file; echo x > beside || echo refused";
        let own = if geteuid().is_root() {
            "65534\n65534".to_owned()
        } else {
            said("id -u; id -G", ground.path(), None).await
        };
        let told = said(script, ground.path(), Some(Guard::Landlock)).await;
        assert_eq!(told, format!("{}\ngiven\nx\nrefused\n", own.trim_end()));
        // kk itself keeps its privileges, in this thread and in new ones.
        let file = ground.path().join("scratch/mine");
        std::thread::spawn(move || fs::write(&file, "x").map(|()| file))
            .join()
            .unwrap()
            .map(|file| {
                assert_eq!(fs::metadata(file).unwrap().uid(), geteuid().as_raw());
            })
            .unwrap();
    }
}
