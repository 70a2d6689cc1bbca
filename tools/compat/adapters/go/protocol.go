// Package compat has the words of src/client-port.ts over standard input and output, for adapters in Go.
package compat

import (
	"bufio"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"strings"
	"sync"
	"time"
)

// Record is one of produce or read; a nil key or value is Kafka's null.
type Record struct {
	Offset  int64             `json:"offset"`
	Key     *string           `json:"key"`
	Value   *string           `json:"value"`
	Headers map[string]string `json:"headers,omitempty"`
}

// Start is an offset, or else a time.
type Start struct {
	Offset *int64 `json:"offset"`
	TimeMs int64  `json:"timeMs"`
}

// Asked is a line of standard input: the verb, and what that verb needs.
type Asked struct {
	Do                string   `json:"do"`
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
}

// Of a member of a classic group, as in src/client-port.ts.
const (
	SessionTimeout    = 6 * time.Second
	HeartbeatInterval = time.Second
)

// Progress is what a member has, and what it has read.
type Progress struct {
	mutex      sync.Mutex
	partitions []int32
	values     []string
}

// Assigned replaces the partitions that the member has.
func (progress *Progress) Assigned(partitions []int32) {
	progress.mutex.Lock()
	defer progress.mutex.Unlock()
	progress.partitions = append([]int32{}, partitions...)
}

// Read adds a value.
func (progress *Progress) Read(value []byte) {
	progress.mutex.Lock()
	defer progress.mutex.Unlock()
	progress.values = append(progress.values, string(value))
}

// Answer is what the verb of that name says.
func (progress *Progress) Answer(Asked) (any, error) {
	progress.mutex.Lock()
	defer progress.mutex.Unlock()
	partitions, values := append([]int32{}, progress.partitions...), append([]string{}, progress.values...)
	return map[string]any{"partitions": partitions, "values": values}, nil
}

// ErrUnsupported says that the library has no way to do it.
var ErrUnsupported = errors.New("there is no call for it")

// Verbs are what the adapter can do, by name.
type Verbs map[string]func(Asked) (any, error)

// Offsets answers the verb of that name.
type Offsets struct {
	Earliest int64 `json:"earliest"`
	Latest   int64 `json:"latest"`
}

// Bootstrap is the list of addresses that the adapter was started with.
func Bootstrap() []string { return strings.Split(os.Args[1], ",") }

// AnswerLines calls the verb that each line names, until there are no more.
func AnswerLines(verbs Verbs) {
	lines := bufio.NewReader(os.Stdin)
	for {
		line, err := lines.ReadBytes('\n')
		if err != nil {
			return
		}
		fmt.Println(answerTo(line, verbs))
	}
}

func answerTo(line []byte, verbs Verbs) string {
	var asked Asked
	if err := json.Unmarshal(line, &asked); err != nil {
		return written("error", err.Error())
	}
	verb, ok := verbs[asked.Do]
	if !ok {
		return written("unsupported", ErrUnsupported.Error())
	}
	answer, err := verb(asked)
	if errors.Is(err, ErrUnsupported) {
		return written("unsupported", err.Error())
	}
	if err != nil {
		return written("error", err.Error())
	}
	return written("answer", answer)
}

func written(name string, value any) string {
	text, err := json.Marshal(map[string]any{name: value})
	if err != nil {
		panic(err)
	}
	return string(text)
}
