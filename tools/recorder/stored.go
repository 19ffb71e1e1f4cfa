package main

import (
	"context"
	"errors"
	"slices"

	"github.com/gardener/gardener/pkg/apis/core"
	"github.com/gardener/gardener/pkg/apis/core/v1beta1"
	"github.com/gardener/gardener/pkg/controllermanager/controller/namespacedcloudprofile"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

var errNotStorable = errors.New("a stored object is invalid")

// load stores the objects that exist before a request, and returns the old one, if any.
func (g *garden) load(input request) (client.Object, error) {
	texts := slices.Clone(input.Stored)
	if input.Old != "" {
		texts = append(texts, input.Old)
	}
	byKind := map[any]map[int]manifest{}
	for kind := range strategies {
		byKind[kind] = map[int]manifest{}
	}
	for index, text := range texts {
		parsed, err := parse(text)
		if err != nil {
			return nil, err
		}
		byKind[parsed["kind"]][index] = parsed
	}
	var old client.Object
	for _, kind := range []string{"CloudProfile", "NamespacedCloudProfile", "Shoot"} {
		for index := range texts {
			written, ok := byKind[kind][index]
			if !ok {
				continue
			}
			stored, err := g.store(written)
			if err != nil {
				return nil, err
			}
			if index == len(input.Stored) {
				old = stored
			}
		}
	}
	return old, nil
}

// store adds an object as if it had been created earlier, so its expired versions are kept.
func (g *garden) store(written manifest) (client.Object, error) {
	object, err := decode(written)
	if err != nil {
		return nil, errNotStorable
	}
	if err := g.provideReferences(object); err != nil {
		return nil, err
	}
	if object, err = g.mutate(object, nil); err != nil {
		return nil, errNotStorable
	}
	object.SetResourceVersion("1")
	ctx := context.Background()
	strategy := strategies[kindOf(object)]
	switch typed := object.(type) {
	case *core.CloudProfile:
		if len(strategy.Validate(ctx, typed)) > 0 {
			return nil, errNotStorable
		}
		strategy.Canonicalize(typed)
		add(g.core.CloudProfiles(), toVersioned(typed))
	case *core.NamespacedCloudProfile:
		if len(strategy.Validate(ctx, typed)) > 0 {
			return nil, errNotStorable
		}
		merged := g.merge(typed)
		add(g.core.NamespacedCloudProfiles(), merged)
		object = toInternal(merged)
	case *core.Shoot:
		// A stored Shoot may be older than a rule, so it is not validated.
		status := typed.Status
		strategy.PrepareForCreate(ctx, typed)
		strategy.Canonicalize(typed)
		typed.Status = status
		if written["status"] == nil {
			typed.Status = reconciledStatus(typed.Spec)
		}
		add(g.core.Shoots(), toVersioned(typed))
	}
	return object, nil
}

func (g *garden) merge(child *core.NamespacedCloudProfile) *v1beta1.NamespacedCloudProfile {
	merged := toVersioned(child).(*v1beta1.NamespacedCloudProfile)
	parent := must(g.core.CloudProfiles().Lister().Get(child.Spec.Parent.Name))
	namespacedcloudprofile.MergeCloudProfiles(merged, parent.DeepCopy())
	return merged
}

func (g *garden) mergedVersions(child *core.NamespacedCloudProfile) map[string]any {
	spec := g.merge(child).Status.CloudProfileSpec
	versions := map[string]any{}
	for _, version := range spec.Kubernetes.Versions {
		versions[version.Version] = version
	}
	for _, image := range spec.MachineImages {
		for _, version := range image.Versions {
			versions[image.Name+"@"+version.Version] = version.ExpirableVersion
		}
	}
	return versions
}

func reconciledStatus(spec core.ShootSpec) core.ShootStatus {
	encryption := &core.EncryptionAtRest{}
	if server := spec.Kubernetes.KubeAPIServer; server != nil && server.EncryptionConfig != nil {
		encryption.Resources = server.EncryptionConfig.Resources
		if provider := server.EncryptionConfig.Provider.Type; provider != nil {
			encryption.Provider.Type = *provider
		}
	}
	hibernation := spec.Hibernation
	return core.ShootStatus{
		LastOperation: &core.LastOperation{
			Type:  core.LastOperationTypeReconcile,
			State: core.LastOperationStateSucceeded,
		},
		SeedName:     spec.SeedName,
		IsHibernated: hibernation != nil && hibernation.Enabled != nil && *hibernation.Enabled,
		Credentials:  &core.ShootCredentials{EncryptionAtRest: encryption},
	}
}

// keepPopulatedFields copies the values that the server filled in and `kubectl apply` keeps.
func keepPopulatedFields(sent, previous manifest, stored *core.Shoot) {
	paths := []string{
		"metadata.finalizers",
		"spec.seedName",
		"spec.kubernetes.kubeControllerManager.nodeCIDRMaskSize",
		"spec.kubernetes.kubeControllerManager.nodeCIDRMaskSizeIPv6",
		"spec.maintenance.autoRotation.credentials.etcdEncryptionKey",
		"spec.maintenance.timeWindow",
	}
	if stored.Spec.SeedName != nil {
		paths = append(paths, "spec.dns.domain", "spec.networking.pods", "spec.networking.services")
	}
	values := toManifest(toVersioned(stored))
	for _, path := range paths {
		value := getPath(values, path)
		isPopulated := getPath(previous, path) == nil || previous["status"] != nil
		if value != nil && isPopulated && getPath(sent, path) == nil {
			setPath(sent, path, value)
		}
	}
}
