package main

import (
	"context"
	"encoding/json"
	"errors"

	"github.com/gardener/gardener/pkg/api"
	"github.com/gardener/gardener/pkg/apis/core"
	"github.com/gardener/gardener/pkg/apis/core/v1beta1"
	securityv1alpha1 "github.com/gardener/gardener/pkg/apis/security/v1alpha1"
	"github.com/gardener/gardener/pkg/apiserver/registry/core/secretbinding"
	"github.com/gardener/gardener/pkg/apiserver/registry/security/credentialsbinding"
	"k8s.io/apimachinery/pkg/runtime"
	apirequest "k8s.io/apiserver/pkg/endpoints/request"
	"k8s.io/apiserver/pkg/registry/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// bindingEdits lists changes to a binding. `reference` is the field that names its credentials.
func bindingEdits(reference string) map[string]manifest {
	return map[string]manifest{
		"label":                {"metadata.labels.team": "shop"},
		"other-name":           {reference + ".name": "other"},
		"other-namespace":      {reference + ".namespace": "other"},
		"same-namespace":       {reference + ".namespace": "garden"},
		"other-provider":       {"provider.type": "other"},
		"added-quota":          {"quotas.2.name": "third"},
		"removed-quotas":       {"quotas": nil},
		"reordered-quotas":     {"quotas.0.name": "second", "quotas.1.name": "first"},
		"same-quota-namespace": {"quotas.0.namespace": "garden"},
	}
}

// probeBindings prints the responses to edits of bindings, and to moves from one kind to the other.
func probeBindings(out *json.Encoder) error {
	credentialsEdits := bindingEdits("credentialsRef")
	credentialsEdits["workload-identity"] = manifest{
		"credentialsRef.apiVersion": securityv1alpha1.SchemeGroupVersion.String(),
		"credentialsRef.kind":       "WorkloadIdentity",
	}
	var recordings []recording
	for _, name := range sortedKeys(credentialsEdits) {
		edited := newCredentialsBinding(credentialsEdits[name])
		recordings = append(recordings, updateBinding("credentials-"+name, newCredentialsBinding(nil), edited))
		move, err := moveShoot("move-"+name, newSecretBinding(nil), edited)
		if err != nil {
			return err
		}
		recordings = append(recordings, move)
	}
	secretEdits := bindingEdits("secretRef")
	for _, name := range sortedKeys(secretEdits) {
		recordings = append(recordings, updateBinding("secret-"+name, newSecretBinding(nil), newSecretBinding(secretEdits[name])))
	}
	withoutProvider := newSecretBinding(manifest{"provider": nil})
	recordings = append(recordings, updateBinding("secret-first-provider", withoutProvider, newSecretBinding(nil)))
	for _, recorded := range recordings {
		recorded.Area = "binding"
		recorded.Gardener = moduleVersion(gardenerModule)
		recorded.Gates = map[string]bool{}
		if err := out.Encode(recorded); err != nil {
			return err
		}
	}
	return nil
}

func newCredentialsBinding(edits manifest) manifest {
	return newBinding(manifest{
		"apiVersion":     securityv1alpha1.SchemeGroupVersion.String(),
		"kind":           "CredentialsBinding",
		"credentialsRef": manifest{"apiVersion": "v1", "kind": "Secret", "name": "account"},
	}, edits)
}

func newSecretBinding(edits manifest) manifest {
	return newBinding(manifest{
		"apiVersion": v1beta1.SchemeGroupVersion.String(),
		"kind":       "SecretBinding",
		"secretRef":  manifest{"name": "account"},
	}, edits)
}

func newBinding(binding, edits manifest) manifest {
	binding["metadata"] = manifest{"name": "cloud", "namespace": "garden"}
	binding["provider"] = manifest{"type": "example"}
	binding["quotas"] = []any{manifest{"name": "first"}, manifest{"name": "second"}}
	for _, path := range sortedKeys(edits) {
		setPath(binding, path, edits[path])
	}
	return binding
}

// decodeBinding returns the defaulted, internal form of a stored binding.
func decodeBinding(binding manifest) client.Object {
	object := must(runtime.Decode(strictDecoder, must(json.Marshal(binding)))).(client.Object)
	object.SetResourceVersion("1")
	return object
}

func updateBinding(id string, old, edited manifest) recording {
	var strategy rest.RESTUpdateStrategy = credentialsbinding.Strategy
	if old["kind"] == "SecretBinding" {
		strategy = secretbinding.Strategy
	}
	result := recording{ID: id, Input: request{Old: format(old), Object: format(edited)}}
	ctx := apirequest.WithNamespace(context.Background(), "garden")
	if err := rest.BeforeUpdate(strategy, ctx, decodeBinding(edited), decodeBinding(old)); err != nil {
		result.Expect = rejection("static", err)
	}
	return result
}

// moveShoot replaces the SecretBinding of a Shoot with a CredentialsBinding.
func moveShoot(id string, from, to manifest) (recording, error) {
	profile := loadVariations()["CloudProfile"].Base
	moved := loadVariations()["Shoot"].Base
	setPath(moved, "spec.kubernetes.version", "1.33.5")
	setPath(moved, "spec.networking.nodes", "10.250.0.0/16")
	previous := toManifest(moved)
	setPath(previous, "spec.credentialsBindingName", nil)
	setPath(previous, "spec.secretBindingName", "cloud")
	result := recording{ID: id, Input: request{Stored: []string{format(profile)}, Old: format(previous), Object: format(moved)}}

	setGates(nil)
	garden := sharedGarden()
	garden.clear()
	old, err := garden.load(result.Input)
	if err != nil {
		return result, err
	}
	keepPopulatedFields(moved, previous, old.(*core.Shoot))
	object, err := decode(moved)
	if err = errors.Join(err, garden.provideReferences(object)); err != nil {
		return result, err
	}
	add(garden.core.SecretBindings(), toVersioned(decodeBinding(from)))
	add(garden.bindings, must(api.Scheme.ConvertToVersion(decodeBinding(to), securityv1alpha1.SchemeGroupVersion)).(client.Object))
	result.Input.Stored = append(result.Input.Stored, format(from), format(to))
	result.Expect = garden.submit(object, old)
	return result, nil
}
