import type { Mutant } from "./mutant.ts";
import acksAllAnsweredWhenWritten from "./planted/acks-all-answered-when-written.ts";
import acksOneAnsweredBeforeVisible from "./planted/acks-one-answered-before-visible.ts";
import appendTimeIsTheProducers from "./planted/append-time-is-the-producers.ts";
import checkpointOfUnsyncedSegments from "./planted/checkpoint-of-unsynced-segments.ts";
import checkpointRenameNotSynced from "./planted/checkpoint-rename-not-synced.ts";
import cleanedSegmentNotSynced from "./planted/cleaned-segment-not-synced.ts";
import cleanerDiscardsWhatIsInDoubt from "./planted/cleaner-discards-what-is-in-doubt.ts";
import cleanerPassesTheHighWatermark from "./planted/cleaner-passes-the-high-watermark.ts";
import cleanerReadsWhatItRemoved from "./planted/cleaner-reads-what-it-removed.ts";
import cleanerSwapsWithoutTheJournal from "./planted/cleaner-swaps-without-the-journal.ts";
import compressionTypeIgnored from "./planted/compression-type-ignored.ts";
import consumerGivesOutStaleBatches from "./planted/consumer-gives-out-stale-batches.ts";
import consumerKeepsOldOffset from "./planted/consumer-keeps-old-offset.ts";
import controllerDeniesWhatIsInDoubt from "./planted/controller-denies-what-is-in-doubt.ts";
import controllerFencesNobody from "./planted/controller-fences-nobody.ts";
import controllerKeepsBrokerEpoch from "./planted/controller-keeps-broker-epoch.ts";
import controllerLeadsBeforeReplay from "./planted/controller-leads-before-replay.ts";
import controllerProposesUnreadable from "./planted/controller-proposes-unreadable.ts";
import controllerPublishesUncommitted from "./planted/controller-publishes-uncommitted.ts";
import controllerRepliesBeforeCommit from "./planted/controller-replies-before-commit.ts";
import damagedLogCountsOn from "./planted/damaged-log-counts-on.ts";
import damagedMemberBeginsEmpty from "./planted/damaged-member-begins-empty.ts";
import definiteErrorAfterAppend from "./planted/definite-error-after-append.ts";
import deletionAboveHighWatermark from "./planted/deletion-above-high-watermark.ts";
import deletionToldTooEarly from "./planted/deletion-told-too-early.ts";
import divergenceIgnoresEpoch from "./planted/divergence-ignores-epoch.ts";
import epochHistoryNotSynced from "./planted/epoch-history-not-synced.ts";
import fetchAboveHighWatermark from "./planted/fetch-above-high-watermark.ts";
import followerAcksUnsynced from "./planted/follower-acks-unsynced.ts";
import followerDeniesWhatItLacks from "./planted/follower-denies-what-it-lacks.ts";
import followerServesUncommitted from "./planted/follower-serves-uncommitted.ts";
import forgedEpochBelieved from "./planted/forged-epoch-believed.ts";
import forgedLeaderBelieved from "./planted/forged-leader-believed.ts";
import fullDiskGoesOn from "./planted/full-disk-goes-on.ts";
import groupAppendsUnderMinIsr from "./planted/group-appends-under-min-isr.ts";
import groupCommitAnsweredTooEarly from "./planted/group-commit-answered-too-early.ts";
import groupDeletedOffsetStays from "./planted/group-deleted-offset-stays.ts";
import groupDeletionKeepsOffsets from "./planted/group-deletion-keeps-offsets.ts";
import groupDeposedCoordinatorAnswers from "./planted/group-deposed-coordinator-answers.ts";
import groupGenerationUsedTwice from "./planted/group-generation-used-twice.ts";
import groupHandsOverBeforeRevocation from "./planted/group-hands-over-before-revocation.ts";
import groupLiveOffsetsExpire from "./planted/group-live-offsets-expire.ts";
import groupLoadEndsTooEarly from "./planted/group-load-ends-too-early.ts";
import groupNonMemberCommits from "./planted/group-non-member-commits.ts";
import groupRebalanceWaitsForNobody from "./planted/group-rebalance-waits-for-nobody.ts";
import groupSessionConfigIgnored from "./planted/group-session-config-ignored.ts";
import groupSessionNotRenewed from "./planted/group-session-not-renewed.ts";
import groupStaleEpochAccepted from "./planted/group-stale-epoch-accepted.ts";
import groupStaleGenerationAccepted from "./planted/group-stale-generation-accepted.ts";
import groupStaticMemberNotFenced from "./planted/group-static-member-not-fenced.ts";
import groupSubscribedOffsetDeleted from "./planted/group-subscribed-offset-deleted.ts";
import groupTakeoverEndsSessions from "./planted/group-takeover-ends-sessions.ts";
import groupWaitsForEver from "./planted/group-waits-for-ever.ts";
import halvedBatchOvertaken from "./planted/halved-batch-overtaken.ts";
import heartbeatAsksEveryLog from "./planted/heartbeat-asks-every-log.ts";
import highWatermarkBeforeTruncation from "./planted/high-watermark-before-truncation.ts";
import highWatermarkFromIsr from "./planted/high-watermark-from-isr.ts";
import isrBrokerEpochIgnored from "./planted/isr-broker-epoch-ignored.ts";
import isrChangedWithoutCompare from "./planted/isr-changed-without-compare.ts";
import isrFencedBrokerJoins from "./planted/isr-fenced-broker-joins.ts";
import isrJoinAtOldHighWatermark from "./planted/isr-join-at-old-high-watermark.ts";
import isrJoinWithoutCatchingUp from "./planted/isr-join-without-catching-up.ts";
import isrLostProposalDropped from "./planted/isr-lost-proposal-dropped.ts";
import isrShrunkBeforeCommit from "./planted/isr-shrunk-before-commit.ts";
import journalIgnoresSalt from "./planted/journal-ignores-salt.ts";
import journalReleasedEarly from "./planted/journal-released-early.ts";
import journalSyncRetried from "./planted/journal-sync-retried.ts";
import journalSyncSkipped from "./planted/journal-sync-skipped.ts";
import kafkaRequestsRunConcurrently from "./planted/kafka-requests-run-concurrently.ts";
import latestOffsetGoesBack from "./planted/latest-offset-goes-back.ts";
import latestOffsetUncommitted from "./planted/latest-offset-uncommitted.ts";
import leaderCountsUnsynced from "./planted/leader-counts-unsynced.ts";
import leaderRefusesWhileItsLogOpens from "./planted/leader-refuses-while-its-log-opens.ts";
import leaderTrustsStaleMetadata from "./planted/leader-trusts-stale-metadata.ts";
import logClosesBeforeItsJobsEnd from "./planted/log-closes-before-its-jobs-end.ts";
import logStartForgotten from "./planted/log-start-forgotten.ts";
import logStartToldBeforeDurable from "./planted/log-start-told-before-durable.ts";
import memberCommitsPastUnfinished from "./planted/member-commits-past-unfinished.ts";
import memberCommitsRecordInHand from "./planted/member-commits-record-in-hand.ts";
import memberGivesUpBusyPartition from "./planted/member-gives-up-busy-partition.ts";
import memberIgnoresCommittedOffset from "./planted/member-ignores-committed-offset.ts";
import minIsrIgnored from "./planted/min-isr-ignored.ts";
import newLeaderTrustsLogEnd from "./planted/new-leader-trusts-log-end.ts";
import packedBatchBeyondTheLimit from "./planted/packed-batch-beyond-the-limit.ts";
import preferredLeaderOutOfSync from "./planted/preferred-leader-out-of-sync.ts";
import produceBelievesTheHeader from "./planted/produce-believes-the-header.ts";
import produceOvertakesACheck from "./planted/produce-overtakes-a-check.ts";
import produceOvertakesAnAdminRequest from "./planted/produce-overtakes-an-admin-request.ts";
import produceWaitsAcrossLeaderships from "./planted/produce-waits-across-leaderships.ts";
import producerEpochNotFenced from "./planted/producer-epoch-not-fenced.ts";
import producerGapNotNoticed from "./planted/producer-gap-not-noticed.ts";
import producerRetryAnsweredWithLogEnd from "./planted/producer-retry-answered-with-log-end.ts";
import producerSequenceIsEnough from "./planted/producer-sequence-is-enough.ts";
import producerSnapshotAheadOfTheLog from "./planted/producer-snapshot-ahead-of-the-log.ts";
import producersEvictedAtTheBound from "./planted/producers-evicted-at-the-bound.ts";
import producersExpireByTimestamp from "./planted/producers-expire-by-timestamp.ts";
import producersExpireEarlyBelowTheBound from "./planted/producers-expire-early-below-the-bound.ts";
import producersExpireOnlyOnLeaders from "./planted/producers-expire-only-on-leaders.ts";
import producersForgottenAtAStart from "./planted/producers-forgotten-at-a-start.ts";
import producersGoWithDeletedRecords from "./planted/producers-go-with-deleted-records.ts";
import producersKeptAcrossATruncation from "./planted/producers-kept-across-a-truncation.ts";
import pushOfEarlierEpochAccepted from "./planted/push-of-earlier-epoch-accepted.ts";
import raftAcksUnsynced from "./planted/raft-acks-unsynced.ts";
import raftAcksUnverified from "./planted/raft-acks-unverified.ts";
import raftCommitsOldTerm from "./planted/raft-commits-old-term.ts";
import raftCommitsUnverified from "./planted/raft-commits-unverified.ts";
import raftCountsOwnUnsynced from "./planted/raft-counts-own-unsynced.ts";
import raftElectionTimerNotRefreshed from "./planted/raft-election-timer-not-refreshed.ts";
import raftEntryTermUnchecked from "./planted/raft-entry-term-unchecked.ts";
import raftMatchNotLowered from "./planted/raft-match-not-lowered.ts";
import raftNoCheckQuorum from "./planted/raft-no-check-quorum.ts";
import raftOldAppendTruncates from "./planted/raft-old-append-truncates.ts";
import raftReadWithoutQuorum from "./planted/raft-read-without-quorum.ts";
import raftSlotsNotAlternated from "./planted/raft-slots-not-alternated.ts";
import raftSnapshotBeyondCommit from "./planted/raft-snapshot-beyond-commit.ts";
import raftStoreDamageForgiven from "./planted/raft-store-damage-forgiven.ts";
import raftStoreRecreatedWhenLocked from "./planted/raft-store-recreated-when-locked.ts";
import raftStoreSyncSkipped from "./planted/raft-store-sync-skipped.ts";
import raftAdvertisedEndpointIgnored from "./planted/raft-advertised-endpoint-ignored.ts";
import raftEndpointNotUpdated from "./planted/raft-endpoint-not-updated.ts";
import raftStrangerLeads from "./planted/raft-stranger-leads.ts";
import raftTermLoweredOnTruncation from "./planted/raft-term-lowered-on-truncation.ts";
import raftTruncationKeepsPendingSyncs from "./planted/raft-truncation-keeps-pending-syncs.ts";
import raftVoteBeforeSync from "./planted/raft-vote-before-sync.ts";
import raftVoteIgnoresLength from "./planted/raft-vote-ignores-length.ts";
import raftVoteNotPersisted from "./planted/raft-vote-not-persisted.ts";
import raftVotersNotRolledBack from "./planted/raft-voters-not-rolled-back.ts";
import readPlaceKeptAcrossATruncation from "./planted/read-place-kept-across-a-truncation.ts";
import recoveryCutsBelowSynced from "./planted/recovery-cuts-below-synced.ts";
import recoveryWritesToReplacedSegments from "./planted/recovery-writes-to-replaced-segments.ts";
import refusedBatchesOvertaken from "./planted/refused-batches-overtaken.ts";
import restsNeverReachSegments from "./planted/rests-never-reach-segments.ts";
import restsNotSynced from "./planted/rests-not-synced.ts";
import retentionAboveHighWatermark from "./planted/retention-above-high-watermark.ts";
import retentionKeepsTooLittle from "./planted/retention-keeps-too-little.ts";
import retriedRunOvertaken from "./planted/retried-run-overtaken.ts";
import rolesChangeInOneTurn from "./planted/roles-change-in-one-turn.ts";
import sdkNumbersAnewAfterALoss from "./planted/sdk-numbers-anew-after-a-loss.ts";
import sdkNumbersRetriesAnew from "./planted/sdk-numbers-retries-anew.ts";
import segmentFileNotSynced from "./planted/segment-file-not-synced.ts";
import snapshotPlaceInAnotherSegment from "./planted/snapshot-place-in-another-segment.ts";
import staleLeaderAcknowledges from "./planted/stale-leader-acknowledges.ts";
import tombstoneDroppedAtOnce from "./planted/tombstone-dropped-at-once.ts";
import tombstoneIgnoresAbsentReplica from "./planted/tombstone-ignores-absent-replica.ts";
import tombstoneLeavesItsValue from "./planted/tombstone-leaves-its-value.ts";
import tombstoneRetentionStartsAtAppend from "./planted/tombstone-retention-starts-at-append.ts";
import topicChangeAnsweredBeforeReplay from "./planted/topic-change-answered-before-replay.ts";
import truncatesToHighWatermark from "./planted/truncates-to-high-watermark.ts";
import truncationNotClosed from "./planted/truncation-not-closed.ts";
import uncleanLeaderElected from "./planted/unclean-leader-elected.ts";

/**
 * Every planted bug, by area: the Raft log, the controller, replication, brokers, the disk, the
 * SDK.
 */
export const mutants: readonly Mutant[] = [
  raftCountsOwnUnsynced,
  raftCommitsOldTerm,
  raftVoteNotPersisted,
  raftVoteBeforeSync,
  raftTermLoweredOnTruncation,
  raftNoCheckQuorum,
  raftVoteIgnoresLength,
  raftMatchNotLowered,
  raftElectionTimerNotRefreshed,
  raftTruncationKeepsPendingSyncs,
  raftVotersNotRolledBack,
  raftAcksUnsynced,
  raftAcksUnverified,
  raftCommitsUnverified,
  raftOldAppendTruncates,
  raftReadWithoutQuorum,
  raftEntryTermUnchecked,
  raftSnapshotBeyondCommit,
  raftStrangerLeads,
  raftAdvertisedEndpointIgnored,
  raftEndpointNotUpdated,
  raftStoreRecreatedWhenLocked,
  raftStoreSyncSkipped,
  raftSlotsNotAlternated,
  raftStoreDamageForgiven,
  controllerRepliesBeforeCommit,
  controllerPublishesUncommitted,
  controllerFencesNobody,
  controllerKeepsBrokerEpoch,
  controllerLeadsBeforeReplay,
  controllerDeniesWhatIsInDoubt,
  controllerProposesUnreadable,
  isrBrokerEpochIgnored,
  forgedEpochBelieved,
  forgedLeaderBelieved,
  uncleanLeaderElected,
  isrFencedBrokerJoins,
  isrChangedWithoutCompare,
  packedBatchBeyondTheLimit,
  preferredLeaderOutOfSync,
  highWatermarkFromIsr,
  isrShrunkBeforeCommit,
  truncatesToHighWatermark,
  highWatermarkBeforeTruncation,
  minIsrIgnored,
  staleLeaderAcknowledges,
  followerAcksUnsynced,
  isrJoinWithoutCatchingUp,
  isrJoinAtOldHighWatermark,
  isrLostProposalDropped,
  damagedMemberBeginsEmpty,
  damagedLogCountsOn,
  divergenceIgnoresEpoch,
  newLeaderTrustsLogEnd,
  latestOffsetGoesBack,
  pushOfEarlierEpochAccepted,
  produceBelievesTheHeader,
  produceOvertakesACheck,
  produceWaitsAcrossLeaderships,
  producerEpochNotFenced,
  producerGapNotNoticed,
  producerRetryAnsweredWithLogEnd,
  producerSequenceIsEnough,
  producerSnapshotAheadOfTheLog,
  producersEvictedAtTheBound,
  producersExpireByTimestamp,
  producersExpireEarlyBelowTheBound,
  producersExpireOnlyOnLeaders,
  producersForgottenAtAStart,
  producersGoWithDeletedRecords,
  producersKeptAcrossATruncation,
  leaderCountsUnsynced,
  acksAllAnsweredWhenWritten,
  fetchAboveHighWatermark,
  followerDeniesWhatItLacks,
  followerServesUncommitted,
  latestOffsetUncommitted,
  definiteErrorAfterAppend,
  heartbeatAsksEveryLog,
  rolesChangeInOneTurn,
  journalSyncSkipped,
  journalSyncRetried,
  fullDiskGoesOn,
  journalIgnoresSalt,
  journalReleasedEarly,
  appendTimeIsTheProducers,
  checkpointOfUnsyncedSegments,
  checkpointRenameNotSynced,
  segmentFileNotSynced,
  snapshotPlaceInAnotherSegment,
  cleanerPassesTheHighWatermark,
  cleanerSwapsWithoutTheJournal,
  cleanedSegmentNotSynced,
  tombstoneDroppedAtOnce,
  tombstoneIgnoresAbsentReplica,
  tombstoneLeavesItsValue,
  tombstoneRetentionStartsAtAppend,
  cleanerReadsWhatItRemoved,
  recoveryWritesToReplacedSegments,
  recoveryCutsBelowSynced,
  restsNeverReachSegments,
  restsNotSynced,
  epochHistoryNotSynced,
  truncationNotClosed,
  logClosesBeforeItsJobsEnd,
  logStartForgotten,
  logStartToldBeforeDurable,
  deletionAboveHighWatermark,
  deletionToldTooEarly,
  retentionAboveHighWatermark,
  retentionKeepsTooLittle,
  retriedRunOvertaken,
  sdkNumbersAnewAfterALoss,
  sdkNumbersRetriesAnew,
  consumerKeepsOldOffset,
  leaderRefusesWhileItsLogOpens,
  leaderTrustsStaleMetadata,
  kafkaRequestsRunConcurrently,
  produceOvertakesAnAdminRequest,
  acksOneAnsweredBeforeVisible,
  topicChangeAnsweredBeforeReplay,
  refusedBatchesOvertaken,
  halvedBatchOvertaken,
  memberCommitsPastUnfinished,
  memberCommitsRecordInHand,
  memberGivesUpBusyPartition,
  memberIgnoresCommittedOffset,
  compressionTypeIgnored,
  consumerGivesOutStaleBatches,
  groupAppendsUnderMinIsr,
  groupDeletedOffsetStays,
  groupDeletionKeepsOffsets,
  groupNonMemberCommits,
  groupStaleGenerationAccepted,
  groupStaleEpochAccepted,
  groupHandsOverBeforeRevocation,
  groupCommitAnsweredTooEarly,
  groupLoadEndsTooEarly,
  groupDeposedCoordinatorAnswers,
  groupSubscribedOffsetDeleted,
  groupTakeoverEndsSessions,
  groupSessionConfigIgnored,
  groupSessionNotRenewed,
  groupGenerationUsedTwice,
  groupRebalanceWaitsForNobody,
  groupWaitsForEver,
  cleanerDiscardsWhatIsInDoubt,
  groupStaticMemberNotFenced,
  groupLiveOffsetsExpire,
  readPlaceKeptAcrossATruncation,
];
