//go:build linux

package main

import (
	"context"
	"crypto/rand"
	"encoding/binary"
	mathrand "math/rand/v2"
	"slices"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"
)

const (
	bufferBytes = 8 << 20
	bulkLinger  = 5 * time.Millisecond
	pollPause   = 20 * time.Millisecond
)

// runBulk sends records as fast as the brokers acknowledge them.
func runBulk(job Job, meter *Meter) {
	producer := newProducer(job, kgo.ProducerLinger(bulkLinger), kgo.WithHooks(meter))
	value := randomValue(job)
	acknowledged := func(_ *kgo.Record, err error) {
		check("produce", err)
		meter.CountRecords(1)
	}
	go func() {
		for {
			producer.Produce(context.Background(), &kgo.Record{Value: value}, acknowledged)
		}
	}()
	measureRunningLoad(job, meter)
}

// runWaiting runs producers that each wait for one record's acknowledgement before they send the
// next one, to a random partition. The latency is that wait.
func runWaiting(job Job, meter *Meter) {
	value := randomValue(job)
	for range job.Producers {
		partitioner := kgo.RecordPartitioner(kgo.ManualPartitioner())
		producer := newProducer(job, partitioner, kgo.WithHooks(meter))
		go func() {
			for {
				record := &kgo.Record{Value: value, Partition: mathrand.Int32N(job.Partitions)}
				sent := time.Now()
				check("produce", producer.ProduceSync(context.Background(), record).FirstErr())
				meter.CountRecords(1)
				meter.AddLatency(time.Since(sent))
			}
		}()
	}
	measureRunningLoad(job, meter)
}

// runSteady produces at a fixed rate while a consumer reads. The latency runs from when a record
// was due until the consumer has it, so it includes any time in which the producer was blocked.
func runSteady(job Job, meter *Meter) {
	started := time.Now()
	go produceAtRate(job, newProducer(job, kgo.WithHooks(meter)), started, func(time.Duration) {})
	consumer := newClient(job, kgo.ConsumeTopics(job.Topic))
	go func() {
		for {
			fetches := consumer.PollFetches(context.Background())
			check("consume", fetches.Err())
			fetches.EachRecord(func(record *kgo.Record) {
				// This skips the one-byte record that the readiness check wrote to each partition.
				if len(record.Value) == job.RecordBytes {
					meter.CountRecords(1)
					meter.AddLatency(time.Since(started) - dueTimeOf(record))
				}
			})
		}
	}()
	measureRunningLoad(job, meter)
}

// produceAtRate sends the records that are due in each millisecond, and never returns. It reports
// the time from when each record was due until its acknowledgement.
func produceAtRate(job Job, producer *kgo.Client, started time.Time, report func(time.Duration)) {
	template := randomValue(job)
	acknowledged := func(record *kgo.Record, err error) {
		check("produce", err)
		report(time.Since(started) - dueTimeOf(record))
	}
	for sent := 0; ; sent++ {
		due := time.Duration(sent*1000/job.RecordsPerS) * time.Millisecond
		time.Sleep(due - time.Since(started))
		value := slices.Clone(template)
		binary.BigEndian.PutUint64(value, uint64(due))
		producer.Produce(context.Background(), &kgo.Record{Value: value}, acknowledged)
	}
}

// dueTimeOf returns when a record of produceAtRate was due, as the time since the load started.
func dueTimeOf(record *kgo.Record) time.Duration {
	return time.Duration(binary.BigEndian.Uint64(record.Value))
}

// measureRunningLoad waits for the lead-in, and then measures. The lead-in ends early once it has
// produced a third of BytesMax.
func measureRunningLoad(job Job, meter *Meter) {
	wait := func(seconds float64, bytesMax int64) {
		end := time.Now().Add(duration(seconds))
		for time.Now().Before(end) && meter.AllRecords()*int64(job.RecordBytes) < bytesMax {
			time.Sleep(pollPause)
		}
	}
	// The first producer of a new cluster can wait for seconds until it gets a producer id.
	for meter.AllRecords() == 0 {
		time.Sleep(pollPause)
	}
	wait(job.LeadInSeconds, job.BytesMax/3)
	meter.Measure(func() { wait(job.MeasureSeconds, job.BytesMax) })
}

// newProducer returns an idempotent producer with acks=all, which are franz-go's defaults. It does
// not compress, and it sends one batch's worth of records to a partition before it picks another.
func newProducer(job Job, overrides ...kgo.Opt) *kgo.Client {
	options := []kgo.Opt{
		kgo.DefaultProduceTopic(job.Topic),
		kgo.ProducerBatchCompression(kgo.NoCompression()),
		kgo.ProducerBatchMaxBytes(int32(job.BatchBytes)),
		kgo.ProducerLinger(0),
		kgo.MaxBufferedRecords(bufferBytes / job.RecordBytes),
		kgo.RecordPartitioner(kgo.UniformBytesPartitioner(job.BatchBytes, false, false, nil)),
	}
	return newClient(job, append(options, overrides...)...)
}

func randomValue(job Job) []byte {
	value := make([]byte, job.RecordBytes)
	rand.Read(value) // This function never fails.
	return value
}
