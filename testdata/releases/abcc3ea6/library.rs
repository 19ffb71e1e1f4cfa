//! The documented items that abcc3ea6 adds to those of 7fc3f477.
//! Frozen: if this file stops compiling, a program written against that release does too.
#![allow(dead_code, reason = "the functions only assert signatures")]

use std::collections::BTreeMap;
use std::error::Error;
use std::fmt::{Debug, Display};

use cpcap::finding::Finding;
use cpcap::model::time::Time;
use cpcap::ops::risk::RiskKind;
use cpcap::{ImageError, ImageQuery, ManifestSet, SelectedImage};

discriminants!(RiskKind: AccessOpened = 28, AudienceChanged = 29);

implements!(ManifestSet: Clone, Debug, Default, Send, Sync);
implements!(ImageQuery<'static>: Clone, Debug, Send, Sync);
implements!(SelectedImage: Clone, Debug, PartialEq, Eq, Send, Sync);
implements!(ImageError: Clone, Debug, Display, Error, Send, Sync);

const _: fn() -> ManifestSet = ManifestSet::new;
const _: fn(ManifestSet, &str, &str) -> ManifestSet = ManifestSet::with_file;
const _: fn(&ManifestSet, Time) -> Vec<Finding> = ManifestSet::lint;
const _: fn(&ManifestSet, &Finding) -> String = ManifestSet::location;
const _: fn(&ManifestSet, &ImageQuery<'_>) -> Result<SelectedImage, ImageError> = ManifestSet::select_image;
const _: fn(&SelectedImage) -> &BTreeMap<String, Vec<String>> = SelectedImage::flavor;
const _: fn(&SelectedImage) -> Option<&BTreeMap<String, String>> = SelectedImage::provider_image;

fn new_query<'a>(machine_type: &'a str, image: &'a str, version: &'a str, region: &'a str) -> ImageQuery<'a> { ImageQuery::new(machine_type, image, version, region) }
fn in_profile<'a>(this: ImageQuery<'a>, profile: &'a str) -> ImageQuery<'a> { ImageQuery::in_profile(this, profile) }
