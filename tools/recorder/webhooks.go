package main

import (
	"context"
	"errors"
	"slices"

	"sigs.k8s.io/controller-runtime/pkg/client"
)

// The webhooks of a provider extension for one kind. Either may be nil.
type webhooks struct {
	mutator interface {
		Mutate(ctx context.Context, object, old client.Object) error
	}
	validator interface {
		Validate(ctx context.Context, object, old client.Object) error
	}
}

type extension struct {
	// configs has a value of each configuration type.
	configs  []any
	webhooks func(*garden) map[string]webhooks
}

// extensions is filled by extensions.go, which is built only for the release in go.mod.
var extensions = map[string]extension{}

// installWebhooks selects the extension by the type of the request's CloudProfile.
func (g *garden) installWebhooks(input request) error {
	if getPath(must(parse(input.Object)), "spec.networking.providerConfig") != nil {
		return errors.New("the network extension is not built in")
	}
	for _, text := range append(slices.Clone(input.Stored), input.Object) {
		parsed, err := parse(text)
		if err != nil {
			return err
		}
		provider, _ := getPath(parsed, "spec.type").(string)
		if extension, ok := extensions[provider]; ok {
			g.webhooks = extension.webhooks(g)
			return nil
		}
	}
	return errors.New("the extension is not built in")
}
