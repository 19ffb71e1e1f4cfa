package main

import (
	"errors"

	"github.com/gardener/gardener/pkg/apis/core"
	"github.com/gardener/gardener/pkg/apis/core/v1beta1"
	securityv1alpha1 "github.com/gardener/gardener/pkg/apis/security/v1alpha1"
	"github.com/gardener/gardener/pkg/apiserver/admission/initializer"
	coreclient "github.com/gardener/gardener/pkg/client/core/clientset/versioned/fake"
	coreinformers "github.com/gardener/gardener/pkg/client/core/informers/externalversions"
	corev1beta1informers "github.com/gardener/gardener/pkg/client/core/informers/externalversions/core/v1beta1"
	securityclient "github.com/gardener/gardener/pkg/client/security/clientset/versioned/fake"
	securityinformers "github.com/gardener/gardener/pkg/client/security/informers/externalversions"
	seedinformers "github.com/gardener/gardener/pkg/client/seedmanagement/informers/externalversions"
	gardenerutils "github.com/gardener/gardener/pkg/utils/gardener"
	"github.com/gardener/gardener/plugin/pkg/global/extensionlabels"
	"github.com/gardener/gardener/plugin/pkg/global/finalizerremoval"
	"github.com/gardener/gardener/plugin/pkg/global/resourcereferencemanager"
	childvalidator "github.com/gardener/gardener/plugin/pkg/namespacedcloudprofile/validator"
	shootdns "github.com/gardener/gardener/plugin/pkg/shoot/dns"
	shootmutator "github.com/gardener/gardener/plugin/pkg/shoot/mutator"
	"github.com/gardener/gardener/plugin/pkg/shoot/resourcereservation"
	shootvalidator "github.com/gardener/gardener/plugin/pkg/shoot/validator"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apiserver/pkg/admission"
	"k8s.io/apiserver/pkg/authorization/authorizerfactory"
	dynamicclient "k8s.io/client-go/dynamic/fake"
	kubeinformers "k8s.io/client-go/informers"
	kubeclient "k8s.io/client-go/kubernetes/fake"
	"k8s.io/client-go/tools/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// A garden has the admission plugins, and the caches that they read. No informer is started.
type garden struct {
	core     corev1beta1informers.Interface
	bindings informer
	secrets  informer
	plugins  map[string]pluginChain
	webhooks map[string]webhooks
	// needsCloud is set when a webhook asks for a client of the cloud provider.
	needsCloud bool
}

type informer interface {
	Informer() cache.SharedIndexInformer
}

type pluginChain interface {
	admission.MutationInterface
	admission.ValidationInterface
}

func newGarden() *garden {
	coreFactory := coreinformers.NewSharedInformerFactory(nil, 0)
	securityFactory := securityinformers.NewSharedInformerFactory(nil, 0)
	kubeFactory := kubeinformers.NewSharedInformerFactory(nil, 0)
	dependencies := initializer.New(
		coreFactory, &coreclient.Clientset{},
		seedinformers.NewSharedInformerFactory(nil, 0), nil,
		securityFactory, &securityclient.Clientset{},
		kubeFactory, &kubeclient.Clientset{},
		&dynamicclient.FakeDynamicClient{}, authorizerfactory.NewAlwaysAllowAuthorizer(), nil,
	)
	profilePlugins := newChain(dependencies,
		resourcereferencemanager.Register, extensionlabels.Register, childvalidator.Register)
	shootPlugins := newChain(dependencies,
		extensionlabels.Register, shootdns.Register, shootmutator.Register, shootvalidator.Register,
		finalizerremoval.Register, resourcereservation.Register)
	return &garden{
		core:     coreFactory.Core().V1beta1(),
		bindings: securityFactory.Security().V1alpha1().CredentialsBindings(),
		secrets:  kubeFactory.Core().V1().Secrets(),
		plugins: map[string]pluginChain{
			"CloudProfile":           profilePlugins,
			"NamespacedCloudProfile": profilePlugins,
			"Shoot":                  shootPlugins,
		},
	}
}

// newChain uses the plugins' registrations, because their constructors differ between releases.
func newChain(dependencies admission.PluginInitializer, registrations ...func(*admission.Plugins)) pluginChain {
	var chain []admission.Interface
	for _, register := range registrations {
		registry := admission.NewPlugins()
		register(registry)
		plugin := must(registry.InitPlugin(registry.Registered()[0], nil, dependencies))
		plugin.(interface{ AssignReadyFunc(admission.ReadyFunc) }).AssignReadyFunc(func() bool { return true })
		chain = append(chain, plugin)
	}
	return admission.NewChainHandler(chain...)
}

// clear empties the garden. The plugins are reused, because Gardener never frees their caches.
func (g *garden) clear() {
	for _, kind := range []informer{
		g.core.CloudProfiles(), g.core.NamespacedCloudProfiles(), g.core.Shoots(), g.core.Projects(),
		g.core.Seeds(), g.core.SecretBindings(), g.bindings, g.secrets,
	} {
		check(kind.Informer().GetStore().Replace(nil, ""))
	}
	g.webhooks = nil
	g.needsCloud = false
}

func add(kind informer, object client.Object) {
	check(kind.Informer().GetStore().Add(object))
}

// provideReferences adds fitting objects for all references except profiles, which must exist.
func (g *garden) provideReferences(object client.Object) error {
	var err error
	switch typed := object.(type) {
	case *core.NamespacedCloudProfile:
		_, err = g.core.CloudProfiles().Lister().Get(typed.Spec.Parent.Name)
	case *core.Shoot:
		_, err = gardenerutils.GetCloudProfileSpec(
			g.core.CloudProfiles().Lister(), g.core.NamespacedCloudProfiles().Lister(), typed)
		g.provideCredentials(typed)
		g.provideSeed(typed)
		add(g.core.Projects(), &v1beta1.Project{
			ObjectMeta: metav1.ObjectMeta{Name: "p"},
			Spec:       v1beta1.ProjectSpec{Namespace: &typed.Namespace},
		})
	}
	if err != nil {
		return errors.New("a referenced profile is missing")
	}
	return nil
}

func (g *garden) provideCredentials(shoot *core.Shoot) {
	named := func(name string) metav1.ObjectMeta {
		return metav1.ObjectMeta{Name: name, Namespace: shoot.Namespace}
	}
	if name := shoot.Spec.SecretBindingName; name != nil {
		add(g.core.SecretBindings(), &v1beta1.SecretBinding{
			ObjectMeta: named(*name),
			Provider:   &v1beta1.SecretBindingProvider{Type: shoot.Spec.Provider.Type},
		})
	}
	if name := shoot.Spec.CredentialsBindingName; name != nil {
		add(g.bindings, &securityv1alpha1.CredentialsBinding{
			ObjectMeta:     named(*name),
			Provider:       securityv1alpha1.CredentialsBindingProvider{Type: shoot.Spec.Provider.Type},
			CredentialsRef: corev1.ObjectReference{APIVersion: "v1", Kind: "Secret"},
		})
	}
	for _, resource := range shoot.Spec.Resources {
		add(g.secrets, &corev1.Secret{
			ObjectMeta: named(resource.ResourceRef.Name),
			Data:       map[string][]byte{"kubeconfig": []byte("placeholder")},
		})
	}
	add(g.secrets, &corev1.Secret{ObjectMeta: metav1.ObjectMeta{
		Name:      "issuer",
		Namespace: "garden",
		Labels:    map[string]string{"gardener.cloud/role": "shoot-service-account-issuer"},
	}})
}

func (g *garden) provideSeed(shoot *core.Shoot) {
	if shoot.Spec.SeedName == nil {
		return
	}
	seed := &v1beta1.Seed{ObjectMeta: metav1.ObjectMeta{Name: *shoot.Spec.SeedName}}
	seed.Spec.Provider = v1beta1.SeedProvider{Type: shoot.Spec.Provider.Type, Zones: []string{"a", "b", "c"}}
	seed.Spec.DNS.Defaults = []v1beta1.SeedDNSProviderConfig{{Domain: "default.test"}}
	seed.Spec.Networks = v1beta1.SeedNetworks{
		Pods:     "198.18.0.0/17",
		Services: "198.18.128.0/17",
		ShootDefaults: &v1beta1.ShootNetworks{
			Pods:     new("198.19.0.0/17"),
			Services: new("198.19.128.0/17"),
		},
	}
	if selector := shoot.Spec.SeedSelector; selector != nil {
		seed.Labels = selector.MatchLabels
	}
	for _, restriction := range shoot.Spec.AccessRestrictions {
		seed.Spec.AccessRestrictions = append(seed.Spec.AccessRestrictions,
			v1beta1.AccessRestriction{Name: restriction.Name})
	}
	add(g.core.Seeds(), seed)
}
