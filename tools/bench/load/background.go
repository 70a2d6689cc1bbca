//go:build linux

package main

// This file holds the modes in which the client only starts the brokers' work, and then waits.

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"
)

const (
	// Half of the records are obsolete, but the active segment hides some of their successors.
	compactedFraction = 0.62
	groupSize         = 5
	progressPause     = 50 * time.Millisecond
)

// compact turns compaction on for a filled topic, and counts all records of the log.
func compact(job Job, _ *Meter) turn {
	client := newLightClient(job)
	// Only the leader is asked for the size, because the topic has one partition and one replica.
	leader := describeTopic(client, job.Topic).Partitions[0].Leader
	goal := int64(compactedFraction * float64(storedBytes(client, job, leader)))
	return func(time.Duration) int64 {
		policy := []kadm.AlterConfig{{Name: "cleanup.policy", Value: new("compact")}}
		responses, err := kadm.NewClient(client).AlterTopicConfigs(context.Background(), policy, job.Topic)
		check("turn compaction on", err)
		check("turn compaction on", responses[0].Err)
		waitUntil(func() bool { return storedBytes(client, job, leader) < goal })
		return job.FillRecords
	}
}

// move copies each partition from its only replica to all other brokers, and counts those bytes.
func move(job Job, _ *Meter) turn {
	client := newLightClient(job)
	admin := kadm.NewClient(client)
	brokers, err := admin.ListBrokers(context.Background())
	check("list the brokers", err)
	var bytes int64
	for _, broker := range brokers {
		bytes += storedBytes(client, job, broker.NodeID)
	}
	var request kadm.AlterPartitionAssignmentsReq
	for _, partition := range describeTopic(client, job.Topic).Partitions {
		others := slices.DeleteFunc(brokers.NodeIDs(), func(id int32) bool { return id == partition.Leader })
		request.Assign(job.Topic, partition.Partition, append([]int32{partition.Leader}, others...))
	}
	isBehind := func(partition kmsg.MetadataResponseTopicPartition) bool {
		return len(partition.ISR) < len(brokers)
	}
	return func(time.Duration) int64 {
		responses, err := admin.AlterPartitionAssignments(context.Background(), request)
		check("reassign the partitions", err)
		check("reassign the partitions", responses.Error())
		waitUntil(func() bool {
			return !slices.ContainsFunc(describeTopic(client, job.Topic).Partitions, isBehind)
		})
		return bytes * int64(len(brokers)-1)
	}
}

// idleConsumers measures group members that wait for records, once each of them has partitions.
func idleConsumers(job Job, _ *Meter) turn {
	var assigned atomic.Int64
	members := make([]*kgo.Client, job.Clients)
	for index := range members {
		count := sync.OnceFunc(func() { assigned.Add(1) })
		members[index] = newMember(job, fmt.Sprintf("%s-%d", job.Topic, index/groupSize),
			kgo.ConsumeResetOffset(kgo.NewOffset().AtEnd()),
			// These two options are the defaults of Kafka's Java consumer.
			kgo.Balancers(kgo.RangeBalancer()),
			kgo.FetchMaxWait(500*time.Millisecond),
			kgo.OnPartitionsAssigned(func(context.Context, *kgo.Client, map[string][]int32) { count() }),
		)
		go func() {
			if fetches := members[index].PollFetches(context.Background()); !fetches.IsClientClosed() {
				check("consume", fetches.Err())
			}
		}()
	}
	waitUntil(func() bool { return assigned.Load() == int64(len(members)) })
	return func(length time.Duration) int64 {
		time.Sleep(length)
		return int64(len(members))
	}
}

// storedBytes returns the size of the logs of the job's topic on one broker.
func storedBytes(client *kgo.Client, job Job, broker int32) int64 {
	var partitions kadm.TopicsSet
	for partition := range job.Partitions {
		partitions.Add(job.Topic, partition)
	}
	directories, err := kadm.NewClient(client).DescribeBrokerLogDirs(context.Background(), broker, partitions)
	check("describe the log directories", err)
	check("describe the log directories", directories.Error())
	return directories.Size()
}

// waitUntil polls a condition. The watchdog in main bounds the wait.
func waitUntil(condition func() bool) {
	for !condition() {
		time.Sleep(progressPause)
	}
}
