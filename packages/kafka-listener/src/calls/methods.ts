import { type Failure, failure, isFailure } from "@sordini/base";
import type { Method as Operation } from "@sordini/broker";
import { clusterResource, formatRule } from "@sordini/metadata";
import type { CallName, CallRequest, CallResponse } from "@sordini/model/calls";
import type { RegistryLeaderOperation } from "@sordini/model/schemas";
import { brokerModes } from "@sordini/model";
import { describeGroupProgress } from "./group-progress.ts";
import type { Scope } from "./scope.ts";

type Method<Name extends CallName> = (
  request: CallRequest<Name>,
  scope: Scope<Name>,
) => Promise<Uint8Array | Failure>;

/** Serves each method from the operation table, which authorizes and admits it. */
export const methods: { readonly [Name in CallName]: Method<Name> } = {
  inspectCluster: (request, { broker, context, encode }) =>
    broker.describeClusterHealth(request, context, encode),
  inspectBroker: (_, { broker, context, encode }) =>
    broker.describeBrokerHealth({}, context, encode),
  describeObjectStore: (request, { broker, context, encode }) =>
    broker.describeObjectStore(request, context, encode),
  describeHistory: (request, { broker, context, encode }) =>
    broker.describeHistory(request, context, encode),
  describeTraffic: (request, { broker, context, encode }) =>
    broker.describeTraffic(request, context, encode),
  describeBacklogs: ({ positions }, { broker, context, encode }) =>
    broker.describeBacklogs(positions, context, encode),
  describeGroupProgress,
  listJobs: (request, { broker, context, encode }) =>
    broker.listJobs(request, context, (page, pause) => {
      const jobs = page.jobs.map((job) => {
        return { ...job, batch: Buffer.from(job.batch).toString("base64") };
      });
      return encode({ jobs, cursor: page.cursor }, pause);
    }),
  changeJob: (request, { broker, context, encode }) => broker.changeJob(request, context, encode),
  listHandledJobs: (request, { broker, context, encode }) =>
    broker.listHandledJobs(request, context, encode),
  describeTopicQueues: (request, { broker, context, encode }) =>
    broker.describeTopicQueues(request, context, encode),
  findDeadLetterPrefix: (request, { broker, context, encode }) =>
    broker.findDeadLetterPrefix(request, context, encode),
  listEvents: (request, { broker, context, encode }) => broker.listEvents(request, context, encode),
  listConnections: (request, { broker, context, encode }) =>
    broker.listConnections(request, context, (listing, pause) => {
      const connections = listing.connections.map(({ isEncrypted, isOpen, ...connection }) => {
        return { ...connection, encrypted: isEncrypted, open: isOpen };
      });
      return encode({ ...listing, connections }, pause);
    }),
  listNodeVersions: (request, { broker, context, encode }) =>
    broker.listNodeVersions(request, context, encode),
  listQuarantine: (request, { broker, context, encode }) =>
    broker.listQuarantine(request, context, encode),
  deleteQuarantined: (request, { broker, context, encode }) =>
    broker.deleteQuarantined(request, context, encode),
  checkAcl: (request, { broker, context, encode }) =>
    broker.checkAcl(request, context, ({ decision, principal, host, isEnforced }) =>
      encode({
        allowed: decision.isAllowed,
        reason: decision.reason,
        acl: decision.reason === "acl" ? decision.acl : null,
        rule: formatRule(decision),
        principal,
        host,
        enforced: isEnforced,
      }),
    ),
  alterReplicationFactor(request, { broker, context, encode }) {
    const command = { kind: "alterReplicationFactor", ...request } as const;
    return broker.alterReplicationFactor(command, context, ({ results }, pause) => {
      const changes = results.map((result) => {
        if (isFailure(result)) return result;
        const { topic, partition, before, after } = result;
        return { topic, partition, from: before, to: after };
      });
      return encode(changes, pause);
    });
  },
  describeMoves: (_, { broker, context, encode }) => broker.describeMoves({}, context, encode),
  planBalance: (request, { broker, context, encode }) =>
    broker.planBalance(request, context, (plan, pause) => {
      const { moves, omittedCount, totalBytes: bytes, obstacles } = plan;
      const brokers = plan.brokers.map(({ brokerId, before, after }) => {
        return { nodeId: brokerId, before, after };
      });
      return encode({ moves, omittedCount, bytes, obstacles, brokers }, pause);
    }),
  abortTransaction: (request, { broker, context, encode }) =>
    broker.abortTransaction(request, context, encode),
  adoptObjectStore: (request, { broker, context, encode }) =>
    broker.adoptObjectStore(request, context, () => encode({})),
  forgetObjectStore: (request, { broker, context, encode }) =>
    broker.forgetObjectStore({ kind: "forgetObjectStore", ...request }, context, () => encode({})),
  createBackup: (request, { broker, context, encode }) =>
    broker.createBackup(request, context, encode),
  listBackups: (request, { broker, context, encode }) =>
    broker.listBackups(request, context, encode),
  restoreGroup: (request, { broker, context, encode }) =>
    broker.restoreGroup(request, context, () => encode({})),
  async restoreUser({ user, credentials }, { broker, context, encode }) {
    // A superseded credential is restored in two steps: setting both credentials, and then only the
    // current one, marks the other as superseded.
    const current = credentials.filter(({ isSuperseded }) => isSuperseded !== true);
    for (const step of current.length < credentials.length ? [credentials, current] : [current]) {
      const set = step.map(({ mechanism, salt, iterations, storedKey, serverKey }) => {
        return { mechanism, salt, iterations, storedKey, serverKey };
      });
      const changes = [{ user, set, remove: [] }];
      const reply = await broker.alterUsers({ kind: "alterUsers", changes }, context);
      for (const result of isFailure(reply) ? [reply] : reply.results) {
        if (isFailure(result)) return result;
      }
    }
    return encode({});
  },
  setBalancing: ({ enabled }, { broker, context, encode }) =>
    broker.setBalancing({ kind: "setBalancing", enabled }, context, ({ wasEnabled }) =>
      encode({ wasRunning: wasEnabled }),
    ),
  async setBrokerMode(request, { broker, context, encode }) {
    const mode = brokerModes.find((each) => each === request.mode);
    if (mode === undefined) {
      // As in other requests, a missing permission takes precedence over an invalid value.
      const denial = broker.checkPermission(context.caller, "alter", clusterResource);
      const message = `A broker's mode must be one of ${brokerModes.join(", ")}`;
      return denial ?? failure("INVALID_REQUEST", message);
    }
    return broker.setBrokerMode({ kind: "setBrokerMode", ...request, mode }, context, (reply) =>
      encode({ leadersMoved: reply.leadersMoved, leadersLeft: reply.leadershipsLeft }),
    );
  },

  async findSchemaRegistry(_, { broker, context, encode }) {
    const found = await broker.findSchemaRegistry({}, context);
    if (isFailure(found)) return found;
    const { nodeId } = found;
    const { listener } = context.caller;
    const endpoint = broker.metadata.endpointOf(nodeId, listener);
    if (endpoint !== undefined) return encode({ host: endpoint.host, port: endpoint.port });
    const message = `Broker ${nodeId} serves the schema registry, but has no listener ${listener}`;
    return failure("COORDINATOR_NOT_AVAILABLE", message);
  },
  describeSchemaRegistry: ofRegistry("describeSchemaRegistry"),
  takeOverSchemaRegistry: ofRegistry("takeOverSchemaRegistry"),
  registerSchema: ofRegistry("registerSchema"),
  lookUpSchema: ofRegistry("lookUpSchema"),
  checkSchemaCompatibility: ofRegistry("checkSchemaCompatibility"),
  getSchema: ofRegistry("getSchema"),
  getSchemaVersion: ofRegistry("getSchemaVersion"),
  listSubjects: ofRegistry("listSubjects"),
  listSchemaVersions: ofRegistry("listSchemaVersions"),
  listSchemas: ofRegistry("listSchemas"),
  listSchemaUses: ofRegistry("listSchemaUses"),
  listSchemaReferrers: ofRegistry("listSchemaReferrers"),
  deleteSubject: ofRegistry("deleteSubject"),
  deleteSchemaVersion: ofRegistry("deleteSchemaVersion"),
  getCompatibility: ofRegistry("getCompatibility"),
  setCompatibility: ofRegistry("setCompatibility"),
  clearCompatibility: ofRegistry("clearCompatibility"),
  getRegistryMode: ofRegistry("getRegistryMode"),
  setRegistryMode: ofRegistry("setRegistryMode"),
  clearRegistryMode: ofRegistry("clearRegistryMode"),
};

/** The registry's operations have the same contracts as their methods. */
function ofRegistry<Name extends RegistryLeaderOperation>(name: Name): Method<Name> {
  return (request, { broker, context, encode }) => {
    const operation = broker[name] as Operation<CallRequest<Name>, CallResponse<Name>>;
    return operation(request, context, encode);
  };
}
