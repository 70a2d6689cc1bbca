//go:build linux

package main

import (
	"context"
	"sync"

	"github.com/twmb/franz-go/pkg/kgo"
)

// runPinned is the load of bench:scale. Each producer writes to one partition, and waits for each
// batch of BatchBytes of values before it sends the next. With the same number of producers for
// each partition, a broker has the same connections and requests in a cluster of any size.
func runPinned(job Job, meter *Meter) {
	value := randomValue(job)
	acknowledged := func(_ *kgo.Record, err error) {
		check("produce", err)
		meter.CountRecords(1)
	}
	var connecting sync.WaitGroup
	for index := range int32(job.Producers) {
		producer := newProducer(job,
			kgo.RecordPartitioner(kgo.ManualPartitioner()),
			kgo.ProducerBatchMaxBytes(1<<20),
			kgo.ManualFlushing(),
			kgo.WithHooks(meter))
		sendBatch := func() {
			for range job.BatchBytes / job.RecordBytes {
				record := &kgo.Record{Value: value, Partition: index % job.Partitions}
				producer.Produce(context.Background(), record, acknowledged)
			}
			check("flush", producer.Flush(context.Background()))
		}
		connecting.Add(1)
		go func() {
			sendBatch()
			connecting.Done()
			for {
				sendBatch()
			}
		}()
	}
	connecting.Wait()
	measureRunningLoad(job, meter)
}
