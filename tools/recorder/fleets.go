package main

import (
	_ "embed"
	"errors"
	"fmt"
	"maps"
	"slices"

	"github.com/gardener/gardener/pkg/apis/core"
	"github.com/gardener/gardener/pkg/utils/validation/kubernetesversion"
	"sigs.k8s.io/yaml"
)

//go:embed fleets.yaml
var fleetsText []byte

const (
	shootsPerFleet = 6
	// fieldsPerShoot is the number of random fields, which find the clean-up of a new release.
	fieldsPerShoot = 20
	maxAttempts    = 200
)

var imageVersions = []string{"1.0.0", "1.0.1", "1.0.2", "1.1.0", "1.1.1", "1.3.0", "2.0.0", "2.0.1", "2.1.0", "4.0.0"}

// A fleet has stored objects. The Shoots were created before the versions got their dates.
type fleet struct {
	Profile  manifest   `json:"profile"`
	Child    manifest   `json:"child"`
	Bindings []manifest `json:"bindings"`
	Shoots   []manifest `json:"shoots"`
}

type fleetTemplates struct {
	Profile, Capabilities, ImageVersion manifest
	Classification, Lifecycle           manifest
	Child, Override                     manifest
	Shoot, Pool                         manifest
	Bindings                            []manifest
	Settings                            []edit
}

type fleetGenerator struct {
	generator
	garden    *garden
	templates fleetTemplates
	// features has the edits that use a Kubernetes feature, by the field that they set.
	features map[string][]edit
	// The versions of the current fleet.
	kubernetes, images []string
}

func newFleetGenerator(seed uint64, tables map[string]table) *fleetGenerator {
	g := &fleetGenerator{generator: newGenerator(seed), garden: sharedGarden(), features: featureEdits(tables)}
	check(yaml.UnmarshalStrict(fleetsText, &g.templates))
	return g
}

// featureEdits uses the features that an upgrade between supported versions removes or locks.
func featureEdits(tables map[string]table) map[string][]edit {
	edits := map[string][]edit{}
	addEdits := func(path string, entries table, toValue func(name string) any) {
		for _, name := range sortedKeys(entries) {
			for _, property := range sortedKeys(entries[name]) {
				if property != "AddedInVersion" && slices.Contains(kubernetesversion.SupportedVersions[1:], entries[name][property]) {
					edits[path] = append(edits[path], edit{path: {toValue(name)}})
				}
			}
		}
	}
	enable := func(name string) any { return manifest{name: true} }
	for _, component := range []string{"kubeAPIServer", "kubeControllerManager", "kubeScheduler", "kubelet"} {
		addEdits("spec.kubernetes."+component+".featureGates", tables["features"], enable)
	}
	addEdits("spec.provider.workers.0.kubernetes.kubelet.featureGates", tables["features"], enable)
	addEdits("spec.kubernetes.kubeProxy.featureGates", tables["features"], func(name string) any {
		return manifest{name: false}
	})
	addEdits("spec.kubernetes.kubeAPIServer.runtimeConfig", tables["apigroups"], enable)
	addEdits("spec.kubernetes.kubeAPIServer.admissionPlugins", tables["admissionplugins"], func(name string) any {
		return []manifest{{"name": name}}
	})
	return edits
}

func (g *fleetGenerator) nextFleet() (fleet, error) {
	g.garden.clear()
	g.chooseVersions()
	hasCapabilities := g.oneIn(2)
	next := fleet{Profile: g.newProfile(hasCapabilities), Child: g.instantiate(g.templates.Child)}
	setPath(next.Child, "spec.machineImages.0.versions.0", g.newImageVersion(pick(g.generator, []string{"1.0.5", "2.2.0"}), hasCapabilities))
	for _, profile := range []manifest{next.Profile, next.Child} {
		if _, err := g.garden.store(profile); err != nil {
			return next, fmt.Errorf("%w; update the %s in fleets.yaml", err, profile["kind"])
		}
	}
	for _, binding := range g.templates.Bindings {
		next.Bindings = append(next.Bindings, g.instantiate(binding))
	}
	for index := range shootsPerFleet {
		shoot, err := g.newShoot(fmt.Sprint("shoot-", index))
		if err != nil {
			return next, err
		}
		next.Shoots = append(next.Shoots, shoot)
	}
	next.Profile = g.addDates(next.Profile)
	next.Child = g.addOverrides(next.Child)
	return next, nil
}

// chooseVersions leaves gaps, so that some versions have no upgrade path.
func (g *fleetGenerator) chooseVersions() {
	g.kubernetes = nil
	for index, minor := range kubernetesversion.SupportedVersions {
		if index > 0 && g.oneIn(10) {
			continue
		}
		for patch := range 1 + g.random.IntN(3) {
			g.kubernetes = append(g.kubernetes, fmt.Sprintf("%s.%d", minor, patch))
		}
	}
	g.images = nil
	for index, version := range imageVersions {
		if index == 0 || !g.oneIn(4) {
			g.images = append(g.images, version)
		}
	}
}

func (g *fleetGenerator) newProfile(hasCapabilities bool) manifest {
	profile := g.instantiate(g.templates.Profile)
	if hasCapabilities {
		for path, value := range g.instantiate(g.templates.Capabilities) {
			setPath(profile, path, value)
		}
	}
	for index, version := range g.kubernetes {
		setPath(profile, fmt.Sprint(kubernetesList, ".", index), manifest{"version": version})
	}
	for index, version := range g.images {
		setPath(profile, fmt.Sprint(imageList, ".", index), g.newImageVersion(version, hasCapabilities))
	}
	return profile
}

func (g *fleetGenerator) newImageVersion(version string, hasCapabilities bool) manifest {
	entry := g.instantiate(g.templates.ImageVersion)
	entry["version"] = version
	if hasCapabilities {
		delete(entry, "architectures")
	} else {
		delete(entry, "capabilityFlavors")
	}
	if g.oneIn(6) {
		entry["kubeletVersionConstraint"] = pick(g.generator, []string{"< ", ">= "}) + pick(g.generator, kubernetesversion.SupportedVersions)
	}
	return entry
}

const (
	kubernetesList = "spec.kubernetes.versions"
	imageList      = "spec.machineImages.0.versions"
)

// addDates gives each version a random lifecycle if that is valid, and stores the result.
func (g *fleetGenerator) addDates(profile manifest) manifest {
	form := pick(g.generator, []manifest{g.templates.Classification, g.templates.Lifecycle})
	addTo := func(list string, versions []string) {
		for index := range versions {
			edited := toManifest(profile)
			for name, value := range g.instantiate(form) {
				setPath(edited, fmt.Sprintf("%s.%d.%s", list, index, name), value)
			}
			if _, err := g.garden.store(shiftDates(edited, forecastStart)); err == nil {
				profile = edited
			}
		}
	}
	addTo(kubernetesList, g.kubernetes)
	addTo(imageList, g.images)
	return profile
}

// addOverrides changes the dates of some of the parent's versions, as far as that is valid.
func (g *fleetGenerator) addOverrides(child manifest) manifest {
	addTo := func(list string, versions []string) {
		for range 3 {
			override := manifest{"version": pick(g.generator, versions)}
			maps.Copy(override, g.instantiate(g.templates.Override))
			edited := toManifest(child)
			// An index beyond the end appends.
			setPath(edited, fmt.Sprint(list, ".", len(versions)+1), override)
			if g.garden.admit(shiftDates(edited, forecastStart), nil) != nil {
				child = edited
			}
		}
	}
	addTo(kubernetesList, g.kubernetes)
	addTo(imageList, g.images)
	return child
}

func (g *fleetGenerator) newShoot(name string) (manifest, error) {
	for range maxAttempts {
		shoot := g.instantiate(g.templates.Shoot)
		setPath(shoot, "metadata.name", name)
		// Older versions have more upgrades ahead.
		newest := min(g.random.IntN(len(g.kubernetes)), g.random.IntN(len(g.kubernetes)))
		setPath(shoot, "spec.kubernetes.version", g.kubernetes[newest])
		for index := range 1 + g.random.IntN(3) {
			pool := g.instantiate(g.templates.Pool)
			pool["name"] = fmt.Sprint("pool-", index)
			setPath(pool, "machine.image", manifest{"name": "os", "version": pick(g.generator, g.images)})
			if g.oneIn(3) {
				setPath(pool, "kubernetes.version", pick(g.generator, g.kubernetes[:newest+1]))
			}
			setPath(shoot, fmt.Sprint("spec.provider.workers.", index), pool)
		}
		if g.garden.admit(shoot, nil) != nil {
			return g.toStored(g.addSettings(shoot)), nil
		}
	}
	return nil, errors.New("no Shoot is valid; update fleets.yaml")
}

func (g *fleetGenerator) addSettings(shoot manifest) manifest {
	var edits []edit
	for _, setting := range g.templates.Settings {
		if g.oneIn(2) {
			edits = append(edits, setting)
		}
	}
	for _, path := range sortedKeys(g.features) {
		if g.oneIn(3) {
			edits = append(edits, pick(g.generator, g.features[path]))
		}
	}
	for range fieldsPerShoot {
		// A garden rejects a reference to a missing object, which the recorder would make up.
		field := pick(g.generator, g.kinds["Shoot"].Topics[anyField])
		if field["spec.seedName"] == nil && field["spec.secretBindingName"] == nil && field["spec.credentialsBindingName"] == nil {
			edits = append(edits, field)
		}
	}
	for _, next := range edits {
		if edited := g.apply(shoot, next); g.garden.admit(edited, nil) != nil {
			shoot = edited
		}
	}
	return shoot
}

// toStored returns a valid Shoot as it is after its first reconciliation.
func (g *fleetGenerator) toStored(written manifest) manifest {
	shoot := g.garden.admit(written, nil).(*core.Shoot)
	shoot.UID = ""
	shoot.CreationTimestamp.Time = forecastStart
	shoot.Annotations = nil
	shoot.Status = reconciledStatus(shoot.Spec)
	// Only a Shoot from an earlier release can have this addon.
	if addons := shoot.Spec.Addons; addons != nil && addons.NginxIngress != nil {
		addons.NginxIngress.Enabled = true
	}
	return toManifest(toVersioned(must(decode(toManifest(toVersioned(shoot))))))
}
