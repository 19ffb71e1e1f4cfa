package main

import (
	"context"
	"errors"
	"regexp"
	"strings"
	"sync"
	"time"

	"github.com/gardener/gardener/pkg/apis/core"
	"github.com/gardener/gardener/pkg/apiserver/registry/core/cloudprofile"
	"github.com/gardener/gardener/pkg/apiserver/registry/core/namespacedcloudprofile"
	"github.com/gardener/gardener/pkg/apiserver/registry/core/shoot"
	"github.com/gardener/gardener/pkg/features"
	"k8s.io/apiserver/pkg/admission"
	"k8s.io/apiserver/pkg/authentication/user"
	apirequest "k8s.io/apiserver/pkg/endpoints/request"
	"k8s.io/apiserver/pkg/registry/rest"
	"k8s.io/apiserver/pkg/warning"
	"k8s.io/component-base/featuregate"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

const credentialsRotationInterval = 90 * 24 * time.Hour

var sharedGarden = sync.OnceValue(newGarden)

var strategies = map[string]rest.RESTCreateUpdateStrategy{
	"CloudProfile":           cloudprofile.Strategy,
	"NamespacedCloudProfile": namespacedcloudprofile.Strategy,
	"Shoot":                  shoot.NewStrategy(credentialsRotationInterval),
}

// answer fills in the response. It fails if no garden could receive the request.
func (r *recording) answer() (err error) {
	defer func() {
		if recover() != nil {
			err = errors.New("the server panics")
		}
	}()
	r.Area = "request"
	r.Gardener = moduleVersion(gardenerModule)
	// Gardener reads the real clock.
	r.Now = time.Now().UTC().Format(time.RFC3339)
	r.Gates = setGates(r.Gates)

	sent, err := parse(r.Input.Object)
	if err != nil {
		return err
	}
	garden := sharedGarden()
	garden.clear()
	if r.Webhooks {
		if err := garden.installWebhooks(r.Input); err != nil {
			return err
		}
	}
	old, err := garden.load(r.Input)
	if err != nil {
		return err
	}
	if stored, ok := old.(*core.Shoot); ok {
		keepPopulatedFields(sent, must(parse(r.Input.Old)), stored)
	}
	object, err := decode(sent)
	if err != nil {
		r.Expect = rejection("decode", err)
		return nil
	}
	if object.GetName() == "" {
		return errors.New("kubectl cannot apply an object without a name")
	}
	if old != nil && client.ObjectKeyFromObject(old) != client.ObjectKeyFromObject(object) {
		return errors.New("the old object has another name")
	}
	if err := garden.provideReferences(object); err != nil {
		return err
	}
	r.Expect = garden.submit(object, old)
	if garden.needsCloud {
		return errors.New("the webhook needs a cloud account")
	}
	return nil
}

// setGates resets Gardener's gates, and returns those of `wanted` that the release can set.
func setGates(wanted map[string]bool) map[string]bool {
	values := map[string]bool{}
	applied := map[string]bool{}
	for name, spec := range serverGates() {
		values[name] = spec.Default
		if enabled, ok := wanted[name]; ok && !spec.LockToDefault {
			values[name] = enabled
			applied[name] = enabled
		}
	}
	check(features.DefaultFeatureGate.SetFromMap(values))
	return applied
}

// serverGates returns Gardener's own feature gates of the API server.
func serverGates() map[string]featuregate.FeatureSpec {
	gates := map[string]featuregate.FeatureSpec{}
	for name, spec := range features.DefaultFeatureGate.GetAll() {
		if _, ok := features.AllFeatureGates[name]; ok {
			gates[string(name)] = spec
		}
	}
	return gates
}

// admit returns the object that a request stores, or nil if it is rejected. No webhook may be
// installed. `old` is nil for a create.
func (g *garden) admit(sent manifest, old client.Object) client.Object {
	object, err := decode(sent)
	if err != nil || g.provideReferences(object) != nil || g.submit(object, old).Stage != "" {
		return nil
	}
	return object
}

// submit runs the stages that follow decoding. `old` is nil for a create.
func (g *garden) submit(object, old client.Object) response {
	object, err := g.mutate(object, old)
	if err != nil {
		return rejection("mutation", err)
	}
	var warnings warningPaths
	ctx := apirequest.WithNamespace(context.Background(), object.GetNamespace())
	if err := validate(warning.WithWarningRecorder(ctx, &warnings), object, old); err != nil {
		return rejection("static", err)
	}
	if err := g.plugins[kindOf(object)].Validate(ctx, attributes(object, old), nil); err != nil {
		return rejection("admission", err)
	}
	if validator := g.webhooks[kindOf(object)].validator; validator != nil {
		if err := validator.Validate(ctx, object, old); err != nil {
			return rejection("webhook", err)
		}
	}
	accepted := response{Warnings: warnings}
	if child, ok := object.(*core.NamespacedCloudProfile); ok {
		accepted.Versions = g.mergedVersions(child)
	}
	return accepted
}

func (g *garden) mutate(object, old client.Object) (client.Object, error) {
	ctx := context.Background()
	if err := g.plugins[kindOf(object)].Admit(ctx, attributes(object, old), nil); err != nil {
		return nil, err
	}
	mutator := g.webhooks[kindOf(object)].mutator
	if mutator == nil {
		return object, nil
	}
	versioned := toVersioned(object)
	if err := mutator.Mutate(ctx, versioned, toVersioned(old)); err != nil {
		return nil, err
	}
	return decode(toManifest(versioned))
}

func validate(ctx context.Context, object, old client.Object) error {
	strategy := strategies[kindOf(object)]
	if old != nil {
		object.SetResourceVersion(old.GetResourceVersion())
		return rest.BeforeUpdate(strategy, ctx, object, old)
	}
	rest.WipeObjectMetaSystemFields(object)
	rest.FillObjectMetaSystemFields(object)
	return rest.BeforeCreate(strategy, ctx, object)
}

func attributes(object, old client.Object) admission.Attributes {
	operation := admission.Update
	if old == nil {
		operation = admission.Create
	}
	kind := core.Kind(kindOf(object)).WithVersion("v1beta1")
	resource := core.Resource(strings.ToLower(kind.Kind) + "s").WithVersion("v1beta1")
	return admission.NewAttributesRecord(object, old, kind, object.GetNamespace(), object.GetName(),
		resource, "", operation, nil, false, &user.DefaultInfo{Name: "recorder"})
}

// warningPaths collects the first field path of each warning that has one.
type warningPaths []string

var specPath = regexp.MustCompile(`spec(\.[\w\[\]]+)+`)

func (w *warningPaths) AddWarning(_, text string) {
	*w = append(*w, specPath.FindAllString(text, 1)...)
}
