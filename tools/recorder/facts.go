package main

import (
	"cmp"
	"encoding/json"
	"reflect"
	"runtime/debug"
	"strings"

	"github.com/gardener/gardener/pkg/apis/core/v1beta1"
	"github.com/gardener/gardener/pkg/utils/validation/kubernetesversion"
)

const gardenerModule = "github.com/gardener/gardener"

func printFacts(source string, out *json.Encoder) error {
	tables, err := readTables(source)
	if err != nil {
		return err
	}
	gates := map[string]any{}
	for name, spec := range serverGates() {
		gates[name] = map[string]bool{"default": spec.Default, "locked": spec.LockToDefault}
	}
	providers := map[string]any{}
	for name, extension := range extensions {
		providers[name] = map[string]any{
			"version": moduleVersion(gardenerModule + "-extension-provider-" + name),
			"fields":  fieldsByKind(extension.configs...),
		}
	}
	return out.Encode(map[string]any{
		"gardener":           moduleVersion(gardenerModule),
		"kubernetesVersions": kubernetesversion.SupportedVersions,
		"gates":              gates,
		"fields":             coreFields(),
		"kubernetes":         tables,
		"extensions":         providers,
	})
}

func moduleVersion(path string) string {
	info, _ := debug.ReadBuildInfo()
	for _, module := range info.Deps {
		if module.Path == path {
			return strings.TrimPrefix(module.Version, "v")
		}
	}
	return ""
}

// fieldTypes maps the path of each value to its type. `[]` follows a list, and `*` is a map key.
type fieldTypes map[string]string

func coreFields() map[string]fieldTypes {
	return fieldsByKind(v1beta1.CloudProfile{}, v1beta1.NamespacedCloudProfile{}, v1beta1.Shoot{})
}

func fieldsByKind(objects ...any) map[string]fieldTypes {
	kinds := map[string]fieldTypes{}
	for _, object := range objects {
		fields := fieldTypes{}
		fields.collect("", reflect.TypeOf(object))
		kinds[reflect.TypeOf(object).Name()] = fields
	}
	return kinds
}

// scalarStructs are the structs that have their own JSON form.
var scalarStructs = map[string]string{
	"Duration": "duration", "FieldsV1": "raw", "IntOrString": "intorstring",
	"Quantity": "quantity", "RawExtension": "raw", "Time": "time",
}

func (f fieldTypes) collect(path string, goType reflect.Type) {
	switch kind := goType.Kind(); {
	case kind == reflect.Pointer:
		f.collect(path, goType.Elem())
	case kind == reflect.Slice:
		f.collect(path+"[]", goType.Elem())
	case kind == reflect.Map:
		f.collect(path+".*", goType.Elem())
	case kind == reflect.Int:
		f[path] = "int64"
	case kind != reflect.Struct || goType.NumField() == 0 || scalarStructs[goType.Name()] != "":
		f[path] = cmp.Or(scalarStructs[goType.Name()], kind.String())
	default:
		for field := range goType.Fields() {
			name, _, _ := strings.Cut(field.Tag.Get("json"), ",")
			if field.Anonymous && (name == "" || name == "-") {
				f.collect(path, field.Type)
			} else if field.IsExported() && name != "-" {
				f.collect(strings.TrimPrefix(path+"."+cmp.Or(name, field.Name), "."), field.Type)
			}
		}
	}
}
