import {
  type Clock,
  type ControllerAddress,
  type Failure,
  failure,
  type Millis,
  type NodeId,
  type Offset,
  type Timers,
  type Uuid,
} from "@sordini/base";
import type { AuditSink } from "@sordini/model";
import {
  type AdminCommand,
  type CommandOrigin,
  type CommandReply,
  emptyImage,
  type Image,
  type QuorumChange,
  type QuorumDescription,
  type QuorumVoters,
} from "@sordini/metadata";
import { ClusterView } from "../controller/cluster-view.ts";
import { ClientQuotas } from "../quotas/client-quotas.ts";
import { AclAuthorizer, type AclSettings } from "./acl-authorizer.ts";
import {
  type BrokerApi,
  createMetadataSupport,
  type ListenerSupport,
  type OperationName,
  type OperationTable,
  operations,
} from "./broker-api.ts";
import type { NodeCore } from "./core.ts";
import type { Operation } from "./operation.ts";
import { RequestPipeline } from "./pipeline.ts";

/** The names of the rows that use no component that only a broker has. */
type NodeOperationName = {
  [Name in OperationName]: NodeCore extends Parameters<OperationTable[Name]["handle"]>[1]["core"]
    ? Name
    : never;
}[OperationName];

/** The rows of the operation table that need only the metadata and the active controller. */
export const controllerOperations = [
  "describeCluster",
  "countReplicas",
  "describeQuorum",
  "changeQuorum",
  "updateFeatures",
  "unregisterBroker",
  "describeConfigs",
  "alterConfigs",
  "describeAcls",
  "createAcls",
  "deleteAcls",
  "listReassignments",
  "alterReassignments",
] as const satisfies readonly NodeOperationName[];

/** A controller as the admin clients of its listeners see it (KIP-919). */
export interface ControllerApi
  extends ListenerSupport,
    Pick<BrokerApi, (typeof controllerOperations)[number]> {
  /** Returns the controllers whose endpoints this node knows. */
  controllers(): readonly ControllerAddress[];
}

/** The controller in this process. Its methods fail with NOT_CONTROLLER unless it is active. */
export interface LocalController {
  readonly image: Image;
  readonly metadataOffset: Offset;
  readonly isCaughtUp: boolean;
  /** -1 if no leader is known. */
  readonly leaderId: NodeId;
  readonly knownControllers: readonly ControllerAddress[];
  submit(command: AdminCommand, origin: CommandOrigin): Promise<CommandReply | Failure>;
  describeQuorum(): Promise<QuorumDescription | Failure>;
  changeVoters(change: QuorumChange, timeoutMs: Millis): Promise<QuorumVoters | Failure>;
}

export interface ControllerApiOptions {
  readonly clusterId: Uuid;
  readonly nodeId: NodeId;
  readonly staticConfigs: ReadonlyMap<string, string>;
  /** Refuses a command that is too large or malformed, which the planner must never see. */
  readonly checkCommand: (command: AdminCommand | QuorumChange) => Failure | null;
  /** Undefined unless ACLs are enabled on this node. */
  readonly aclSettings: AclSettings | undefined;
  readonly audit?: AuditSink | undefined;
  readonly clock: Clock;
  readonly timers: Timers;
}

/**
 * Runs `controllerOperations` on a controller, through the same pipeline and with the same ACL
 * rules and audit lines as on a broker. Nothing is forwarded: as in Kafka, the client finds the
 * active controller itself.
 */
export function createControllerApi(
  controller: LocalController,
  options: ControllerApiOptions,
): ControllerApi {
  const { aclSettings: settings, audit, timers } = options;
  const view = viewOf(controller, options);
  const authorizer = settings && new AclAuthorizer({ view, settings, audit });
  const pipeline = new RequestPipeline(coreOf(controller, view, options), { authorizer, audit });
  const methods = controllerOperations.map((name) => [
    name,
    pipeline.methodOf(name, operations[name] as Operation<unknown, object, NodeCore>),
  ]);
  return {
    ...(Object.fromEntries(methods) as Pick<BrokerApi, (typeof controllerOperations)[number]>),
    ...createMetadataSupport(view, authorizer),
    controllers: () => controller.knownControllers,
    // A controller has no partitions, and so nothing to wait for.
    awaitLeaders: () => null,
    awaitFencing: () => Promise.resolve(),
    canAccept: () => true,
    onceAccepting: (_, callback) => timers.soon(callback),
    throttleIfInDebt: () => undefined,
    admitConnection: () => null,
    openCursor: () => failure("MISMATCHED_ENDPOINT_TYPE", "A controller has no records to fetch"),
  };
}

/** Returns a view that reads the controller's state, whereas a broker's feed writes to its view. */
function viewOf(controller: LocalController, options: ControllerApiOptions): ClusterView {
  const { clusterId, nodeId: brokerId, staticConfigs } = options;
  const active = {
    get known() {
      return controller.leaderId;
    },
  };
  return Object.defineProperties(new ClusterView(clusterId, active, { brokerId, staticConfigs }), {
    image: { get: () => controller.image },
    metadataOffset: { get: () => controller.metadataOffset },
    isCaughtUp: { get: () => controller.isCaughtUp },
    // Brokers often start only after a health check of the controllers has passed.
    isEmpty: { value: false },
  });
}

/** Returns the components that the pipeline and `controllerOperations` use. */
function coreOf(
  controller: LocalController,
  view: ClusterView,
  { aclSettings, checkCommand, clock, timers }: ControllerApiOptions,
): NodeCore {
  // Quotas divide a broker's capacity, so none applies here.
  const withoutQuotas = { image: emptyImage, setting: view.setting.bind(view) };
  return {
    clock,
    timers,
    view,
    aclSettings,
    quotas: new ClientQuotas({ view: withoutQuotas, clock, timers }),
    client: {
      describeQuorum: () => controller.describeQuorum(),
      changeQuorum: async (change, call) =>
        checkCommand(change) ?? controller.changeVoters(change, call.timeoutMs),
    },
    sync: {
      submit: async (command, { caller }) =>
        checkCommand(command) ?? controller.submit(command, { principal: caller.principal }),
      catchUp: () => Promise.resolve(),
    },
  };
}
