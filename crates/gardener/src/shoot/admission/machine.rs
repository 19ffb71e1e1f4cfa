//! Validates a pool's machine type, then its image. The API server stops at the first error.

use cpcap_base::finding::ErrorType::{Invalid, NotSupported};
use cpcap_base::model::cursor::Spanned;
use cpcap_base::model::path::Path;

use crate::capability::ARCHITECTURE;
use crate::shoot::admission::MAX_LISTED;
use crate::shoot::admission::pool::PoolAdmission;
use crate::shoot::defaults::ARCHITECTURES;
use crate::shoot::error::{MachineTypeCause, ShootErrorReason, ShootErrors};

impl<'a> PoolAdmission<'_, 'a> {
    /// Validates machine type, image and runtimes. After an error, independent checks still run and
    /// are reported as deferred.
    pub(super) fn validate_machine(self, path: &Path<'_>, errors: &mut ShootErrors<'a>) {
        let before = errors.list.len();
        let machine = path.field("machine");
        let is_known = self.has_known_architecture();
        if !is_known {
            let reason = ShootErrorReason::UnknownArchitecture(ARCHITECTURES);
            errors.add(NotSupported, &machine.field("architecture"), self.architecture(), reason);
        }
        if is_known && !self.has_same_machine_type() {
            self.validate_machine_type(&machine, errors);
        }
        if errors.list.len() == before {
            self.validate_image(&machine, errors);
            if errors.list.len() == before {
                self.validate_runtime(path, errors);
            }
            return;
        }
        errors.defer(|later| {
            if !is_known && !self.has_same_machine_type() {
                self.validate_machine_type(&machine, later);
            }
            let before = later.list.len();
            let certain = !self.is_architecture_suspect();
            self.validate_image_version(&machine, certain, later);
            if later.list.len() == before {
                self.validate_runtime(path, later);
            }
        });
    }

    fn has_known_architecture(self) -> bool {
        ARCHITECTURES.contains(&*self.architecture())
    }

    /// Whether the architecture itself may be the mistake, so that the image should not be blamed.
    fn is_architecture_suspect(self) -> bool {
        let machine = self.context.catalog.find_machine(*self.worker.machine_type);
        !self.has_known_architecture()
            || machine.is_none_or(|machine| machine.architecture != Some(*self.architecture()))
    }

    /// The pool's architecture. It is unset only if the mutator did not run, which is not an error.
    pub(super) fn architecture(self) -> Spanned<&'a str> {
        Spanned::new(self.worker.architecture.unwrap_or("amd64"), self.worker.architecture.span)
    }

    pub(super) fn has_same_architecture(self) -> bool {
        self.old.is_some_and(|old| *old.architecture == *self.worker.architecture)
    }

    fn has_same_machine_type(self) -> bool {
        self.has_same_architecture()
            && self.old.is_some_and(|old| *old.machine_type == *self.worker.machine_type)
    }

    fn validate_machine_type(self, path: &Path<'_>, errors: &mut ShootErrors<'a>) {
        let path = path.field("type");
        let name = self.worker.machine_type;
        let machines = self.context.catalog.matcher.machines();
        match self.context.catalog.machine(*name) {
            None => {
                let usable_types =
                    (0..machines.len()).filter(|index| self.machine_type_causes(*index).is_empty());
                let usable_types = usable_types
                    .map(|index| *machines[index].machine_type.name)
                    .take(MAX_LISTED)
                    .collect();
                errors.add(
                    NotSupported,
                    &path,
                    name,
                    ShootErrorReason::UnknownMachineType(usable_types),
                );
            }
            Some(index) => {
                let causes = self.machine_type_causes(index);
                if !causes.is_empty() {
                    errors.add(Invalid, &path, name, ShootErrorReason::UnfitMachineType(causes));
                }
            }
        }
    }

    fn machine_type_causes(self, at: usize) -> Vec<MachineTypeCause<'a>> {
        let catalog = self.context.catalog;
        let machine = catalog.machine_at(at);
        let machine_type = machine.machine_type;
        let pool = *self.architecture();
        let mut causes = Vec::new();
        if self.has_known_architecture() && machine.architecture != Some(pool) {
            let written = machine_type
                .capabilities
                .iter()
                .find(|capability| *capability.name == ARCHITECTURE);
            let at =
                written.map_or(machine_type.architecture.span, |capability| capability.name.span);
            causes.push(MachineTypeCause::Architecture {
                pool,
                machine_type: machine.architecture,
                at,
            });
        }
        if *machine_type.usable == Some(false) {
            causes.push(MachineTypeCause::Unusable(machine_type.usable.span));
        }
        let region = catalog.region(*self.shoot.region);
        let zones =
            catalog.zones_without_machine_type(region, self.zone_names(), *machine_type.name);
        if !zones.is_empty() {
            causes.push(MachineTypeCause::Zones(zones));
        }
        causes
    }
}
