//go:build linux

// Command load is the client of `npm run bench:kafka`. It runs one workload against one topic of
// any Kafka-compatible cluster. It uses little CPU time, so that the brokers are the bottleneck
// even when they share a machine with it.
//
// It reads a Job as JSON from stdin, and writes a Report as JSON to stdout. Any error ends it with
// exit code 1. The workloads are defined in src/versus-kafka/workloads.ts.
package main

import (
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"log"
	"maps"
	"os"
	"runtime/debug"
	"slices"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"
)

// Job describes one run. The topic must exist.
type Job struct {
	Bootstrap []string
	TLS       *Credentials
	Topic     string
	// Pids and DataDirectories belong to the brokers.
	Pids            []int
	DataDirectories []string

	// Mode is a key of modes.
	Mode        string
	Partitions  int32
	RecordBytes int
	BatchBytes  int
	// Codec is "lz4", "snappy" or "zstd" for keyed JSON events, or empty for random bytes.
	Codec string
	// Producers is the number of producing clients in the modes "waiting" and "steady".
	Producers int
	// Consumers is the number of clients that each read every record in the mode "steady".
	Consumers int
	// RecordsPerS is each producer's rate in the modes "steady" and "catch-up".
	RecordsPerS int
	// FillRecords is the number of records that the mode "fill" writes.
	FillRecords int64

	// Only the shapes use these fields.
	BystanderTopic string
	Clients        int
	ReadsCommitted bool
	// BytesPerS limits the rate of all clients together, unless it is 0.
	BytesPerS float64

	// The load runs for LeadInSeconds before it is measured for MeasureSeconds.
	LeadInSeconds  float64
	MeasureSeconds float64
	// The run ends early once it has produced BytesMax, which bounds its use of the disk.
	BytesMax int64
}

// Credentials holds the PEM texts for mutual TLS.
type Credentials struct{ CA, Cert, Key string }

const (
	// A run that takes this much longer than planned is stuck.
	overrunMax = 3 * time.Minute
	// The heap is small, so it may grow fivefold between collections to save CPU time.
	gcPercent = 400
)

var modes = map[string]func(Job, *Meter){
	"fill":           runFill,
	"bulk":           runBulk,
	"waiting":        runWaiting,
	"pinned":         runPinned,
	"steady":         runSteady,
	"catch-up":       runCatchUp,
	"replay":         withBystander(closedLoop(replayStep)),
	"replay-wide":    withBystander(closedLoop(wideReplayStep)),
	"commits":        withBystander(closedLoop(commitStep)),
	"transactions":   withBystander(closedLoop(transactionStep)),
	"connections":    withBystander(closedLoop(connectionStep)),
	"lag-exporter":   withBystander(closedLoop(scrapeStep)),
	"large-records":  withBystander(closedLoop(largeRecordStep)),
	"compaction":     withBystander(compact),
	"move":           withBystander(move),
	"idle-consumers": withBystander(idleConsumers),
}

func main() {
	log.SetFlags(0)
	debug.SetGCPercent(gcPercent)
	var job Job
	decoder := json.NewDecoder(os.Stdin)
	decoder.DisallowUnknownFields()
	check("read the job from stdin", decoder.Decode(&job))

	deadline := duration(job.LeadInSeconds+job.MeasureSeconds) + overrunMax
	time.AfterFunc(deadline, func() { log.Fatalf("The run did not finish within %v", deadline) })

	meter := &Meter{pids: job.Pids}
	run, isKnown := modes[job.Mode]
	if !isKnown {
		log.Fatalf("Unknown mode %q: expected one of %v", job.Mode, slices.Sorted(maps.Keys(modes)))
	}
	run(job, meter)
	// The process exits without stopping the load, because no later run needs its last records.
	check("write the report", json.NewEncoder(os.Stdout).Encode(meter.Report()))
}

// newClient returns a client of the job's cluster.
func newClient(job Job, options ...kgo.Opt) *kgo.Client {
	// Only Kafka could ask for the client's metrics (KIP-714), so they are turned off for both.
	options = append(options, kgo.SeedBrokers(job.Bootstrap...), kgo.DisableClientMetrics())
	if job.TLS != nil {
		options = append(options, kgo.DialTLSConfig(tlsConfig(*job.TLS)))
	}
	client, err := kgo.NewClient(options...)
	check("create a client", err)
	return client
}

func tlsConfig(credentials Credentials) *tls.Config {
	certificate, err := tls.X509KeyPair([]byte(credentials.Cert), []byte(credentials.Key))
	check("read the client's certificate and key", err)
	authorities := x509.NewCertPool()
	if !authorities.AppendCertsFromPEM([]byte(credentials.CA)) {
		log.Fatal("Cannot read the CA: expected a certificate in PEM format")
	}
	return &tls.Config{RootCAs: authorities, Certificates: []tls.Certificate{certificate}}
}

func duration(seconds float64) time.Duration {
	return time.Duration(seconds * float64(time.Second))
}

// check ends the process if err is not nil. The action completes the sentence "Cannot ...".
func check(action string, err error) {
	if err != nil {
		log.Fatalf("Cannot %s: %v", action, err)
	}
}
