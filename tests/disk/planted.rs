//! Others can write to the directory that an output is in, and know how kk calls its temporary files.

use std::fs;
use std::os::unix::fs::symlink;
use std::path::Path;
use std::process::Command;

use super::world::World;

/// What kk says where it finds a trap in the place of a file that it needs.
#[derive(PartialEq)]
enum Then {
    Refuses,
    /// The file is not worth failing for.
    Warns,
}
use Then::{Refuses, Warns};

/// Every writer by its command, and the temporary file that it goes by.
const WRITERS: [(&str, &str, Then); 18] = [
    ("kk artifact export -m small.yaml -o out.tar", "out.tar.part", Refuses),
    ("kk artifact export -m small.yaml -o out.tar --no-cache", "out.tar.part", Refuses),
    ("kk artifact export -m small.yaml -o out.tar --no-cache", "out.tar.part.d", Refuses),
    ("kk artifact export -m small.yaml -o out.tar", "cache/export/lock", Refuses),
    ("kk artifact export -m small.yaml -o out.tar", "small.lock.new", Warns),
    ("kk manifest lock -m small.yaml", "small.lock.new", Warns),
    ("kk artifact split -a site.tar --size 200K -o .", "site.tar.001.new", Refuses),
    ("kk artifact join -a usb -o joined.tar", "joined.tar.part", Refuses),
    ("kk artifact sign -a site.tar --key old -o signed.tar", "signed.tar.part", Refuses),
    ("kk artifact sbom -a site.tar -o sbom.json", "sbom.json.new", Refuses),
    ("kk artifact import -a site.tar --store store", "store/lock", Refuses),
    ("kk artifact import -a site.tar --store store", "store/index.json.new", Refuses),
    ("kk artifact import -a site.tar -f cluster.yaml", ".kk/east-1/lock", Refuses),
    ("kk artifact import -a site.tar -f cluster.yaml", ".kk/east-1/deliveries.json.new", Refuses),
    ("kk create config -f config.yaml --overwrite", "config.yaml.new", Refuses),
    ("kk key endorse --key old new.pub", "new.endorsed.new", Refuses),
    ("kk key generate --no-passphrase -o third", "third", Refuses),
    ("kk support-bundle -f cluster.yaml -o support.tar.gz", "support.tar.gz.part", Refuses),
];

#[test]
fn no_writer_follows_a_link_or_waits_for_a_fifo() {
    let world = World::new();
    world.deliver();
    // What lies around them exists already: a cache, a store, a site.
    world.done("kk artifact import -a site.tar --store store");
    world.done("kk artifact import -a site.tar -f cluster.yaml");
    world.write("victim", "precious");
    fs::create_dir(world.path("theirs")).unwrap();
    let victim = world.path("victim");
    type Trap<'a> = &'a dyn Fn(&Path);
    let traps: [(&str, Trap); 4] = [
        ("a symbolic link", &|trap| symlink(&victim, trap).unwrap()),
        ("a symbolic link that leads nowhere", &|trap| symlink(world.path("theirs/new"), trap).unwrap()),
        ("a hard link", &|trap| fs::hard_link(&victim, trap).unwrap()),
        ("a FIFO", &|trap| assert!(Command::new("mkfifo").arg(trap).status().unwrap().success())),
    ];
    for (command, place, then) in &WRITERS {
        let trap = world.path(place);
        let name = trap.file_name().unwrap().to_str().unwrap();
        for (what, plant) in &traps {
            remove_made(&world);
            let _ = fs::remove_file(&trap);
            let _ = fs::remove_dir_all(&trap);
            plant(&trap);
            let story = world.run(command);
            let told = format!("{command}, {place} being {what}: {story:?}");
            assert_eq!(story.code == 0, *then == Warns, "{told}");
            assert!(story.err.contains(name), "{told}");
            assert_eq!(fs::read_to_string(&victim).unwrap(), "precious", "{told}");
            assert_eq!(fs::read_dir(world.path("theirs")).unwrap().count(), 0, "{told}");
            assert!(trap.symlink_metadata().is_ok(), "{told}");
            fs::remove_file(&trap).unwrap();
        }
        remove_made(&world);
        world.done(command);
    }
}

/// Removes what the commands before have made.
fn remove_made(world: &World) {
    for made in ["out.tar", "joined.tar", "signed.tar", "small.lock"] {
        let _ = fs::remove_file(world.path(made));
    }
}

#[test]
fn an_output_that_is_no_plain_file_is_refused_with_a_sentence() {
    let world = World::new();
    world.deliver();
    world.write("victim.tar", "precious");
    assert!(Command::new("mkfifo").arg(world.path("fifo.tar")).status().unwrap().success());
    assert!(Command::new("mkfifo").arg(world.path("usb/site.tar.001.new")).status().unwrap().success());
    fs::create_dir(world.path("folder.tar")).unwrap();
    let commands = [
        "kk artifact export -m small.yaml --yes -o",
        "kk artifact join -a usb --yes -o",
        "kk artifact sign -a site.tar --key old --yes -o",
        "kk artifact sbom -a site.tar -o",
        "kk artifact images export -a site.tar --yes -o",
        "kk support-bundle -f cluster.yaml -o",
        "kk create config --overwrite -f",
    ];
    for command in commands {
        for (output, sentence) in [
            ("fifo.tar", "fifo.tar is a FIFO, but kk writes only plain files"),
            ("folder.tar", "folder.tar is a directory, but kk writes only plain files"),
            ("/dev/null", "/dev/null is a device, but kk writes only plain files"),
        ] {
            // The name of a bundle tells its form, which is looked at first.
            let story = world.run(&format!("{command} {output}"));
            let formed = output.ends_with(".tar") || !command.contains("artifact");
            assert_eq!(story.code, 2, "{command} {output}: {story:?}");
            assert!(!formed || story.err.contains(sentence), "{command} {output}: {story:?}");
        }
    }
    assert_eq!(fs::read_to_string(world.path("victim.tar")).unwrap(), "precious");
    assert!(Path::new("/dev/null").exists());
}
