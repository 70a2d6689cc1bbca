// sarama as the exam asks for it (src/client-port.ts).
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
	return config
}

func produce(asked compat.Asked) (any, error) {
	config := config()
	config.Producer.Compression = codecs[asked.Codec]
	switch asked.Acks {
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
	var messages []*sarama.ProducerMessage
	for _, each := range asked.Records {
		message := &sarama.ProducerMessage{Topic: asked.Topic}
		if each.Key != nil {
			message.Key = sarama.StringEncoder(*each.Key)
		}
		if each.Value != nil {
			message.Value = sarama.StringEncoder(*each.Value)
		}
		for name, value := range each.Headers {
			message.Headers = append(message.Headers, sarama.RecordHeader{Key: []byte(name), Value: []byte(value)})
		}
		messages = append(messages, message)
	}
	return nil, errors.Join(producer.SendMessages(messages), producer.Close())
}

func read(asked compat.Asked) (any, error) {
	client, err := sarama.NewClient(compat.Bootstrap(), config())
	if err != nil {
		return nil, err
	}
	defer client.Close()
	var from int64
	if asked.From.Offset != nil {
		from = *asked.From.Offset
	} else if from, err = client.GetOffset(asked.Topic, asked.Partition, asked.From.TimeMs); err != nil {
		return nil, err
	}
	consumer, err := sarama.NewConsumerFromClient(client)
	if err != nil {
		return nil, err
	}
	partition, err := consumer.ConsumePartition(asked.Topic, asked.Partition, from)
	if err != nil {
		return nil, err
	}
	defer partition.Close()
	found := []compat.Record{}
	for len(found) < asked.Count {
		select {
		case message := <-partition.Messages():
			headers := map[string]string{}
			for _, header := range message.Headers {
				headers[string(header.Key)] = string(header.Value)
			}
			found = append(found, compat.Record{Offset: message.Offset, Key: text(message.Key), Value: text(message.Value), Headers: headers})
		case <-time.After(30 * time.Second):
			return nil, fmt.Errorf("only %d records came", len(found))
		}
	}
	return found, nil
}

var progress compat.Progress
var leave = func() {}

// member hears of each generation of its group.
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

func join(asked compat.Asked) (any, error) {
	if asked.Protocol != "classic" {
		return nil, compat.ErrUnsupported
	}
	config := config()
	config.Consumer.Offsets.Initial = sarama.OffsetOldest
	config.Consumer.Group.Session.Timeout = compat.SessionTimeout
	config.Consumer.Group.Heartbeat.Interval = compat.HeartbeatInterval
	if asked.Instance != nil {
		config.Consumer.Group.InstanceId = *asked.Instance
	}
	group, err := sarama.NewConsumerGroup(compat.Bootstrap(), asked.Group, config)
	if err != nil {
		return nil, err
	}
	ctx, cancel := context.WithCancel(context.Background())
	done := make(chan struct{})
	go func() {
		defer close(done)
		for ctx.Err() == nil {
			if group.Consume(ctx, []string{asked.Topic}, member{asked.Topic}) != nil {
				time.Sleep(100 * time.Millisecond) // it asks again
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

func commit(asked compat.Asked) (any, error) {
	config := config()
	config.Consumer.Offsets.Initial = sarama.OffsetOldest
	config.Consumer.Offsets.AutoCommit.Enable = false
	group, err := sarama.NewConsumerGroup(compat.Bootstrap(), asked.Group, config)
	if err != nil {
		return nil, err
	}
	err = group.Consume(context.Background(), []string{asked.Topic}, committer{member{asked.Topic}, asked.Offset})
	return nil, errors.Join(err, group.Close())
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
	compat.AnswerLines(compat.Verbs{
		"produce":  produce,
		"read":     read,
		"join":     join,
		"progress": progress.Answer,
		"commit":   commit,
		"lag": func(asked compat.Asked) (any, error) {
			committed, err := admin.ListConsumerGroupOffsets(asked.Group, map[string][]int32{asked.Topic: {0}})
			if err != nil {
				return nil, err
			}
			end, err := client.GetOffset(asked.Topic, 0, sarama.OffsetNewest)
			return end - committed.GetBlock(asked.Topic, 0).Offset, err
		},
		"offsets": func(asked compat.Asked) (any, error) {
			earliest, err := client.GetOffset(asked.Topic, asked.Partition, sarama.OffsetOldest)
			latest, lastErr := client.GetOffset(asked.Topic, asked.Partition, sarama.OffsetNewest)
			return compat.Offsets{Earliest: earliest, Latest: latest}, errors.Join(err, lastErr)
		},
		"createTopic": func(asked compat.Asked) (any, error) {
			detail := &sarama.TopicDetail{NumPartitions: asked.Partitions, ReplicationFactor: asked.ReplicationFactor}
			return nil, admin.CreateTopic(asked.Topic, detail, false)
		},
		"deleteTopic": func(asked compat.Asked) (any, error) { return nil, admin.DeleteTopic(asked.Topic) },
		"addPartitions": func(asked compat.Asked) (any, error) {
			return nil, admin.CreatePartitions(asked.Topic, asked.Partitions, nil, false)
		},
		"countPartitions": func(asked compat.Asked) (any, error) {
			topics, err := admin.DescribeTopics([]string{asked.Topic})
			if err != nil {
				return nil, err
			}
			return len(topics[0].Partitions), nil
		},
		"deleteRecords": func(asked compat.Asked) (any, error) {
			return nil, admin.DeleteRecords(asked.Topic, map[int32]int64{asked.Partition: asked.Offset})
		},
		"setConfig": func(asked compat.Asked) (any, error) {
			changes := map[string]sarama.IncrementalAlterConfigsEntry{
				asked.Name: {Operation: sarama.IncrementalAlterConfigsOperationSet, Value: &asked.Value},
			}
			return nil, admin.IncrementalAlterConfig(sarama.TopicResource, asked.Topic, changes, false)
		},
		"getConfig": func(asked compat.Asked) (any, error) {
			resource := sarama.ConfigResource{Type: sarama.TopicResource, Name: asked.Topic, ConfigNames: []string{asked.Name}}
			entries, err := admin.DescribeConfig(resource)
			if err != nil || len(entries) == 0 {
				return nil, err
			}
			return entries[0].Value, nil
		},
		"listBrokers": func(compat.Asked) (any, error) {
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
