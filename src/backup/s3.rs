//! Backups in S3-compatible storage. All functions block and must run on a blocking thread.

use std::io::{self, Read, Write};
use std::time::Duration;

use bytes::{Buf, Bytes};
use reqwest::{RequestBuilder, Response};
use rusty_s3::actions::ListObjectsV2;
use rusty_s3::{Bucket, Credentials, S3Action, UrlStyle};
use secrecy::ExposeSecret;
use tokio::runtime::Handle;

use super::{SUFFIX, StoredBackup, Upload};
use crate::cluster::S3Storage;
use crate::image::tls::{ServerTrust, client_config};
use crate::printable;

/// How long a signed URL is valid.
const VALID: Duration = Duration::from_secs(3600);
const PATIENCE: Duration = Duration::from_secs(120);
/// The initial part size of an upload. S3 allows 10,000 parts, so the size grows by this much every 1000 parts, for 860 GiB in total.
const PART: usize = 16 << 20;
/// The largest XML response that is read.
const LARGEST_RESPONSE: usize = 4 << 20;
/// A listing has 1000 objects per page.
const MOST_PAGES: usize = 100;

/// The backups of one application in a bucket.
#[derive(Clone)]
pub struct S3 {
    bucket: Bucket,
    credentials: Credentials,
    /// Ends with a slash.
    prefix: String,
    client: reqwest::Client,
    runtime: Handle,
}

impl S3 {
    /// Creates the client without connecting. `ca` is the PEM of a CA to trust in addition to the public ones.
    pub fn new(storage: &S3Storage, ca: Option<&str>, application: &str) -> io::Result<Self> {
        let endpoint = format!("{}/", storage.endpoint.trim_end_matches('/')).parse().map_err(io::Error::other)?;
        let region = if storage.region.is_empty() { "us-east-1".to_owned() } else { storage.region.clone() };
        let secret = storage.secret_access_key.as_ref().map(ExposeSecret::expose_secret).unwrap_or_default();
        let tls = client_config(ca.map_or(ServerTrust::Public, ServerTrust::Also)).map_err(io::Error::other)?;
        let client = reqwest::Client::builder().tls_backend_preconfigured(tls).no_proxy();
        let client =
            client.redirect(reqwest::redirect::Policy::none()).connect_timeout(PATIENCE).read_timeout(PATIENCE);
        Ok(Self {
            bucket: Bucket::new(endpoint, UrlStyle::Path, storage.bucket.clone(), region).map_err(io::Error::other)?,
            credentials: Credentials::new(storage.access_key_id.as_str(), secret),
            prefix: format!("{}/{application}/", storage.prefix.trim_matches('/')).trim_start_matches('/').to_owned(),
            client: client.build().map_err(io::Error::other)?,
            runtime: Handle::current(),
        })
    }

    /// `s3://bucket/prefix/application/`.
    pub fn url(&self) -> String {
        format!("s3://{}/{}", self.bucket.name(), self.prefix)
    }

    pub fn list(&self) -> io::Result<Vec<StoredBackup>> {
        let (mut backups, mut token) = (Vec::new(), None::<String>);
        for _ in 0..MOST_PAGES {
            let mut action = self.bucket.list_objects_v2(Some(&self.credentials));
            action.with_prefix(self.prefix.as_str());
            if let Some(token) = token.take() {
                action.with_continuation_token(token);
            }
            let text = self.text(self.send(self.client.get(action.sign(VALID)))?)?;
            let page = ListObjectsV2::parse_response(&text).map_err(io::Error::other)?;
            backups.extend(page.contents.iter().filter_map(|object| {
                StoredBackup::of_file(object.key.rsplit('/').next()?, object.size.unwrap_or_default())
            }));
            token = page.next_continuation_token.filter(|token| !token.is_empty());
            if token.is_none() {
                return Ok(backups);
            }
        }
        Err(io::Error::other("the bucket lists too many objects"))
    }

    pub fn delete(&self, id: &str) -> io::Result<()> {
        let url = self.bucket.delete_object(Some(&self.credentials), &self.key(id)).sign(VALID);
        self.send(self.client.delete(url)).map(drop)
    }

    pub fn open(&self, id: &str) -> io::Result<Box<dyn Read + Send>> {
        let url = self.bucket.get_object(Some(&self.credentials), &self.key(id)).sign(VALID);
        let response = self.send(self.client.get(url))?;
        Ok(Box::new(Download { response, chunk: Bytes::new(), runtime: self.runtime.clone() }))
    }

    pub fn create(&self, id: &str) -> io::Result<Box<dyn Upload>> {
        let key = self.key(id);
        let url = self.bucket.create_multipart_upload(Some(&self.credentials), &key).sign(VALID);
        let text = self.text(self.send(self.client.post(url).body(""))?)?;
        // Servers differ in the root element and its namespace.
        let upload = element(&text, "UploadId").ok_or_else(|| io::Error::other("the S3 server sent no upload ID"))?;
        let upload = Some(upload.to_owned());
        Ok(Box::new(MultipartUpload { s3: self.clone(), key, upload, part: Vec::new(), etags: Vec::new(), size: 0 }))
    }

    fn key(&self, id: &str) -> String {
        format!("{}{id}{SUFFIX}", self.prefix)
    }

    /// Sends a request, up to three times if the server or the connection fails.
    fn send(&self, request: RequestBuilder) -> io::Result<Response> {
        let mut tries = 3;
        loop {
            tries -= 1;
            let request = request.try_clone().ok_or(io::ErrorKind::InvalidInput)?;
            match self.runtime.block_on(async { request.send().await }) {
                Ok(response) if response.status().is_success() => return Ok(response),
                Ok(response) if tries == 0 || !response.status().is_server_error() => {
                    let status = response.status();
                    let text = self.text(response).unwrap_or_default();
                    let code = printable::value(element(&text, "Code").unwrap_or_default());
                    return Err(io::Error::other(format!("the S3 server answers {status} {code}")));
                }
                // The URL contains the signature.
                Err(error) if tries == 0 => return Err(io::Error::other(error.without_url())),
                _ => std::thread::sleep(Duration::from_secs(2)),
            }
        }
    }

    fn text(&self, response: Response) -> io::Result<String> {
        let download = Download { response, chunk: Bytes::new(), runtime: self.runtime.clone() };
        io::read_to_string(download.take(LARGEST_RESPONSE as u64))
    }
}

/// The text of the first XML element of this name.
fn element<'a>(xml: &'a str, name: &str) -> Option<&'a str> {
    Some(xml.split_once(&format!("<{name}>"))?.1.split_once('<')?.0)
}

struct Download {
    response: Response,
    chunk: Bytes,
    runtime: Handle,
}

impl Read for Download {
    fn read(&mut self, bytes: &mut [u8]) -> io::Result<usize> {
        while self.chunk.is_empty() {
            match self.runtime.block_on(self.response.chunk()).map_err(|error| io::Error::other(error.without_url()))? {
                Some(chunk) => self.chunk = chunk,
                None => return Ok(0),
            }
        }
        let count = bytes.len().min(self.chunk.len());
        self.chunk.copy_to_slice(&mut bytes[..count]);
        Ok(count)
    }
}

struct MultipartUpload {
    s3: S3,
    key: String,
    /// The upload ID, until the upload is committed.
    upload: Option<String>,
    part: Vec<u8>,
    etags: Vec<String>,
    size: u64,
}

impl MultipartUpload {
    fn send_part(&mut self) -> io::Result<()> {
        let (s3, upload) = (&self.s3, self.upload.as_deref().unwrap_or_default());
        let number = u16::try_from(self.etags.len() + 1).map_err(|_| io::ErrorKind::FileTooLarge)?;
        let url = s3.bucket.upload_part(Some(&s3.credentials), &self.key, number, upload).sign(VALID);
        self.size += self.part.len() as u64;
        let response = s3.send(s3.client.put(url).body(std::mem::take(&mut self.part)))?;
        let etag = response.headers().get("etag").and_then(|etag| etag.to_str().ok());
        self.etags.push(etag.ok_or_else(|| io::Error::other("the S3 server sent no ETag"))?.to_owned());
        Ok(())
    }
}

impl Write for MultipartUpload {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        if self.part.len() >= PART * (1 + self.etags.len() / 1000) {
            self.send_part()?;
        }
        self.part.extend_from_slice(bytes);
        Ok(bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

impl Upload for MultipartUpload {
    fn commit(&mut self) -> io::Result<()> {
        self.send_part()?;
        let (s3, upload) = (&self.s3, self.upload.as_deref().unwrap_or_default());
        let etags = self.etags.iter().map(String::as_str);
        let action = s3.bucket.complete_multipart_upload(Some(&s3.credentials), &self.key, upload, etags);
        s3.text(s3.send(s3.client.post(action.sign(VALID)).body(action.body()))?)?;
        // The request that completes the upload can fail with status 200, so check the object itself.
        let head = s3.send(s3.client.head(s3.bucket.head_object(Some(&s3.credentials), &self.key).sign(VALID)))?;
        let stored = head.headers().get("content-length").and_then(|size| size.to_str().ok()?.parse().ok());
        if stored != Some(self.size) {
            return Err(io::Error::other("the S3 server has stored another size than was sent"));
        }
        self.upload = None;
        Ok(())
    }
}

impl Drop for MultipartUpload {
    fn drop(&mut self) {
        let Some(upload) = &self.upload else { return };
        let url = self.s3.bucket.abort_multipart_upload(Some(&self.s3.credentials), &self.key, upload).sign(VALID);
        // Best effort, and not awaited: this may run on any thread.
        let request = self.s3.client.delete(url);
        self.s3.runtime.spawn(async { request.send().await });
    }
}
