//go:build linux

package main

import (
	"fmt"
	"log"
	"math/rand/v2"

	"github.com/twmb/franz-go/pkg/kgo"
)

// No batch holds this many events, so the codec never finds a whole event twice in one batch.
const eventCount = 10007

// The random fields of this page view make it compress about as well as real events do.
const eventFormat = `{"id":"%016x","user":"%s","type":"page_view","time":%d,` +
	`"path":"/products/%d","referrer":"/search?page=%d",` +
	`"device":{"kind":"phone","language":"en-US","width":%d},` +
	`"cart":{"items":%d,"cents":%d,"currency":"USD"},"experiment":"checkout-b"}`

// samples holds the keys and values that a producer sends in rotation. They are built in advance,
// so that they cost no CPU time during the measurement.
type samples []struct{ key, value []byte }

// newSamples returns keyed JSON events if the job has a codec, and otherwise one random value.
func newSamples(job Job) samples {
	if job.Codec == "" {
		return samples{{value: randomValue(job)}}
	}
	events := make(samples, eventCount)
	for index := range events {
		user := fmt.Sprintf("user-%d", rand.IntN(1e6))
		event := fmt.Sprintf(eventFormat, rand.Uint64(), user, 1.8e12+rand.Int64N(1e6),
			rand.IntN(5000), rand.IntN(9), 320+rand.IntN(200), rand.IntN(9), rand.IntN(1e5))
		if len(event) > job.RecordBytes {
			log.Fatalf("An event has %d bytes, but records have %d", len(event), job.RecordBytes)
		}
		events[index].key = []byte(user)
		events[index].value = fmt.Appendf(nil, "%-*s", job.RecordBytes, event)
	}
	return events
}

// record returns a new record, which shares its key and value with the sample.
func (all samples) record(sequence int) *kgo.Record {
	sample := all[sequence%len(all)]
	return &kgo.Record{Key: sample.key, Value: sample.value}
}

func codecOf(job Job) kgo.CompressionCodec {
	codec, isKnown := map[string]kgo.CompressionCodec{
		"":       kgo.NoCompression(),
		"lz4":    kgo.Lz4Compression(),
		"snappy": kgo.SnappyCompression(),
		"zstd":   kgo.ZstdCompression(),
	}[job.Codec]
	if !isKnown {
		log.Fatalf("Unknown codec %q: expected lz4, snappy or zstd", job.Codec)
	}
	return codec
}
