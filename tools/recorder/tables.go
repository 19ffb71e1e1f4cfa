package main

import (
	"encoding/json"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"path/filepath"
	"strings"

	"github.com/gardener/gardener/pkg/apis/core"
	"github.com/gardener/gardener/pkg/utils/validation/admissionplugins"
	"github.com/gardener/gardener/pkg/utils/validation/kubernetesversion"
)

// A table maps the name of a Kubernetes feature to its properties, such as `AddedInVersion`.
type table map[string]map[string]string

// readTables parses Gardener's source, because these tables are private.
func readTables(source string) (map[string]table, error) {
	tables := map[string]table{}
	for _, name := range []string{"features", "admissionplugins", "apigroups"} {
		directory := filepath.Join(source, "pkg/utils/validation", name)
		entries := table{}
		for _, path := range must(filepath.Glob(filepath.Join(directory, "*.go"))) {
			if strings.HasSuffix(path, "_test.go") {
				continue
			}
			file, err := parser.ParseFile(token.NewFileSet(), path, nil, 0)
			if err != nil {
				return nil, err
			}
			entries.collect(file)
		}
		if len(entries) == 0 {
			return nil, fmt.Errorf("found no table in %s", directory)
		}
		tables[name] = entries
	}
	for name, plugin := range tables["admissionplugins"] {
		if allowsKubeconfig(name) {
			plugin["AllowsKubeconfig"] = "true"
		}
	}
	return tables, nil
}

func allowsKubeconfig(name string) bool {
	plugins := []core.AdmissionPlugin{{Name: name, KubeconfigSecretName: new("webhook")}}
	version := kubernetesversion.SupportedVersions[0]
	return len(admissionplugins.ValidateAdmissionPlugins(plugins, version, nil)) == 0
}

func (t table) collect(file *ast.File) {
	for node := range ast.Preorder(file) {
		if entry, ok := node.(*ast.KeyValueExpr); ok {
			if _, isQuoted := entry.Key.(*ast.BasicLit); isQuoted {
				t[literal(entry.Key)] = properties(entry.Value)
			}
		}
	}
}

func properties(value ast.Expr) map[string]string {
	found := map[string]string{}
	for node := range ast.Preorder(value) {
		if property, ok := node.(*ast.KeyValueExpr); ok && literal(property.Value) != "" {
			found[literal(property.Key)] = literal(property.Value)
		}
	}
	return found
}

func literal(expression ast.Expr) string {
	switch typed := expression.(type) {
	case *ast.BasicLit:
		return strings.Trim(typed.Value, `"`)
	case *ast.Ident:
		return typed.Name
	}
	return ""
}

// probeTables turns every entry of each table on and off, in each supported Kubernetes version.
func probeTables(source string, out *json.Encoder) error {
	tables, err := readTables(source)
	if err != nil {
		return err
	}
	kinds := loadVariations()
	for _, minor := range kubernetesversion.SupportedVersions {
		for _, enabled := range []bool{true, false} {
			var plugins []manifest
			for _, name := range sortedKeys(tables["admissionplugins"]) {
				plugins = append(plugins,
					manifest{"name": name, "disabled": !enabled},
					manifest{"name": name, "config": manifest{}, "kubeconfigSecretName": "webhook"})
			}
			shoot := toManifest(kinds["Shoot"].Base)
			setPath(shoot, "spec.kubernetes.version", minor+".0")
			setPath(shoot, "spec.kubernetes.kubeAPIServer", manifest{
				"featureGates":     tables["features"].switches(enabled),
				"runtimeConfig":    tables["apigroups"].switches(enabled),
				"admissionPlugins": plugins,
			})
			probe := recording{
				ID:    fmt.Sprintf("tables-%s-%t", minor, enabled),
				Input: request{Stored: []string{format(kinds["CloudProfile"].Base)}, Object: format(shoot)},
			}
			if err := probe.answer(); err != nil {
				return err
			}
			if err := out.Encode(probe); err != nil {
				return err
			}
		}
	}
	return nil
}

func (t table) switches(enabled bool) map[string]bool {
	values := map[string]bool{}
	for name := range t {
		values[name] = enabled
	}
	return values
}
