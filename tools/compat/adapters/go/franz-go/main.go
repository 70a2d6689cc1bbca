// The adapter for franz-go. It implements the operations of src/adapter.ts.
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
	"github.com/twmb/franz-go/pkg/sasl"
	"github.com/twmb/franz-go/pkg/sasl/oauth"
	"github.com/twmb/franz-go/pkg/sasl/plain"
	"github.com/twmb/franz-go/pkg/sasl/scram"
)

var codecs = map[string]kgo.CompressionCodec{
	"none": kgo.NoCompression(), "gzip": kgo.GzipCompression(), "snappy": kgo.SnappyCompression(),
	"lz4": kgo.Lz4Compression(), "zstd": kgo.ZstdCompression(),
}

func open(options ...kgo.Opt) *kgo.Client {
	options = append(options, kgo.SeedBrokers(compat.Bootstrap()...))
	if compat.TLS != nil {
		options = append(options, kgo.DialTLSConfig(compat.TLS))
	}
	if compat.SASL != nil {
		options = append(options, kgo.SASL(mechanism(compat.SASL)))
	}
	client, err := kgo.NewClient(options...)
	if err != nil {
		panic(err)
	}
	return client
}

func mechanism(login *compat.Login) sasl.Mechanism {
	switch login.Mechanism {
	case "PLAIN":
		return plain.Auth{User: login.Username, Pass: login.Password}.AsMechanism()
	case "SCRAM-SHA-256":
		return scram.Auth{User: login.Username, Pass: login.Password}.AsSha256Mechanism()
	case "SCRAM-SHA-512":
		return scram.Auth{User: login.Username, Pass: login.Password}.AsSha512Mechanism()
	default:
		return oauth.Auth{Token: login.Token}.AsMechanism()
	}
}

func produce(request compat.Request) (any, error) {
	options := []kgo.Opt{kgo.ProducerBatchCompression(codecs[request.Codec]), kgo.AllowAutoTopicCreation()}
	switch request.Acks {
	case "all":
	case 1.0:
		options = append(options, kgo.RequiredAcks(kgo.LeaderAck()), kgo.DisableIdempotentWrite())
	default:
		options = append(options, kgo.RequiredAcks(kgo.NoAck()), kgo.DisableIdempotentWrite())
	}
	client := open(options...)
	defer client.Close()
	// The producer retries a failed login forever, so an application checks its login with Ping.
	if compat.SASL != nil {
		if err := client.Ping(context.Background()); err != nil {
			return nil, err
		}
	}
	return nil, send(client, request)
}

func send(client *kgo.Client, request compat.Request) error {
	var records []*kgo.Record
	for _, each := range request.Records {
		record := &kgo.Record{Topic: request.Topic, Key: bytes(each.Key), Value: bytes(each.Value)}
		for _, name := range each.HeaderNames() {
			value := each.Headers[name]
			record.Headers = append(record.Headers, kgo.RecordHeader{Key: name, Value: []byte(value)})
		}
		records = append(records, record)
	}
	return client.ProduceSync(context.Background(), records...).FirstErr()
}

func read(request compat.Request) (any, error) {
	from := kgo.NewOffset().AfterMilli(request.From.TimeMs)
	if request.From.Offset != nil {
		from = kgo.NewOffset().At(*request.From.Offset)
	}
	options := []kgo.Opt{kgo.ConsumePartitions(map[string]map[int32]kgo.Offset{request.Topic: {request.Partition: from}})}
	if request.Isolation == "read_committed" {
		options = append(options, kgo.FetchIsolationLevel(kgo.ReadCommitted()))
	}
	client := open(options...)
	defer client.Close()
	ctx, cancel := context.WithTimeout(context.Background(), 30*time.Second)
	defer cancel()
	found := []compat.Record{}
	for len(found) < request.Count {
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
	return found[:request.Count], nil
}

var progress compat.Progress
var leave = func() {}

func join(request compat.Request) (any, error) {
	background := context.Background()
	if request.Protocol == "consumer" {
		// franz-go enables KIP-848 through this context key. It has no option for it yet.
		var optInKey any = "opt_in_kafka_next_gen_balancer_beta"
		background = context.WithValue(background, optInKey, true)
	}
	var extra []kgo.Opt
	if request.Protocol == "classic" {
		extra = append(extra, kgo.Balancers(kgo.RangeBalancer()))
	}
	if request.Protocol == "consumer" {
		// If the coordinator dies during an OffsetFetch, the client keeps dialing it until the
		// next metadata refresh, which by default takes up to five minutes.
		extra = append(extra, kgo.MetadataMaxAge(10*time.Second))
	}
	if request.Instance != nil {
		extra = append(extra, kgo.InstanceID(*request.Instance))
	}
	assigned := map[int32]bool{}
	publish := func() { progress.Assigned(slices.Collect(maps.Keys(assigned))) }
	remove := func(_ context.Context, _ *kgo.Client, lost map[string][]int32) {
		for _, partition := range lost[request.Topic] {
			delete(assigned, partition)
		}
		publish()
	}
	client := open(append(extra,
		kgo.WithContext(background),
		kgo.ConsumerGroup(request.Group), kgo.ConsumeTopics(request.Topic),
		kgo.ConsumeResetOffset(kgo.NewOffset().AtStart()),
		kgo.SessionTimeout(compat.SessionTimeout), kgo.HeartbeatInterval(compat.HeartbeatInterval),
		kgo.OnPartitionsAssigned(func(_ context.Context, _ *kgo.Client, added map[string][]int32) {
			for _, partition := range added[request.Topic] {
				assigned[partition] = true
			}
			publish()
		}),
		kgo.OnPartitionsRevoked(func(ctx context.Context, client *kgo.Client, lost map[string][]int32) {
			_ = client.CommitUncommittedOffsets(ctx)
			remove(ctx, client, lost)
		}),
		kgo.OnPartitionsLost(remove),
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

func commit(request compat.Request) (any, error) {
	client := open(kgo.ConsumerGroup(request.Group), kgo.ConsumeTopics(request.Topic), kgo.DisableAutoCommit())
	defer client.Close()
	ctx := context.Background()
	if err := client.PollFetches(ctx).Err(); err != nil {
		return nil, err
	}
	return nil, client.CommitRecords(ctx, &kgo.Record{Topic: request.Topic, Offset: request.Offset - 1, LeaderEpoch: -1})
}

var transactional *kgo.Client

func beginTransaction(request compat.Request) (any, error) {
	if transactional == nil {
		transactional = open(kgo.TransactionalID(request.TransactionalID))
	}
	return nil, transactional.BeginTransaction()
}

func sendInTransaction(request compat.Request) (any, error) {
	return nil, send(transactional, request)
}

func endTransaction(request compat.Request) (any, error) {
	return nil, transactional.EndTransaction(context.Background(), request.Result == "commit")
}

func transform(request compat.Request) (any, error) {
	session, err := kgo.NewGroupTransactSession(
		kgo.SeedBrokers(compat.Bootstrap()...), kgo.TransactionalID(request.TransactionalID),
		kgo.ConsumerGroup(request.Group), kgo.ConsumeTopics(request.Input),
		kgo.FetchIsolationLevel(kgo.ReadCommitted()),
	)
	if err != nil {
		return nil, err
	}
	defer session.Close()
	ctx := context.Background()
	var copies []*kgo.Record
	for len(copies) < request.Count {
		fetches := session.PollFetches(ctx)
		if err := fetches.Err(); err != nil {
			return nil, err
		}
		fetches.EachRecord(func(record *kgo.Record) {
			copies = append(copies, &kgo.Record{Topic: request.Topic, Key: record.Key, Value: record.Value})
		})
	}
	if err := session.Begin(); err != nil {
		return nil, err
	}
	if err := session.ProduceSync(ctx, copies...).FirstErr(); err != nil {
		return nil, err
	}
	_, err = session.End(ctx, request.Result == "commit")
	return nil, err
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
	offsets := func(request compat.Request) (any, error) {
		earliest, err := admin.ListStartOffsets(ctx, request.Topic)
		latest, lastErr := admin.ListEndOffsets(ctx, request.Topic)
		start, _ := earliest.Lookup(request.Topic, request.Partition)
		end, _ := latest.Lookup(request.Topic, request.Partition)
		return compat.Offsets{Earliest: start.Offset, Latest: end.Offset}, errors.Join(err, lastErr, start.Err, end.Err)
	}
	compat.Serve(compat.Operations{
		"produce":           produce,
		"read":              read,
		"join":              join,
		"progress":          progress.Report,
		"offsets":           offsets,
		"commit":            commit,
		"beginTransaction":  beginTransaction,
		"sendInTransaction": sendInTransaction,
		"endTransaction":    endTransaction,
		"transform":         transform,
		"lag": func(request compat.Request) (any, error) {
			// The client does not retry a FindCoordinator that went to the dead bootstrap address,
			// so it must learn the brokers first.
			if _, err := admin.BrokerMetadata(ctx); err != nil {
				return nil, err
			}
			lags, err := admin.Lag(ctx, request.Group)
			return lags[request.Group].Lag.Total(), errors.Join(err, lags.Error())
		},
		"createTopic": func(request compat.Request) (any, error) {
			_, err := admin.CreateTopic(ctx, request.Partitions, request.ReplicationFactor, nil, request.Topic)
			return nil, err
		},
		"deleteTopic": func(request compat.Request) (any, error) {
			_, err := admin.DeleteTopic(ctx, request.Topic)
			return nil, err
		},
		"addPartitions": func(request compat.Request) (any, error) {
			updated, err := admin.UpdatePartitions(ctx, int(request.Partitions), request.Topic)
			return nil, errors.Join(err, updated.Error())
		},
		"countPartitions": func(request compat.Request) (any, error) {
			topics, err := admin.ListTopics(ctx, request.Topic)
			return len(topics[request.Topic].Partitions), err
		},
		"deleteRecords": func(request compat.Request) (any, error) {
			var below kadm.Offsets
			below.AddOffset(request.Topic, request.Partition, request.Offset, -1)
			deleted, err := admin.DeleteRecords(ctx, below)
			return nil, errors.Join(err, deleted.Error())
		},
		"setConfig": func(request compat.Request) (any, error) {
			change := kadm.AlterConfig{Op: kadm.SetConfig, Name: request.Name, Value: &request.Value}
			altered, err := admin.AlterTopicConfigs(ctx, []kadm.AlterConfig{change}, request.Topic)
			if err != nil {
				return nil, err
			}
			return nil, altered[0].Err
		},
		"getConfig": func(request compat.Request) (any, error) {
			described, err := admin.DescribeTopicConfigs(ctx, request.Topic)
			if err != nil {
				return nil, err
			}
			for _, config := range described[0].Configs {
				if config.Key == request.Name {
					return config.MaybeValue(), described[0].Err
				}
			}
			return nil, described[0].Err
		},
		"listBrokers": func(compat.Request) (any, error) {
			brokers, err := admin.ListBrokers(ctx)
			return brokers.NodeIDs(), err
		},
	})
	leave()
}
