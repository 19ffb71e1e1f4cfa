//! Reads the stored bindings and quotas, which only a dry run needs.

use std::cell::RefCell;
use std::collections::HashMap;
use std::rc::Rc;

use cpcap_analysis::neighbors::object::SECRET_BINDING;
use serde_json::Value as Json;

use super::DryRunServer;

/// The objects of one resource in one namespace, or why they could not be read.
type Listing = Result<Rc<Vec<Json>>, String>;

/// Lists each resource of a namespace at most once.
pub(super) struct StoredObjects<'s> {
    server: &'s dyn DryRunServer,
    listings: RefCell<HashMap<(&'static str, String), Listing>>,
}

impl<'s> StoredObjects<'s> {
    pub(super) fn new(server: &'s dyn DryRunServer) -> Self {
        Self { server, listings: RefCell::default() }
    }

    pub(super) fn list(&self, resource: &'static str, namespace: &str) -> Listing {
        self.listings
            .borrow_mut()
            .entry((resource, namespace.to_owned()))
            .or_insert_with(|| self.server.list(resource, namespace).map(Rc::new))
            .clone()
    }

    pub(super) fn find_binding(
        &self,
        kind: &str,
        namespace: &str,
        name: &str,
    ) -> Result<Option<Json>, String> {
        let resource = if kind == SECRET_BINDING {
            "secretbindings.core.gardener.cloud"
        } else {
            "credentialsbindings.security.gardener.cloud"
        };
        let bindings = self.list(resource, namespace)?;
        Ok(bindings.iter().find(|binding| binding["metadata"]["name"] == name).cloned())
    }
}
