// Command recorder answers conformance inputs with the code of one Gardener release. It records
// error types, field paths and objects, never messages, and opens no connection.
package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"strconv"

	apiserverfeatures "github.com/gardener/gardener/pkg/apiserver/features"
	"github.com/go-logr/logr"
	"k8s.io/klog/v2"
	"sigs.k8s.io/controller-runtime/pkg/log"
)

const usage = `usage:
  recorder facts SOURCE         print fields, versions, feature gates, plugins and APIs
  recorder probe SOURCE         answer Shoots that use each Kubernetes gate, plugin and API
  recorder answer               answer the conformance cases on standard input
  recorder generate SEED COUNT  answer random requests, half of them valid
  recorder maintain SEED COUNT SOURCE
                                run the maintenance of random fleets
  recorder hashes               print whether each field of a Shoot changes the pool hash
  recorder bindings             answer edits of bindings, and moves to a CredentialsBinding

SOURCE is the directory of Gardener's Go module.`

func main() {
	klog.SetLogger(logr.Discard())
	log.SetLogger(logr.Discard())
	apiserverfeatures.RegisterFeatureGates()
	if err := run(os.Args[1:], json.NewEncoder(os.Stdout)); err != nil {
		fmt.Fprintln(os.Stderr, "recorder:", err)
		os.Exit(2)
	}
}

func run(args []string, out *json.Encoder) error {
	switch {
	case len(args) == 2 && args[0] == "facts":
		return printFacts(args[1], out)
	case len(args) == 2 && args[0] == "probe":
		return probeTables(args[1], out)
	case len(args) == 1 && args[0] == "answer":
		return answerAll(json.NewDecoder(os.Stdin), out)
	case len(args) == 1 && args[0] == "hashes":
		return probeHashes(out)
	case len(args) == 1 && args[0] == "bindings":
		return probeBindings(out)
	case len(args) == 3 && args[0] == "generate", len(args) == 4 && args[0] == "maintain":
		seed, seedErr := strconv.ParseUint(args[1], 10, 64)
		count, countErr := strconv.Atoi(args[2])
		if err := errors.Join(seedErr, countErr); err != nil {
			return err
		}
		if args[0] == "maintain" {
			return recordMaintenance(seed, count, args[3], out)
		}
		return generate(seed, count, out)
	}
	return errors.New(usage)
}

// answerAll answers each case that describes a request, and counts the others by reason.
func answerAll(in *json.Decoder, out *json.Encoder) error {
	counts := map[string]int{}
	for number := 1; ; number++ {
		var source conformanceCase
		if err := in.Decode(&source); errors.Is(err, io.EOF) {
			break
		} else if err != nil {
			return fmt.Errorf("case %d: %w", number, err)
		}
		recorded, err := source.toRecording()
		if err == nil {
			err = recorded.answer()
		}
		if err != nil {
			counts["skipped: "+err.Error()]++
			continue
		}
		counts["answered"]++
		if err := out.Encode(recorded); err != nil {
			return err
		}
	}
	for _, outcome := range sortedKeys(counts) {
		fmt.Fprintf(os.Stderr, "%6d %s\n", counts[outcome], outcome)
	}
	return nil
}

// must is for calls that fail only if the recorder does not fit the release.
func must[T any](value T, err error) T {
	check(err)
	return value
}

func check(err error) {
	if err != nil {
		fmt.Fprintln(os.Stderr, "recorder: internal error:", err)
		os.Exit(2)
	}
}
