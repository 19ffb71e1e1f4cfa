package main

import (
	"encoding/json"
	"regexp"
	"slices"
	"time"
)

// forecastStart is the time of a fleet's first window. The dates in fleets.yaml surround it.
var forecastStart = time.Date(2027, time.January, 1, 0, 0, 0, 0, time.UTC)

// realStart is read once, so that equal dates in a parent and its child stay equal.
var realStart = time.Now().UTC()

var timestamp = regexp.MustCompile(`\d{4}-\d\d-\d\dT\d\d:\d\d:\d\dZ`)

// shiftDates returns a copy of a profile in which `date` has just passed. Gardener classifies
// versions by the real clock.
func shiftDates(profile manifest, date time.Time) manifest {
	offset := realStart.Sub(date) - time.Minute
	shifted := timestamp.ReplaceAllStringFunc(string(must(json.Marshal(profile))), func(text string) string {
		return must(time.Parse(time.RFC3339, text)).Add(offset).Format(time.RFC3339)
	})
	return toManifest(json.RawMessage(shifted))
}

// windowDates returns the start, and each later date in the profiles.
func windowDates(profiles ...manifest) []time.Time {
	dates := []time.Time{forecastStart}
	for _, text := range timestamp.FindAllString(string(must(json.Marshal(profiles))), -1) {
		if date := must(time.Parse(time.RFC3339, text)); date.After(forecastStart) {
			dates = append(dates, date)
		}
	}
	slices.SortFunc(dates, time.Time.Compare)
	return slices.CompactFunc(dates, time.Time.Equal)
}
