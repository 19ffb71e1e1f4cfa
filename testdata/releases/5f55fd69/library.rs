//! The documented items that 5f55fd69 adds to those of de64ea63.
//! Frozen: if this file stops compiling, a program written against that release does too.

use cpcap::ops::risk::RiskKind;

discriminants!(RiskKind: ShootRemoved = 16, PoolRemoved = 17, ShootHibernated = 18, ImageRollback = 19, DeletionRejected = 20, StageSkipped = 21);
