package main

import (
	"context"
	"encoding/json"
	"errors"
	"slices"
	"time"

	"github.com/gardener/gardener/pkg/apis/core/v1beta1"
	securityv1alpha1 "github.com/gardener/gardener/pkg/apis/security/v1alpha1"
	"github.com/gardener/gardener/pkg/controllermanager/controller/namespacedcloudprofile"
	"github.com/gardener/gardener/pkg/controllermanager/controller/shoot/maintenance"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/serializer"
	clienttesting "k8s.io/client-go/testing"
	"k8s.io/client-go/tools/events"
	testclock "k8s.io/utils/clock/testing"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
)

// A controllerManager runs Gardener's reconcilers on the objects of one fleet, which are in memory.
type controllerManager struct {
	garden  *garden
	storage client.Client
	shoots  []*v1beta1.Shoot
}

func newControllerManager(input fleet) *controllerManager {
	scheme := runtime.NewScheme()
	check(v1beta1.AddToScheme(scheme))
	check(securityv1alpha1.AddToScheme(scheme))
	decoder := serializer.NewCodecFactory(scheme).UniversalDeserializer()
	// The default tracker also maintains managed fields, which is slow.
	builder := fake.NewClientBuilder().WithScheme(scheme).
		WithObjectTracker(clienttesting.NewObjectTracker(scheme, decoder)).
		WithStatusSubresource(&v1beta1.Shoot{}, &v1beta1.NamespacedCloudProfile{})
	manager := &controllerManager{garden: sharedGarden()}
	for _, written := range slices.Concat([]manifest{input.Profile, input.Child}, input.Bindings, input.Shoots) {
		object := must(runtime.Decode(decoder, must(json.Marshal(written))))
		builder.WithRuntimeObjects(object)
		if shoot, ok := object.(*v1beta1.Shoot); ok {
			manager.shoots = append(manager.shoots, shoot)
		}
	}
	manager.storage = builder.Build()
	return manager
}

// setProfiles replaces both profiles without admission, which forbids past dates, and merges them.
func (m *controllerManager) setProfiles(parent, child manifest) error {
	storedParent, err := m.garden.store(parent)
	if err != nil {
		return err
	}
	m.replace(toVersioned(storedParent))
	storedChild := toVersioned(must(decode(child)))
	m.replace(storedChild)
	reconciler := &namespacedcloudprofile.Reconciler{Client: m.storage, Recorder: &events.FakeRecorder{}}
	if err := m.reconcile(reconciler, storedChild); err != nil {
		return err
	}
	add(m.garden.core.NamespacedCloudProfiles(), storedChild)
	return nil
}

// maintain runs one window, and updates `shoot` to its result.
func (m *controllerManager) maintain(shoot *v1beta1.Shoot, date time.Time) (window, error) {
	before := shoot.Spec.DeepCopy()
	server := &admittingClient{Client: m.storage, garden: m.garden}
	var failed failedVersions
	// The time window in fleets.yaml is open an hour after each date.
	clock := testclock.NewFakeClock(date.Add(time.Hour))
	err := m.reconcile(&maintenance.Reconciler{Client: server, Clock: clock, Recorder: &failed}, shoot)
	if err != nil && !errors.Is(err, errRejected) {
		return window{}, err
	}
	slices.Sort(failed)
	result := window{Date: date, Rejected: server.hasRejected, Failed: failed}
	if !equality.Semantic.DeepEqual(before, &shoot.Spec) {
		result.Spec = shoot.Spec.DeepCopy()
	}
	// gardenlet would carry out the requested operations and tasks.
	shoot.Annotations = nil
	m.replace(shoot)
	return result, nil
}

// reconcile runs a reconciler once, and reads the object again.
func (m *controllerManager) reconcile(reconciler reconcile.Reconciler, object client.Object) error {
	key := client.ObjectKeyFromObject(object)
	_, err := reconciler.Reconcile(context.Background(), reconcile.Request{NamespacedName: key})
	check(m.storage.Get(context.Background(), key, object))
	return err
}

func (m *controllerManager) replace(object client.Object) {
	current := object.DeepCopyObject().(client.Object)
	check(m.storage.Get(context.Background(), client.ObjectKeyFromObject(object), current))
	object.SetResourceVersion(current.GetResourceVersion())
	check(m.storage.Update(context.Background(), object))
}

var errRejected = errors.New("the update is rejected")

// An admittingClient sends the updates of Shoots through defaulting, validation and admission. The
// storage ignores the status of an update, so an in-place update is finished at once.
type admittingClient struct {
	client.Client
	garden      *garden
	hasRejected bool
}

func (c *admittingClient) Update(ctx context.Context, object client.Object, options ...client.UpdateOption) error {
	if shoot, ok := object.(*v1beta1.Shoot); ok {
		old := &v1beta1.Shoot{}
		if err := c.Get(ctx, client.ObjectKeyFromObject(shoot), old); err != nil {
			return err
		}
		admitted := c.garden.admit(toManifest(toVersioned(shoot)), toInternal(old))
		if admitted == nil {
			c.hasRejected = true
			return errRejected
		}
		*shoot = *toVersioned(admitted).(*v1beta1.Shoot)
	}
	return c.Client.Update(ctx, object, options...)
}

// failedVersions collects the versions for which the controller emits a warning event.
type failedVersions []string

func (f *failedVersions) Eventf(regarding, _ runtime.Object, eventType, reason, _, _ string, args ...any) {
	component := map[string]string{
		v1beta1.ShootEventK8sVersionMaintenance:   "kubernetes",
		v1beta1.ShootEventImageVersionMaintenance: "image",
	}[reason]
	if eventType != corev1.EventTypeWarning || component == "" {
		return
	}
	for _, pool := range regarding.(*v1beta1.Shoot).Spec.Provider.Workers {
		if slices.Contains(args, any(pool.Name)) {
			component = pool.Name + "/" + component
		}
	}
	*f = append(*f, component)
}
