// The adapter for segmentio/kafka-go. It implements the operations of src/adapter.ts.
package main

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"strconv"
	"time"

	"compat"

	"github.com/segmentio/kafka-go"
	"github.com/segmentio/kafka-go/sasl"
	"github.com/segmentio/kafka-go/sasl/plain"
	"github.com/segmentio/kafka-go/sasl/scram"
)

const timeout = 30 * time.Second

var (
	ctx    = context.Background()
	client = &kafka.Client{Addr: kafka.TCP(compat.Bootstrap()...), Timeout: timeout, Transport: transport()}
	codecs = map[string]kafka.Compression{
		"gzip": kafka.Gzip, "snappy": kafka.Snappy, "lz4": kafka.Lz4, "zstd": kafka.Zstd,
	}
	acks = map[any]kafka.RequiredAcks{0.0: kafka.RequireNone, 1.0: kafka.RequireOne, "all": kafka.RequireAll}
)

func transport() kafka.RoundTripper {
	if compat.TLS == nil {
		return kafka.DefaultTransport
	}
	return &kafka.Transport{TLS: compat.TLS, SASL: mechanism()}
}

// mechanism returns nil without a login, and for OAUTHBEARER, which kafka-go does not include.
func mechanism() sasl.Mechanism {
	login := compat.SASL
	if login == nil || login.Mechanism == "OAUTHBEARER" {
		return nil
	}
	if login.Mechanism == "PLAIN" {
		return plain.Mechanism{Username: login.Username, Password: login.Password}
	}
	algorithms := map[string]scram.Algorithm{"SCRAM-SHA-256": scram.SHA256, "SCRAM-SHA-512": scram.SHA512}
	return compat.Must(scram.Mechanism(algorithms[login.Mechanism], login.Username, login.Password))
}

func produce(request compat.Request) (any, error) {
	if compat.SASL != nil && mechanism() == nil {
		return nil, compat.Unsupported(compat.SASL.Mechanism)
	}
	writer := &kafka.Writer{
		Addr:                   client.Addr,
		Transport:              client.Transport,
		Topic:                  request.Topic,
		Balancer:               &kafka.Hash{},
		BatchTimeout:           10 * time.Millisecond,
		Compression:            codecs[request.Codec],
		RequiredAcks:           acks[request.Acks],
		AllowAutoTopicCreation: true,
	}
	var messages []kafka.Message
	for _, record := range request.Records {
		message := kafka.Message{Key: bytesOf(record.Key), Value: bytesOf(record.Value)}
		for _, name := range record.HeaderNames() {
			value := record.Headers[name]
			message.Headers = append(message.Headers, kafka.Header{Key: name, Value: []byte(value)})
		}
		messages = append(messages, message)
	}
	return nil, errors.Join(writer.WriteMessages(ctx, messages...), writer.Close())
}

// withoutTransactions reports that kafka-go has only the raw requests of transactions. Its Writer
// cannot join one, and its Reader returns aborted records at either isolation level.
func withoutTransactions(compat.Request) (any, error) {
	return nil, compat.Unsupported("transactions")
}

func read(request compat.Request) (any, error) {
	if request.Isolation != "" {
		return withoutTransactions(request)
	}
	reader := kafka.NewReader(kafka.ReaderConfig{
		Brokers:   compat.Bootstrap(),
		Dialer:    dialer(),
		Topic:     request.Topic,
		Partition: int(request.Partition),
		MaxWait:   500 * time.Millisecond,
	})
	defer reader.Close()
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	if err := seek(ctx, reader, request.From); err != nil {
		return nil, err
	}
	records := []compat.Record{}
	for len(records) < request.Count {
		message, err := reader.FetchMessage(ctx)
		if err != nil {
			return nil, fmt.Errorf("read only %d records: %w", len(records), err)
		}
		headers := map[string]string{}
		for _, header := range message.Headers {
			headers[header.Key] = string(header.Value)
		}
		records = append(records, compat.Record{
			Offset: message.Offset, Key: textOf(message.Key), Value: textOf(message.Value), Headers: headers,
		})
	}
	return records, nil
}

func seek(ctx context.Context, reader *kafka.Reader, start compat.Start) error {
	if start.Offset != nil {
		return reader.SetOffset(*start.Offset)
	}
	return reader.SetOffsetAt(ctx, time.UnixMilli(start.TimeMs))
}

// dialer has a unique client id, by which the assignment of a group member can be found.
func dialer() *kafka.Dialer {
	return &kafka.Dialer{ClientID: strconv.Itoa(rand.Int()), Timeout: timeout, TLS: compat.TLS, SASLMechanism: mechanism()}
}

func groupReader(request compat.Request) *kafka.Reader {
	return kafka.NewReader(kafka.ReaderConfig{
		Brokers:           compat.Bootstrap(),
		Dialer:            dialer(),
		GroupID:           request.Group,
		Topic:             request.Topic,
		MaxWait:           500 * time.Millisecond,
		SessionTimeout:    compat.SessionTimeout,
		HeartbeatInterval: compat.HeartbeatInterval,
		CommitInterval:    100 * time.Millisecond,
		JoinGroupBackoff:  500 * time.Millisecond,
	})
}

var (
	member   *kafka.Reader
	progress compat.Progress
	leave    = func() {}
)

func join(request compat.Request) (any, error) {
	switch {
	case request.Protocol == "cooperative":
		return nil, compat.Unsupported("cooperative rebalancing")
	case request.Protocol == "consumer":
		return nil, compat.Unsupported("the KIP-848 protocol")
	case request.Instance != nil:
		return nil, compat.Unsupported("static membership in its Reader")
	}
	member = groupReader(request)
	ctx, cancel := context.WithCancel(ctx)
	done := make(chan struct{})
	go func() {
		defer close(done)
		for ctx.Err() == nil {
			// The reader reports connection errors here and then reconnects by itself.
			if message, err := member.ReadMessage(ctx); err == nil {
				progress.Read(message.Value)
			}
		}
	}()
	leave = func() {
		cancel()
		<-done
		_ = member.Close()
	}
	return nil, nil
}

// reportProgress takes the assignment from the coordinator, because a Reader does not expose it.
func reportProgress(request compat.Request) (any, error) {
	config := member.Config()
	response, err := client.DescribeGroups(ctx, &kafka.DescribeGroupsRequest{GroupIDs: []string{config.GroupID}})
	var partitions []int32
	// While the coordinator is unavailable the member has no known assignment, and the test polls again.
	if err == nil && response.Groups[0].GroupState == "Stable" {
		for _, described := range response.Groups[0].Members {
			if described.ClientID != config.Dialer.ClientID {
				continue
			}
			for _, topic := range described.MemberAssignments.Topics {
				for _, partition := range topic.Partitions {
					partitions = append(partitions, int32(partition))
				}
			}
		}
	}
	progress.Assigned(partitions)
	return progress.Report(request)
}

func commit(request compat.Request) (any, error) {
	reader := groupReader(request)
	message, err := reader.FetchMessage(ctx)
	if err != nil {
		return nil, err
	}
	message.Offset = request.Offset - 1 // The reader commits the offset after the message.
	return nil, errors.Join(reader.CommitMessages(ctx, message), reader.Close())
}

func lag(request compat.Request) (any, error) {
	response, err := client.OffsetFetch(ctx, &kafka.OffsetFetchRequest{
		GroupID: request.Group, Topics: map[string][]int{request.Topic: {0}},
	})
	if err != nil {
		return nil, err
	}
	if response.Error != nil {
		return nil, response.Error
	}
	bounds, err := listOffsets(request.Topic, 0)
	return bounds.Latest - response.Topics[request.Topic][0].CommittedOffset, err
}

func listOffsets(topic string, partition int) (compat.Offsets, error) {
	response, err := client.ListOffsets(ctx, &kafka.ListOffsetsRequest{
		Topics: map[string][]kafka.OffsetRequest{topic: {kafka.FirstOffsetOf(partition), kafka.LastOffsetOf(partition)}},
	})
	if err != nil {
		return compat.Offsets{}, err
	}
	listed := response.Topics[topic][0]
	return compat.Offsets{Earliest: listed.FirstOffset, Latest: listed.LastOffset}, listed.Error
}

func createTopic(request compat.Request) (any, error) {
	response, err := client.CreateTopics(ctx, &kafka.CreateTopicsRequest{Topics: []kafka.TopicConfig{{
		Topic: request.Topic, NumPartitions: int(request.Partitions), ReplicationFactor: int(request.ReplicationFactor),
	}}})
	if err != nil {
		return nil, err
	}
	return nil, response.Errors[request.Topic]
}

func deleteTopic(request compat.Request) (any, error) {
	response, err := client.DeleteTopics(ctx, &kafka.DeleteTopicsRequest{Topics: []string{request.Topic}})
	if err != nil {
		return nil, err
	}
	return nil, response.Errors[request.Topic]
}

func addPartitions(request compat.Request) (any, error) {
	response, err := client.CreatePartitions(ctx, &kafka.CreatePartitionsRequest{
		Topics: []kafka.TopicPartitionsConfig{{Name: request.Topic, Count: request.Partitions}},
	})
	if err != nil {
		return nil, err
	}
	return nil, response.Errors[request.Topic]
}

func countPartitions(request compat.Request) (any, error) {
	response, err := client.Metadata(ctx, &kafka.MetadataRequest{Topics: []string{request.Topic}})
	if err != nil {
		return nil, err
	}
	return len(response.Topics[0].Partitions), response.Topics[0].Error
}

func setConfig(request compat.Request) (any, error) {
	response, err := client.IncrementalAlterConfigs(ctx, &kafka.IncrementalAlterConfigsRequest{
		Resources: []kafka.IncrementalAlterConfigsRequestResource{{
			ResourceType: kafka.ResourceTypeTopic,
			ResourceName: request.Topic,
			Configs:      []kafka.IncrementalAlterConfigsRequestConfig{{Name: request.Name, Value: request.Value}},
		}},
	})
	if err != nil {
		return nil, err
	}
	return nil, response.Resources[0].Error
}

func getConfig(request compat.Request) (any, error) {
	response, err := client.DescribeConfigs(ctx, &kafka.DescribeConfigsRequest{
		Resources: []kafka.DescribeConfigRequestResource{{
			ResourceType: kafka.ResourceTypeTopic, ResourceName: request.Topic, ConfigNames: []string{request.Name},
		}},
	})
	if err != nil {
		return nil, err
	}
	if err := response.Resources[0].Error; err != nil {
		return nil, err
	}
	return response.Resources[0].ConfigEntries[0].ConfigValue, nil
}

func listBrokers(compat.Request) (any, error) {
	response, err := client.Metadata(ctx, &kafka.MetadataRequest{})
	if err != nil {
		return nil, err
	}
	var ids []int
	for _, broker := range response.Brokers {
		ids = append(ids, broker.ID)
	}
	return ids, nil
}

func bytesOf(text *string) []byte {
	if text == nil {
		return nil
	}
	return []byte(*text)
}

func textOf(bytes []byte) *string {
	if bytes == nil {
		return nil
	}
	text := string(bytes)
	return &text
}

func main() {
	compat.Serve(compat.Operations{
		"produce":          produce,
		"read":             read,
		"join":             join,
		"progress":         reportProgress,
		"commit":           commit,
		"lag":              lag,
		"createTopic":      createTopic,
		"deleteTopic":      deleteTopic,
		"addPartitions":    addPartitions,
		"countPartitions":  countPartitions,
		"setConfig":        setConfig,
		"getConfig":        getConfig,
		"listBrokers":      listBrokers,
		"beginTransaction": withoutTransactions,
		"transform":        withoutTransactions,
		"deleteRecords": func(compat.Request) (any, error) {
			return nil, compat.Unsupported("DeleteRecords")
		},
		"offsets": func(request compat.Request) (any, error) {
			return listOffsets(request.Topic, int(request.Partition))
		},
	})
	leave()
}
