import { clusterVariations } from "./variations/cluster.ts";
import { groupVariations } from "./variations/groups.ts";
import { randomWalk } from "./variations/random-walk.ts";
import { recordVariations } from "./variations/records.ts";
import { securityVariations } from "./variations/security.ts";
import { shareVariations } from "./variations/share-groups.ts";
import { topicVariations } from "./variations/topics.ts";
import { transactionVariations } from "./variations/transactions.ts";
import {
  createOnly,
  denyOverAllow,
  describeOnly,
  invalidWithoutAcls,
  withoutAcls,
} from "./scenarios/authorization.ts";
import { aclFilters, sasl, securityDisabled } from "./scenarios/security.ts";
import { otherConfigs, topicConfigs } from "./scenarios/configs.ts";
import { fetchSessions, offsetLookup } from "./scenarios/consume.ts";
import {
  classicGroups,
  consumerGroups,
  offsets,
  patternSubscription,
  staticMembers,
} from "./scenarios/groups.ts";
import { mixedGroups, staticConsumers } from "./scenarios/group-protocols.ts";
import { shareConfigs, shareGroups } from "./scenarios/share-groups.ts";
import {
  shareAcknowledgements,
  shareAcquisition,
  shareDeadLetters,
  shareSessions,
} from "./scenarios/share-records.ts";
import { logHistories } from "./scenarios/histories.ts";
import { quotaOrder } from "./scenarios/quota-order.ts";
import { reassignmentScenarios } from "./scenarios/reassignments.ts";
import { acksZero, batches, idempotence } from "./scenarios/produce.ts";
import { pipelining, topicIds, topicLifecycle, topicNames } from "./scenarios/topics.ts";
import { delayedEndTxn } from "./scenarios/delayed-end-txn.ts";
import { transactionOffsets } from "./scenarios/transaction-offsets.ts";
import {
  transactionEnds,
  transactionFencing,
  transactionMarkers,
  transactionReads,
  transactionWrites,
} from "./scenarios/transactions.ts";
import type { Scenario } from "./session.ts";
import { protocols } from "./transaction-fixtures.ts";

/** Every scenario of the differential test. The package's README explains how to add one. */
export const scenarios: readonly Scenario[] = [
  topicLifecycle,
  topicIds,
  topicNames,
  pipelining,
  batches,
  idempotence,
  acksZero,
  offsetLookup,
  fetchSessions,
  topicConfigs,
  otherConfigs,
  classicGroups,
  staticMembers,
  consumerGroups,
  patternSubscription,
  mixedGroups,
  staticConsumers,
  offsets,
  ...protocols.map(transactionReads),
  ...protocols.map(transactionWrites),
  ...protocols.map(transactionEnds),
  ...protocols.map(transactionFencing),
  ...protocols.map(transactionOffsets),
  transactionMarkers,
  delayedEndTxn,
  shareGroups,
  shareConfigs,
  shareSessions,
  shareAcknowledgements,
  shareAcquisition,
  shareDeadLetters,
  randomWalk(1),
  randomWalk(2),
  ...recordVariations,
  ...topicVariations,
  ...groupVariations,
  ...shareVariations,
  ...transactionVariations,
  ...clusterVariations,
  ...reassignmentScenarios,
  quotaOrder,
  securityDisabled,
  sasl,
  withoutAcls,
  describeOnly,
  denyOverAllow,
  createOnly,
  invalidWithoutAcls,
  aclFilters,
  ...securityVariations,
  logHistories,
];
