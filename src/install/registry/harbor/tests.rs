use std::fs;
use std::process::Command;

/// Returns the commands sent to Redis, given these settings of Harbor's registry. `docker` is stubbed.
fn asked(settings: &str) -> String {
    let home = tempfile::tempdir().unwrap();
    fs::create_dir_all(home.path().join("common/config/registry")).unwrap();
    fs::write(
        home.path().join("common/config/registry/config.yml"),
        format!("redis:\n{settings}http:\n  addr: :5000\n"),
    )
    .unwrap();
    fs::write(home.path().join("images"), "digest\ngoharbor/redis-photon:v2.15.2\n").unwrap();
    let docker = r#"docker() {
  [ "$1" = run ] || return 1
  while [ "$1" != -h ]; do shift; done
  echo "$REDISCLI_AUTH: $*" >&2
  case $* in
    *192.0.2.1*) ;;
    *SENTINEL*) printf '192.0.2.9\n6380\n' ;;
    *) echo 0 ;;
  esac
}"#;
    let script = format!("{docker}\n{}\nkk_home={}\nkk_forgotten sha256:ab", super::SCRIPT, home.path().display());
    let output = Command::new("sh").args(["-c", &script]).output().unwrap();
    assert!(output.status.success());
    String::from_utf8(output.stderr).unwrap()
}

#[test]
fn a_redis_of_the_sites_own_is_asked_as_harbor_asks_it() {
    let plain = asked("  addr: 192.0.2.8:6379\n  password: hush\n  db: 1\n");
    assert_eq!(plain, "hush: -h 192.0.2.8 -p 6379 -n 1 EXISTS blobs::sha256:ab\n");
    let watched = asked(
        "  # sentinel hosts with comma\n  addr: 192.0.2.1:26379,192.0.2.2:26379\n  sentinelMasterSet: main\n  username: harbor\n  password: hush\n",
    );
    let by_name = "--user harbor SENTINEL get-master-addr-by-name main";
    assert_eq!(
        watched,
        format!(
            "hush: -h 192.0.2.1 -p 26379 {by_name}\nhush: -h 192.0.2.2 -p 26379 {by_name}\n\
             hush: -h 192.0.2.9 -p 6380 --user harbor -n 1 EXISTS blobs::sha256:ab\n"
        )
    );
}
