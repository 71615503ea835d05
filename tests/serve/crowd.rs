//! Clients that hold connections and take nothing: they end, and the others are served meanwhile.

use std::io::{self, Read};
use std::net::{Ipv4Addr, SocketAddr};
use std::sync::Arc;
use std::time::Duration;

use kk::digest::Digest;
use kk::image::serve::listen::BlobSource;
use kk::image::serve::{RegistryServer, Served, ServerLimits, Shelf};
use kk::pace::LeastRate;
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::{TcpListener, TcpSocket, TcpStream};
use tokio::sync::{mpsc, watch};

use super::world::World;

/// More than the system keeps between two programs of one machine.
const SIZE: u64 = 64 << 20;

/// Far longer than any of these takes: they must end at all.
const END: Duration = Duration::from_secs(60);

/// Every blob is made of sevens, and costs a mebibyte to read.
struct Sevens;

impl BlobSource for Sevens {
    fn open(&self, _: &Digest, from: u64) -> io::Result<Box<dyn Read + Send>> {
        Ok(Box::new(io::repeat(7).take(SIZE - from)))
    }

    fn reader_memory(&self, _: &Digest) -> u64 {
        1 << 20
    }
}

struct Serving {
    address: SocketAddr,
    blob: String,
    served: mpsc::UnboundedReceiver<Served>,
    _stop: watch::Sender<bool>,
}

impl Serving {
    async fn start(limits: ServerLimits) -> Self {
        let world = World::new();
        let mut inventory = world.inventory();
        let layer = world.layer();
        inventory.blobs.iter_mut().filter(|blob| blob.digest == layer).for_each(|blob| blob.size = SIZE);
        let shelf = Shelf::of(&inventory, |_| true);
        let (sender, served) = mpsc::unbounded_channel();
        let watch = Arc::new(move |told| drop(sender.send(told)));
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).await.unwrap();
        let address = listener.local_addr().unwrap();
        let (stop, stopped) = watch::channel(false);
        tokio::spawn(
            RegistryServer { shelf, source: Arc::new(Sevens), tls: None, watch, limits }.run(listener, stopped),
        );
        let blob = format!("/v2/docker.io/library/nginx/blobs/{layer}");
        Self { address, blob, served, _stop: stop }
    }

    /// Connects as the machine with this last number, and asks for something.
    async fn ask(&self, client: u8, path: &str) -> TcpStream {
        let mut stream = self.connect(client).await;
        send(&mut stream, "GET", path).await;
        stream
    }

    async fn connect(&self, client: u8) -> TcpStream {
        let socket = TcpSocket::new_v4().unwrap();
        socket.bind(SocketAddr::from(([127, 0, 0, client], 0))).unwrap();
        socket.connect(self.address).await.unwrap()
    }
}

async fn send(stream: &mut TcpStream, method: &str, path: &str) {
    stream.write_all(format!("{method} {path} HTTP/1.1\r\nHost: x\r\n\r\n").as_bytes()).await.unwrap();
}

/// The first bytes of an answer.
async fn begin(stream: &mut TcpStream) -> String {
    let mut bytes = [0; 1024];
    let count = tokio::time::timeout(END, stream.read(&mut bytes)).await.unwrap().unwrap();
    String::from_utf8_lossy(&bytes[..count]).into_owned()
}

/// Reads until the other side hangs up, however it does.
async fn rest(stream: &mut TcpStream) -> u64 {
    let (mut piece, mut all) = (vec![0; 1 << 16], 0);
    while let Ok(count @ 1..) = tokio::time::timeout(END, stream.read(&mut piece)).await.unwrap() {
        all += count as u64;
    }
    all
}

#[tokio::test(flavor = "multi_thread")]
async fn who_takes_nothing_leaves_room_for_others() {
    let limits = ServerLimits { connections: 8, of_one_client: 4, memory: 4 << 20, ..ServerLimits::default() };
    let serving = Serving::start(limits).await;
    // Each has its place before the next one comes, and the first one its share of the memory before the others ask: the
    // server does not take those that come at once in their order.
    let mut greedy = Vec::new();
    for _ in 0..4 {
        let mut stream = serving.connect(2).await;
        send(&mut stream, "HEAD", "/v2/").await;
        assert!(begin(&mut stream).await.starts_with("HTTP/1.1 200"));
        greedy.push(stream);
    }
    for (number, stream) in greedy.iter_mut().enumerate() {
        send(stream, "GET", &serving.blob).await;
        if number == 0 {
            assert!(begin(stream).await.starts_with("HTTP/1.1 200"));
        }
    }
    let refused = begin(&mut serving.ask(2, "/v2/").await).await;
    assert!(refused.starts_with("HTTP/1.1 503") && refused.contains("retry-after: 5"), "{refused}");

    let mut other = serving.ask(3, &serving.blob).await;
    let mut bytes = 0;
    let mut piece = vec![0; 1 << 20];
    while bytes < SIZE {
        let count = tokio::time::timeout(END, other.read(&mut piece)).await.expect("the other client is served");
        bytes += count.unwrap() as u64;
    }
    drop(greedy);
}

#[tokio::test(flavor = "multi_thread")]
async fn who_takes_nothing_makes_way_for_who_waits() {
    // There is memory for two bodies, and two of the same client hold it. Their slowness alone would not end them.
    let taken = LeastRate { bytes: 1, window: END * 10 };
    let serving = Serving::start(ServerLimits { memory: 6 << 20, taken, ..ServerLimits::default() }).await;
    let mut idle = Vec::new();
    for _ in 0..2 {
        let mut stream = serving.ask(2, &serving.blob).await;
        assert!(begin(&mut stream).await.starts_with("HTTP/1.1 200"));
        idle.push(stream);
    }
    assert!(begin(&mut serving.ask(2, &serving.blob).await).await.starts_with("HTTP/1.1 200"));
}

#[tokio::test(flavor = "multi_thread")]
async fn who_takes_nothing_is_given_up() {
    let taken = LeastRate { bytes: 64 << 10, window: Duration::from_millis(300) };
    let mut serving = Serving::start(ServerLimits { taken, ..ServerLimits::default() }).await;
    let mut idle = serving.ask(2, &serving.blob).await;
    let served = tokio::time::timeout(END, serving.served.recv()).await.expect("it must end").unwrap();
    assert!(served.bytes < SIZE, "{served:?}");
    assert!(rest(&mut idle).await < SIZE);
}

#[tokio::test(flavor = "multi_thread")]
async fn half_a_request_is_not_waited_for() {
    let serving = Serving::start(ServerLimits { headers: Duration::from_millis(200), ..ServerLimits::default() }).await;
    let mut stream = TcpStream::connect(serving.address).await.unwrap();
    stream.write_all(b"GET /v2/ HTTP/1.1\r\nHost").await.unwrap();
    rest(&mut stream).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn who_waits_in_vain_is_told() {
    let turn = Duration::from_millis(200);
    let serving = Serving::start(ServerLimits { connections: 1, waiting: 1, turn, ..ServerLimits::default() }).await;
    let mut first = serving.ask(2, "/v2/").await;
    assert!(begin(&mut first).await.starts_with("HTTP/1.1 200"));
    let refused = begin(&mut serving.ask(3, "/v2/").await).await;
    assert!(refused.starts_with("HTTP/1.1 503") && refused.contains("TOOMANYREQUESTS"), "{refused}");
    drop(first);
    let mut last = String::new();
    for _ in 0..50 {
        last = begin(&mut serving.ask(3, "/v2/").await).await;
        if last.starts_with("HTTP/1.1 200") {
            return;
        }
    }
    panic!("a place that is free is given: {last}");
}
