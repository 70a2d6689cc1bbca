//go:build linux

package main

// This file holds the light clients, which send each record at once.

import (
	"context"
	"math/rand/v2"
	"sync"
	"sync/atomic"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"
)

// The pause is random, so that the bystander cannot fall into step with the load.
const bystanderPauseMax = 20 * time.Millisecond

var groupMembers []*kgo.Client

// newBystander returns a function that runs work while a light producer writes to another topic,
// if the job has such a topic.
func newBystander(job Job, meter *Meter) func(work func()) {
	if job.BystanderTopic == "" {
		return func(work func()) { work() }
	}
	bystander := newLightClient(job, kgo.DefaultProduceTopic(job.BystanderTopic))
	produceSmall(bystander, len(job.Bootstrap)) // This connects to the leaders.
	return func(work func()) {
		var isDone atomic.Bool
		var producing sync.WaitGroup
		producing.Go(func() {
			for isFirst := true; ; isFirst = false {
				time.Sleep(rand.N(bystanderPauseMax))
				if isDone.Load() && !isFirst {
					return
				}
				sent := time.Now()
				produceSmall(bystander, 1)
				meter.AddLatency(time.Since(sent))
			}
		})
		work()
		isDone.Store(true)
		// A record that is still waiting when the work ends may be the slowest one.
		producing.Wait()
	}
}

// newMember returns a member of a group that subscribes to the job's topic.
func newMember(job Job, group string, options ...kgo.Opt) *kgo.Client {
	member := newLightClient(job, append(options, kgo.ConsumerGroup(group), kgo.ConsumeTopics(job.Topic))...)
	groupMembers = append(groupMembers, member)
	return member
}

// leaveGroups closes the members, because their sessions would otherwise expire during a later row.
func leaveGroups() {
	var leaving sync.WaitGroup
	for _, member := range groupMembers {
		leaving.Go(member.Close)
	}
	leaving.Wait()
}

// newLightClient returns a client that sends each record at once, to the partitions in turn.
func newLightClient(job Job, overrides ...kgo.Opt) *kgo.Client {
	options := []kgo.Opt{
		kgo.DefaultProduceTopic(job.Topic),
		kgo.ProducerBatchCompression(kgo.NoCompression()),
		kgo.ProducerLinger(0),
		kgo.RecordPartitioner(kgo.RoundRobinPartitioner()),
		// With the default of 5 s, one retry would last longer than a whole run.
		kgo.MetadataMinAge(100 * time.Millisecond),
	}
	return newClient(job, append(options, overrides...)...)
}

// produceSmall sends records of one byte, and waits for their acknowledgements.
func produceSmall(producer *kgo.Client, count int) {
	records := make([]*kgo.Record, count)
	for index := range records {
		records[index] = kgo.StringRecord("x")
	}
	check("produce", producer.ProduceSync(context.Background(), records...).FirstErr())
}
