use super::keys::list_sensitive_words;
use super::prefilter::may_hold_secrets;
use super::{FileKind, MaskedSource, SecretSpans, hide_logins};
use crate::source::Source;
use crate::text::KnownSecrets;

fn mask(text: &str) -> String {
    let mut bytes = text.as_bytes().to_vec();
    for range in SecretSpans::find(text).list_within(0..text.len()) {
        bytes[range].fill(b'*');
    }
    String::from_utf8(bytes).unwrap()
}

#[test]
fn hides_the_values_of_credential_keys() {
    for text in [
        "pwd: hunter2",
        "adminPass: hunter2",
        "DB_PASSWORD_2: hunter2",
        "licenseKey: hunter2",
        "connectionString: hunter2",
        "client-key-data: hunter2",
        "password: {nested: [{value: hunter2}]}",
        "password: |\n  first\n  name: hunter2\n",
        "shared: &a hunter2\ntoken: *a\n",
        "token: hunter2\ntoken: other\n",
        "env: [{value: hunter2, name: API_TOKEN}]",
        "args: [--token=hunter2]",
        "args: [--token, hunter2]",
        "data:\n  first: hunter2\nkind: [Secret\ntype: Opaque\n",
        "data:\n  first: hunter2\nkind: *Secret\n",
        "command: login --password hunter2",
        "broken: ]\nargs:\n- '--db-password'\n- hunter2\n",
        "headers: {Authorization: hunter2}",
        "mirror: bot:hunter2@mirror.example.org",
        "items: [{data: {a: hunter2}, kind: Secret}]",
        "a: b # password: hunter2",
        "# password: hunter2\n---\na: b\n",
        "config: |\n  kind: Secret\n  data:\n    a: hunter2\n",
        "config: |\n  [db]\n  password = hunter2\n",
        "{{ if .a }}\npassword:\n{{- if .b }}\n  value: hunter2\n{{ end }}\n",
        "a:\n  b: c\n  password hunter2\n  d: e\n",
        "password: !hunter2",
        "password: &hunter2",
        "password: *hunter2",
        "password: {hunter2}",
        "password: [hunter2]",
        "password: #hunter2",
        "password: a #hunter2",
        "password: !hunter2 a",
        "a: {password: b,hunter2}",
        "secretName: {first: hunter2}",
        "secretRef: {name: {first: hunter2}}",
        "config: proxy_set_header Authorization \"Basic hunter2\";",
        "authorizationHeader: Basic hunter2",
        "headers: [{headerName: Authorization, headerValue: Basic hunter2}]",
        "headers: [[Authorization, Basic hunter2]]",
        "url: https://a.example.org/b?temp_url_sig=hunter2",
        "secret: {name: [hunter2]}",
        "status: {credentials: {password: hunter2}}",
        "apiVersion: service.dns.extensions.gardener.cloud/v1alpha1\nproviders: [{credentials: {a: hunter2}}]",
        "headers: 'Authorization: Basic hunter2'",
        "headers: Proxy-Authorization=Basic%20hunter2",
        "headers: [{name: Authorization, value: Basic hunter2}]",
        "headers: [{key: authorization, values: [Basic hunter2]}]",
        "broken: ]\nheaders:\n- name: Authorization\n  value: Basic hunter2\n",
        "url: https://a.example.org/b?sp=r&sig=hunter2",
        "url: https://a.example.org/b?X-Amz-Signature=hunter2",
    ] {
        assert!(!mask(text).contains("hunter2"), "{text}");
    }
    assert_eq!(mask("password: 123456"), "password: ******");
}

#[test]
fn shows_values_that_only_look_secret() {
    for text in [
        "enableStaticTokenKubeconfig: false # required since 1.27",
        "automountServiceAccountToken: 'true'",
        "secretName: login\nsecretBindingName: aws\nexistingSecret: login\n",
        "secret: {name: login, namespace: garden}",
        "imagePullSecrets: [{name: login}]",
        "password: {secretKeyRef: {name: login, key: db}}",
        "password: ${DB_PASSWORD}",
        "resourceRef: {apiVersion: v1, kind: Secret, name: login}",
        "autoRotation: {credentials: {etcdEncryptionKey: {rotationPeriod: 168h}}}",
        "apiVersion: service.dns.extensions.gardener.cloud/v1alpha1\nproviders: [{credentials: a}]",
        "status: {credentials: {rotation: {kubeconfig: {phase: Completed}}}}",
        "httpTokens: required\nbypass: all\n",
        "workers: [{name: token, minimum: 1}]",
        "config: |\n  authorization:\n    mode: Webhook\n",
        "taints: [{key: token, value: reserved}]",
        "url: https://a.example.org/b?design=flat",
        "version: 1.34.3 # about the token: see the wiki",
    ] {
        assert_eq!(mask(text), text);
    }
}

#[test]
fn hides_only_the_login_of_an_address() {
    assert_eq!(hide_logins("`https://a:p@ss@host/x@y`"), "`https://(hidden)@host/x@y`");
    assert_eq!(hide_logins("https://a:p/ss@host/x"), "https://(hidden)@host/x");
    assert_eq!(hide_logins("host `a:p:ss@host:5000` is"), "host `(hidden)@host:5000` is");
    assert_eq!(hide_logins("proxy=user:pass@10.0.0.1"), "proxy=(hidden)@10.0.0.1");
    for text in [
        "oci://host/image@sha256",
        "oci://host:5000/a@b",
        "oci://[::1]/a@b",
        "host:5000/image:1.2@sha256:abc",
        "git@example.org:team/repository",
        "oidc:jane@example.org",
        r#"{"owner":"jane@example.org"}"#,
    ] {
        assert_eq!(hide_logins(text), text);
    }
}

#[test]
fn the_prefilter_finds_every_spelling_of_a_key() {
    for word in list_sensitive_words() {
        let (first, rest) = word.split_at(1);
        for key in [word.to_owned(), format!("my{}_2-{rest}Hash", first.to_uppercase())] {
            assert!(may_hold_secrets(&format!("{key}: x")), "{key}");
        }
    }
    for text in [r#""\x70wd": hunter2"#, "a: Bearer hunter2", "a: BEGIN PRIVATE KEY-----hunter2"] {
        assert!(!mask(text).contains("hunter2"), "{text}");
    }
    assert!(!may_hold_secrets("machineTypes:\n- {name: m5.large, cpu: 2}\n"));
}

#[test]
fn a_quoted_line_is_masked_as_in_the_whole_file() {
    let text = "a: &a one\ntoken: *a\n---\n---\n# pwd: two\n---\ndata:\n  a: three\nkind: Secret\n\
                ---\nurl: https://a:four@example.org\n---\nb: ]\npassword: five\n---\n";
    let source = Source::new("a.yaml", text);
    let expected = mask(text);
    for index in 0..text.lines().count() {
        let line = source.line_span(index).range();
        let mut masked = MaskedSource::new(&source, FileKind::Known, KnownSecrets::default());
        let mut bytes = text.as_bytes().to_vec();
        for range in masked.find_hidden(line.clone(), &[]) {
            bytes[range].fill(b'*');
        }
        assert_eq!(String::from_utf8_lossy(&bytes[line.clone()]), expected[line]);
    }
}

#[test]
fn an_edited_source_is_searched_again() {
    let source = Source::new("a.yaml", "a: b");
    assert!(!source.may_hold_secrets());
    assert!(source.with_text("token: b").may_hold_secrets());
}

/// Returns a text as an excerpt shows it if nothing is marked.
fn quote(text: &str) -> String {
    let source = Source::new("values.yaml", text);
    let mut masked = MaskedSource::new(&source, FileKind::Other, KnownSecrets::default());
    let mut bytes = text.as_bytes().to_vec();
    for line in 0..text.lines().count() {
        for range in masked.find_hidden(source.line_span(line).range(), &[]) {
            bytes[range].fill(b'*');
        }
    }
    String::from_utf8(bytes).unwrap()
}

#[test]
fn an_excerpt_hides_values_without_a_reason() {
    for text in [
        "serviceaccount.json: hunter2",
        "serviceAccount: hunter2",
        "key: hunter2",
        "config: {seed: hunter2}",
        "agent: {region: north, seed: 'it''s hunter2'}",
        r#"{"region":"north","seed":"a \" hunter2"}"#,
        "seed:\n- hunter2",
        "seed: |\n  a hunter2: b\n  hunter2\n",
        "seed: a, b: hunter2",
        "seed: a # hunter2",
        "# seed: hunter2",
        "SEED=hunter2",
        "workers:\n- providerConfig:\n    seed: hunter2",
        "- op: add\n  path: /spec/region\n- op: add\n  value: hunter2\n  path: /spec/seed",
        "- {op: add, path: /spec/seed, value: hunter2}",
        r#"seed: {{ .Values.seed | default "hunter2" }}"#,
        r#"password: {{ .Values.seed | default "hunter2" }}"#,
        r#"{{- $seed := "hunter2" }}"#,
        "seed: {{ .Values.user }}:hunter2",
    ] {
        assert_eq!(quote(text).matches('*').count().min(7), 7, "{text}");
        assert!(!quote(text).contains("hunter2"), "{text}");
    }
}

#[test]
fn an_excerpt_shows_known_fields_and_code() {
    for text in [
        "region: north # near the users",
        "kubernetesVersion: 1.34.3\nreplicas: 3\nsince: 2026-01-31\ndisk: 50Gi\nenabled: true",
        "workers:\n- flavor: m5.large\n  taints: [{key: gpu, value: a100}]",
        "labels:\n  team: shop",
        "zones:\n- north-a",
        "base: &base\n  name: web\nother:\n  <<: *base",
        "- op: replace\n  path: /spec/region\n  value: north",
        "- {op: replace, path: /spec/provider/workers/0/machine/type, value: m5.large}",
        "{{- if .Values.token }}\npassword: {{ .Values.token | b64enc }}\n{{- end }}",
        r#"seed: {{ include "chart.seed" . | quote }}"#,
    ] {
        assert_eq!(quote(text), text);
    }
}
