//go:build linux

package main

// This file holds the closed loops, in which each client waits for one operation at a time.

import (
	"context"
	"encoding/binary"
	"fmt"
	"math/rand/v2"
	"os"
	"sync"
	"sync/atomic"
	"time"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"
)

// A step is one operation of one client. It returns the units that it has completed.
type step func() int64

// closedLoop returns a mode in which each of the job's clients repeats its step. Each takes one
// step before the first turn, in which it finds its brokers.
func closedLoop(newStep func(job Job, meter *Meter, index int) step) mode {
	return func(job Job, meter *Meter) turn {
		steps := make([]step, job.Clients)
		lastUnits := make([]int64, job.Clients)
		var connecting sync.WaitGroup
		for index := range steps {
			steps[index] = newStep(job, meter, index)
			connecting.Go(func() { lastUnits[index] = steps[index]() })
		}
		connecting.Wait()
		return func(length time.Duration) int64 {
			var units atomic.Int64
			var clients sync.WaitGroup
			pace := pacer{next: time.Now(), end: time.Now().Add(length), bytesPerS: job.BytesPerS}
			for index, next := range steps {
				clients.Go(func() {
					for pace.admit(lastUnits[index]) {
						lastUnits[index] = next()
						units.Add(lastUnits[index])
					}
				})
			}
			clients.Wait()
			return units.Load()
		}
	}
}

// pacer decides when the clients of a closed loop start their steps during one turn.
type pacer struct {
	mutex     sync.Mutex
	next, end time.Time
	bytesPerS float64
}

// admit waits until a step of about this size is due, and returns false if the turn is over.
func (pace *pacer) admit(bytes int64) bool {
	if pace.bytesPerS == 0 {
		return time.Now().Before(pace.end)
	}
	pace.mutex.Lock()
	due := pace.next
	isInTurn := due.Before(pace.end) && time.Now().Before(pace.end)
	if isInTurn {
		pace.next = due.Add(duration(float64(bytes) / pace.bytesPerS))
	}
	pace.mutex.Unlock()
	time.Sleep(time.Until(due))
	return isInTurn
}

// waitingStep sends one record to a random partition.
func waitingStep(job Job, meter *Meter, _ int) step {
	producer := newProducer(job, kgo.RecordPartitioner(kgo.ManualPartitioner()), kgo.WithHooks(meter))
	value := randomValue(job)
	return func() int64 {
		record := &kgo.Record{Value: value, Partition: rand.Int32N(job.Partitions)}
		sent := time.Now()
		check("produce", producer.ProduceSync(context.Background(), record).FirstErr())
		meter.AddLatency(time.Since(sent))
		return 1
	}
}

// pinnedStep sends BatchBytes of values to the client's own partition. With the same number of
// clients for each partition, a broker has the same connections in a cluster of any size.
func pinnedStep(job Job, _ *Meter, index int) step {
	producer := newProducer(job,
		kgo.RecordPartitioner(kgo.ManualPartitioner()),
		kgo.ProducerBatchMaxBytes(1<<20),
		kgo.ManualFlushing())
	value := randomValue(job)
	acknowledged := func(_ *kgo.Record, err error) { check("produce", err) }
	return func() int64 {
		count := job.BatchBytes / job.RecordBytes
		for range count {
			record := &kgo.Record{Value: value, Partition: int32(index) % job.Partitions}
			producer.Produce(context.Background(), record, acknowledged)
		}
		check("flush", producer.Flush(context.Background()))
		return int64(count)
	}
}

// replayStep fetches from a random offset in the first half of a partition, and counts bytes.
func replayStep(job Job, _ *Meter, _ int) step {
	readers := newReaders(job, newLightClient(job))
	return func() int64 {
		reader := readers[rand.IntN(len(readers))]
		return wholeBatchBytes(reader.fetch(rand.Int64N(reader.end/2 + 1)))
	}
}

// wideReplayStep asks one broker for all partitions that it leads, as an ordinary consumer does.
// The job needs one client for each broker, and the brokers' ids must start at 1.
func wideReplayStep(job Job, _ *Meter, index int) step {
	var readers []partitionReader
	for position, reader := range newReaders(job, newLightClient(job)) {
		if int(reader.topic.Partitions[position].Leader) == index+1 {
			readers = append(readers, reader)
		}
	}
	return func() (bytes int64) {
		var wanted []kmsg.FetchRequestTopicPartition
		for _, reader := range readers {
			wanted = append(wanted, reader.at(rand.Int64N(reader.end/2+1)))
		}
		for _, fetched := range readers[0].fetchAll(wanted...) {
			bytes += wholeBatchBytes(fetched.RecordBatches)
		}
		return bytes
	}
}

// wholeBatchBytes leaves out an incomplete last batch, which a consumer would have to fetch again.
func wholeBatchBytes(batches []byte) int64 {
	position := 0
	for position+lengthEnd <= len(batches) {
		next := position + lengthEnd + int(binary.BigEndian.Uint32(batches[position+lengthPosition:]))
		if next > len(batches) {
			break
		}
		position = next
	}
	return int64(position)
}

// commitStep commits the offsets of all partitions in one request, as its group's only member.
func commitStep(job Job, _ *Meter, index int) step {
	// A group of an earlier run would wait for that run's member before it could rebalance.
	group := fmt.Sprintf("%s-%d-%d", job.Topic, os.Getpid(), index)
	assigned := make(chan struct{})
	onAssigned := sync.OnceFunc(func() { close(assigned) })
	member := newMember(job, group,
		kgo.DisableAutoCommit(),
		kgo.OnPartitionsAssigned(func(context.Context, *kgo.Client, map[string][]int32) { onAssigned() }))
	member.PauseFetchTopics(job.Topic)
	offset := int64(0)
	return func() int64 {
		<-assigned
		offset++
		offsets := map[int32]kgo.EpochOffset{}
		for partition := range job.Partitions {
			offsets[partition] = kgo.EpochOffset{Epoch: -1, Offset: offset}
		}
		byTopic := map[string]map[int32]kgo.EpochOffset{job.Topic: offsets}
		member.CommitOffsetsSync(context.Background(), byTopic, checkCommit)
		return 1
	}
}

// checkCommit ends the process unless the coordinator has accepted every offset.
func checkCommit(_ *kgo.Client, _ *kmsg.OffsetCommitRequest, response *kmsg.OffsetCommitResponse, err error) {
	check("commit offsets", err)
	for _, topic := range response.Topics {
		for _, partition := range topic.Partitions {
			check("commit an offset", kerr.ErrorForCode(partition.ErrorCode))
		}
	}
}

// transactionStep commits one record to each of three partitions.
func transactionStep(job Job, _ *Meter, index int) step {
	producer := newLightClient(job, kgo.TransactionalID(fmt.Sprintf("%s-%d", job.Topic, index)))
	return func() int64 {
		check("begin a transaction", producer.BeginTransaction())
		produceSmall(producer, 3)
		check("commit a transaction", producer.EndTransaction(context.Background(), kgo.TryCommit))
		return 1
	}
}

// connectionStep creates a producer for one record, as a script or a serverless function does.
func connectionStep(job Job, _ *Meter, _ int) step {
	return func() int64 {
		producer := newLightClient(job)
		defer producer.Close()
		produceSmall(producer, 1)
		return 1
	}
}

// scrapeStep reads the cluster's metadata and the topic's end offsets, as a lag exporter does.
func scrapeStep(job Job, _ *Meter, _ int) step {
	client := newLightClient(job)
	return func() int64 {
		_, err := kadm.NewClient(client).Metadata(context.Background())
		check("read the metadata", err)
		endOffsets(client, job.Topic)
		return 1
	}
}

// largeRecordStep produces one record, and counts its bytes.
func largeRecordStep(job Job, _ *Meter, _ int) step {
	producer := newLightClient(job, kgo.ProducerBatchMaxBytes(int32(job.BatchBytes)))
	value := randomValue(job)
	return func() int64 {
		check("produce", producer.ProduceSync(context.Background(), kgo.SliceRecord(value)).FirstErr())
		return int64(len(value))
	}
}
