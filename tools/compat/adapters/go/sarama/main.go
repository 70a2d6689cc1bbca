// The adapter for sarama. It implements the operations of src/adapter.ts.
package main

import (
	"context"
	"errors"
	"fmt"
	"time"

	"compat"

	"github.com/IBM/sarama"
)

var codecs = map[string]sarama.CompressionCodec{
	"none": sarama.CompressionNone, "gzip": sarama.CompressionGZIP, "snappy": sarama.CompressionSnappy,
	"lz4": sarama.CompressionLZ4, "zstd": sarama.CompressionZSTD,
}

func config() *sarama.Config {
	config := sarama.NewConfig()
	config.Version = sarama.V3_6_0_0
	config.Producer.Return.Successes = true
	config.Producer.Retry.Max = 50
	secure(config)
	return config
}

func produce(request compat.Request) (any, error) {
	config := config()
	config.Producer.Compression = codecs[request.Codec]
	switch request.Acks {
	case "all":
		config.Producer.RequiredAcks = sarama.WaitForAll
		config.Producer.Idempotent = true
		config.Net.MaxOpenRequests = 1
	case 1.0:
		config.Producer.RequiredAcks = sarama.WaitForLocal
	default:
		config.Producer.RequiredAcks = sarama.NoResponse
	}
	producer, err := sarama.NewSyncProducer(compat.Bootstrap(), config)
	if err != nil {
		return nil, err
	}
	return nil, errors.Join(send(producer, request), producer.Close())
}

func send(producer sarama.SyncProducer, request compat.Request) error {
	var messages []*sarama.ProducerMessage
	for _, each := range request.Records {
		message := &sarama.ProducerMessage{Topic: request.Topic}
		if each.Key != nil {
			message.Key = sarama.StringEncoder(*each.Key)
		}
		if each.Value != nil {
			message.Value = sarama.StringEncoder(*each.Value)
		}
		for _, name := range each.HeaderNames() {
			value := each.Headers[name]
			message.Headers = append(message.Headers, sarama.RecordHeader{Key: []byte(name), Value: []byte(value)})
		}
		messages = append(messages, message)
	}
	err := producer.SendMessages(messages)
	// The list's own message omits the broker's error.
	if failures, ok := err.(sarama.ProducerErrors); ok {
		return failures[0]
	}
	return err
}

func read(request compat.Request) (any, error) {
	config := config()
	if request.Isolation == "read_committed" {
		config.Consumer.IsolationLevel = sarama.ReadCommitted
	}
	client, err := sarama.NewClient(compat.Bootstrap(), config)
	if err != nil {
		return nil, err
	}
	defer client.Close()
	var from int64
	if request.From.Offset != nil {
		from = *request.From.Offset
	} else if from, err = client.GetOffset(request.Topic, request.Partition, request.From.TimeMs); err != nil {
		return nil, err
	}
	consumer, err := sarama.NewConsumerFromClient(client)
	if err != nil {
		return nil, err
	}
	partition, err := consumer.ConsumePartition(request.Topic, request.Partition, from)
	if err != nil {
		return nil, err
	}
	defer partition.Close()
	found := []compat.Record{}
	for len(found) < request.Count {
		select {
		case message := <-partition.Messages():
			headers := map[string]string{}
			for _, header := range message.Headers {
				headers[string(header.Key)] = string(header.Value)
			}
			found = append(found, compat.Record{Offset: message.Offset, Key: text(message.Key), Value: text(message.Value), Headers: headers})
		case <-time.After(30 * time.Second):
			return nil, fmt.Errorf("received only %d records", len(found))
		}
	}
	return found, nil
}

var progress compat.Progress
var leave = func() {}

// member is the sarama.ConsumerGroupHandler that reports assignments and consumed values.
type member struct{ topic string }

func (member member) Setup(session sarama.ConsumerGroupSession) error {
	progress.Assigned(session.Claims()[member.topic])
	return nil
}

func (member member) Cleanup(sarama.ConsumerGroupSession) error {
	progress.Assigned(nil)
	return nil
}

func (member member) ConsumeClaim(session sarama.ConsumerGroupSession, claim sarama.ConsumerGroupClaim) error {
	for message := range claim.Messages() {
		progress.Read(message.Value)
		session.MarkMessage(message, "")
	}
	return nil
}

func join(request compat.Request) (any, error) {
	switch request.Protocol {
	case "cooperative":
		return nil, compat.NotTested("The client has a cooperative assignor, but the test does not use it.")
	case "consumer":
		return nil, compat.Unsupported("the KIP-848 protocol")
	}
	config := config()
	config.Consumer.Offsets.Initial = sarama.OffsetOldest
	config.Consumer.Group.Session.Timeout = compat.SessionTimeout
	config.Consumer.Group.Heartbeat.Interval = compat.HeartbeatInterval
	if request.Instance != nil {
		config.Consumer.Group.InstanceId = *request.Instance
	}
	group, err := sarama.NewConsumerGroup(compat.Bootstrap(), request.Group, config)
	if err != nil {
		return nil, err
	}
	ctx, cancel := context.WithCancel(context.Background())
	done := make(chan struct{})
	go func() {
		defer close(done)
		for ctx.Err() == nil {
			if group.Consume(ctx, []string{request.Topic}, member{request.Topic}) != nil {
				time.Sleep(100 * time.Millisecond) // Back off before joining again.
			}
		}
	}()
	leave = func() {
		cancel()
		<-done
		_ = group.Close()
	}
	return nil, nil
}

// committer commits one offset after the first record, which ends its session.
type committer struct {
	member
	offset int64
}

func (committer committer) ConsumeClaim(session sarama.ConsumerGroupSession, claim sarama.ConsumerGroupClaim) error {
	<-claim.Messages()
	session.MarkOffset(committer.topic, 0, committer.offset, "")
	session.Commit()
	return nil
}

func commit(request compat.Request) (any, error) {
	config := config()
	config.Consumer.Offsets.Initial = sarama.OffsetOldest
	config.Consumer.Offsets.AutoCommit.Enable = false
	group, err := sarama.NewConsumerGroup(compat.Bootstrap(), request.Group, config)
	if err != nil {
		return nil, err
	}
	err = group.Consume(context.Background(), []string{request.Topic}, committer{member{request.Topic}, request.Offset})
	return nil, errors.Join(err, group.Close())
}

var transactional sarama.SyncProducer

func beginTransaction(request compat.Request) (_ any, err error) {
	if transactional == nil {
		config := config()
		config.Producer.Transaction.ID = request.TransactionalID
		config.Producer.RequiredAcks = sarama.WaitForAll
		config.Producer.Idempotent = true
		config.Net.MaxOpenRequests = 1
		if transactional, err = sarama.NewSyncProducer(compat.Bootstrap(), config); err != nil {
			return nil, err
		}
	}
	return nil, transactional.BeginTxn()
}

func sendInTransaction(request compat.Request) (any, error) {
	return nil, send(transactional, request)
}

func endTransaction(request compat.Request) (any, error) {
	if request.Result == "commit" {
		return nil, transactional.CommitTxn()
	}
	return nil, transactional.AbortTxn()
}

// transformer copies the requested records in one transaction, which ends its session.
type transformer struct {
	member
	request compat.Request
	err     error
}

func (transformer *transformer) ConsumeClaim(session sarama.ConsumerGroupSession, claim sarama.ConsumerGroupClaim) error {
	request := transformer.request
	var last *sarama.ConsumerMessage
	for range request.Count {
		last = <-claim.Messages()
		request.Records = append(request.Records, compat.Record{Key: text(last.Key), Value: text(last.Value)})
	}
	metadata := sarama.NewConsumerGroupMetadataFromSession(session, request.Group, nil)
	_, beginErr := beginTransaction(request)
	sendErr := send(transactional, request)
	offsetErr := transactional.AddMessageToTxnWithGroupMetadata(last, metadata, nil)
	_, endErr := endTransaction(request)
	transformer.err = errors.Join(beginErr, sendErr, offsetErr, endErr)
	return nil
}

func transform(request compat.Request) (any, error) {
	config := config()
	config.Consumer.Offsets.Initial = sarama.OffsetOldest
	config.Consumer.Offsets.AutoCommit.Enable = false
	config.Consumer.IsolationLevel = sarama.ReadCommitted
	group, err := sarama.NewConsumerGroup(compat.Bootstrap(), request.Group, config)
	if err != nil {
		return nil, err
	}
	handler := &transformer{member: member{request.Input}, request: request}
	err = group.Consume(context.Background(), []string{request.Input}, handler)
	return nil, errors.Join(err, handler.err, group.Close())
}

func text(value []byte) *string {
	if value == nil {
		return nil
	}
	found := string(value)
	return &found
}

func main() {
	client, err := sarama.NewClient(compat.Bootstrap(), config())
	if err != nil {
		panic(err)
	}
	admin, err := sarama.NewClusterAdminFromClient(client)
	if err != nil {
		panic(err)
	}
	compat.Serve(compat.Operations{
		"produce":           produce,
		"read":              read,
		"join":              join,
		"progress":          progress.Report,
		"commit":            commit,
		"beginTransaction":  beginTransaction,
		"sendInTransaction": sendInTransaction,
		"endTransaction":    endTransaction,
		"transform":         transform,
		"lag": func(request compat.Request) (any, error) {
			committed, err := admin.ListConsumerGroupOffsets(request.Group, map[string][]int32{request.Topic: {0}})
			if err != nil {
				return nil, err
			}
			end, err := client.GetOffset(request.Topic, 0, sarama.OffsetNewest)
			return end - committed.GetBlock(request.Topic, 0).Offset, err
		},
		"offsets": func(request compat.Request) (any, error) {
			earliest, err := client.GetOffset(request.Topic, request.Partition, sarama.OffsetOldest)
			latest, lastErr := client.GetOffset(request.Topic, request.Partition, sarama.OffsetNewest)
			return compat.Offsets{Earliest: earliest, Latest: latest}, errors.Join(err, lastErr)
		},
		"createTopic": func(request compat.Request) (any, error) {
			detail := &sarama.TopicDetail{NumPartitions: request.Partitions, ReplicationFactor: request.ReplicationFactor}
			return nil, admin.CreateTopic(request.Topic, detail, false)
		},
		"deleteTopic": func(request compat.Request) (any, error) { return nil, admin.DeleteTopic(request.Topic) },
		"addPartitions": func(request compat.Request) (any, error) {
			return nil, admin.CreatePartitions(request.Topic, request.Partitions, nil, false)
		},
		"countPartitions": func(request compat.Request) (any, error) {
			topics, err := admin.DescribeTopics([]string{request.Topic})
			if err != nil {
				return nil, err
			}
			return len(topics[0].Partitions), nil
		},
		"deleteRecords": func(request compat.Request) (any, error) {
			return nil, admin.DeleteRecords(request.Topic, map[int32]int64{request.Partition: request.Offset})
		},
		"setConfig": func(request compat.Request) (any, error) {
			changes := map[string]sarama.IncrementalAlterConfigsEntry{
				request.Name: {Operation: sarama.IncrementalAlterConfigsOperationSet, Value: &request.Value},
			}
			return nil, admin.IncrementalAlterConfig(sarama.TopicResource, request.Topic, changes, false)
		},
		"getConfig": func(request compat.Request) (any, error) {
			resource := sarama.ConfigResource{Type: sarama.TopicResource, Name: request.Topic, ConfigNames: []string{request.Name}}
			entries, err := admin.DescribeConfig(resource)
			if err != nil || len(entries) == 0 {
				return nil, err
			}
			return entries[0].Value, nil
		},
		"listBrokers": func(compat.Request) (any, error) {
			brokers, _, err := admin.DescribeCluster()
			var ids []int32
			for _, broker := range brokers {
				ids = append(ids, broker.ID())
			}
			return ids, err
		},
	})
	leave()
}
