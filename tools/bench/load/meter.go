//go:build linux

package main

import (
	"fmt"
	"log"
	"os"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"
)

// Report holds the totals for the measurement period.
type Report struct {
	Seconds float64 `json:"seconds"`
	// In a shape, Records counts its own units, such as bytes or commits.
	Records int64 `json:"records"`
	// Requests counts the Produce requests, or in the mode "catch-up" the Fetch requests.
	Requests int64 `json:"requests"`
	// Each CPU time is the sum of user and system time. The brokers' time includes their main
	// threads, and the machine's time includes all processes.
	BrokerCPUSeconds     float64 `json:"brokerCpuSeconds"`
	MainThreadCPUSeconds float64 `json:"mainThreadCpuSeconds"`
	ClientCPUSeconds     float64 `json:"clientCpuSeconds"`
	MachineCPUSeconds    float64 `json:"machineCpuSeconds"`
	// DiskReadBytes is what the brokers read from a block device and not from the page cache.
	DiskReadBytes float64 `json:"diskReadBytes"`
	// The latencies are omitted in the mode "bulk". In a shape, they are the bystander's.
	P50Ms float64 `json:"p50Ms,omitempty"`
	P99Ms float64 `json:"p99Ms,omitempty"`
	MaxMs float64 `json:"maxMs,omitempty"`
}

// Meter counts the records and requests that complete while Measure runs. Any goroutine may report
// them.
type Meter struct {
	pids        []int
	isMeasuring atomic.Bool
	allRecords  atomic.Int64
	records     atomic.Int64
	requests    atomic.Int64
	mutex       sync.Mutex
	latencies   []time.Duration
	totals      Report
}

// Measure adds the time and the resources that are used while work runs to the report.
func (meter *Meter) Measure(work func()) {
	meter.addUsage(-1)
	started := time.Now()
	meter.isMeasuring.Store(true)
	work()
	meter.isMeasuring.Store(false)
	meter.totals.Seconds += time.Since(started).Seconds()
	meter.addUsage(+1)
}

// Seconds returns the time that has been measured so far.
func (meter *Meter) Seconds() float64 { return meter.totals.Seconds }

// AllRecords returns the number of records so far, including those that were not measured.
func (meter *Meter) AllRecords() int64 { return meter.allRecords.Load() }

// CountRecords counts records that were acknowledged or consumed.
func (meter *Meter) CountRecords(count int64) {
	meter.allRecords.Add(count)
	if meter.isMeasuring.Load() {
		meter.records.Add(count)
	}
}

// AddLatency records the latency of one record.
func (meter *Meter) AddLatency(latency time.Duration) {
	if meter.isMeasuring.Load() {
		meter.KeepLatency(latency)
	}
}

// KeepLatency records a latency even if Measure has returned.
func (meter *Meter) KeepLatency(latency time.Duration) {
	meter.mutex.Lock()
	defer meter.mutex.Unlock()
	meter.latencies = append(meter.latencies, latency)
}

// OnBrokerE2E counts the requests of a client that has the meter as a hook.
func (meter *Meter) OnBrokerE2E(_ kgo.BrokerMetadata, key int16, _ kgo.BrokerE2E) {
	isData := key == kmsg.Produce.Int16() || key == kmsg.Fetch.Int16()
	if isData && meter.isMeasuring.Load() {
		meter.requests.Add(1)
	}
}

// Report returns the totals. It ends the process if no record was counted.
func (meter *Meter) Report() Report {
	report := meter.totals
	report.Records = meter.records.Load()
	report.Requests = meter.requests.Load()
	if report.Records == 0 {
		log.Fatalf("The brokers completed no request in %.1f s. Measure for longer.", report.Seconds)
	}
	meter.mutex.Lock()
	defer meter.mutex.Unlock()
	if count := len(meter.latencies); count > 0 {
		slices.Sort(meter.latencies)
		report.P50Ms = meter.latencies[count/2].Seconds() * 1000
		report.P99Ms = meter.latencies[count*99/100].Seconds() * 1000
		report.MaxMs = meter.latencies[count-1].Seconds() * 1000
	}
	return report
}

// addUsage adds the kernel's counters to the totals, or subtracts them if sign is -1.
func (meter *Meter) addUsage(sign float64) {
	totals := &meter.totals
	for _, pid := range meter.pids {
		totals.BrokerCPUSeconds += sign * cpuSeconds(fmt.Sprintf("/proc/%d/stat", pid))
		totals.MainThreadCPUSeconds += sign * cpuSeconds(fmt.Sprintf("/proc/%d/task/%d/stat", pid, pid))
		totals.DiskReadBytes += sign * sumAfter(fmt.Sprintf("/proc/%d/io", pid), "read_bytes:", 0)
	}
	totals.ClientCPUSeconds += sign * cpuSeconds("/proc/self/stat")
	// The fields are user, nice, system, irq and softirq.
	totals.MachineCPUSeconds += sign * sumAfter("/proc/stat", "cpu ", 0, 1, 2, 5, 6) / ticksPerSecond
}

// This is the unit of CPU times in /proc; see proc(5).
const ticksPerSecond = 100

// cpuSeconds returns utime plus stime from a stat file, whose fields follow a name in parentheses.
func cpuSeconds(path string) float64 {
	return sumAfter(path, ") ", 11, 12) / ticksPerSecond
}

// sumAfter adds up fields of a file. The indexes count from the last occurrence of label.
func sumAfter(path, label string, indexes ...int) (sum float64) {
	content, err := os.ReadFile(path)
	check("read the kernel's counters", err)
	text := string(content)
	fields := strings.Fields(text[strings.LastIndex(text, label)+len(label):])
	for _, index := range indexes {
		value, err := strconv.ParseFloat(fields[index], 64)
		check("parse "+path, err)
		sum += value
	}
	return sum
}
