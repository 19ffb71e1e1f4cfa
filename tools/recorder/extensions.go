package main

import (
	"context"
	"errors"
	"fmt"

	alimutator "github.com/gardener/gardener-extension-provider-alicloud/pkg/admission/mutator"
	alivalidator "github.com/gardener/gardener-extension-provider-alicloud/pkg/admission/validator"
	alicloudclient "github.com/gardener/gardener-extension-provider-alicloud/pkg/alicloud/client"
	aliinstall "github.com/gardener/gardener-extension-provider-alicloud/pkg/apis/alicloud/install"
	aliapi "github.com/gardener/gardener-extension-provider-alicloud/pkg/apis/alicloud/v1alpha1"
	"github.com/gardener/gardener-extension-provider-alicloud/pkg/controller/infrastructure/infraflow/aliclient"
	osmutator "github.com/gardener/gardener-extension-provider-openstack/pkg/admission/mutator"
	osvalidator "github.com/gardener/gardener-extension-provider-openstack/pkg/admission/validator"
	osinstall "github.com/gardener/gardener-extension-provider-openstack/pkg/apis/openstack/install"
	osapi "github.com/gardener/gardener-extension-provider-openstack/pkg/apis/openstack/v1alpha1"
	"github.com/gardener/gardener/pkg/apis/core"
	"github.com/gardener/gardener/pkg/apis/core/v1beta1"
	securityv1alpha1 "github.com/gardener/gardener/pkg/apis/security/v1alpha1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/manager"
)

func init() {
	extensions["openstack"] = extension{
		configs: []any{
			osapi.CloudProfileConfig{}, osapi.InfrastructureConfig{}, osapi.ControlPlaneConfig{}, osapi.WorkerConfig{},
		},
		webhooks: openstackWebhooks,
	}
	extensions["alicloud"] = extension{
		configs:  []any{aliapi.CloudProfileConfig{}, aliapi.InfrastructureConfig{}, aliapi.ControlPlaneConfig{}},
		webhooks: alicloudWebhooks,
	}
}

func openstackWebhooks(g *garden) map[string]webhooks {
	m := newManager(g, osinstall.Install, "domainName", "tenantName", "username", "password")
	return map[string]webhooks{
		"CloudProfile": {osmutator.NewCloudProfileMutator(m), osvalidator.NewCloudProfileValidator(m)},
		"NamespacedCloudProfile": {
			osmutator.NewNamespacedCloudProfileMutator(m), osvalidator.NewNamespacedCloudProfileValidator(m),
		},
		"Shoot": {osmutator.NewShootMutator(), osvalidator.NewShootValidator(m)},
	}
}

func alicloudWebhooks(g *garden) map[string]webhooks {
	m := newManager(g, aliinstall.Install, "accessKeyID", "accessKeySecret")
	noCloud := func(_, _, _ string) (aliclient.Actor, error) {
		g.needsCloud = true
		return nil, errors.New("no cloud account")
	}
	return map[string]webhooks{
		"CloudProfile": {alimutator.NewCloudProfileMutator(m), alivalidator.NewCloudProfileValidator(m)},
		"NamespacedCloudProfile": {
			alimutator.NewNamespacedCloudProfileMutator(m), alivalidator.NewNamespacedCloudProfileValidator(m),
		},
		"Shoot": {
			alimutator.NewShootMutatorWithDeps(m, offlineFactory{garden: g}),
			alivalidator.NewShootValidatorWithActorFn(m, noCloud),
		},
	}
}

// An offlineFactory replaces the clients for Alibaba Cloud.
type offlineFactory struct {
	alicloudclient.ClientFactory
	garden *garden
}

func (f offlineFactory) NewECSClient(_, _, _ string) (alicloudclient.ECS, error) {
	f.garden.needsCloud = true
	return nil, errors.New("no cloud account")
}

// An offlineManager gives webhooks a scheme and the garden's objects.
type offlineManager struct {
	manager.Manager
	scheme *runtime.Scheme
	client gardenClient
}

func newManager(g *garden, install func(*runtime.Scheme), secretKeys ...string) offlineManager {
	scheme := runtime.NewScheme()
	install(scheme)
	return offlineManager{scheme: scheme, client: gardenClient{garden: g, secretKeys: secretKeys}}
}

func (m offlineManager) GetScheme() *runtime.Scheme  { return m.scheme }
func (m offlineManager) GetClient() client.Client    { return m.client }
func (m offlineManager) GetAPIReader() client.Reader { return m.client }

// A gardenClient returns the garden's CloudProfiles, and placeholders for all credentials.
type gardenClient struct {
	client.Client
	garden     *garden
	secretKeys []string
}

func (c gardenClient) Get(_ context.Context, key client.ObjectKey, into client.Object, _ ...client.GetOption) error {
	switch typed := into.(type) {
	case *v1beta1.CloudProfile:
		profile, err := c.garden.core.CloudProfiles().Lister().Get(key.Name)
		if err != nil {
			return err
		}
		profile.DeepCopyInto(typed)
	case *securityv1alpha1.CredentialsBinding:
		typed.CredentialsRef = corev1.ObjectReference{APIVersion: "v1", Kind: "Secret"}
	case *corev1.Secret:
		typed.Data = map[string][]byte{}
		for _, name := range c.secretKeys {
			typed.Data[name] = []byte("placeholder")
		}
	case *v1beta1.SecretBinding, *core.SecretBinding:
	default:
		check(fmt.Errorf("a webhook reads a %T", into))
	}
	return nil
}
