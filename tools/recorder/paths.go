package main

import (
	"strconv"
	"strings"
)

// getPath follows a dotted path of field names.
func getPath(value any, path string) any {
	for name := range strings.SplitSeq(path, ".") {
		fields, _ := value.(manifest)
		value = fields[name]
	}
	return value
}

// setPath sets the value at a dotted path, or removes it for nil. A number is a list index.
func setPath(parent any, path string, value any) any {
	if path == "" {
		return value
	}
	step, rest, _ := strings.Cut(path, ".")
	if index, err := strconv.Atoi(step); err == nil {
		items, _ := parent.([]any)
		if index >= len(items) {
			return append(items, setPath(nil, rest, value))
		}
		items[index] = setPath(items[index], rest, value)
		return items
	}
	fields, ok := parent.(manifest)
	if !ok {
		fields = manifest{}
	}
	fields[step] = setPath(fields[step], rest, value)
	if fields[step] == nil {
		delete(fields, step)
	}
	return fields
}
