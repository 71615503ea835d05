//! The agent in a probe pod: an echo server, and the checks against another pod's server.

use std::io::{self, Read, Write};
use std::net::{IpAddr, Ipv4Addr, Ipv6Addr, SocketAddr, TcpListener, TcpStream, ToSocketAddrs, UdpSocket};
use std::time::{Duration, Instant};
use std::{env, fs, thread};

use super::{Answer, Check, PORT, Request};

/// Timeout for one attempt.
const ATTEMPT: Duration = Duration::from_secs(2);
/// How long a check is retried, because routes and endpoints of new pods take a moment to propagate.
const PATIENCE: Duration = Duration::from_secs(30);

/// Echoes until the process is killed.
pub fn serve() -> io::Result<()> {
    // The first address is dual-stack if the kernel has IPv6.
    let any = [SocketAddr::from((Ipv6Addr::UNSPECIFIED, PORT)), SocketAddr::from((Ipv4Addr::UNSPECIFIED, PORT))];
    echo(&TcpListener::bind(&any[..])?, UdpSocket::bind(&any[..])?);
    Ok(())
}

fn echo(tcp: &TcpListener, udp: UdpSocket) {
    thread::spawn(move || {
        let mut packet = vec![0; 1 << 16];
        loop {
            let _ = udp.recv_from(&mut packet).and_then(|(size, from)| udp.send_to(&packet[..size], from));
        }
    });
    for mut stream in tcp.incoming().flatten() {
        let _ = stream.write_all(b"k");
    }
}

/// Runs all checks in parallel.
pub fn check(request: &Request) -> Answer {
    let peers = || request.peer.iter().map(|address| SocketAddr::new(*address, PORT));
    let checks: [(Check, &(dyn Fn() -> io::Result<()> + Sync)); 5] = [
        (Check::Pod, &|| peers().try_for_each(greets)),
        (Check::FullSize, &|| peers().try_for_each(|peer| echoes(peer, mtu()?))),
        (Check::Service, &|| greets(SocketAddr::new(request.service, PORT))),
        (Check::Api, &api_answers),
        (Check::Dns, &|| resolves(&request.name)),
    ];
    thread::scope(|scope| {
        let running = checks.map(|(check, attempt)| (check, scope.spawn(move || patiently(attempt))));
        let results =
            running.map(|(check, thread)| (check, thread.join().unwrap_or_else(|_| Err(io::ErrorKind::Other.into()))));
        Answer {
            failed: results
                .into_iter()
                .filter_map(|(check, result)| Some((check, result.err()?.to_string())))
                .collect(),
        }
    })
}

fn patiently(attempt: impl Fn() -> io::Result<()>) -> io::Result<()> {
    let deadline = Instant::now() + PATIENCE;
    loop {
        match attempt() {
            Err(_) if Instant::now() < deadline => thread::sleep(Duration::from_millis(250)),
            result => return result,
        }
    }
}

fn connect(address: SocketAddr) -> io::Result<TcpStream> {
    let stream = TcpStream::connect_timeout(&address, ATTEMPT)
        .map_err(|error| io::Error::other(format!("{address}: {error}")))?;
    stream.set_read_timeout(Some(ATTEMPT))?;
    Ok(stream)
}

fn greets(address: SocketAddr) -> io::Result<()> {
    connect(address)?.read_exact(&mut [0])
}

fn mtu() -> io::Result<usize> {
    fs::read_to_string("/sys/class/net/eth0/mtu")?.trim().parse().map_err(io::Error::other)
}

/// Sends one packet of this size and waits for its echo. TCP would prove less, because offloading lets its segments exceed a virtual link's
/// MTU.
fn echoes(address: SocketAddr, mtu: usize) -> io::Result<()> {
    let (any, headers) = match address {
        SocketAddr::V4(_) => (IpAddr::from(Ipv4Addr::UNSPECIFIED), 28),
        SocketAddr::V6(_) => (IpAddr::from(Ipv6Addr::UNSPECIFIED), 48),
    };
    let socket = UdpSocket::bind((any, 0))?;
    socket.connect(address)?;
    socket.set_read_timeout(Some(ATTEMPT))?;
    let mut packet = vec![0; mtu.min(u16::MAX.into()).saturating_sub(headers)];
    match socket.send(&packet).and_then(|_| socket.recv(&mut packet)) {
        Ok(size) if size == packet.len() => Ok(()),
        _ => Err(io::Error::other(format!("packets of {mtu} bytes are lost"))),
    }
}

/// A TLS port responds to plain HTTP with an error, which is enough.
fn api_answers() -> io::Result<()> {
    let variable = |name| env::var(name).map_err(io::Error::other);
    let address = variable("KUBERNETES_SERVICE_HOST")?.parse().map_err(io::Error::other)?;
    let mut stream =
        connect(SocketAddr::new(address, variable("KUBERNETES_SERVICE_PORT")?.parse().map_err(io::Error::other)?))?;
    stream.write_all(b"GET / HTTP/1.0\r\n\r\n")?;
    stream.read_exact(&mut [0])
}

/// Any address counts, because CoreDNS may still have the previous probe's address cached.
fn resolves(name: &str) -> io::Result<()> {
    (name, PORT).to_socket_addrs().map(drop)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn checks_pass_against_the_server_and_fail_without_it() {
        let (tcp, udp) = (TcpListener::bind("127.0.0.1:0").unwrap(), UdpSocket::bind("127.0.0.1:0").unwrap());
        let (stream, packets) = (tcp.local_addr().unwrap(), udp.local_addr().unwrap());
        thread::spawn(move || echo(&tcp, udp));
        greets(stream).unwrap();
        echoes(packets, 1500).unwrap();
        let closed = SocketAddr::from((Ipv4Addr::LOCALHOST, 1));
        assert!(greets(closed).unwrap_err().to_string().starts_with("127.0.0.1:1: "));
        assert_eq!(echoes(closed, 1450).unwrap_err().to_string(), "packets of 1450 bytes are lost");
    }
}
