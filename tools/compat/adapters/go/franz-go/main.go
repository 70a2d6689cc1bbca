// franz-go as the exam asks for it (src/client-port.ts).
package main

import (
	"context"
	"errors"
	"maps"
	"slices"
	"time"

	"compat"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kgo"
)

var codecs = map[string]kgo.CompressionCodec{
	"none": kgo.NoCompression(), "gzip": kgo.GzipCompression(), "snappy": kgo.SnappyCompression(),
	"lz4": kgo.Lz4Compression(), "zstd": kgo.ZstdCompression(),
}

func open(options ...kgo.Opt) *kgo.Client {
	client, err := kgo.NewClient(append(options, kgo.SeedBrokers(compat.Bootstrap()...))...)
	if err != nil {
		panic(err)
	}
	return client
}

func produce(asked compat.Asked) (any, error) {
	options := []kgo.Opt{kgo.ProducerBatchCompression(codecs[asked.Codec]), kgo.AllowAutoTopicCreation()}
	switch asked.Acks {
	case "all":
	case 1.0:
		options = append(options, kgo.RequiredAcks(kgo.LeaderAck()), kgo.DisableIdempotentWrite())
	default:
		options = append(options, kgo.RequiredAcks(kgo.NoAck()), kgo.DisableIdempotentWrite())
	}
	client := open(options...)
	defer client.Close()
	var records []*kgo.Record
	for _, each := range asked.Records {
		record := &kgo.Record{Topic: asked.Topic, Key: bytes(each.Key), Value: bytes(each.Value)}
		for name, value := range each.Headers {
			record.Headers = append(record.Headers, kgo.RecordHeader{Key: name, Value: []byte(value)})
		}
		records = append(records, record)
	}
	return nil, client.ProduceSync(context.Background(), records...).FirstErr()
}

func read(asked compat.Asked) (any, error) {
	from := kgo.NewOffset().AfterMilli(asked.From.TimeMs)
	if asked.From.Offset != nil {
		from = kgo.NewOffset().At(*asked.From.Offset)
	}
	client := open(kgo.ConsumePartitions(map[string]map[int32]kgo.Offset{asked.Topic: {asked.Partition: from}}))
	defer client.Close()
	ctx, cancel := context.WithTimeout(context.Background(), 30*time.Second)
	defer cancel()
	found := []compat.Record{}
	for len(found) < asked.Count {
		fetches := client.PollFetches(ctx)
		if err := fetches.Err(); err != nil {
			return nil, err
		}
		fetches.EachRecord(func(record *kgo.Record) {
			headers := map[string]string{}
			for _, header := range record.Headers {
				headers[header.Key] = string(header.Value)
			}
			found = append(found, compat.Record{Offset: record.Offset, Key: text(record.Key), Value: text(record.Value), Headers: headers})
		})
	}
	return found[:asked.Count], nil
}

var progress compat.Progress
var leave = func() {}

func join(asked compat.Asked) (any, error) {
	background := context.Background()
	if asked.Protocol == "consumer" {
		// It has this protocol, and no option for it yet.
		var wanted any = "opt_in_kafka_next_gen_balancer_beta"
		background = context.WithValue(background, wanted, true)
	}
	var more []kgo.Opt
	if asked.Protocol == "classic" {
		more = append(more, kgo.Balancers(kgo.RangeBalancer()))
	}
	if asked.Instance != nil {
		more = append(more, kgo.InstanceID(*asked.Instance))
	}
	held := map[int32]bool{}
	show := func() { progress.Assigned(slices.Collect(maps.Keys(held))) }
	gone := func(_ context.Context, _ *kgo.Client, lost map[string][]int32) {
		for _, partition := range lost[asked.Topic] {
			delete(held, partition)
		}
		show()
	}
	client := open(append(more,
		kgo.WithContext(background),
		kgo.ConsumerGroup(asked.Group), kgo.ConsumeTopics(asked.Topic),
		kgo.ConsumeResetOffset(kgo.NewOffset().AtStart()),
		kgo.SessionTimeout(compat.SessionTimeout), kgo.HeartbeatInterval(compat.HeartbeatInterval),
		kgo.OnPartitionsAssigned(func(_ context.Context, _ *kgo.Client, added map[string][]int32) {
			for _, partition := range added[asked.Topic] {
				held[partition] = true
			}
			show()
		}),
		kgo.OnPartitionsRevoked(func(ctx context.Context, client *kgo.Client, lost map[string][]int32) {
			_ = client.CommitUncommittedOffsets(ctx)
			gone(ctx, client, lost)
		}),
		kgo.OnPartitionsLost(gone),
	)...)
	ctx, cancel := context.WithCancel(context.Background())
	done := make(chan struct{})
	go func() {
		defer close(done)
		for ctx.Err() == nil {
			client.PollFetches(ctx).EachRecord(func(record *kgo.Record) { progress.Read(record.Value) })
		}
	}()
	leave = func() {
		cancel()
		<-done
		client.Close()
	}
	return nil, nil
}

func commit(asked compat.Asked) (any, error) {
	client := open(kgo.ConsumerGroup(asked.Group), kgo.ConsumeTopics(asked.Topic), kgo.DisableAutoCommit())
	defer client.Close()
	ctx := context.Background()
	if err := client.PollFetches(ctx).Err(); err != nil {
		return nil, err
	}
	return nil, client.CommitRecords(ctx, &kgo.Record{Topic: asked.Topic, Offset: asked.Offset - 1, LeaderEpoch: -1})
}

func bytes(value *string) []byte {
	if value == nil {
		return nil
	}
	return []byte(*value)
}

func text(value []byte) *string {
	if value == nil {
		return nil
	}
	found := string(value)
	return &found
}

func main() {
	admin := kadm.NewClient(open())
	defer admin.Close()
	ctx := context.Background()
	offsets := func(asked compat.Asked) (any, error) {
		earliest, err := admin.ListStartOffsets(ctx, asked.Topic)
		latest, lastErr := admin.ListEndOffsets(ctx, asked.Topic)
		start, _ := earliest.Lookup(asked.Topic, asked.Partition)
		end, _ := latest.Lookup(asked.Topic, asked.Partition)
		return compat.Offsets{Earliest: start.Offset, Latest: end.Offset}, errors.Join(err, lastErr, start.Err, end.Err)
	}
	compat.AnswerLines(compat.Verbs{
		"produce":  produce,
		"read":     read,
		"join":     join,
		"progress": progress.Answer,
		"offsets":  offsets,
		"commit":   commit,
		"lag": func(asked compat.Asked) (any, error) {
			lags, err := admin.Lag(ctx, asked.Group)
			return lags[asked.Group].Lag.Total(), errors.Join(err, lags.Error())
		},
		"createTopic": func(asked compat.Asked) (any, error) {
			_, err := admin.CreateTopic(ctx, asked.Partitions, asked.ReplicationFactor, nil, asked.Topic)
			return nil, err
		},
		"deleteTopic": func(asked compat.Asked) (any, error) {
			_, err := admin.DeleteTopic(ctx, asked.Topic)
			return nil, err
		},
		"addPartitions": func(asked compat.Asked) (any, error) {
			updated, err := admin.UpdatePartitions(ctx, int(asked.Partitions), asked.Topic)
			return nil, errors.Join(err, updated.Error())
		},
		"countPartitions": func(asked compat.Asked) (any, error) {
			topics, err := admin.ListTopics(ctx, asked.Topic)
			return len(topics[asked.Topic].Partitions), err
		},
		"deleteRecords": func(asked compat.Asked) (any, error) {
			var below kadm.Offsets
			below.AddOffset(asked.Topic, asked.Partition, asked.Offset, -1)
			deleted, err := admin.DeleteRecords(ctx, below)
			return nil, errors.Join(err, deleted.Error())
		},
		"setConfig": func(asked compat.Asked) (any, error) {
			change := kadm.AlterConfig{Op: kadm.SetConfig, Name: asked.Name, Value: &asked.Value}
			altered, err := admin.AlterTopicConfigs(ctx, []kadm.AlterConfig{change}, asked.Topic)
			if err != nil {
				return nil, err
			}
			return nil, altered[0].Err
		},
		"getConfig": func(asked compat.Asked) (any, error) {
			described, err := admin.DescribeTopicConfigs(ctx, asked.Topic)
			if err != nil {
				return nil, err
			}
			for _, config := range described[0].Configs {
				if config.Key == asked.Name {
					return config.MaybeValue(), described[0].Err
				}
			}
			return nil, described[0].Err
		},
		"listBrokers": func(compat.Asked) (any, error) {
			brokers, err := admin.ListBrokers(ctx)
			return brokers.NodeIDs(), err
		},
	})
	leave()
}
