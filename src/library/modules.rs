//! The public modules. Each has an entry point, or the types that the entry points take and return.

/// The settings of a run.
pub mod config {
    pub use cpcap_base::config::{Gates, Operation, ProviderRules, Settings};
}

/// Compares two revisions.
pub mod diff {
    pub use crate::library::comparison::{Comparison, diff};
    pub use cpcap_compare::plan::{
        ChangeState, ChangedObject, Comparison as ComparedObjects, ParsedRevisions as Revisions,
    };
}

/// A profile as the API server stores it.
pub mod effective {
    pub use cpcap_gardener::effective::stored;
}

/// A problem in a manifest.
pub mod finding {
    pub use cpcap_base::finding::{
        Edit, ErrorType, Finding, FindingCause, Fix, Label, Origin, Severity, Stage, Subject,
    };
}

/// Applies automatic fixes.
pub mod fix {
    pub use cpcap_ops::lint::fix::{FixJob, FixResult, fix};
}

/// What a change does.
pub mod impact {
    pub use cpcap_compare::impact::{AffectedPool, ChangeValue, Impact, ImpactCause, ImpactKind};
}

/// Parses files into objects.
pub mod landscape {
    pub use cpcap_analysis::landscape::{
        DecodedObject, InputFile, Landscape, ObjectSpec, ParsedFile, parse_files,
    };
}

/// Validates manifests.
///
/// ```
/// use cpcap::config::Settings;
/// use cpcap::landscape::InputFile;
/// use cpcap::lint::lint;
/// use cpcap::model::time::Time;
/// use cpcap::source::{Source, Sources};
///
/// let text = "apiVersion: core.gardener.cloud/v1beta1\nkind: CloudProfile\nmetadata: {name: gcp}\nspec: {typ: gcp}\n";
/// let mut sources = Sources::default();
/// let file = sources.add(Source::new("gcp.yaml", text));
/// let settings = Settings::at(Time::parse("2027-01-31T00:00:00Z").unwrap());
/// let outcome = lint(&sources, &[InputFile { file, fault: None }], &[], &settings);
/// let unknown = outcome.findings.iter().find(|finding| finding.field == "spec.typ").unwrap();
/// assert_eq!(sources.get(file).position(unknown.place.span.start).line, 4);
/// ```
pub mod lint {
    pub use cpcap_linter::lint::{LintOutcome, Summary, lint};
}

/// Simulates maintenance.
///
/// ```
/// use cpcap::config::ProviderRules;
/// use cpcap::landscape::{InputFile, Landscape, parse_files};
/// use cpcap::maintain::{ForecastOptions, forecast_shoots};
/// use cpcap::model::time::Time;
/// use cpcap::source::{Source, Sources};
///
/// let text = "\
/// apiVersion: core.gardener.cloud/v1beta1
/// kind: CloudProfile
/// metadata: {name: gcp}
/// spec:
///   type: gcp
///   kubernetes: {versions: [{version: 1.34.2}, {version: 1.34.0}]}
/// ---
/// apiVersion: core.gardener.cloud/v1beta1
/// kind: Shoot
/// metadata: {name: small, namespace: garden-a}
/// spec:
///   cloudProfile: {name: gcp}
///   kubernetes: {version: 1.34.0}
///   maintenance: {autoUpdate: {kubernetesVersion: true}}
///   provider: {type: gcp}
/// ";
/// let mut sources = Sources::default();
/// let file = sources.add(Source::new("landscape.yaml", text));
/// let files = parse_files(&sources, &[InputFile { file, fault: None }]);
/// let landscape = Landscape::new(&files);
/// let context = Landscape::default();
/// let start = Time::parse("2027-01-31T00:00:00Z").unwrap();
/// let options = ForecastOptions { start, until: None, settle: false, explain: false };
///
/// forecast_shoots(&landscape, &context, &sources, &ProviderRules::default(), options, |forecast| {
///     let window = &forecast.report.shoots[0].windows[0];
///     assert_eq!(window.versions[0].after.as_ref().unwrap().version, "1.34.2");
/// });
/// ```
pub mod maintain {
    pub use cpcap_ops::maintain::{
        ForecastOptions, MaintainReport, MaintenanceForecast, forecast_profiles, forecast_shoots,
    };
}

/// A Shoot as maintenance sees it.
pub mod maintenance {
    pub use cpcap_gardener::maintenance::Cluster;
}

/// Matches images to machine types.
///
/// ```
/// use cpcap::effective;
/// use cpcap::landscape::{ObjectSpec, InputFile, Landscape, parse_files};
/// use cpcap::matching::{Matcher, NamePattern, ValueOrigins, Query, MatchRequest, ask};
/// use cpcap::model::time::Time;
/// use cpcap::source::{Source, Sources};
///
/// let text = "\
/// apiVersion: core.gardener.cloud/v1beta1
/// kind: CloudProfile
/// metadata: {name: gcp}
/// spec:
///   machineTypes: [{name: n1, architecture: arm64, usable: true}]
///   machineImages: [{name: linux, versions: [{version: 1.0.0, architectures: [amd64]}]}]
/// ";
/// let mut sources = Sources::default();
/// let file = sources.add(Source::new("gcp.yaml", text));
/// let files = parse_files(&sources, &[InputFile { file, fault: None }]);
/// let landscape = Landscape::new(&files);
/// let ObjectSpec::CloudProfile(written) = &landscape.items[0].body else { panic!() };
/// let profile = effective::stored(written);
/// let matcher = Matcher::new(&profile);
///
/// let query = Query { machine_types: vec![NamePattern::parse("n1").unwrap()], images: Vec::new(), versions: Vec::new() };
/// let named = query.look_up(&matcher);
/// let now = Time::parse("2027-01-31T00:00:00Z").unwrap();
/// let request =
///     MatchRequest { asked: query.queried_side(), machines: named.machines, images: named.images, versions: named.versions, version: None, regions: &[], now };
/// let answers = ask(&matcher, ValueOrigins::new(written), &request);
/// assert!(answers.machines[0].images[0].fitting.is_empty(), "the machine type is arm64, the image amd64");
/// ```
pub mod matching {
    pub use cpcap_gardener::matching::{
        MatchRequest, Matcher, NamePattern, Query, ValueOrigins, ask,
    };
}

/// The values in manifests.
pub mod model {
    /// Points in time.
    pub mod time {
        pub use cpcap_base::model::time::{Time, TimeError};
    }
}

/// Finds and merges the profiles that objects refer to.
pub mod resolution {
    /// A profile together with what it inherits.
    pub mod effective_profile {
        pub use cpcap_analysis::resolution::effective_profile::EffectiveProfile;
    }

    /// Finds the parent of a `NamespacedCloudProfile`.
    pub mod parents {
        pub use cpcap_analysis::resolution::parents::{ParentIndex, as_namespaced};
    }

    /// A profile that is ready to admit Shoots.
    ///
    /// ```
    /// use cpcap::config::ProviderRules;
    /// use cpcap::landscape::{InputFile, Landscape, parse_files};
    /// use cpcap::maintenance::Cluster;
    /// use cpcap::matching::Matcher;
    /// use cpcap::model::time::Time;
    /// use cpcap::resolution::parents::ParentIndex;
    /// use cpcap::resolution::prepared::PreparedProfile;
    /// use cpcap::resolution::effective_profile::EffectiveProfile;
    /// use cpcap::source::{Source, Sources};
    ///
    /// let text = "\
    /// apiVersion: core.gardener.cloud/v1beta1
    /// kind: CloudProfile
    /// metadata: {name: gcp}
    /// spec:
    ///   type: gcp
    ///   kubernetes: {versions: [{version: 1.34.2}, {version: 1.34.0}]}
    /// ---
    /// apiVersion: core.gardener.cloud/v1beta1
    /// kind: Shoot
    /// metadata: {name: small, namespace: garden-a}
    /// spec: {cloudProfile: {name: gcp}, kubernetes: {version: \"1.34\"}, provider: {type: gcp}}
    /// ";
    /// let mut sources = Sources::default();
    /// let file = sources.add(Source::new("landscape.yaml", text));
    /// let files = parse_files(&sources, &[InputFile { file, fault: None }]);
    /// let landscape = Landscape::new(&files);
    /// let context = Landscape::default();
    /// let parents = ParentIndex::new(&landscape, &context, &ProviderRules::default());
    /// let effective = EffectiveProfile::new(&landscape.items[0], &parents, &sources).unwrap().unwrap();
    /// let matcher = Matcher::new(&effective.profile);
    /// let now = Time::parse("2027-01-31T00:00:00Z").unwrap();
    /// let profile = PreparedProfile::new(&effective, &matcher, now);
    ///
    /// // What `cpcap resolve` asks: what the server fills in.
    /// let shoot = landscape.items[1].shoot().unwrap();
    /// let stored = profile.stored(&shoot).shoot;
    /// assert_eq!(*stored.kubernetes_version, "1.34.2");
    /// // What `cpcap maintain` asks: what the next window does.
    /// let plan = profile.maintenance.plan(&Cluster::new(&stored), now);
    /// assert!(plan.kubernetes.outcome.moves().is_none());
    /// ```
    pub mod prepared {
        pub use cpcap_analysis::resolution::prepared::PreparedProfile;
    }

    /// Merges a `NamespacedCloudProfile` with its parent.
    ///
    /// ```
    /// use cpcap::config::{ProviderRules, Settings};
    /// use cpcap::landscape::{InputFile, Landscape, parse_files};
    /// use cpcap::model::time::Time;
    /// use cpcap::resolution::parents::{ParentIndex, as_namespaced};
    /// use cpcap::resolution::rendered::{RenderShape, render};
    /// use cpcap::source::{Source, Sources};
    ///
    /// let text = "\
    /// apiVersion: core.gardener.cloud/v1beta1
    /// kind: CloudProfile
    /// metadata: {name: gcp}
    /// spec: {type: gcp, regions: [{name: europe-west1}]}
    /// ---
    /// apiVersion: core.gardener.cloud/v1beta1
    /// kind: NamespacedCloudProfile
    /// metadata: {name: ours, namespace: garden-a}
    /// spec:
    ///   parent: {kind: CloudProfile, name: gcp}
    ///   machineTypes: [{name: large, cpu: \"8\", gpu: \"0\", memory: 32Gi}]
    /// ";
    /// let mut sources = Sources::default();
    /// let file = sources.add(Source::new("profiles.yaml", text));
    /// let files = parse_files(&sources, &[InputFile { file, fault: None }]);
    /// let landscape = Landscape::new(&files);
    /// let context = Landscape::default();
    /// let parents = ParentIndex::new(&landscape, &context, &ProviderRules::default());
    /// let settings = Settings::at(Time::parse("2027-01-31T00:00:00Z").unwrap());
    ///
    /// let item = &landscape.items[1];
    /// let rendered = render(item, as_namespaced(item).unwrap(), None, &parents, &sources, &settings).unwrap();
    /// let profile = rendered.value(RenderShape::CloudProfile);
    /// assert_eq!(profile["spec"]["regions"][0]["name"], "europe-west1");
    /// assert_eq!(profile["spec"]["machineTypes"][0]["name"], "large");
    /// ```
    pub mod rendered {
        pub use cpcap_analysis::resolution::rendered::{RenderShape, render};
    }
}

/// Defaults and admits Shoots.
///
/// ```
/// use cpcap::config::Settings;
/// use cpcap::landscape::{InputFile, parse_files};
/// use cpcap::model::time::Time;
/// use cpcap::resolve::resolve;
/// use cpcap::source::{Source, Sources};
///
/// let text = "\
/// apiVersion: core.gardener.cloud/v1beta1
/// kind: CloudProfile
/// metadata: {name: gcp}
/// spec:
///   type: gcp
///   kubernetes: {versions: [{version: 1.34.2}, {version: 1.34.0}]}
/// ---
/// apiVersion: core.gardener.cloud/v1beta1
/// kind: Shoot
/// metadata: {name: small, namespace: garden-a}
/// spec: {cloudProfile: {name: gcp}, kubernetes: {version: \"1.34\"}, provider: {type: gcp}}
/// ";
/// let mut sources = Sources::default();
/// let file = sources.add(Source::new("landscape.yaml", text));
/// let files = parse_files(&sources, &[InputFile { file, fault: None }]);
/// let settings = Settings::at(Time::parse("2027-01-31T00:00:00Z").unwrap());
///
/// resolve(&sources, [&files, &[]], &settings, |resolved| {
///     assert_eq!(resolved.shoots[0].kubernetes.value, "1.34.2");
///     assert!(resolved.shoots[0].written().unwrap().contains("1.34.2"));
/// });
/// ```
pub mod resolve {
    pub use cpcap_ops::resolve::{ResolvedFleet, ResolvedShoot, resolve};
}

/// Plans the removal of a profile's entry.
///
/// ```
/// use cpcap::config::Settings;
/// use cpcap::landscape::InputFile;
/// use cpcap::model::time::Time;
/// use cpcap::retire::{RetireRequest, RetirementState, EditInputs, retire};
/// use cpcap::source::{Source, Sources};
/// use cpcap::uses::{EntryKey, EntryKind};
///
/// let text = "\
/// apiVersion: core.gardener.cloud/v1beta1
/// kind: CloudProfile
/// metadata: {name: gcp}
/// spec:
///   type: gcp
///   kubernetes: {versions: [{version: 1.34.2}, {version: 1.34.0}]}
/// ---
/// apiVersion: core.gardener.cloud/v1beta1
/// kind: Shoot
/// metadata: {name: small, namespace: garden-a}
/// spec: {cloudProfile: {name: gcp}, kubernetes: {version: 1.34.0}, provider: {type: gcp}}
/// ";
/// let mut sources = Sources::default();
/// let file = sources.add(Source::new("landscape.yaml", text));
/// let texts = EditInputs { sources: &sources, inputs: &[InputFile { file, fault: None }], asked: 1 };
/// let [now, notice] = ["2027-01-31T00:00:00Z", "2027-05-01T00:00:00Z"].map(|at| Time::parse(at).unwrap());
/// let entry = EntryKey { what: EntryKind::KubernetesVersion, image: "", name: "1.34.0" };
/// let request = RetireRequest { entry, profile: None, notice, replaces: false };
///
/// retire(texts, request, &Settings::at(now), |plan| {
///     assert_eq!((plan.state, plan.shoots.len()), (RetirementState::Announce, 1));
///     assert!(plan.text.as_ref().unwrap().contains("expirationDate"));
/// })
/// .unwrap();
/// ```
pub mod retire {
    pub use cpcap_ops::retire::{
        AffectedShoot, EditInputs, RetireRequest, Retirement, RetirementState, retire,
    };
}

/// Files, and positions in them.
pub mod source {
    pub use cpcap_base::source::{FileId, Place, Source, Sources, Span};
}

/// Finds the Shoots that use each entry of a profile.
///
/// ```
/// use cpcap::landscape::{InputFile, Landscape, parse_files};
/// use cpcap::source::{Source, Sources};
/// use cpcap::uses::collect;
///
/// let text = "\
/// apiVersion: core.gardener.cloud/v1beta1
/// kind: CloudProfile
/// metadata: {name: gcp}
/// spec: {kubernetes: {versions: [{version: 1.34.2}]}}
/// ---
/// apiVersion: core.gardener.cloud/v1beta1
/// kind: Shoot
/// metadata: {name: small, namespace: garden-a}
/// spec: {cloudProfile: {name: gcp}, kubernetes: {version: 1.34.2}}
/// ";
/// let mut sources = Sources::default();
/// let file = sources.add(Source::new("landscape.yaml", text));
/// let files = parse_files(&sources, &[InputFile { file, fault: None }]);
/// let landscape = Landscape::new(&files);
/// let context = Landscape::default();
/// let uses = collect(&landscape, &context, &sources);
/// assert_eq!((uses.profiles.len(), uses.profiles[0].shoots.len()), (1, 1));
/// ```
pub mod uses {
    pub use cpcap_analysis::uses::{EntryKey, EntryKind, collect};
}
