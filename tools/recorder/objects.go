package main

import (
	"encoding/json"
	"errors"
	"maps"
	"slices"

	"github.com/gardener/gardener/pkg/api"
	"github.com/gardener/gardener/pkg/apis/core"
	"github.com/gardener/gardener/pkg/apis/core/v1beta1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/serializer"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"
)

// A manifest is an object before decoding.
type manifest = map[string]any

var strictDecoder = serializer.NewCodecFactory(api.Scheme, serializer.EnableStrict).UniversalDecoder()

func parse(text string) (manifest, error) {
	var parsed manifest
	keepNumbers := func(decoder *json.Decoder) *json.Decoder {
		decoder.UseNumber()
		return decoder
	}
	if yaml.UnmarshalStrict([]byte(text), &parsed, keepNumbers) != nil {
		return nil, errors.New("a manifest is not valid YAML")
	}
	kind, _ := parsed["kind"].(string)
	if strategies[kind] == nil || parsed["apiVersion"] != v1beta1.SchemeGroupVersion.String() {
		return nil, errors.New("a manifest is not a profile or a Shoot")
	}
	if namespace, _ := getPath(parsed, "metadata.namespace").(string); namespace == "" && strategies[kind].NamespaceScoped() {
		return nil, errors.New("the namespace depends on kubectl's context")
	}
	return parsed, nil
}

func format(object manifest) string {
	return string(must(yaml.Marshal(object)))
}

// decode returns the defaulted, internal form of an object.
func decode(object manifest) (client.Object, error) {
	decoded, err := runtime.Decode(strictDecoder, must(json.Marshal(object)))
	if err != nil {
		return nil, err
	}
	result := decoded.(client.Object)
	if !strategies[kindOf(result)].NamespaceScoped() {
		result.SetNamespace("")
	}
	return result, nil
}

func kindOf(object runtime.Object) string {
	kinds, _, err := api.Scheme.ObjectKinds(object)
	check(err)
	return kinds[0].Kind
}

func toVersioned(object client.Object) client.Object {
	if object == nil {
		return nil
	}
	return must(api.Scheme.ConvertToVersion(object, v1beta1.SchemeGroupVersion)).(client.Object)
}

func toInternal(object client.Object) client.Object {
	return must(api.Scheme.ConvertToVersion(object, core.SchemeGroupVersion)).(client.Object)
}

func toManifest(object any) manifest {
	var result manifest
	check(json.Unmarshal(must(json.Marshal(object)), &result))
	return result
}

func sortedKeys[V any](entries map[string]V) []string {
	return slices.Sorted(maps.Keys(entries))
}
