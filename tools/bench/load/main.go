//go:build linux

// Command load is the client of the broker rows of `npm run bench`. It puts one load on one topic
// of any Kafka-compatible cluster. It uses little CPU time, so that the brokers are the bottleneck
// even when they share a machine with it.
//
// It reads a Job as JSON from stdin, connects, and writes one line to stdout. Each further line of
// stdin is the length of a turn in seconds. The load runs for that long, waits for its requests in
// flight, and writes a Report as JSON. It is idle between turns. Any error ends it with exit code 1.
package main

import (
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"errors"
	"io"
	"log"
	"maps"
	"os"
	"runtime/debug"
	"slices"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"
)

// Job describes one load. The topics must exist.
type Job struct {
	Bootstrap []string
	TLS       *Credentials
	Topic     string
	// A light producer writes to BystanderTopic during each turn, unless it is empty.
	BystanderTopic string
	// Pids belong to the brokers.
	Pids []int
	// The files that match the patterns in Evicted leave the page cache before each turn.
	Evicted []string

	// Mode is a key of modes.
	Mode        string
	Partitions  int32
	RecordBytes int
	BatchBytes  int
	// Codec is "lz4", "snappy" or "zstd" for keyed JSON events, or empty for random bytes.
	Codec string
	// AcksOne makes the producers use acks=1, without idempotence.
	AcksOne bool
	// Clients is the number of clients that do the mode's work.
	Clients int
	// Consumers is the number of clients that each read every record in the mode "steady".
	Consumers int
	// RecordsPerS is each producer's rate in the modes "steady" and "catch-up".
	RecordsPerS int
	// FillRecords is the number of records that the mode "fill" writes.
	FillRecords    int64
	ReadsCommitted bool
	// BytesPerS limits the rate of all clients of a closed loop together, unless it is 0.
	BytesPerS float64
}

// Credentials holds the PEM texts for mutual TLS.
type Credentials struct{ CA, Cert, Key string }

// A mode connects its clients, and returns the work of one turn.
type mode func(job Job, meter *Meter) turn

// A turn works for about the given time, and returns what it has completed: records, bytes or
// operations. A turn that has a fixed amount of work ignores the time.
type turn func(length time.Duration) int64

const (
	// A turn that takes this much longer than planned is stuck.
	overrunMax = 3 * time.Minute
	// The heap is small, so it may grow fivefold between collections to save CPU time.
	gcPercent = 400
)

var modes = map[string]mode{
	"fill":           fill,
	"bulk":           bulk,
	"steady":         steady,
	"catch-up":       catchUp,
	"waiting":        closedLoop(waitingStep),
	"pinned":         closedLoop(pinnedStep),
	"replay":         closedLoop(replayStep),
	"replay-wide":    closedLoop(wideReplayStep),
	"commits":        closedLoop(commitStep),
	"transactions":   closedLoop(transactionStep),
	"connections":    closedLoop(connectionStep),
	"lag-exporter":   closedLoop(scrapeStep),
	"large-records":  closedLoop(largeRecordStep),
	"compaction":     compact,
	"move":           move,
	"idle-consumers": idleConsumers,
}

func main() {
	log.SetFlags(0)
	debug.SetGCPercent(gcPercent)
	var job Job
	input, output := json.NewDecoder(os.Stdin), json.NewEncoder(os.Stdout)
	input.DisallowUnknownFields()
	check("read the job from stdin", input.Decode(&job))
	prepare, isKnown := modes[job.Mode]
	if !isKnown {
		log.Fatalf("Unknown mode %q: expected one of %v", job.Mode, slices.Sorted(maps.Keys(modes)))
	}

	watchdog := time.AfterFunc(overrunMax, func() { log.Fatalf("The load is stuck for %v", overrunMax) })
	meter := &Meter{pids: job.Pids}
	besideBystander := newBystander(job, meter)
	work := prepare(job, meter)
	check("report that the load is ready", output.Encode("ready"))
	for {
		watchdog.Stop()
		var seconds float64
		if err := input.Decode(&seconds); errors.Is(err, io.EOF) {
			break
		} else {
			check("read the length of a turn", err)
		}
		watchdog.Reset(duration(seconds) + overrunMax)
		evict(job.Evicted)
		meter.TakeLatencies() // These belong to the time before the turn.
		var report Report
		besideBystander(func() {
			report = meter.Measure(func() int64 { return work(duration(seconds)) })
		})
		report.LatenciesMs = meter.TakeLatencies()
		check("write the report", output.Encode(report))
	}
	watchdog.Reset(overrunMax)
	leaveGroups()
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
