package main

import (
	"encoding/json"
	"fmt"
	"time"

	"github.com/gardener/gardener/pkg/apis/core/v1beta1"
)

// maxWindows limits the consecutive windows on one date.
const maxWindows = 30

// A fleetRecording is a line of `fleets` (testdata/conformance/README.md).
type fleetRecording struct {
	ID       string          `json:"id"`
	Gardener string          `json:"gardener"`
	Now      time.Time       `json:"now"`
	Gates    map[string]bool `json:"gates"`
	Input    fleet           `json:"input"`
	// Expect has the windows of each Shoot, by name.
	Expect map[string][]window `json:"expect"`
}

type window struct {
	Date time.Time `json:"date"`
	// Spec is the result, if the window changed it.
	Spec *v1beta1.ShootSpec `json:"spec,omitempty"`
	// Rejected is set if the API server rejected the controller's update.
	Rejected bool `json:"rejected,omitempty"`
	// Failed has the versions without an upgrade path: `kubernetes`, `POOL/kubernetes` or `POOL/image`.
	Failed []string `json:"failed,omitempty"`
}

func recordMaintenance(seed uint64, count int, source string, out *json.Encoder) error {
	tables, err := readTables(source)
	if err != nil {
		return err
	}
	gates := setGates(map[string]bool{"InPlaceNodeUpdates": true, "VersionClassificationLifecycle": true})
	fleets := newFleetGenerator(seed, tables)
	for index := range count {
		next := fleetRecording{
			ID:       fmt.Sprintf("fleet-%d-%d", seed, index),
			Gardener: moduleVersion(gardenerModule),
			Now:      forecastStart,
			Gates:    gates,
		}
		if next.Input, err = fleets.nextFleet(); err != nil {
			return fmt.Errorf("%s: %w", next.ID, err)
		}
		if next.Expect, err = maintainFleet(next.Input); err != nil {
			return fmt.Errorf("%s: %w", next.ID, err)
		}
		if err := out.Encode(next); err != nil {
			return err
		}
	}
	return nil
}

func maintainFleet(input fleet) (map[string][]window, error) {
	manager := newControllerManager(input)
	windows := map[string][]window{}
	for _, date := range windowDates(input.Profile, input.Child) {
		if err := manager.setProfiles(shiftDates(input.Profile, date), shiftDates(input.Child, date)); err != nil {
			return nil, err
		}
		for _, shoot := range manager.shoots {
			settled, err := maintainUntilSettled(manager, shoot, date)
			if err != nil {
				return nil, fmt.Errorf("%s: %w", shoot.Name, err)
			}
			windows[shoot.Name] = append(windows[shoot.Name], settled...)
		}
	}
	return windows, nil
}

// maintainUntilSettled runs windows until one changes nothing.
func maintainUntilSettled(manager *controllerManager, shoot *v1beta1.Shoot, date time.Time) ([]window, error) {
	var windows []window
	for range maxWindows {
		next, err := manager.maintain(shoot, date)
		if err != nil {
			return nil, err
		}
		windows = append(windows, next)
		if next.Spec == nil {
			return windows, nil
		}
	}
	return nil, fmt.Errorf("the Shoot still changes after %d windows", maxWindows)
}
