//! The documented items that bd1ca595 adds to those of earlier releases.
//! Frozen: if this file stops compiling, a program written against that release does too.

use cpcap::ops::risk::RiskKind;

discriminants!(RiskKind: AccessOpened = 28, AudienceChanged = 29, Unbootable = 30);
