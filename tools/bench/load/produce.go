//go:build linux

package main

import (
	"context"
	"crypto/rand"
	"encoding/binary"
	mathrand "math/rand/v2"
	"slices"
	"strconv"
	"sync"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"
)

const (
	bufferBytes       = 8 << 20
	fillBufferRecords = 20_000
	bulkLinger        = 5 * time.Millisecond
	pollPause         = 20 * time.Millisecond
)

// runFill writes the history that another mode needs. Each key appears twice.
func runFill(job Job, meter *Meter) {
	options := []kgo.Opt{
		kgo.ProducerBatchMaxBytes(int32(job.BatchBytes)),
		kgo.ProducerLinger(bulkLinger),
		kgo.MaxBufferedRecords(fillBufferRecords),
	}
	// Kafka handles one request of a connection at a time, so waiting for the followers after each
	// tiny batch would take minutes. The caller waits for them once, at the end.
	if len(describeTopic(newClient(job), job.Topic).Partitions[0].Replicas) > 1 {
		options = append(options, kgo.RequiredAcks(kgo.LeaderAck()), kgo.DisableIdempotentWrite(),
			kgo.MaxProduceRequestsInflightPerBroker(20))
	}
	producer := newLightClient(job, options...)
	value := randomValue(job)
	acknowledged := func(_ *kgo.Record, err error) { check("fill the topic", err) }
	meter.Measure(func() {
		for index := range job.FillRecords {
			key := strconv.AppendInt([]byte("customer-"), index%(job.FillRecords/2), 10)
			producer.Produce(context.Background(), kgo.KeySliceRecord(key, value), acknowledged)
		}
		check("fill the topic", producer.Flush(context.Background()))
		meter.CountRecords(job.FillRecords)
	})
}

// runBulk sends records as fast as the brokers acknowledge them.
func runBulk(job Job, meter *Meter) {
	producer := newProducer(job, kgo.ProducerLinger(bulkLinger), kgo.WithHooks(meter))
	records := newSamples(job)
	acknowledged := func(_ *kgo.Record, err error) {
		check("produce", err)
		meter.CountRecords(1)
	}
	go func() {
		for sent := 0; ; sent++ {
			producer.Produce(context.Background(), records.record(sent), acknowledged)
		}
	}()
	measureRunningLoad(job, meter)
}

// runWaiting runs producers that each wait for one record's acknowledgement before they send the
// next one, to a random partition. The latency is that wait.
func runWaiting(job Job, meter *Meter) {
	value := randomValue(job)
	// The lead-in starts only when every producer has its id, so that all of them are measured.
	var starting sync.WaitGroup
	starting.Add(job.Producers)
	for range job.Producers {
		partitioner := kgo.RecordPartitioner(kgo.ManualPartitioner())
		producer := newProducer(job, partitioner, kgo.WithHooks(meter))
		go func() {
			produceSmall(producer, 1)
			starting.Done()
			for {
				record := &kgo.Record{Value: value, Partition: mathrand.Int32N(job.Partitions)}
				sent := time.Now()
				check("produce", producer.ProduceSync(context.Background(), record).FirstErr())
				meter.CountRecords(1)
				meter.AddLatency(time.Since(sent))
			}
		}()
	}
	starting.Wait()
	measureRunningLoad(job, meter)
}

// runSteady produces at a fixed rate while consumers read. The latency runs from when a record was
// due until the first consumer has it, so it includes any time in which the producer was blocked.
func runSteady(job Job, meter *Meter) {
	options := []kgo.Opt{kgo.WithHooks(meter)}
	if job.Codec != "" {
		// Applications that compress also linger, because a single record hardly shrinks.
		options = append(options, kgo.ProducerLinger(bulkLinger))
	}
	producers := make([]pacedProducer, job.Producers)
	for index := range producers {
		client := newProducer(job, options...)
		producers[index] = pacedProducer{client, newSamples(job), job.RecordsPerS}
	}
	started := time.Now()
	for _, producer := range producers {
		go producer.run(started, func(time.Duration) {})
	}
	go consume(job, func(record *kgo.Record) {
		// This skips the one-byte record that the readiness check wrote to each partition.
		if len(record.Value) == job.RecordBytes {
			meter.CountRecords(1)
			meter.AddLatency(time.Since(started) - dueTimeOf(record))
		}
	})
	for range job.Consumers - 1 {
		go consume(job, func(*kgo.Record) {})
	}
	measureRunningLoad(job, meter)
}

// consume reads all partitions with a new client, and never returns.
func consume(job Job, onRecord func(*kgo.Record)) {
	consumer := newClient(job, kgo.ConsumeTopics(job.Topic))
	for {
		fetches := consumer.PollFetches(context.Background())
		check("consume", fetches.Err())
		fetches.EachRecord(onRecord)
	}
}

type pacedProducer struct {
	client      *kgo.Client
	samples     samples
	recordsPerS int
}

// run sends the records that are due in each millisecond, and never returns. It reports the time
// from when each record was due until its acknowledgement.
func (producer pacedProducer) run(started time.Time, report func(time.Duration)) {
	acknowledged := func(record *kgo.Record, err error) {
		check("produce", err)
		report(time.Since(started) - dueTimeOf(record))
	}
	for sent := 0; ; sent++ {
		due := time.Duration(sent*1000/producer.recordsPerS) * time.Millisecond
		time.Sleep(due - time.Since(started))
		record := producer.samples.record(sent)
		record.Value = slices.Clone(record.Value)
		binary.BigEndian.PutUint64(record.Value, uint64(due))
		producer.client.Produce(context.Background(), record, acknowledged)
	}
}

// dueTimeOf returns when a record of a pacedProducer was due, as the time since the load started.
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

// newProducer returns an idempotent producer with acks=all, which are franz-go's defaults. It
// hashes keys. Without keys, it fills one batch for a partition before it picks another.
func newProducer(job Job, overrides ...kgo.Opt) *kgo.Client {
	options := []kgo.Opt{
		kgo.DefaultProduceTopic(job.Topic),
		kgo.ProducerBatchCompression(codecOf(job)),
		kgo.ProducerBatchMaxBytes(int32(job.BatchBytes)),
		kgo.ProducerLinger(0),
		kgo.MaxBufferedRecords(bufferBytes / job.RecordBytes),
		kgo.RecordPartitioner(kgo.UniformBytesPartitioner(job.BatchBytes, false, true, nil)),
	}
	return newClient(job, append(options, overrides...)...)
}

func randomValue(job Job) []byte {
	value := make([]byte, job.RecordBytes)
	rand.Read(value) // This function never fails.
	return value
}
