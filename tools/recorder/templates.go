package main

// instantiate returns a copy of a template, with a random choice in place of each `oneOf`.
func (g generator) instantiate(template manifest) manifest {
	return g.resolveChoices(template).(manifest)
}

func (g generator) resolveChoices(template any) any {
	switch typed := template.(type) {
	case manifest:
		if choices, ok := typed["oneOf"].([]any); ok {
			return g.resolveChoices(pick(g, choices))
		}
		fields := manifest{}
		for _, name := range sortedKeys(typed) {
			if value := g.resolveChoices(typed[name]); value != nil {
				fields[name] = value
			}
		}
		return fields
	case []any:
		var items []any
		for _, item := range typed {
			if value := g.resolveChoices(item); value != nil {
				items = append(items, value)
			}
		}
		return items
	}
	return template
}

func (g generator) oneIn(count int) bool {
	return g.random.IntN(count) == 0
}
