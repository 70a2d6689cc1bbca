//go:build linux

package main

import (
	"fmt"
	"os"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"
)

// Report holds the totals of one turn.
type Report struct {
	Seconds float64 `json:"seconds"`
	// Count is in the mode's own unit, such as records, bytes or commits.
	Count int64 `json:"count"`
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
	// The latencies are the bystander's if there is one.
	LatenciesMs []float32 `json:"latenciesMs"`
}

// Meter measures turns. Any goroutine may report requests and latencies to it.
type Meter struct {
	pids        []int
	requests    atomic.Int64
	mutex       sync.Mutex
	latenciesMs []float32
}

// Measure reports the time and the resources that are used while work runs.
func (meter *Meter) Measure(work func() int64) (report Report) {
	meter.addUsage(&report, -1)
	meter.requests.Store(0)
	started := time.Now()
	report.Count = work()
	report.Seconds = time.Since(started).Seconds()
	report.Requests = meter.requests.Load()
	meter.addUsage(&report, +1)
	return report
}

// AddLatency records the latency of one record.
func (meter *Meter) AddLatency(latency time.Duration) {
	meter.mutex.Lock()
	defer meter.mutex.Unlock()
	meter.latenciesMs = append(meter.latenciesMs, float32(latency.Seconds()*1000))
}

// TakeLatencies returns the latencies since its previous call.
func (meter *Meter) TakeLatencies() []float32 {
	meter.mutex.Lock()
	defer meter.mutex.Unlock()
	taken := meter.latenciesMs
	meter.latenciesMs = []float32{}
	return taken
}

// OnBrokerE2E counts the requests of a client that has the meter as a hook.
func (meter *Meter) OnBrokerE2E(_ kgo.BrokerMetadata, key int16, _ kgo.BrokerE2E) {
	if key == kmsg.Produce.Int16() || key == kmsg.Fetch.Int16() {
		meter.requests.Add(1)
	}
}

// addUsage adds the kernel's counters to the totals, or subtracts them if sign is -1.
func (meter *Meter) addUsage(totals *Report, sign float64) {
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
