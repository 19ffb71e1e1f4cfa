package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"

	"github.com/Masterminds/semver/v3"
	"github.com/gardener/gardener/pkg/api/core/v1beta1/helper"
	"github.com/gardener/gardener/pkg/apis/core/v1beta1"
	"github.com/gardener/gardener/pkg/component/extensions/operatingsystemconfig"
	gardenerutils "github.com/gardener/gardener/pkg/utils/gardener"
	"github.com/gardener/gardener/pkg/utils/validation/kubernetesversion"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

const firstPool = "spec.provider.workers.0."

// validStrings are tried in each field in addition to sampleValues.
var validStrings = []any{"7%", "60Gi", "static", "IPVS", "IPTables", "2.0.1", "other"}

// unchangeableFields are hashed, but no valid update changes their part of the hash.
var unchangeableFields = []string{firstPool + "cri.name", firstPool + "updateStrategy"}

// A hashRecording is a line of `hashes` (testdata/conformance/README.md).
type hashRecording struct {
	ID       string          `json:"id"`
	Gardener string          `json:"gardener"`
	Gates    map[string]bool `json:"gates"`
	Profile  manifest        `json:"profile"`
	Old      manifest        `json:"old"`
	Edits    []hashedEdit    `json:"edits"`
}

type hashedEdit struct {
	Path        string `json:"path"`
	Value       any    `json:"value"`
	ChangesHash bool   `json:"changesHash"`
}

// probeHashes edits each field of several Shoots, and prints whether the pool's hash changes.
func probeHashes(out *json.Encoder) error {
	minors := kubernetesversion.SupportedVersions
	oldest := minors[0] + ".0"
	newest := minors[len(minors)-1] + ".0"
	versions := []any{oldest, minors[0] + ".1", minors[1] + ".0", newest}
	shoots := map[string]manifest{
		"oldest":    {"spec.kubernetes.version": oldest},
		"newest":    {"spec.kubernetes.version": newest},
		"pinned":    {"spec.kubernetes.version": minors[1] + ".0", firstPool + "kubernetes.version": oldest},
		"in-place":  {"spec.kubernetes.version": oldest, firstPool + "updateStrategy": "AutoInPlaceUpdate"},
		"local-dns": {"spec.kubernetes.version": newest, "spec.systemComponents.nodeLocalDNS.enabled": true},
	}
	// For each field that changes a hash, whether it did so in an accepted update.
	isCovered := map[string]bool{}
	for _, name := range sortedKeys(shoots) {
		probe := hashRecording{
			ID:       "hashes-" + name,
			Gardener: moduleVersion(gardenerModule),
			Gates:    setGates(map[string]bool{"InPlaceNodeUpdates": true}),
			Profile:  newHashProfile(versions),
			Old:      newHashShoot(shoots[name]),
		}
		if err := probe.editFields(slices.Concat(validStrings, versions), isCovered); err != nil {
			return err
		}
		if err := out.Encode(probe); err != nil {
			return err
		}
	}
	var missing []error
	for _, path := range sortedKeys(isCovered) {
		if !isCovered[path] && !slices.Contains(unchangeableFields, path) {
			missing = append(missing, fmt.Errorf("%s changes the pool hash; add a valid value to hashes.go", path))
		}
	}
	return errors.Join(missing...)
}

// newHashProfile offers an alternative to everything that the Shoot uses.
func newHashProfile(versions []any) manifest {
	profile := loadVariations()["CloudProfile"].Base
	setPath(profile, kubernetesList, nil)
	for index, version := range versions {
		setPath(profile, fmt.Sprint(kubernetesList, ".", index), manifest{"version": version})
	}
	inPlace := manifest{"supported": true, "minVersionForUpdate": "1.0.0"}
	setPath(profile, imageList+".1", manifest{"version": "2.0.1", "inPlaceUpdates": inPlace})
	for _, list := range []string{"spec.machineImages", "spec.machineTypes", "spec.volumeTypes"} {
		other := toManifest(getPath(profile, list).([]any)[0])
		other["name"] = "other"
		setPath(profile, list+".1", other)
	}
	return profile
}

func newHashShoot(fields manifest) manifest {
	shoot := loadVariations()["Shoot"].Base
	setPath(shoot, firstPool+"cri.name", "containerd")
	setPath(shoot, firstPool+"volume", manifest{"type": "ssd", "size": "50Gi"})
	setPath(shoot, "spec.maintenance.timeWindow", manifest{"begin": "000000+0000", "end": "020000+0000"})
	for path, value := range fields {
		setPath(shoot, path, value)
	}
	return shoot
}

// editFields records, for each field, the last accepted value that changes the hash and the last
// that does not.
func (r *hashRecording) editFields(extraValues []any, isCovered map[string]bool) error {
	garden := sharedGarden()
	garden.clear()
	old, err := garden.load(request{Stored: []string{format(r.Profile)}, Old: format(r.Old)})
	if err != nil {
		return err
	}
	samples := edit{}
	for _, sample := range sampleEdits(coreFields()["Shoot"]) {
		maps.Copy(samples, sample)
	}
	storedHash := hashFirstPool(old)
	writtenHash := hashFirstPool(must(decode(r.Old)))
	for _, path := range sortedKeys(samples) {
		accepted := map[bool]any{}
		for _, value := range slices.Concat(samples[path], extraValues) {
			edited := toManifest(r.Old)
			setPath(edited, path, value)
			decoded, err := decode(edited)
			if err != nil {
				continue
			}
			if admitted := garden.admit(edited, old); admitted != nil {
				accepted[hashFirstPool(admitted) != storedHash] = value
			} else if !isCovered[path] && hashFirstPool(decoded) != writtenHash {
				isCovered[path] = false
			}
		}
		for _, changesHash := range []bool{false, true} {
			if value, ok := accepted[changesHash]; ok {
				r.Edits = append(r.Edits, hashedEdit{path, value, changesHash})
			}
		}
		if accepted[true] != nil {
			isCovered[path] = true
		}
	}
	return nil
}

// hashFirstPool returns core's part of the hash that replaces nodes or updates them in place. It is
// empty if a Kubernetes version is malformed.
func hashFirstPool(object client.Object) string {
	spec := toVersioned(object).(*v1beta1.Shoot).Spec
	pool := spec.Provider.Workers[0]
	version, err := semver.NewVersion(spec.Kubernetes.Version)
	if err == nil {
		version, err = helper.CalculateEffectiveKubernetesVersion(version, pool.Kubernetes)
	}
	if err != nil {
		return ""
	}
	kubelet := helper.CalculateEffectiveKubeletConfiguration(spec.Kubernetes.Kubelet, pool.Kubernetes)
	if helper.IsUpdateStrategyInPlace(pool.UpdateStrategy) {
		image := ptr.Deref(pool.Machine.Image.Version, "")
		// The hash is per pool, but this part does not contain its name.
		return pool.Name + must(gardenerutils.CalculateWorkerPoolHashForInPlaceUpdate(pool.Name, new(version.String()), kubelet, image, nil))
	}
	hasLocalDNS := helper.IsNodeLocalDNSEnabled(spec.SystemComponents)
	return operatingsystemconfig.Key(version, nil, &pool, hasLocalDNS, kubelet, spec.Kubernetes.KubeProxy)
}
