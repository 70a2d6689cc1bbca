// Package compat is the shared code of the Go adapters. src/clients/stdio-adapter.ts describes the
// protocol, and src/adapter.ts the operations.
package compat

import (
	"bufio"
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"
	"sync"
	"time"
)

// Record is a record to produce or a record that was read. A nil key or value is Kafka's null.
type Record struct {
	Offset  int64             `json:"offset"`
	Key     *string           `json:"key"`
	Value   *string           `json:"value"`
	Headers map[string]string `json:"headers,omitempty"`
}

// HeaderNames returns the names in sorted order, because Go iterates over a map in random order.
func (record Record) HeaderNames() []string {
	return slices.Sorted(maps.Keys(record.Headers))
}

// Start is the position to read from: Offset if it is set, and otherwise TimeMs.
type Start struct {
	Offset *int64 `json:"offset"`
	TimeMs int64  `json:"timeMs"`
}

// Request is one line of stdin. It has the fields of all operations.
type Request struct {
	Operation         string   `json:"operation"`
	Topic             string   `json:"topic"`
	Records           []Record `json:"records"`
	Codec             string   `json:"codec"`
	Acks              any      `json:"acks"`
	Partition         int32    `json:"partition"`
	Partitions        int32    `json:"partitions"`
	ReplicationFactor int16    `json:"replicationFactor"`
	From              Start    `json:"from"`
	Count             int      `json:"count"`
	Offset            int64    `json:"offset"`
	Name              string   `json:"name"`
	Value             string   `json:"value"`
	Group             string   `json:"group"`
	Protocol          string   `json:"protocol"`
	Instance          *string  `json:"instance"`
	Isolation         string   `json:"isolation"`
	Types             []int    `json:"types"`
	TransactionalID   string   `json:"transactionalId"`
	Input             string   `json:"input"`
	Result            string   `json:"result"`
}

// The timing of classic group members. It must match src/adapter.ts.
const (
	SessionTimeout    = 6 * time.Second
	HeartbeatInterval = time.Second
)

// Progress holds a member's assignment and the values that it has consumed.
type Progress struct {
	mutex      sync.Mutex
	partitions []int32
	values     []string
}

// Assigned replaces the member's assignment.
func (progress *Progress) Assigned(partitions []int32) {
	progress.mutex.Lock()
	defer progress.mutex.Unlock()
	progress.partitions = append([]int32{}, partitions...)
}

// Read records a consumed value.
func (progress *Progress) Read(value []byte) {
	progress.mutex.Lock()
	defer progress.mutex.Unlock()
	progress.values = append(progress.values, string(value))
}

// Report implements the "progress" operation.
func (progress *Progress) Report(Request) (any, error) {
	progress.mutex.Lock()
	defer progress.mutex.Unlock()
	partitions, values := append([]int32{}, progress.partitions...), append([]string{}, progress.values...)
	return map[string]any{"partitions": partitions, "values": values}, nil
}

// Unsupported is the error for a feature that the client lacks. Its text names the feature.
type Unsupported string

func (feature Unsupported) Error() string { return string(feature) }

// NotTested is the error for a feature that the adapter does not exercise. Its text says why.
type NotTested string

func (reason NotTested) Error() string { return string(reason) }

// Operations maps the name of each operation to its implementation.
type Operations map[string]func(Request) (any, error)

// Offsets is the result of the "offsets" operation.
type Offsets struct {
	Earliest int64 `json:"earliest"`
	Latest   int64 `json:"latest"`
}

// Bootstrap returns the bootstrap addresses from the command line.
func Bootstrap() []string { return strings.Split(os.Args[1], ",") }

// Serve handles one request per line until stdin ends.
func Serve(operations Operations) {
	lines := bufio.NewReader(os.Stdin)
	for {
		line, err := lines.ReadBytes('\n')
		if err != nil {
			return
		}
		fmt.Println(handle(line, operations))
	}
}

func handle(line []byte, operations Operations) string {
	var request Request
	if err := json.Unmarshal(line, &request); err != nil {
		return encodeLine("error", err.Error())
	}
	operation, ok := operations[request.Operation]
	if !ok {
		return encodeLine("untested", "The adapter does not implement "+request.Operation+".")
	}
	result, err := operation(request)
	switch err.(type) {
	case nil:
		return encodeLine("result", result)
	case Unsupported:
		return encodeLine("unsupported", err.Error())
	case NotTested:
		return encodeLine("untested", err.Error())
	default:
		return encodeLine("error", err.Error())
	}
}

func encodeLine(name string, value any) string {
	text, err := json.Marshal(map[string]any{name: value})
	if err != nil {
		panic(err)
	}
	return string(text)
}
