import { compatibilityLevels } from "@sordini/model/schemas";
import { type SchemaRegistry, SordiniError } from "@sordini/client";
import { Chance } from "@sordini/toolkit/chance";
import type { RegistryHistory } from "../../checkers/schemas/registry-history.ts";
import type { Content, RegistryState } from "../../checkers/schemas/registry-state.ts";
import type { SimCluster } from "../../cluster/sim-cluster.ts";
import type { SimProcess } from "../../world/sim-process.ts";
import { LoadLoop } from "../load-loop.ts";
import { createSdk } from "../sdk-client.ts";
import * as operations from "./operations.ts";
import { serdeSubject } from "./serde-load.ts";

export interface RegistryClientOptions {
  readonly cluster: SimCluster;
  readonly history: RegistryHistory;
  /** A client that only reads never has to leave a deposed leader that still responds. */
  readonly isReadOnly: boolean;
}

/** There are so few subjects and fields that clients often collide, and choose equal schemas. */
const subjects = ["orders-value", "orders-value", "payments-value", "shared"];
const fieldNames = ["a", "b", "c"];
const pauseMsMax = 160;

/** An SDK client that uses the registry at random, and checks every response. */
export class RegistryClient extends LoadLoop {
  readonly process: SimProcess;
  readonly #options: RegistryClientOptions;
  readonly #chance: Chance;
  readonly #registry: SchemaRegistry;

  constructor(options: RegistryClientOptions) {
    super();
    const { cluster } = options;
    this.#options = options;
    this.process = cluster.newClient();
    this.#chance = new Chance(cluster.world.stream(`registry client ${this.process.nodeId}`));
    this.#registry = createSdk(cluster, this.process, { requestTimeoutMs: 1_000 }).schemaRegistry();
  }

  /** Resolves to true if the operation succeeded. Rejects if the outcome is a violation. */
  async run(operation: operations.Operation): Promise<boolean> {
    const { cluster, history } = this.#options;
    const check = history.begin();
    const request = `${operation.name}: the request ${JSON.stringify(operation.input)}`;
    let result: unknown;
    try {
      result = await operation.call(this.#registry);
    } catch (error) {
      if (!(error instanceof SordiniError)) throw error;
      if (error.retriable) return false;
      const failsIn = operation.failsIn[error.code];
      if (failsIn === undefined) throw error;
      check(`${request} failed with ${error.code}`, failsIn);
      cluster.counts.add(`registry errors ${error.code}`);
      return false;
    }
    check(`${request} returned ${JSON.stringify(result)}`, (state) =>
      operation.returnsIn(state, result),
    );
    cluster.counts.add(operation.name);
    return true;
  }

  protected override async next(): Promise<void> {
    const { history, isReadOnly } = this.#options;
    await this.process.sleep(this.#chance.within(0, pauseMsMax));
    if (this.isStopped) return;
    const state = history.catchUp();
    const isRead = isReadOnly || this.#chance.isHit(0.1);
    await this.run(isRead ? this.#drawRead(state) : this.#drawChange(state));
  }

  #drawRead(state: RegistryState): operations.Operation {
    const chance = this.#chance;
    const recent = state.versions.slice(-2);
    if (recent.length === 0 || chance.isHit(0.4)) return operations.listSchemas;
    const { subject, id, schema, references, metadata } = chance.pick(recent);
    return chance.pick<operations.Operation>([
      operations.getSchema(id),
      operations.getSchema(chance.between(1, id + 1)),
      operations.lookUp(subject, { schema, references, metadata }),
      operations.getLevel(subject),
    ]);
  }

  #drawChange(state: RegistryState): operations.Operation {
    const chance = this.#chance;
    const versions = state.versions.filter(({ subject }) => subject !== serdeSubject);
    if (state.hasOtherWriter && chance.isHit(0.6)) return operations.takeOver;
    const subject = chance.pick(subjects);
    const draw = chance.within(0, 1);
    if (draw < 0.1) {
      return operations.setLevel(chance.pick([subject, null]), chance.pick(compatibilityLevels));
    }
    if (draw < 0.6 || versions.length === 0) {
      // Every version of this subject names its owner, so none of them inherits metadata.
      const metadata =
        subject === "shared" ? { properties: { owner: chance.pick(["a", "b"]) } } : undefined;
      return operations.register(subject, { ...this.#drawSchema(versions), metadata });
    }
    // The newest version usually has the highest id, which must not be used again.
    const target = chance.pick(chance.isHit(0.6) ? versions.slice(-1) : versions);
    const permanent = chance.isHit(0.9) ? target.deleted : !target.deleted;
    if (chance.isHit(0.2)) return operations.deleteSubject(target.subject, permanent);
    return operations.deleteVersion(target, permanent);
  }

  #drawSchema(versions: RegistryState["versions"]): Content {
    const chance = this.#chance;
    if (versions.length > 0 && chance.isHit(0.2)) {
      const { schema, references } = chance.pick(versions);
      return { schema, references };
    }
    const fields = fieldNames
      .filter(() => chance.isHit(0.5))
      .map((name) => (chance.isHit(0.6) ? { name, default: 0 } : { name }));
    const schema = JSON.stringify({ fields });
    if (versions.length === 0 || chance.isHit(0.75)) return { schema, references: [] };
    const { subject, version } = chance.pick(versions);
    return { schema, references: [{ name: `${subject}.${version}`, subject, version }] };
  }
}
