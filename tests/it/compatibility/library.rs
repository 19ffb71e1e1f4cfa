//! A program that calls each documented entry point of 48b4a7ca. Frozen: do not adapt it.

#[test]
fn calls_diff() {
    use cpcap::config::Settings;
    use cpcap::diff::{Revisions, State, diff};
    use cpcap::impact::{Impact, Kind};
    use cpcap::landscape::{Input, read};
    use cpcap::model::time::Time;
    use cpcap::source::{Source, Sources};

    let profile = |zones: &str| {
        format!(
            "apiVersion: core.gardener.cloud/v1beta1\nkind: CloudProfile\nmetadata: {{name: gcp}}\nspec: {{regions: [{{name: a, zones: {zones}}}]}}\n"
        )
    };
    let mut sources = Sources::default();
    let mut add = |name: &str, text: String| Input {
        file: sources.add(Source::new(name, text)),
        fault: None,
    };
    let (old, new) = (
        add("old.yaml", profile("[{name: a1}, {name: a2}]")),
        add("new.yaml", profile("[{name: a1}]")),
    );

    let revisions = Revisions {
        sources: &sources,
        old: read(&sources, &[old]),
        new: read(&sources, &[new]),
        context: Vec::new(),
        are_files: true,
        asked: None,
    };
    let settings = Settings::at(Time::parse("2027-01-31T00:00:00Z").unwrap());
    let told = diff(revisions, &settings, |diff| {
        let object = &diff.objects[0];
        (object.state, object.impacts.iter().map(Impact::kind).collect::<Vec<_>>())
    });
    assert_eq!(told, (State::Changed, vec![Kind::Removed]));
}

#[test]
fn calls_lint() {
    use cpcap::config::Settings;
    use cpcap::landscape::Input;
    use cpcap::lint::lint;
    use cpcap::model::time::Time;
    use cpcap::source::{Source, Sources};

    let text = "apiVersion: core.gardener.cloud/v1beta1\nkind: CloudProfile\nmetadata: {name: gcp}\nspec: {typ: gcp}\n";
    let mut sources = Sources::default();
    let file = sources.add(Source::new("gcp.yaml", text));
    let settings = Settings::at(Time::parse("2027-01-31T00:00:00Z").unwrap());
    let outcome = lint(&sources, &[Input { file, fault: None }], &[], &settings);
    let unknown = outcome.findings.iter().find(|finding| finding.field == "spec.typ").unwrap();
    assert_eq!(sources.get(file).position(unknown.place.span.start).line, 4);
}

#[test]
fn calls_shoots() {
    use cpcap::config::ProviderRules;
    use cpcap::landscape::{Input, Landscape, read};
    use cpcap::maintain::{Asked, shoots};
    use cpcap::model::time::Time;
    use cpcap::source::{Source, Sources};

    let text = "\
apiVersion: core.gardener.cloud/v1beta1
kind: CloudProfile
metadata: {name: gcp}
spec:
  type: gcp
  kubernetes: {versions: [{version: 1.34.2}, {version: 1.34.0}]}
---
apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: small, namespace: garden-a}
spec:
  cloudProfile: {name: gcp}
  kubernetes: {version: 1.34.0}
  maintenance: {autoUpdate: {kubernetesVersion: true}}
  provider: {type: gcp}
";
    let mut sources = Sources::default();
    let file = sources.add(Source::new("landscape.yaml", text));
    let files = read(&sources, &[Input { file, fault: None }]);
    let (landscape, nothing) = (Landscape::new(&files), Landscape::default());
    let start = Time::parse("2027-01-31T00:00:00Z").unwrap();
    let asked = Asked { start, until: None, settle: false, explain: false };

    shoots(&landscape, &nothing, &sources, &ProviderRules::default(), asked, |answer| {
        let window = &answer.report.shoots[0].windows[0];
        assert_eq!(window.versions[0].after.as_ref().unwrap().version, "1.34.2");
    });
}

#[test]
fn calls_ask() {
    use cpcap::effective;
    use cpcap::landscape::{Body, Input, Landscape, read};
    use cpcap::matching::{Matcher, NamePattern, Origins, Query, Question, ask};
    use cpcap::model::time::Time;
    use cpcap::source::{Source, Sources};

    let text = "\
apiVersion: core.gardener.cloud/v1beta1
kind: CloudProfile
metadata: {name: gcp}
spec:
  machineTypes: [{name: n1, architecture: arm64, usable: true}]
  machineImages: [{name: linux, versions: [{version: 1.0.0, architectures: [amd64]}]}]
";
    let mut sources = Sources::default();
    let file = sources.add(Source::new("gcp.yaml", text));
    let files = read(&sources, &[Input { file, fault: None }]);
    let landscape = Landscape::new(&files);
    let Body::CloudProfile(written) = &landscape.items[0].body else { panic!() };
    let profile = effective::stored(written);
    let matcher = Matcher::new(&profile);

    let query = Query {
        machine_types: vec![NamePattern::parse("n1").unwrap()],
        images: Vec::new(),
        versions: Vec::new(),
    };
    let named = query.look_up(&matcher);
    let now = Time::parse("2027-01-31T00:00:00Z").unwrap();
    let question = Question {
        asked: query.asked(),
        machines: named.machines,
        images: named.images,
        versions: named.versions,
        version: None,
        regions: &[],
        now,
    };
    let answers = ask(&matcher, Origins::new(written), &question);
    assert!(
        answers.machines[0].images[0].fitting.is_empty(),
        "the machine type is arm64, the image amd64"
    );
}

#[test]
fn calls_plan() {
    use cpcap::config::Settings;
    use cpcap::landscape::Input;
    use cpcap::migrate::{Request, Texts, plan};
    use cpcap::model::time::Time;
    use cpcap::source::{Source, Sources};

    let text = "apiVersion: core.gardener.cloud/v1beta1
kind: CloudProfile
metadata: {name: local}
spec:
  type: local
  regions: [{name: local}]
  kubernetes: {versions: [{version: 1.33.2}]}
  machineTypes: [{name: m, cpu: '2', gpu: '0', memory: 8Gi}]
  machineImages: [{name: linux, versions: [{version: 1.0.0}]}]
  providerConfig:
    apiVersion: local.provider.extensions.gardener.cloud/v1alpha1
    kind: CloudProfileConfig
    machineImages: [{name: linux, versions: [{version: 1.0.0, image: a}]}]
";
    let mut sources = Sources::default();
    let inputs = [Input { file: sources.add(Source::new("profile.yaml", text)), fault: None }];
    let texts = Texts { sources: &sources, inputs: &inputs, context: &[] };
    let settings = Settings::at(Time::parse("2027-01-31T00:00:00Z").unwrap());
    let plan = plan(texts, Request::default(), &settings).unwrap();
    assert!(plan.texts[0].contains("machineCapabilities:"));
    assert!(plan.profiles[0].proof.is_some() && plan.profiles[0].holds());
}

#[test]
fn calls_of() {
    use cpcap::config::ProviderRules;
    use cpcap::landscape::{Input, Landscape, read};
    use cpcap::maintenance::Cluster;
    use cpcap::matching::Matcher;
    use cpcap::model::time::Time;
    use cpcap::resolution::parents::Parents;
    use cpcap::resolution::prepared::Prepared;
    use cpcap::resolution::usable::Usable;
    use cpcap::source::{Source, Sources};

    let text = "\
apiVersion: core.gardener.cloud/v1beta1
kind: CloudProfile
metadata: {name: gcp}
spec:
  type: gcp
  kubernetes: {versions: [{version: 1.34.2}, {version: 1.34.0}]}
---
apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: small, namespace: garden-a}
spec: {cloudProfile: {name: gcp}, kubernetes: {version: \"1.34\"}, provider: {type: gcp}}
";
    let mut sources = Sources::default();
    let file = sources.add(Source::new("landscape.yaml", text));
    let files = read(&sources, &[Input { file, fault: None }]);
    let (landscape, nothing) = (Landscape::new(&files), Landscape::default());
    let parents = Parents::new(&landscape, &nothing, &ProviderRules::default());
    let usable = Usable::new(&landscape.items[0], &parents, &sources).unwrap().unwrap();
    let matcher = Matcher::new(&usable.profile);
    let now = Time::parse("2027-01-31T00:00:00Z").unwrap();
    let profile = Prepared::new(&usable, &matcher, now);

    // What `cpcap resolve` asks: what the server fills in.
    let shoot = landscape.items[1].shoot().unwrap();
    let stored = profile.stored(&shoot).shoot;
    assert_eq!(*stored.kubernetes_version, "1.34.2");
    // What `cpcap maintain` asks: what the next window does.
    let plan = profile.maintenance.plan(&Cluster::new(&stored), now);
    assert!(plan.kubernetes.outcome.moves().is_none());
}

#[test]
fn calls_render() {
    use cpcap::config::{ProviderRules, Settings};
    use cpcap::landscape::{Input, Landscape, read};
    use cpcap::model::time::Time;
    use cpcap::resolution::parents::{Parents, namespaced};
    use cpcap::resolution::rendered::{Shape, render};
    use cpcap::source::{Source, Sources};

    let text = "\
apiVersion: core.gardener.cloud/v1beta1
kind: CloudProfile
metadata: {name: gcp}
spec: {type: gcp, regions: [{name: europe-west1}]}
---
apiVersion: core.gardener.cloud/v1beta1
kind: NamespacedCloudProfile
metadata: {name: ours, namespace: garden-a}
spec:
  parent: {kind: CloudProfile, name: gcp}
  machineTypes: [{name: large, cpu: \"8\", gpu: \"0\", memory: 32Gi}]
";
    let mut sources = Sources::default();
    let file = sources.add(Source::new("profiles.yaml", text));
    let files = read(&sources, &[Input { file, fault: None }]);
    let (landscape, nothing) = (Landscape::new(&files), Landscape::default());
    let parents = Parents::new(&landscape, &nothing, &ProviderRules::default());
    let settings = Settings::at(Time::parse("2027-01-31T00:00:00Z").unwrap());

    let item = &landscape.items[1];
    let rendered =
        render(item, namespaced(item).unwrap(), None, &parents, &sources, &settings).unwrap();
    let profile = rendered.value(Shape::CloudProfile);
    assert_eq!(profile["spec"]["regions"][0]["name"], "europe-west1");
    assert_eq!(profile["spec"]["machineTypes"][0]["name"], "large");
}

#[test]
fn calls_resolve() {
    use cpcap::config::Settings;
    use cpcap::landscape::{Input, read};
    use cpcap::model::time::Time;
    use cpcap::resolve::resolve;
    use cpcap::source::{Source, Sources};

    let text = "\
apiVersion: core.gardener.cloud/v1beta1
kind: CloudProfile
metadata: {name: gcp}
spec:
  type: gcp
  kubernetes: {versions: [{version: 1.34.2}, {version: 1.34.0}]}
---
apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: small, namespace: garden-a}
spec: {cloudProfile: {name: gcp}, kubernetes: {version: \"1.34\"}, provider: {type: gcp}}
";
    let mut sources = Sources::default();
    let file = sources.add(Source::new("landscape.yaml", text));
    let files = read(&sources, &[Input { file, fault: None }]);
    let settings = Settings::at(Time::parse("2027-01-31T00:00:00Z").unwrap());

    resolve(&sources, [&files, &[]], &settings, |resolved| {
        assert_eq!(resolved.shoots[0].kubernetes.value, "1.34.2");
        assert!(resolved.shoots[0].written().unwrap().contains("1.34.2"));
    });
}

#[test]
fn calls_retire() {
    use cpcap::config::Settings;
    use cpcap::landscape::Input;
    use cpcap::model::time::Time;
    use cpcap::retire::{Request, State, Texts, retire};
    use cpcap::source::{Source, Sources};
    use cpcap::uses::{Key, What};

    let text = "\
apiVersion: core.gardener.cloud/v1beta1
kind: CloudProfile
metadata: {name: gcp}
spec:
  type: gcp
  kubernetes: {versions: [{version: 1.34.2}, {version: 1.34.0}]}
---
apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: small, namespace: garden-a}
spec: {cloudProfile: {name: gcp}, kubernetes: {version: 1.34.0}, provider: {type: gcp}}
";
    let mut sources = Sources::default();
    let file = sources.add(Source::new("landscape.yaml", text));
    let texts = Texts { sources: &sources, inputs: &[Input { file, fault: None }], asked: 1 };
    let [now, notice] =
        ["2027-01-31T00:00:00Z", "2027-05-01T00:00:00Z"].map(|at| Time::parse(at).unwrap());
    let entry = Key { what: What::KubernetesVersion, image: "", name: "1.34.0" };
    let request = Request { entry, profile: None, notice, replaces: false };

    retire(texts, request, &Settings::at(now), |way| {
        assert_eq!((way.state, way.shoots.len()), (State::Announce, 1));
        assert!(way.text.as_ref().unwrap().contains("expirationDate"));
    })
    .unwrap();
}

#[test]
fn calls_collect() {
    use cpcap::landscape::{Input, Landscape, read};
    use cpcap::source::{Source, Sources};
    use cpcap::uses::collect;

    let text = "\
apiVersion: core.gardener.cloud/v1beta1
kind: CloudProfile
metadata: {name: gcp}
spec: {kubernetes: {versions: [{version: 1.34.2}]}}
---
apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: small, namespace: garden-a}
spec: {cloudProfile: {name: gcp}, kubernetes: {version: 1.34.2}}
";
    let mut sources = Sources::default();
    let file = sources.add(Source::new("landscape.yaml", text));
    let files = read(&sources, &[Input { file, fault: None }]);
    let (landscape, nothing) = (Landscape::new(&files), Landscape::default());
    let uses = collect(&landscape, &nothing, &sources);
    assert_eq!((uses.profiles.len(), uses.profiles[0].shoots.len()), (1, 1));
}
