//go:build linux

package main

import (
	"context"
	"encoding/binary"
	"hash/crc32"
	"log"
	"sync"
	"sync/atomic"
	"time"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"
)

// This is the default max.partition.fetch.bytes of Kafka's consumer.
const fetchBytes = 1 << 20

// These are positions in the header of a record batch.
const (
	lengthPosition      = 8
	lengthEnd           = 12
	crcPosition         = 17
	crcEnd              = 21
	recordCountPosition = 57
	headerBytes         = 61
)

var castagnoli = crc32.MakeTable(crc32.Castagnoli)

// catchUp reads a filled topic once in each turn, while a producer writes to the same partitions
// at a fixed rate. The latency is the producer's.
func catchUp(job Job, meter *Meter) turn {
	readers := newReaders(job, newClient(job, kgo.WithHooks(meter)))
	producer := newPacedProducer(job)
	return func(time.Duration) (records int64) {
		var isDone atomic.Bool
		var producing, reading sync.WaitGroup
		producing.Go(func() {
			producer.run(func(time.Duration) bool { return !isDone.Load() }, meter.AddLatency)
		})
		for _, reader := range readers {
			records += reader.end
			reading.Go(reader.readAll)
		}
		reading.Wait()
		isDone.Store(true)
		producing.Wait()
		return records
	}
}

func describeTopic(client *kgo.Client, name string) kmsg.MetadataResponseTopic {
	request := kmsg.NewPtrMetadataRequest()
	request.Topics = []kmsg.MetadataRequestTopic{{Topic: &name}}
	response, err := request.RequestWith(context.Background(), client)
	check("describe the topic", err)
	check("describe the topic", kerr.ErrorForCode(response.Topics[0].ErrorCode))
	return response.Topics[0]
}

// partitionReader sends Fetch requests itself, and verifies batches without decoding their records.
// A consumer that decodes them would use more CPU time than the brokers.
type partitionReader struct {
	leader         *kgo.Broker
	topic          kmsg.MetadataResponseTopic
	partition      int32
	end            int64
	readsCommitted bool
}

// newReaders returns a reader for each partition, which knows the partition's current end offset.
func newReaders(job Job, client *kgo.Client) (readers []partitionReader) {
	topic := describeTopic(client, job.Topic)
	ends := endOffsets(client, job.Topic)
	for _, partition := range topic.Partitions {
		leader, index := client.Broker(int(partition.Leader)), partition.Partition
		readers = append(readers, partitionReader{leader, topic, index, ends[index].Offset, job.ReadsCommitted})
	}
	return readers
}

func endOffsets(client *kgo.Client, topic string) map[int32]kadm.ListedOffset {
	offsets, err := kadm.NewClient(client).ListEndOffsets(context.Background(), topic)
	check("list the end offsets", err)
	check("list the end offsets", offsets.Error())
	return offsets[topic]
}

// readAll reads from the start of the partition to the reader's end, with one request in flight.
func (reader partitionReader) readAll() {
	for offset := int64(0); offset < reader.end; {
		offset = verifyBatches(reader.fetch(offset), offset)
	}
}

func (reader partitionReader) fetch(offset int64) []byte {
	return reader.fetchAll(reader.at(offset))[0].RecordBatches
}

func (reader partitionReader) at(offset int64) kmsg.FetchRequestTopicPartition {
	partition := kmsg.NewFetchRequestTopicPartition()
	partition.Partition = reader.partition
	partition.FetchOffset = offset
	partition.PartitionMaxBytes = fetchBytes
	return partition
}

// fetchAll sends one request to the reader's leader, which must lead all of the partitions.
func (reader partitionReader) fetchAll(partitions ...kmsg.FetchRequestTopicPartition) []kmsg.FetchResponseTopicPartition {
	request := kmsg.NewPtrFetchRequest()
	if reader.readsCommitted {
		request.IsolationLevel = 1
	}
	request.MinBytes = 1
	request.MaxWaitMillis = 500
	request.Topics = []kmsg.FetchRequestTopic{{
		Topic:      *reader.topic.Topic,
		TopicID:    reader.topic.TopicID,
		Partitions: partitions,
	}}
	response, err := request.RequestWith(context.Background(), reader.leader)
	check("fetch", err)
	check("fetch", kerr.ErrorForCode(response.ErrorCode))
	for _, fetched := range response.Topics[0].Partitions {
		check("fetch", kerr.ErrorForCode(fetched.ErrorCode))
	}
	return response.Topics[0].Partitions
}

// verifyBatches checks that the batches are intact and continue from offset, and returns the offset
// after them. It ignores an incomplete last batch, which a Fetch response may contain.
func verifyBatches(batches []byte, offset int64) int64 {
	for len(batches) >= headerBytes {
		size := lengthEnd + int(binary.BigEndian.Uint32(batches[lengthPosition:]))
		if size > len(batches) {
			break
		}
		batch := batches[:size]
		if base := int64(binary.BigEndian.Uint64(batch)); base != offset {
			log.Fatalf("Expected a batch at offset %d, but received one at offset %d", offset, base)
		}
		if crc32.Checksum(batch[crcEnd:], castagnoli) != binary.BigEndian.Uint32(batch[crcPosition:]) {
			log.Fatalf("The batch at offset %d has a wrong checksum", offset)
		}
		offset += int64(binary.BigEndian.Uint32(batch[recordCountPosition:]))
		batches = batches[size:]
	}
	return offset
}
