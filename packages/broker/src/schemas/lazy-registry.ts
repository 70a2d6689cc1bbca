import { type Budget, type Failure, failure, type Millis, type NodeId } from "@sordini/base";
import { schemasTopic } from "@sordini/model/schemas";
import { brokersOf, topicByName } from "@sordini/metadata";
import * as v from "valibot";
import { peerMethod, serving } from "../ports/peer-calls.ts";
import type { LeaderReplica } from "../replicas/leader-replica.ts";
import type {
  OpenSchemaRegistry,
  RegistryHandlers,
  SchemaRegistry,
  SchemaRegistryPorts,
} from "./api.ts";

/** Asks the leader of `_schemas` whether any version of a subject has not been deleted. */
export const hasLiveSchemas = peerMethod({
  name: "hasLiveSchemas",
  route: "direct",
  request: v.object({}),
  response: v.object({ hasAny: v.boolean() }),
});

/** Opens the schema registry on its first request. Until then it costs neither time nor memory. */
export class LazySchemaRegistry {
  readonly peerCalls = [serving(hasLiveSchemas, (_, ms) => this.#hasLiveSchemas(ms))];
  readonly #ports: SchemaRegistryPorts;
  readonly #open: OpenSchemaRegistry | undefined;
  #opening: Promise<RegistryHandlers> | null = null;
  #registry: SchemaRegistry | null = null;

  constructor(ports: SchemaRegistryPorts, open: OpenSchemaRegistry | undefined) {
    this.#ports = ports;
    this.#open = open;
  }

  /** The memory of the schemas, or undefined until the registry has been opened. */
  get budget(): Budget | undefined {
    return this.#registry?.budget;
  }

  /**
   * Returns the leader of `_schemas`. While that topic does not exist, any broker can serve the
   * empty registry, so a client that only reads never creates it. All brokers then name the same
   * one, because a client abandons a slow request when another broker is named.
   */
  find(): { readonly nodeId: NodeId } | Failure {
    const { view, nodeId } = this.#ports;
    const leader =
      topicByName(view.image, schemasTopic)?.partitions.get(0)?.leader ??
      brokersOf(view.image).find(({ fenced }) => !fenced)?.brokerId ??
      nodeId;
    if (leader >= 0) return { nodeId: leader };
    return failure("COORDINATOR_NOT_AVAILABLE", `Partition ${schemasTopic}-0 has no leader; retry`);
  }

  async handlers(): Promise<RegistryHandlers | Failure> {
    if (this.#open === undefined) {
      return failure("UNSUPPORTED_VERSION", "This broker runs without a schema registry");
    }
    this.#opening ??= this.#open(this.#ports).then((registry) => {
      this.#registry = registry;
      return registry.handlers;
    });
    return this.#opening;
  }

  onLeader(leader: LeaderReplica): void {
    this.#registry?.onLeader(leader);
  }

  onMetadata(): void {
    this.#registry?.onMetadata();
  }

  async #hasLiveSchemas(timeoutMs: Millis): Promise<{ hasAny: boolean } | Failure> {
    await this.handlers();
    // A broker that runs without a registry has registered no schemas.
    return this.#registry?.hasLiveSchemas(timeoutMs) ?? { hasAny: false };
  }
}
