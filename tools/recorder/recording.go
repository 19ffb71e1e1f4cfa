package main

import (
	"cmp"
	"encoding/json"
	"errors"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime"
	utilerrors "k8s.io/apimachinery/pkg/util/errors"
	"k8s.io/apimachinery/pkg/util/validation/field"
)

// A recording is a case of the area `request` (testdata/conformance/README.md).
type recording struct {
	ID       string          `json:"id"`
	Area     string          `json:"area"`
	Gardener string          `json:"gardener"`
	Webhooks bool            `json:"webhooks,omitempty"`
	Now      string          `json:"now"`
	Gates    map[string]bool `json:"gates"`
	Input    request         `json:"input"`
	Expect   response        `json:"expect"`
}

// A request creates Object, or replaces Old with it, in a garden that has the Stored objects.
type request struct {
	Stored []string `json:"stored,omitempty"`
	Old    string   `json:"old,omitempty"`
	Object string   `json:"object"`
}

type response struct {
	// Stage is the first stage that rejects the request, and empty if none does.
	Stage string `json:"stage,omitempty"`
	// Errors is empty if the rejection has no field errors.
	Errors   []fieldError `json:"errors,omitempty"`
	Warnings []string     `json:"warnings,omitempty"`
	// Versions has the merged versions of an accepted NamespacedCloudProfile, by name.
	Versions map[string]any `json:"versions,omitempty"`
}

type fieldError struct {
	Type  string `json:"type"`
	Field string `json:"field"`
}

// A conformanceCase is a line of any file in testdata/conformance.
type conformanceCase struct {
	ID       string
	Area     string
	Webhooks bool
	Gates    map[string]bool
	Input    map[string]json.RawMessage
}

func (c conformanceCase) toRecording() (*recording, error) {
	result := &recording{ID: c.ID, Gates: c.Gates, Webhooks: c.Webhooks}
	switch c.Area {
	case "request", "cloudprofile", "cloudprofile-update", "namespaced", "references", "shoot",
		"shoot-whole", "shoot-whole-update":
	case "provider-cloudprofile", "provider-namespaced", "provider-shoot":
		result.Webhooks = true
	default:
		return nil, errors.New("the area is not about one request")
	}
	for _, key := range []string{"stored", "profile", "parent", "namespaced", "shoots"} {
		result.Input.Stored = append(result.Input.Stored, c.manifests(key)...)
	}
	result.Input.Old = cmp.Or(c.manifests("old")...)
	result.Input.Object = cmp.Or(c.manifests("object")...)
	return result, nil
}

// manifests reads an input that is absent, one manifest or a list of them.
func (c conformanceCase) manifests(key string) []string {
	var list []string
	if json.Unmarshal(c.Input[key], &list) == nil {
		return list
	}
	var single string
	if json.Unmarshal(c.Input[key], &single) == nil {
		return []string{single}
	}
	return nil
}

func rejection(stage string, err error) response {
	if strict, ok := runtime.AsStrictDecodingError(err); ok && stage == "decode" {
		err = utilerrors.NewAggregate(strict.Errors())
	}
	list := fieldErrors(err)
	slices.SortFunc(list, func(a, b fieldError) int {
		return cmp.Or(cmp.Compare(a.Field, b.Field), cmp.Compare(a.Type, b.Type))
	})
	return response{Stage: stage, Errors: slices.Compact(list)}
}

func fieldErrors(err error) []fieldError {
	var list []fieldError
	switch typed := err.(type) {
	case utilerrors.Aggregate:
		for _, inner := range typed.Errors() {
			list = append(list, fieldErrors(inner)...)
		}
	case *field.Error:
		list = append(list, fieldError{string(typed.Type), typed.Field})
	case interface{ FieldPath() string }:
		list = append(list, fieldError{Field: typed.FieldPath()})
	case *apierrors.StatusError:
		if apierrors.IsInvalid(typed) {
			for _, cause := range typed.Status().Details.Causes {
				list = append(list, fieldError{string(cause.Type), cause.Field})
			}
		}
	}
	return list
}
