//go:build linux

package main

import (
	"context"
	"crypto/rand"
	"encoding/binary"
	"slices"
	"strconv"
	"sync"
	"sync/atomic"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"
)

const (
	bufferBytes       = 8 << 20
	fillBufferRecords = 20_000
	bulkLinger        = 5 * time.Millisecond
)

// The due time in a record of a pacedProducer counts from this time.
var epoch = time.Now()

// fill writes the history that another mode needs. Each key appears twice.
func fill(job Job, _ *Meter) turn {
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
	return func(time.Duration) int64 {
		for index := range job.FillRecords {
			key := strconv.AppendInt([]byte("customer-"), index%(job.FillRecords/2), 10)
			producer.Produce(context.Background(), kgo.KeySliceRecord(key, value), acknowledged)
		}
		check("fill the topic", producer.Flush(context.Background()))
		return job.FillRecords
	}
}

// bulk sends records as fast as the brokers acknowledge them.
func bulk(job Job, meter *Meter) turn {
	producer := newProducer(job, kgo.ProducerLinger(bulkLinger), kgo.WithHooks(meter))
	produceSmall(producer, 1) // The first producer of a new cluster can wait seconds for its id.
	records := newSamples(job)
	acknowledged := func(_ *kgo.Record, err error) { check("produce", err) }
	return func(length time.Duration) int64 {
		var isOver atomic.Bool
		time.AfterFunc(length, func() { isOver.Store(true) })
		sent := 0
		for ; !isOver.Load(); sent++ {
			producer.Produce(context.Background(), records.record(sent), acknowledged)
		}
		check("flush", producer.Flush(context.Background()))
		return int64(sent)
	}
}

// steady produces at a fixed rate while consumers read. The latency runs from when a record was
// due until the first consumer has it, so it includes any time in which the producer was blocked.
func steady(job Job, meter *Meter) turn {
	options := []kgo.Opt{kgo.WithHooks(meter)}
	if job.Codec != "" {
		// Applications that compress also linger, because a single record hardly shrinks.
		options = append(options, kgo.ProducerLinger(bulkLinger))
	}
	producers := make([]pacedProducer, job.Clients)
	for index := range producers {
		producers[index] = newPacedProducer(job, options...)
	}
	var received atomic.Int64
	for index := range job.Consumers {
		go consume(job, func(record *kgo.Record) {
			// This skips the one-byte records that have checked the partitions and the producers.
			if len(record.Value) != job.RecordBytes {
				return
			}
			if index == 0 {
				meter.AddLatency(time.Since(epoch) - dueTimeOf(record))
			}
			received.Add(1)
		})
	}
	return func(length time.Duration) int64 {
		received.Store(0)
		var sent atomic.Int64
		var producing sync.WaitGroup
		isDue := func(elapsed time.Duration) bool { return elapsed < length }
		for _, producer := range producers {
			producing.Go(func() { sent.Add(producer.run(isDue, func(time.Duration) {})) })
		}
		producing.Wait()
		for received.Load() < sent.Load()*int64(job.Consumers) {
			time.Sleep(time.Millisecond)
		}
		return sent.Load()
	}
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

func newPacedProducer(job Job, options ...kgo.Opt) pacedProducer {
	client := newProducer(job, options...)
	produceSmall(client, 1) // This gets the producer its id.
	return pacedProducer{client, newSamples(job), job.RecordsPerS}
}

// run sends the records of each millisecond for as long as isDue accepts their time, and returns
// their number. It reports the time from when each record was due until its acknowledgement.
func (producer pacedProducer) run(isDue func(time.Duration) bool, report func(time.Duration)) int64 {
	acknowledged := func(record *kgo.Record, err error) {
		check("produce", err)
		report(time.Since(epoch) - dueTimeOf(record))
	}
	started := time.Since(epoch)
	for sent := 0; ; sent++ {
		elapsed := time.Duration(sent*1000/producer.recordsPerS) * time.Millisecond
		if !isDue(elapsed) {
			check("flush", producer.client.Flush(context.Background()))
			return int64(sent)
		}
		time.Sleep(started + elapsed - time.Since(epoch))
		record := producer.samples.record(sent)
		record.Value = slices.Clone(record.Value)
		binary.BigEndian.PutUint64(record.Value, uint64(started+elapsed))
		producer.client.Produce(context.Background(), record, acknowledged)
	}
}

func dueTimeOf(record *kgo.Record) time.Duration {
	return time.Duration(binary.BigEndian.Uint64(record.Value))
}

// newProducer returns an idempotent producer with acks=all, which are franz-go's defaults, unless
// the job has AcksOne. It hashes keys. Without keys, it fills one batch for a partition before it
// picks another.
func newProducer(job Job, overrides ...kgo.Opt) *kgo.Client {
	options := []kgo.Opt{
		kgo.DefaultProduceTopic(job.Topic),
		kgo.ProducerBatchCompression(codecOf(job)),
		kgo.ProducerBatchMaxBytes(int32(job.BatchBytes)),
		kgo.ProducerLinger(0),
		kgo.MaxBufferedRecords(bufferBytes / job.RecordBytes),
		kgo.RecordPartitioner(kgo.UniformBytesPartitioner(job.BatchBytes, false, true, nil)),
	}
	if job.AcksOne {
		// An idempotent producer has five requests in flight too.
		options = append(options, kgo.RequiredAcks(kgo.LeaderAck()), kgo.DisableIdempotentWrite(),
			kgo.MaxProduceRequestsInflightPerBroker(5))
	}
	return newClient(job, append(options, overrides...)...)
}

func randomValue(job Job) []byte {
	value := make([]byte, job.RecordBytes)
	rand.Read(value) // This function never fails.
	return value
}
