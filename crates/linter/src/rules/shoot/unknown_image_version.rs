//! Decided by [`cpcap_gardener::shoot::admission::image::PoolAdmission::validate_image_version`].

use crate::rules::shoot::images;
use crate::rules::shoot::versions::INACTIVE_VERSIONS;
use crate::rules::shoot::view::ErrorView;
use crate::rules::{FindingBuilder, edit, messages};

rule! {
    name: "shoot/unknown-image-version",
    summary: "A worker pool uses a machine image or image version that is not in the profile.",
    since: "0.1.0",
    origin: Admission,
    severity: Error,
    check: ShootError,
    reads: Lookup { spec: &["spec.kubernetes"], pool: &["machine", "kubernetes", "cri"] },
}

const OTHER_VARIANTS: &str = "Other variants, built for other hardware";
const UNUSABLE_VERSIONS: &str = "Also compatible, but no machine would start";

pub(crate) fn report(
    view: &ErrorView<'_>,
    image: &str,
    has_image: bool,
    supported: &[&str],
) -> Option<FindingBuilder> {
    let catalog = view.catalog()?;
    // An existing pool may be updated to an expired version, but maintenance would replace it at once.
    let is_active = |version: &&str| {
        let index = catalog.version(image, version);
        index.is_some_and(|index| catalog.matcher.current(index, catalog.now).is_active())
    };
    // An entry that lacks its `version` has an empty one.
    let named = supported.iter().copied().filter(|version| !version.is_empty());
    let (mut unusable, expired): (Vec<&str>, Vec<&str>) = named.partition(is_active);
    let pool = view.pool().zip(catalog.image(image));
    let alternatives = pool.map(|(worker, image)| images::list_alternatives(view, worker, image));
    let alternatives = alternatives.unwrap_or_default();
    let mut extract = |wanted: &[&str]| -> Vec<&str> {
        unusable.extract_if(.., |version| wanted.contains(version)).collect()
    };
    let supported = extract(&alternatives.running);
    let other_variants = extract(&alternatives.other_variants);
    let names = || catalog.image_names();
    let name = messages::quoted(image);
    let version = view.quoted_value();
    let subject = if has_image {
        format!("version {version} of image {name}")
    } else {
        format!("image {name}")
    };
    let message =
        format!("{} uses {subject}, which is not in {}", view.describe_pool(), view.profile_name());
    let intended = if has_image {
        messages::unique_closest_match(view.value(), supported.iter().copied())
    } else {
        None
    };
    let help = if has_image {
        let list = |versions: &[&str]| {
            let names = versions.iter().map(|version| format!("{image}:{version}"));
            messages::quoted_list(names.collect::<Vec<_>>().iter().map(String::as_str))
        };
        let compatible = list(&supported);
        let advice = if compatible.is_empty() && !other_variants.is_empty() {
            "the image currently has no compatible version of this variant".to_owned()
        } else if compatible.is_empty() && !unusable.is_empty() {
            "the image currently has no version that runs in this pool".to_owned()
        } else if compatible.is_empty() {
            "the image currently has no version compatible with this pool".to_owned()
        } else {
            format!(
                "{}versions compatible with this pool: {compatible}. You can also give only the major or \
                 major.minor version",
                messages::did_you_mean(intended)
            )
        };
        let mut sentences = vec![advice];
        for (label, versions) in [
            (OTHER_VARIANTS, &other_variants),
            (UNUSABLE_VERSIONS, &unusable),
            (INACTIVE_VERSIONS, &expired),
        ] {
            if !versions.is_empty() {
                sentences.push(format!("{label}: {}", list(versions)));
            }
        }
        sentences.join(". ")
    } else {
        format!(
            "{}available: {}",
            messages::did_you_mean(messages::closest_matches(image, names())),
            messages::quoted_list(names())
        )
    };
    let report = view.propose_reference(view.report(message).help(help), intended);
    let written = view.pool().and_then(|worker| worker.image);
    let report = match written {
        Some(written) if !has_image => {
            let intended = messages::unique_closest_match(image, names());
            edit::propose_reference(report, view.item.text, written.name, intended)
        }
        _ => report,
    };
    let span = catalog.image(image).map(|index| catalog.profile().machine_images[index].name.span);
    Some(view.label_in_profile(report, span, "the image"))
}
