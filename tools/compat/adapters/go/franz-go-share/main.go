// The adapter for franz-go's share consumer. It implements the operations of src/share/consumer.ts.
package main

import (
	"context"
	"errors"
	"sync"
	"time"

	"compat"

	"github.com/twmb/franz-go/pkg/kgo"
)

var (
	client    *kgo.Client
	held      []*kgo.Record
	mutex     sync.Mutex
	ackErrors []string
)

func main() {
	compat.Serve(compat.Operations{"join": join, "poll": poll, "acknowledge": acknowledge})
	leave()
}

func leave() {
	if client != nil {
		client.Close()
	}
}

func join(request compat.Request) (result any, err error) {
	leave()
	options := []kgo.Opt{
		kgo.SeedBrokers(compat.Bootstrap()...),
		kgo.ShareGroup(request.Group),
		kgo.ConsumeTopics(request.Topic),
		kgo.ShareAckCallback(onAcknowledged),
		// Acknowledgements wait for the current fetch. This is the default of the other clients.
		kgo.FetchMaxWait(500 * time.Millisecond),
	}
	if count := int32(request.Count); count > 0 {
		options = append(options, kgo.ShareMaxRecords(count), kgo.ShareMaxRecordsStrict())
	}
	client, err = kgo.NewClient(options...)
	return nil, err
}

func onAcknowledged(_ *kgo.Client, results kgo.ShareAckResults) {
	mutex.Lock()
	defer mutex.Unlock()
	if err := results.Error(); err != nil {
		ackErrors = append(ackErrors, err.Error())
	}
}

func poll(compat.Request) (any, error) {
	ctx, cancel := context.WithTimeout(context.Background(), time.Second)
	defer cancel()
	fetches := client.PollFetches(ctx)
	if err := fetches.Err(); err != nil && !errors.Is(err, context.DeadlineExceeded) {
		return nil, err
	}
	held = fetches.Records()
	records := make([]any, len(held))
	for i, each := range held {
		records[i] = map[string]any{"value": string(each.Value), "deliveryCount": each.DeliveryCount()}
	}
	return records, nil
}

func acknowledge(request compat.Request) (any, error) {
	for i, status := range request.Types {
		held[i].Ack(kgo.AckStatus(status))
	}
	err := client.FlushAcks(context.Background())
	mutex.Lock()
	defer mutex.Unlock()
	reported := append([]string{}, ackErrors...)
	ackErrors = nil
	return reported, err
}
