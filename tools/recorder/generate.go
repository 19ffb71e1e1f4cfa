package main

import (
	_ "embed"
	"encoding/json"
	"errors"
	"fmt"
	"math/rand/v2"
	"strings"

	"sigs.k8s.io/yaml"
)

//go:embed variations.yaml
var variationsText []byte

// An edit sets each of its paths to one of the listed values.
type edit map[string][]any

// The variations of a kind are a valid object, and groups of related edits.
type variations struct {
	Base   manifest
	Topics map[string][]edit
}

func loadVariations() map[string]variations {
	var kinds map[string]variations
	check(yaml.UnmarshalStrict(variationsText, &kinds))
	return kinds
}

// sampleValues reach the fields that no topic names, such as those of a new release.
var sampleValues = map[string][]any{
	"bool":        {true, false},
	"string":      {"", "a", "Not a name!"},
	"int32":       {-1, 0, 1, 3, 100},
	"int64":       {-1, 0, 1, 3, 100},
	"float64":     {-0.5, 0, 0.5, 1.5},
	"duration":    {"-1s", "0s", "30s", "2h", "2400h"},
	"quantity":    {"-1", "0", "100m", "1Gi"},
	"intorstring": {-1, 0, 2, "50%"},
	"time":        {"2020-01-01T00:00:00Z", "2090-01-01T00:00:00Z"},
}

const anyField = "any-field"

type generator struct {
	random *rand.Rand
	kinds  map[string]variations
}

func newGenerator(seed uint64) generator {
	g := generator{rand.New(rand.NewPCG(seed, 0)), loadVariations()}
	for kind, fields := range coreFields() {
		g.kinds[kind].Topics[anyField] = sampleEdits(fields)
	}
	return g
}

// sampleEdits returns one edit for each field of the spec.
func sampleEdits(fields fieldTypes) []edit {
	toEditPath := strings.NewReplacer("[]", ".0", "*", "key")
	var edits []edit
	for _, path := range sortedKeys(fields) {
		if values := sampleValues[fields[path]]; values != nil && strings.HasPrefix(path, "spec.") {
			edits = append(edits, edit{toEditPath.Replace(path): values})
		}
	}
	return edits
}

func generate(seed uint64, count int, out *json.Encoder) error {
	g := newGenerator(seed)
	// The number of answers that are still needed, by whether they are accepted.
	needed := map[bool]int{true: count / 2, false: count - count/2}
	for attempt := 0; needed[true]+needed[false] > 0; attempt++ {
		if attempt > 100*count {
			return errors.New("too few requests are valid; update variations.yaml")
		}
		next, ok := g.nextRecording()
		if !ok || needed[next.Expect.Stage == ""] == 0 {
			continue
		}
		needed[next.Expect.Stage == ""]--
		next.ID += fmt.Sprintf("-%d-%d", seed, attempt)
		if err := out.Encode(next); err != nil {
			return err
		}
	}
	return nil
}

func (g generator) nextRecording() (recording, bool) {
	kind := pick(g, []string{"CloudProfile", "NamespacedCloudProfile", "Shoot", "Shoot", "Shoot"})
	topic := pick(g, append(sortedKeys(g.kinds[kind].Topics), anyField))
	next := recording{ID: strings.ToLower(kind) + "-" + topic, Gates: map[string]bool{
		"InPlaceNodeUpdates":             g.random.IntN(5) > 0,
		"VersionClassificationLifecycle": g.random.IntN(10) > 0,
	}}
	// The other kinds take part if they have a topic of the same name.
	var users []string
	for _, other := range sortedKeys(g.kinds) {
		object := g.kinds[other].Base
		if topic != anyField && g.kinds[other].Topics[topic] != nil {
			object = g.vary(object, topic)
		} else if other != "CloudProfile" {
			continue
		}
		// Objects refer only to kinds that are earlier in the alphabet.
		if other < kind {
			next.Input.Stored = append(next.Input.Stored, format(object))
		} else if other > kind {
			users = append(users, format(object))
		}
	}
	object := g.vary(g.kinds[kind].Base, topic)
	next.Input.Object = format(object)
	if next.answer() != nil {
		return next, false
	}
	if next.Expect.Stage != "" || g.random.IntN(3) == 0 {
		return next, true
	}
	next.Input.Stored = append(next.Input.Stored, users...)
	next.Input.Old = next.Input.Object
	next.Input.Object = format(g.vary(object, topic))
	err := next.answer()
	return next, err == nil
}

// vary applies one or two edits to a copy. An object that is still the base gets the first one too.
func (g generator) vary(object manifest, topic string) manifest {
	kind := g.kinds[object["kind"].(string)]
	available := kind.Topics[topic]
	var edits []edit
	if topic != anyField && format(object) == format(kind.Base) {
		edits = append(edits, available[0])
	}
	for range 1 + g.random.IntN(2) {
		edits = append(edits, pick(g, available))
	}
	return g.apply(object, edits...)
}

// apply returns an edited copy.
func (g generator) apply(object manifest, edits ...edit) manifest {
	result := toManifest(object)
	for _, chosen := range edits {
		copied := toManifest(chosen)
		for _, path := range sortedKeys(copied) {
			setPath(result, path, pick(g, copied[path].([]any)))
		}
	}
	return result
}

func pick[T any](g generator, items []T) T {
	return items[g.random.IntN(len(items))]
}
