import type { Mutant } from "./mutant.ts";
import acksAllAnsweredWhenWritten from "./planted/acks-all-answered-when-written.ts";
import acksOneAnsweredBeforeVisible from "./planted/acks-one-answered-before-visible.ts";
import logAppendTimeIgnored from "./planted/log-append-time-ignored.ts";
import checkpointOfUnsyncedSegments from "./planted/checkpoint-of-unsynced-segments.ts";
import checkpointRenameNotSynced from "./planted/checkpoint-rename-not-synced.ts";
import cleanedSegmentNotSynced from "./planted/cleaned-segment-not-synced.ts";
import cleanerDeletesJournaledSegment from "./planted/cleaner-deletes-journaled-segment.ts";
import cleanerPassesTheHighWatermark from "./planted/cleaner-passes-the-high-watermark.ts";
import cleanerReadsStaleCache from "./planted/cleaner-reads-stale-cache.ts";
import cleanerSwapsWithoutTheJournal from "./planted/cleaner-swaps-without-the-journal.ts";
import compressionTypeIgnored from "./planted/compression-type-ignored.ts";
import consumerReturnsStaleBatches from "./planted/consumer-returns-stale-batches.ts";
import consumerKeepsOldOffset from "./planted/consumer-keeps-old-offset.ts";
import controllerRejectsUndecidedCommand from "./planted/controller-rejects-undecided-command.ts";
import controllerLostVoterNeverReplaced from "./planted/controller-lost-voter-never-replaced.ts";
import controllerNeverFences from "./planted/controller-never-fences.ts";
import controllerKeepsBrokerEpoch from "./planted/controller-keeps-broker-epoch.ts";
import controllerLeadsBeforeReplay from "./planted/controller-leads-before-replay.ts";
import controllerProposesUnreadable from "./planted/controller-proposes-unreadable.ts";
import controllerPublishesUncommitted from "./planted/controller-publishes-uncommitted.ts";
import controllerRepliesBeforeCommit from "./planted/controller-replies-before-commit.ts";
import corruptLogProgressKept from "./planted/corrupt-log-progress-kept.ts";
import corruptIsrMemberRestartsEmpty from "./planted/corrupt-isr-member-restarts-empty.ts";
import definiteErrorAfterAppend from "./planted/definite-error-after-append.ts";
import deletionAboveHighWatermark from "./planted/deletion-above-high-watermark.ts";
import deletionAcknowledgedTooEarly from "./planted/deletion-acknowledged-too-early.ts";
import directSyncSkipped from "./planted/direct-sync-skipped.ts";
import divergenceIgnoresEpoch from "./planted/divergence-ignores-epoch.ts";
import epochHistoryNotSynced from "./planted/epoch-history-not-synced.ts";
import fetchAboveHighWatermark from "./planted/fetch-above-high-watermark.ts";
import followerAcksUnsynced from "./planted/follower-acks-unsynced.ts";
import laggingFollowerReportsOutOfRange from "./planted/lagging-follower-reports-out-of-range.ts";
import followerServesUncommitted from "./planted/follower-serves-uncommitted.ts";
import forgedBrokerEpochAccepted from "./planted/forged-broker-epoch-accepted.ts";
import forgedIsrChangeAccepted from "./planted/forged-isr-change-accepted.ts";
import fullDiskIgnored from "./planted/full-disk-ignored.ts";
import groupAppendsUnderMinIsr from "./planted/group-appends-under-min-isr.ts";
import groupAssignorForgetsOwners from "./planted/group-assignor-forgets-owners.ts";
import groupAssignorSeparatesTopics from "./planted/group-assignor-separates-topics.ts";
import groupCommitAnsweredTooEarly from "./planted/group-commit-answered-too-early.ts";
import groupDeletedOffsetStays from "./planted/group-deleted-offset-stays.ts";
import groupDeletionKeepsOffsets from "./planted/group-deletion-keeps-offsets.ts";
import groupDeposedCoordinatorAnswers from "./planted/group-deposed-coordinator-answers.ts";
import groupGenerationUsedTwice from "./planted/group-generation-used-twice.ts";
import groupHandsOverBeforeRevocation from "./planted/group-hands-over-before-revocation.ts";
import groupLiveOffsetsExpire from "./planted/group-live-offsets-expire.ts";
import groupLoadEndsTooEarly from "./planted/group-load-ends-too-early.ts";
import groupNonMemberCommits from "./planted/group-non-member-commits.ts";
import groupRebalanceDoesNotWait from "./planted/group-rebalance-does-not-wait.ts";
import groupSessionConfigIgnored from "./planted/group-session-config-ignored.ts";
import groupSessionNotRenewed from "./planted/group-session-not-renewed.ts";
import groupStaleEpochAccepted from "./planted/group-stale-epoch-accepted.ts";
import groupStaleGenerationAccepted from "./planted/group-stale-generation-accepted.ts";
import groupStaticMemberNotFenced from "./planted/group-static-member-not-fenced.ts";
import groupSubscribedOffsetDeleted from "./planted/group-subscribed-offset-deleted.ts";
import groupTakeoverEndsSessions from "./planted/group-takeover-ends-sessions.ts";
import groupTimerNeverFires from "./planted/group-timer-never-fires.ts";
import splitBatchOvertaken from "./planted/split-batch-overtaken.ts";
import heartbeatScansEveryLog from "./planted/heartbeat-scans-every-log.ts";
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
import logStartReportedBeforeDurable from "./planted/log-start-reported-before-durable.ts";
import memberCommitsPastUnfinished from "./planted/member-commits-past-unfinished.ts";
import memberCommitsUnprocessedRecord from "./planted/member-commits-unprocessed-record.ts";
import memberGivesUpBusyPartition from "./planted/member-gives-up-busy-partition.ts";
import memberIgnoresCommittedOffset from "./planted/member-ignores-committed-offset.ts";
import minIsrIgnored from "./planted/min-isr-ignored.ts";
import newLeaderTrustsLogEnd from "./planted/new-leader-trusts-log-end.ts";
import recompressedBatchExceedsLimit from "./planted/recompressed-batch-exceeds-limit.ts";
import preferredLeaderOutOfSync from "./planted/preferred-leader-out-of-sync.ts";
import produceTrustsBatchHeader from "./planted/produce-trusts-batch-header.ts";
import produceOvertakesValidation from "./planted/produce-overtakes-validation.ts";
import produceOvertakesAnAdminRequest from "./planted/produce-overtakes-an-admin-request.ts";
import produceWaitsAcrossLeaderships from "./planted/produce-waits-across-leaderships.ts";
import producerEpochNotFenced from "./planted/producer-epoch-not-fenced.ts";
import producerGapNotNoticed from "./planted/producer-gap-not-noticed.ts";
import producerRetryAnsweredWithLogEnd from "./planted/producer-retry-answered-with-log-end.ts";
import producerDuplicateBySequenceOnly from "./planted/producer-duplicate-by-sequence-only.ts";
import producerSnapshotAheadOfTheLog from "./planted/producer-snapshot-ahead-of-the-log.ts";
import producersEvictedAtTheBound from "./planted/producers-evicted-at-the-bound.ts";
import producersExpireByTimestamp from "./planted/producers-expire-by-timestamp.ts";
import producersExpireEarlyBelowTheBound from "./planted/producers-expire-early-below-the-bound.ts";
import producersExpireOnlyOnLeaders from "./planted/producers-expire-only-on-leaders.ts";
import producersLostOnRestart from "./planted/producers-lost-on-restart.ts";
import producersLostWithDeletedRecords from "./planted/producers-lost-with-deleted-records.ts";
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
import raftStoreCorruptionIgnored from "./planted/raft-store-corruption-ignored.ts";
import raftStoreRecreatedWhenLocked from "./planted/raft-store-recreated-when-locked.ts";
import raftStoreSyncSkipped from "./planted/raft-store-sync-skipped.ts";
import raftAdvertisedEndpointIgnored from "./planted/raft-advertised-endpoint-ignored.ts";
import raftEndpointNotUpdated from "./planted/raft-endpoint-not-updated.ts";
import raftAcceptsMisaddressedLeader from "./planted/raft-accepts-misaddressed-leader.ts";
import raftTermLoweredOnTruncation from "./planted/raft-term-lowered-on-truncation.ts";
import raftTruncationKeepsPendingSyncs from "./planted/raft-truncation-keeps-pending-syncs.ts";
import raftVoteBeforeSync from "./planted/raft-vote-before-sync.ts";
import raftVoteIgnoresLength from "./planted/raft-vote-ignores-length.ts";
import raftVoteNotPersisted from "./planted/raft-vote-not-persisted.ts";
import raftVotersNotRolledBack from "./planted/raft-voters-not-rolled-back.ts";
import readPositionKeptAcrossATruncation from "./planted/read-position-kept-across-a-truncation.ts";
import recoveryTruncatesSyncedRecords from "./planted/recovery-truncates-synced-records.ts";
import recoveryWritesToReplacedSegments from "./planted/recovery-writes-to-replaced-segments.ts";
import refusedAppendHidesEarlierOnes from "./planted/refused-append-hides-earlier-ones.ts";
import refusedBatchesOvertaken from "./planted/refused-batches-overtaken.ts";
import recoveredSegmentsNotSynced from "./planted/recovered-segments-not-synced.ts";
import rewrittenJournalNotSynced from "./planted/rewritten-journal-not-synced.ts";
import retentionAboveHighWatermark from "./planted/retention-above-high-watermark.ts";
import retentionKeepsTooLittle from "./planted/retention-keeps-too-little.ts";
import retriedBatchOvertaken from "./planted/retried-batch-overtaken.ts";
import rolesChangeInOneTick from "./planted/roles-change-in-one-tick.ts";
import sdkResetsSequenceAfterFailure from "./planted/sdk-resets-sequence-after-failure.ts";
import sdkRetriesWithNewSequence from "./planted/sdk-retries-with-new-sequence.ts";
import segmentFileNotSynced from "./planted/segment-file-not-synced.ts";
import snapshotPositionInWrongSegment from "./planted/snapshot-position-in-wrong-segment.ts";
import staleLeaderAcknowledges from "./planted/stale-leader-acknowledges.ts";
import streamsRestoresToLastStable from "./planted/streams-restores-to-last-stable.ts";
import streamsRestoresAbortedChanges from "./planted/streams-restores-aborted-changes.ts";
import streamsAppliesBeforeCommit from "./planted/streams-applies-before-commit.ts";
import streamsDropsAbortedCheckpoint from "./planted/streams-drops-aborted-checkpoint.ts";
import streamsCommitsWithoutMember from "./planted/streams-commits-without-member.ts";
import streamsForgetsStoreTime from "./planted/streams-forgets-store-time.ts";
import streamsTrimsUncommitted from "./planted/streams-trims-uncommitted.ts";
import tombstoneDroppedImmediately from "./planted/tombstone-dropped-immediately.ts";
import tombstoneIgnoresAbsentReplica from "./planted/tombstone-ignores-absent-replica.ts";
import tombstoneLeavesItsValue from "./planted/tombstone-leaves-its-value.ts";
import tombstoneRetentionStartsAtAppend from "./planted/tombstone-retention-starts-at-append.ts";
import topicChangeAnsweredBeforeReplay from "./planted/topic-change-answered-before-replay.ts";
import truncatesToHighWatermark from "./planted/truncates-to-high-watermark.ts";
import truncationNotClosed from "./planted/truncation-not-closed.ts";
import uncleanLeaderElected from "./planted/unclean-leader-elected.ts";
import schemaBasisNotChecked from "./planted/schema-basis-not-checked.ts";
import schemaReplyBeforeCommit from "./planted/schema-reply-before-commit.ts";
import schemaHighestIdForgotten from "./planted/schema-highest-id-forgotten.ts";
import schemaSecondId from "./planted/schema-second-id.ts";
import schemaDeposedLeaderReads from "./planted/schema-deposed-leader-reads.ts";
import schemaReferencedVersionDeleted from "./planted/schema-referenced-version-deleted.ts";
import schemaAppendBehindForeignRecord from "./planted/schema-append-behind-foreign-record.ts";
import secDenyIgnored from "./planted/sec-deny-ignored.ts";
import secCacheOutlivesRevocation from "./planted/sec-cache-outlives-revocation.ts";
import secServesBeforeAclsAreLoaded from "./planted/sec-serves-before-acls-are-loaded.ts";
import secDeniesBeforeAclsAreLoaded from "./planted/sec-denies-before-acls-are-loaded.ts";
import secSnapshotDropsDeny from "./planted/sec-snapshot-drops-deny.ts";
import secBatchIsSplit from "./planted/sec-batch-is-split.ts";
import secParkedFetchNotEnded from "./planted/sec-parked-fetch-not-ended.ts";
import secDeletedUserStaysConnected from "./planted/sec-deleted-user-stays-connected.ts";
import secDeletedUserLogsIn from "./planted/sec-deleted-user-logs-in.ts";
import secFirstUserResurrected from "./planted/sec-first-user-resurrected.ts";
import secQuotaDebtForgotten from "./planted/sec-quota-debt-forgotten.ts";
import secReconnectEscapesQuota from "./planted/sec-reconnect-escapes-quota.ts";
import secDenialNotAudited from "./planted/sec-denial-not-audited.ts";
import txnDecisionNotResumed from "./planted/txn-decision-not-resumed.ts";
import txnTimeoutNeverFires from "./planted/txn-timeout-never-fires.ts";
import txnSuccessorCommits from "./planted/txn-successor-commits.ts";
import txnZombieNotFenced from "./planted/txn-zombie-not-fenced.ts";
import txnTimeoutReportedAsCommit from "./planted/txn-timeout-reported-as-commit.ts";
import txnLastMarkersUseNewId from "./planted/txn-last-markers-use-new-id.ts";
import txnCompletesBeforeItsMarkers from "./planted/txn-completes-before-its-markers.ts";
import txnDeadSessionNotAborted from "./planted/txn-dead-session-not-aborted.ts";
import txnDelayedEndAccepted from "./planted/txn-delayed-end-accepted.ts";
import txnDelayedMarkerAccepted from "./planted/txn-delayed-marker-accepted.ts";
import txnDelayedOffsetsAccepted from "./planted/txn-delayed-offsets-accepted.ts";
import txnBatchNotVerified from "./planted/txn-batch-not-verified.ts";
import txnVerificationOutlivesMarker from "./planted/txn-verification-outlives-marker.ts";
import txnOpenLostOnRestart from "./planted/txn-open-lost-on-restart.ts";
import txnAbortedLostOnRestart from "./planted/txn-aborted-lost-on-restart.ts";
import txnAbortedForgottenEarly from "./planted/txn-aborted-forgotten-early.ts";
import txnFetchPassesLastStable from "./planted/txn-fetch-passes-last-stable.ts";
import txnFetchOmitsEarlierAbort from "./planted/txn-fetch-omits-earlier-abort.ts";
import txnCleanerPassesLastStable from "./planted/txn-cleaner-passes-last-stable.ts";
import txnCleanerMapsAbortedKeys from "./planted/txn-cleaner-maps-aborted-keys.ts";
import txnCleanerDropsMarkers from "./planted/txn-cleaner-drops-markers.ts";
import txnCleanerDropsLastBatch from "./planted/txn-cleaner-drops-last-batch.ts";
import txnCleanerForgetsEarlierSegments from "./planted/txn-cleaner-forgets-earlier-segments.ts";
import txnCleanerForgetsRemainder from "./planted/txn-cleaner-forgets-remainder.ts";
import txnAbortedOffsetsApply from "./planted/txn-aborted-offsets-apply.ts";
import txnUnstableOffsetsServed from "./planted/txn-unstable-offsets-served.ts";
import txnStaleMemberCommits from "./planted/txn-stale-member-commits.ts";
import txnSdkDoesNotRewind from "./planted/txn-sdk-does-not-rewind.ts";
import txnSdkReadsAborted from "./planted/txn-sdk-reads-aborted.ts";
import txnSdkReportsRefusalAsCommit from "./planted/txn-sdk-reports-refusal-as-commit.ts";
import moveCompletesBeforeCopy from "./planted/move-completes-before-copy.ts";
import moveCompletesBelowMinIsr from "./planted/move-completes-below-min-isr.ts";
import moveShrinksToLaggingReplicas from "./planted/move-shrinks-to-lagging-replicas.ts";
import moveCancelDropsLastLeader from "./planted/move-cancel-drops-last-leader.ts";
import moveNewReplicaJoinsEarly from "./planted/move-new-replica-joins-early.ts";
import moveRemovalKeepsLeaderEpoch from "./planted/move-removal-keeps-leader-epoch.ts";
import moveLogDroppedWhenMoveStarts from "./planted/move-log-dropped-when-move-starts.ts";
import moveRestartDeletesNewLog from "./planted/move-restart-deletes-new-log.ts";
import moveReturningReplicaKeepsLog from "./planted/move-returning-replica-keeps-log.ts";
import moveMissedRemovalKeepsDisk from "./planted/move-missed-removal-keeps-disk.ts";
import moveThrottleNeverResumes from "./planted/move-throttle-never-resumes.ts";
import moveDrainNeverStarts from "./planted/move-drain-never-starts.ts";
import moveRunIgnoresLeaders from "./planted/move-run-ignores-leaders.ts";
import moveRunIgnoresHosts from "./planted/move-run-ignores-hosts.ts";
import placementIgnoresHosts from "./planted/placement-ignores-hosts.ts";

/** All planted bugs, grouped by area: Raft, controller, replication, broker, storage and SDK. */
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
  raftAcceptsMisaddressedLeader,
  raftAdvertisedEndpointIgnored,
  raftEndpointNotUpdated,
  raftStoreRecreatedWhenLocked,
  raftStoreSyncSkipped,
  raftSlotsNotAlternated,
  raftStoreCorruptionIgnored,
  controllerRepliesBeforeCommit,
  controllerPublishesUncommitted,
  controllerLostVoterNeverReplaced,
  controllerNeverFences,
  controllerKeepsBrokerEpoch,
  controllerLeadsBeforeReplay,
  controllerRejectsUndecidedCommand,
  controllerProposesUnreadable,
  isrBrokerEpochIgnored,
  forgedBrokerEpochAccepted,
  forgedIsrChangeAccepted,
  uncleanLeaderElected,
  isrFencedBrokerJoins,
  isrChangedWithoutCompare,
  recompressedBatchExceedsLimit,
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
  corruptIsrMemberRestartsEmpty,
  corruptLogProgressKept,
  divergenceIgnoresEpoch,
  newLeaderTrustsLogEnd,
  latestOffsetGoesBack,
  pushOfEarlierEpochAccepted,
  produceTrustsBatchHeader,
  produceOvertakesValidation,
  produceWaitsAcrossLeaderships,
  producerEpochNotFenced,
  producerGapNotNoticed,
  producerRetryAnsweredWithLogEnd,
  producerDuplicateBySequenceOnly,
  producerSnapshotAheadOfTheLog,
  producersEvictedAtTheBound,
  producersExpireByTimestamp,
  producersExpireEarlyBelowTheBound,
  producersExpireOnlyOnLeaders,
  producersLostOnRestart,
  producersLostWithDeletedRecords,
  producersKeptAcrossATruncation,
  leaderCountsUnsynced,
  acksAllAnsweredWhenWritten,
  fetchAboveHighWatermark,
  laggingFollowerReportsOutOfRange,
  followerServesUncommitted,
  latestOffsetUncommitted,
  definiteErrorAfterAppend,
  heartbeatScansEveryLog,
  rolesChangeInOneTick,
  journalSyncSkipped,
  directSyncSkipped,
  journalSyncRetried,
  fullDiskIgnored,
  journalIgnoresSalt,
  journalReleasedEarly,
  logAppendTimeIgnored,
  checkpointOfUnsyncedSegments,
  checkpointRenameNotSynced,
  segmentFileNotSynced,
  snapshotPositionInWrongSegment,
  cleanerPassesTheHighWatermark,
  cleanerSwapsWithoutTheJournal,
  cleanedSegmentNotSynced,
  tombstoneDroppedImmediately,
  tombstoneIgnoresAbsentReplica,
  tombstoneLeavesItsValue,
  tombstoneRetentionStartsAtAppend,
  cleanerReadsStaleCache,
  recoveryWritesToReplacedSegments,
  recoveryTruncatesSyncedRecords,
  recoveredSegmentsNotSynced,
  rewrittenJournalNotSynced,
  epochHistoryNotSynced,
  truncationNotClosed,
  logClosesBeforeItsJobsEnd,
  logStartForgotten,
  logStartReportedBeforeDurable,
  deletionAboveHighWatermark,
  deletionAcknowledgedTooEarly,
  retentionAboveHighWatermark,
  retentionKeepsTooLittle,
  retriedBatchOvertaken,
  sdkResetsSequenceAfterFailure,
  sdkRetriesWithNewSequence,
  consumerKeepsOldOffset,
  leaderRefusesWhileItsLogOpens,
  leaderTrustsStaleMetadata,
  kafkaRequestsRunConcurrently,
  produceOvertakesAnAdminRequest,
  acksOneAnsweredBeforeVisible,
  topicChangeAnsweredBeforeReplay,
  refusedAppendHidesEarlierOnes,
  refusedBatchesOvertaken,
  splitBatchOvertaken,
  memberCommitsPastUnfinished,
  memberCommitsUnprocessedRecord,
  memberGivesUpBusyPartition,
  memberIgnoresCommittedOffset,
  compressionTypeIgnored,
  consumerReturnsStaleBatches,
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
  groupAssignorForgetsOwners,
  groupAssignorSeparatesTopics,
  groupGenerationUsedTwice,
  groupRebalanceDoesNotWait,
  groupTimerNeverFires,
  cleanerDeletesJournaledSegment,
  groupStaticMemberNotFenced,
  groupLiveOffsetsExpire,
  readPositionKeptAcrossATruncation,
  txnDecisionNotResumed,
  txnTimeoutNeverFires,
  txnSuccessorCommits,
  txnZombieNotFenced,
  txnTimeoutReportedAsCommit,
  txnLastMarkersUseNewId,
  txnCompletesBeforeItsMarkers,
  txnDeadSessionNotAborted,
  txnDelayedEndAccepted,
  txnDelayedMarkerAccepted,
  txnDelayedOffsetsAccepted,
  txnBatchNotVerified,
  txnVerificationOutlivesMarker,
  txnOpenLostOnRestart,
  txnAbortedLostOnRestart,
  txnAbortedForgottenEarly,
  txnFetchPassesLastStable,
  txnFetchOmitsEarlierAbort,
  txnCleanerPassesLastStable,
  txnCleanerMapsAbortedKeys,
  txnCleanerDropsMarkers,
  txnCleanerDropsLastBatch,
  txnCleanerForgetsEarlierSegments,
  txnCleanerForgetsRemainder,
  txnAbortedOffsetsApply,
  txnUnstableOffsetsServed,
  txnStaleMemberCommits,
  txnSdkDoesNotRewind,
  txnSdkReadsAborted,
  txnSdkReportsRefusalAsCommit,
  schemaBasisNotChecked,
  schemaReplyBeforeCommit,
  schemaHighestIdForgotten,
  schemaSecondId,
  schemaDeposedLeaderReads,
  schemaReferencedVersionDeleted,
  schemaAppendBehindForeignRecord,
  secDenyIgnored,
  secCacheOutlivesRevocation,
  secServesBeforeAclsAreLoaded,
  secDeniesBeforeAclsAreLoaded,
  secSnapshotDropsDeny,
  secBatchIsSplit,
  secParkedFetchNotEnded,
  secDeletedUserStaysConnected,
  secDeletedUserLogsIn,
  secFirstUserResurrected,
  secQuotaDebtForgotten,
  secReconnectEscapesQuota,
  secDenialNotAudited,
  moveCompletesBeforeCopy,
  moveCompletesBelowMinIsr,
  moveShrinksToLaggingReplicas,
  moveCancelDropsLastLeader,
  moveNewReplicaJoinsEarly,
  moveRemovalKeepsLeaderEpoch,
  moveLogDroppedWhenMoveStarts,
  moveRestartDeletesNewLog,
  moveReturningReplicaKeepsLog,
  moveMissedRemovalKeepsDisk,
  moveThrottleNeverResumes,
  moveDrainNeverStarts,
  moveRunIgnoresLeaders,
  moveRunIgnoresHosts,
  placementIgnoresHosts,
  streamsRestoresToLastStable,
  streamsRestoresAbortedChanges,
  streamsAppliesBeforeCommit,
  streamsDropsAbortedCheckpoint,
  streamsCommitsWithoutMember,
  streamsForgetsStoreTime,
  streamsTrimsUncommitted,
];
