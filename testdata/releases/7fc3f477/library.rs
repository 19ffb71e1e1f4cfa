//! The documented items that 7fc3f477 adds to those of 5f55fd69.
//! Frozen: if this file stops compiling, a program written against that release does too.

use cpcap::ops::risk::RiskKind;

discriminants!(RiskKind: FlavorDowngraded = 22, CapabilityOmitted = 23, AccessRemoved = 24, NodesFail = 25, PoolOutage = 26, ProtectionRemoved = 27);
