import { schemaBytesMax } from "@sordini/model/schemas";
import {
  aclService,
  adminService,
  authenticationService,
  clientService,
  controllerService,
  healthService,
  type Method,
  messageBytesMax,
  moveService,
  raftService,
  relayedBytesMax,
  relayService,
  schemaRegistryService,
  transactionPeerService,
  transactionService,
  userService,
} from "@sordini/rpc";
import {
  consumeMessageBytesMax,
  controlMessageBytesMax,
  forwardedBytesMax,
  publicMessageBytesMax,
} from "./limits.ts";

/**
 * Who may call a method. "anyone" includes connections that have not logged in. "delegates" are
 * brokers that call on behalf of a user.
 */
export type Audience = "anyone" | "clients" | "peers" | "delegates";

/** What the server knows about a method before it reads a call's messages. */
export interface RegisteredMethod {
  readonly definition: Method;
  readonly audience: Audience;
  /** The size limit for a request message. */
  readonly messageBytesMax: number;
  /** Whether a call counts against its connection's `responsesInFlightMax`. */
  readonly isLimited: boolean;
}

/** Describes a method that is being added to a server for `audience`. */
export function registrationOf(method: Method, audience: Audience): RegisteredMethod {
  const isUnary = !method.requestStream && !method.responseStream;
  // A peer's own requests must not wait behind the commands that it forwards for clients.
  const isLimited = isUnary && audience === "clients" && !commands.has(method);
  if (publicMethods.has(method)) {
    return {
      definition: method,
      audience: "anyone",
      messageBytesMax: publicMessageBytesMax,
      isLimited,
    };
  }
  const limit = messageLimits.get(method) ?? controlMessageBytesMax;
  return { definition: method, audience, messageBytesMax: limit, isLimited };
}

/** The only methods that need no login. Load balancers and orchestrators have no credentials. */
const publicMethods = new Set<Method>([
  authenticationService.authenticate,
  healthService.check,
  healthService.watch,
]);

/** The size limits for requests. All other methods have `controlMessageBytesMax`. */
const messageLimits = new Map<Method, number>([
  [clientService.produce, messageBytesMax],
  [clientService.consume, consumeMessageBytesMax],
  [controllerService.forward, forwardedBytesMax],
  [schemaRegistryService.execute, schemaBytesMax + controlMessageBytesMax],
  [transactionPeerService.exchange, consumeMessageBytesMax],
  [relayService.relay, 2 * relayedBytesMax],
  [raftService.deliver, messageBytesMax],
]);

/**
 * The unary methods that are exempt from `responsesInFlightMax`. They mostly wait for other
 * nodes, and the broker has its own budgets for them. Under that limit, 200 concurrent calls would
 * wait for a dozen commits in a row.
 */
const commands = new Set<Method>([
  aclService.createAcls,
  aclService.deleteAcls,
  adminService.createTopics,
  adminService.deleteTopics,
  adminService.createPartitions,
  adminService.alterConfigs,
  adminService.electLeaders,
  adminService.unregisterBroker,
  clientService.deleteRecords,
  clientService.initProducer,
  adminService.finalizeMetadataVersion,
  moveService.alterMoves,
  moveService.alterReplicationFactor,
  moveService.setBalancing,
  moveService.setBrokerMode,
  transactionService.initTransactions,
  transactionService.commitOffsets,
  transactionService.endTransaction,
  userService.setUser,
  userService.deleteUser,
]);
