//! Forms of secrets that must be redacted, and texts that must not be.

use super::*;

/// A password that no format rule matches.
const PASSWORD: &str = "Tr0mbone.kelp";

/// `§` is replaced with a password.
const NAMED: &[&str] = &[
    // Flags.
    "--password=§",
    "--password §",
    "--password '§'",
    "--password \"§ and more\"",
    "--token §",
    "mount -o username=u,password=§",
    "etcdctl --user root:§ member list",
    "curl -u admin:§ https://harbor/",
    "curl -s --user 'admin:§' https://harbor/",
    "ctr images pull --user admin:§ harbor/a:v1",
    "crictl pull --creds admin:§ harbor/a:v1",
    "skopeo copy --src-creds=admin:§ docker://a docker://b",
    "docker login -u admin -p § harbor",
    "sshpass -p § ssh node1",
    "sshpass -p§ ssh node1",
    "mysql -u root -p§ -e 'select 1'",
    "redis-cli -h redis -a § ping",
    "ldapsearch -D cn=admin -w § -b dc=x",
    "htpasswd -Bbn admin §",
    "echo § | docker login --password-stdin harbor",
    "echo 'root:§' | chpasswd",
    "echo \"§\" | sudo -S ls",
    "openssl rsa -passin pass:§ -in key.pem",
    r#"args: ["--token", "§"]"#,
    r#"exec "kubectl" "--token=§" "get" "pods""#,
    "kubeadm join 10.0.0.1:6443 --token abcdef.0123456789abcdef --discovery-token-ca-cert-hash sha256:§",
    "kubeadm join --certificate-key § --control-plane",
    "- --token\n- §",
    "kubectl create secret generic x --from-literal=user=§",
    // Sentences.
    "the password is §",
    "Password for admin: §",
    "密码：§",
    "管理员密码: §",
    // Variables.
    "DB_PASS=§",
    "export DB_PASS=§",
    "DB_PASSWORD='§'",
    "MYSQL_PWD=§",
    "PGPASSWORD=§ psql",
    "Environment=\"DB_PASS=§ with blanks\"",
    "Environment=HTTP_PROXY=http://user:§@proxy:3128",
    "ENV DB_PASS §",
    "AWS_SECRET_ACCESS_KEY=§",
    "level=info msg=\"login\" password=§ user=admin",
    "level=info db_pass=§, user=admin",
    // YAML.
    "password: §",
    "    password: § and more",
    "apiKey: §",
    "api-key: '§'",
    "api_key: \"§\"",
    "dbPass: §",
    "clientSecret: §",
    "client-key-data: §",
    "secret_key: §",
    "{user: admin, password: §}",
    "- password: §",
    "password: |\n  §\n  second §\nnext: 1",
    "password: >-\n  §",
    "password:\n  §",
    "secret: !!binary |\n  §\n",
    ".dockerconfigjson: §",
    "user/password: admin/§",
    "- name: DB_PASSWORD\n  value: §",
    "- name: DB_PASSWORD\n  value: \"§\"",
    "kind: Secret\ndata:\n  user: §\n  other.txt: §\ntype: Opaque",
    "apiVersion: v1\ndata:\n  user: §\nkind: Secret\nmetadata:\n  name: a",
    "apiVersion: v1\nkind: Secret\nstringData:\n  config: |\n    user §\n    more §\n",
    "items:\n- apiVersion: v1\n  data:\n    user: §\n  kind: Secret\n- apiVersion: v1\n  kind: ConfigMap\n",
    "{\n  \"data\": {\n    \"user\": \"§\"\n  },\n  \"kind\": \"Secret\"\n}",
    r#"{"apiVersion":"v1","data":{"user":"§"},"kind":"Secret"}"#,
    r#"annotation: "{\"apiVersion\":\"v1\",\"kind\":\"Secret\",\"stringData\":{\"user\":\"§\"}}""#,
    // TOML, INI, XML, properties, SQL.
    "password = \"§\"",
    "  password = § and more",
    "spring.datasource.password=§",
    "<password>§</password>",
    "<add key=\"x\" password=\"§\"/>",
    "CREATE USER a IDENTIFIED BY '§'",
    "ALTER ROLE a WITH PASSWORD '§'",
    "  auth_pass §",
    "requirepass §",
    "machine harbor login admin password §",
    "stats auth admin:§",
    // JSON, plain and inside logs.
    r#"{"password":"§"}"#,
    r#"{"password": "§", "user": "x"}"#,
    r#"{"password":"a\"§"}"#,
    r#"msg="got {\"password\":\"§\",\"user\":\"x\"}""#,
    r#"msg="got {\"password\":\"a\\\"§\"}""#,
    r#""got {\\\"token\\\":\\\"§\\\"}""#,
    r#"{"auths":{"harbor":{"auth":"§"}}}"#,
    r#"{"name":"DB_PASSWORD","value":"§"}"#,
    r#"{"Env":["A=b","DB_PASS=§ and more"]}"#,
    r#"{"Cookie":["session=§"]}"#,
    r#"{"identitytoken":"§"}"#,
    // HTTP.
    "Authorization: Bearer §",
    "Authorization: Basic §",
    "> Authorization: Basic §",
    "proxy-authorization: Digest username=\"x\", response=\"§\"",
    "curl -H 'Authorization: Bearer §' https://api",
    "curl -H \"X-Auth-Token: §\" https://api",
    "2026-01-01 header Authorization: Bearer § sent",
    "Cookie: a=b; session=§",
    "JSESSIONID=§",
    "Set-Cookie: session=§; HttpOnly",
    "GET /login?token=§&x=1 HTTP/1.1",
    "GET /a?x=1&access_token=§",
    "GET /blob?sv=1&sig=§&se=2",
    "https://user:§@proxy:3128/",
    "postgres://user:§@db:5432/x?sslmode=disable",
    "postgres://user:a/§@db/x",
    "redis://:§@redis:6379",
];

/// Generates patternless letters and digits, because literal tokens in a repository trigger secret scanners.
fn noise(count: usize) -> String {
    const LETTERS: &[u8] = b"q7Zr2Kx9Vb4Nf8Jt3Wm6Hc1Ps5Gd0LyXaQeRiTuYoUpBnMkDjFhCgSvEwAlIzO";
    (0..count).map(|at| char::from(LETTERS[(at * 11 + at / 62) % LETTERS.len()])).collect()
}

/// Tokens, hashes and keys that are recognized by format alone, each with the part that must be redacted.
fn by_form() -> Vec<(String, String)> {
    let hex: String = noise(400).bytes().map(|byte| char::from(b"0123456789abcdef"[usize::from(byte % 16)])).collect();
    let (small, capital) = (noise(200).to_lowercase(), noise(200).to_uppercase());
    let letters: String = capital.chars().filter(|letter| !"0189".contains(*letter)).collect();
    let tokens = [
        "abcdef.0123456789abcdef".to_owned(),
        format!("AKIA{}", &letters[..16]),
        format!("ASIA{}", &letters[..16]),
        format!("AIza{}", noise(35)),
        format!("ghp_{}", noise(36)),
        format!("gho_{}", noise(36)),
        format!("ghs_{}", noise(36)),
        format!("github_pat_{}", noise(82)),
        format!("glpat-{}", noise(20)),
        format!("glrt-{}", noise(20)),
        format!("xoxb-{}-{}-{}", "1234567890123", "1234567890123", noise(24)),
        format!("https://hooks.slack.com/services/T{}/B{}/{}", &capital[..9], &capital[..9], noise(24)),
        format!("LTAI{}", noise(20)),
        format!("AKID{}", noise(32)),
        format!("sk_live_{}", noise(30)),
        format!("npm_{}", &small[..36]),
        format!("dop_v1_{}", &hex[..64]),
        format!("hvs.{}", noise(95)),
        format!("SG.{}.{}", noise(22), noise(43)),
        format!("eyJ{}.eyJ{}.{}", noise(30), noise(60), noise(43)),
        format!("$2y$10${}", noise(53)),
        format!("$apr1${}${}", noise(8), noise(22)),
        format!("$6${}${}", noise(16), noise(86)),
        format!("$6$rounds=5000${}${}", noise(16), noise(86)),
        format!("$y$j9T${}${}", noise(22), noise(43)),
        format!("{{SHA}}{}=", noise(27)),
        format!("{{SSHA}}{}==", noise(38)),
        format!("AGE-SECRET-KEY-1{}", "QPZRY9X8GF2TVDW0S3JN54KHCE6MUA7L".repeat(2).get(..58).unwrap()),
        format!("abc{}~{}", "8Q", noise(34)),
        STANDARD_NO_PAD.encode(format!("-----BEGIN RSA PRIVATE KEY-----\n{}\n", noise(64))),
        STANDARD_NO_PAD.encode(format!("-----BEGIN PRIVATE KEY-----\n{}\n", noise(64))),
        STANDARD_NO_PAD.encode(format!("-----BEGIN EC PRIVATE KEY-----\n{}\n", noise(64))),
        STANDARD_NO_PAD.encode(format!("-----BEGIN OPENSSH PRIVATE KEY-----\n{}\n", noise(64))),
    ];
    let mut all: Vec<(String, String)> =
        tokens.into_iter().map(|token| (format!("it is {token} now"), token)).collect();
    let key = noise(64);
    for (begin, end) in [("\n", "\n"), ("\\n", "\\n"), (" ", " "), ("\\\\n", "\\\\n")] {
        let text = format!("x -----BEGIN RSA PRIVATE KEY-----{begin}{key}{end}-----END RSA PRIVATE KEY----- y");
        all.push((text, key.clone()));
    }
    all.push((format!("{key}\n{key}=\n-----END PRIVATE KEY-----\n"), key.clone()));
    all.push((format!("-----BEGIN EC PRIVATE KEY-----\n{key}\n{key}"), key));
    all
}

#[test]
fn spellings_of_secrets_do_not_come_through() {
    let mut all = by_form();
    all.extend(NAMED.iter().map(|text| (text.replace('§', PASSWORD), PASSWORD.to_owned())));
    assert!(all.len() >= 120, "{}", all.len());
    let through: Vec<String> = all
        .iter()
        .filter(|(text, secret)| clean(text).contains(secret.as_str()))
        .map(|(text, _)| format!("{text}\n  => {}", clean(text)))
        .collect();
    assert!(through.is_empty(), "{} of {}:\n{}", through.len(), all.len(), through.join("\n"));
}

#[test]
fn what_helps_comes_through() {
    let kept = [
        "registry.k8s.io/pause:3.10@sha256:ee6521f290b2168b6e0935a181d4cff9be1ac3f505666ef0e3c98fae8199917a",
        "https://registry:5000/v2/pause@sha256:ee6521f290b2168b6e0935a181d4cff9be1ac3f505666ef0e3c98fae8199917a",
        "sha256:ee6521f290b2168b6e0935a181d4cff9be1ac3f505666ef0e3c98fae8199917a",
        "node1.kubernetes.local v1.35.4 Ready control-plane",
        "I1125 20:00:00.000000    1234 secret.go:10] synced",
        "/etc/kubernetes/pki/apiserver-kubelet-client.key",
        "--token-auth-file=/etc/tokens --authorization-mode=Node,RBAC --enable-bootstrap-token-auth=true",
        "  automountServiceAccountToken: false",
        "  token:",
        "secretName: coredns-token-abcde",
        "open /var/run/secrets/kubernetes.io/serviceaccount/token: no such file or directory",
        "failed to list *v1.Secret: secrets is forbidden: User \"system:node:node1\" cannot list resource",
        "pull access denied, repository does not exist or may require authorization: server message: insufficient_scope",
        "MountVolume.SetUp failed for volume \"kube-api-access-x7x2z\" : object \"kube-system\"/\"kube-root-ca.crt\" not registered",
        "etcd 3.6.15 8e9e05c52164694d 2026-11-18T11:06:40Z peers=https://10.0.0.11:2380",
        "    certificate-authority-data: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0t",
        "-----BEGIN CERTIFICATE-----\nMIIBdzCCAR2gAwIBAgIBADAKBggqhkjOPQQDAjAjMSEwHwYDVQQDDBhrM3Mt\n-----END CERTIFICATE-----",
        "cri-containerd-5b6ee1a4c8b6b7d4f5a0e6f9c1d2b3a4958677869504132a1b2c3d4e5f607182.scope",
        "PWD=/root PATH=/usr/local/bin:/usr/bin:/bin",
        "uid=0 pid=1234 ppid=1 comm=kubelet key=\"kube-system/coredns-7db6d8ff4d-abcde\"",
        "e3b0c442-98fc-1c14-9afb-f4c8996fb924 pod uid",
        "kind: ConfigMap\ndata:\n  Corefile: |\n    .:53 { errors }\nmetadata:\n  name: coredns",
        "the password is wrong; the token has expired",
    ];
    let lost: Vec<String> =
        kept.iter().filter(|text| clean(text) != **text).map(|text| format!("{text}\n  => {}", clean(text))).collect();
    assert!(lost.is_empty(), "{}", lost.join("\n"));
}

#[test]
fn what_stands_beside_a_secret_stays() {
    for (text, shown) in [
        ("    password: x y z", "    password: ********"),
        ("  \"token\": \"xyz\", \"a\": 1", "  \"token\": \"********\", \"a\": 1"),
        ("--oidc-client-secret=xyz --v=2", "--oidc-client-secret=******** --v=2"),
        ("https://user:xyz@proxy:3128/", "https://user:********@proxy:3128/"),
        ("join with abcdef.0123456789abcdef now", "join with ******** now"),
        ("password: |\n  abc\n  def\nnext: 1", "password: |\n********\n********\nnext: 1"),
        ("a:\n  password: |\n    abc\n\n    def\n  next: 1", "a:\n  password: |\n********\n\n********\n  next: 1"),
        ("tokens:\n- abc\nnext: 1", "tokens:\n********\nnext: 1"),
        (
            "a\n-----BEGIN EC PRIVATE KEY-----\nMHcCAQ\n-----END EC PRIVATE KEY-----\nb",
            "a\n********\n********\n********\nb",
        ),
    ] {
        assert_eq!(clean(text), shown);
    }
}

#[test]
fn what_the_site_knows_is_nowhere() {
    let redactor = Redactor::new([SecretString::from("hunter2 \"/x"), SecretString::from("ab")]);
    let base64 = STANDARD_NO_PAD.encode("hunter2 \"/x");
    let text = format!("x hunter2 \"/x y ab\n\"hunter2 \\\"/x\" ?a=hunter2%20%22%2Fx {base64}\n");
    assert_eq!(redactor.clean(&text), "x ******** y ab\n\"********\" ?a=******** ********\n");
}

proptest::proptest! {
    #[test]
    fn any_text_keeps_its_lines(text in "(?s)(.|password|[: =\"'{}\\n\\\\-]|kind: Secret\\n|data:\\n|-----(BEGIN|END) PRIVATE KEY-----){0,60}") {
        proptest::prop_assert_eq!(clean(&text).matches('\n').count(), text.matches('\n').count());
    }
}

/// A host may print anything: a secret is still found after a quarter of a megabyte of names and punctuation.
#[test]
fn a_flood_of_names_hides_no_secret() {
    for piece in [
        "token=a ",
        "token=/etc/",
        "\"token\":\"",
        "token: ",
        "--token ",
        "{token: ",
        "-----END PRIVATE KEY ",
        "PRIVATE KEY",
        "ghp_",
        "-----BEGIN PRIVATE KEY ",
        "kind: Secret\n",
        "- kind: Secret\n",
        "data:\n  a: b\nkind: Secret\n",
        "\"kind\":\"Secret\"",
        "://a:",
        "password | echo ",
        "token:\n ",
        "token: |\n ",
    ] {
        let flood = piece.repeat((256 << 10) / piece.len());
        assert!(!clean(&format!("{flood}\n--password={PASSWORD}\n")).contains(PASSWORD), "{piece}");
    }
}
