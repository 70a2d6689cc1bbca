import { assert } from "@sordini/base";
import { Broker, type BrokerSetup } from "@sordini/broker";
import { SaslListener } from "@sordini/security/sasl";
import { SecurityHistory } from "../../checkers/security/security-history.ts";
import { listenerName, type NodeSecurity } from "../../cluster/sim-node.ts";
import type { SimProcess } from "../../world/sim-process.ts";
import type { World } from "../../world/world.ts";
import { credentialOf, deterministicCrypto, firstUser, mechanism, superUser } from "./accounts.ts";
import { BrokerWatch } from "./broker-watch.ts";

/** What a run with security adds to one broker process. */
export interface SecuredBroker {
  readonly watch: BrokerWatch;
  readonly sasl: SaslListener;
}

const aclSettings = {
  superUsers: new Set([superUser]),
  allowsEveryoneIfNoAclFound: false,
  isAuditOnly: false,
};

const saslSettings = {
  listener: listenerName,
  mechanisms: [{ mechanism, nodeSecret: null }],
  lifetimeMsMax: Number.POSITIVE_INFINITY,
  failureDelayMs: 20,
} as const;

/** Gives every broker the production authorizer and SCRAM, and the controllers an initial user. */
export class ClusterSecurity implements NodeSecurity {
  readonly history = new SecurityHistory(firstUser);
  readonly initialUsers = [{ user: firstUser, ...credentialOf(firstUser, "usual") }];
  readonly #world: World;
  readonly #secured = new WeakMap<Broker, SecuredBroker>();

  constructor(world: World) {
    this.#world = world;
  }

  async createBroker(process: SimProcess, options: BrokerSetup): Promise<Broker> {
    const watch = new BrokerWatch(this.#world, process, this.history);
    const broker = new Broker({ ...options, aclSettings, audit: watch, observer: watch });
    watch.attach(broker);
    const sasl = await SaslListener.create(saslSettings, {
      users: broker.scramUsers,
      saltKey: Buffer.from(options.config.clusterId),
      audit: watch,
      log: options.log,
      clock: process,
      timers: process,
      crypto: deterministicCrypto(this.#world.stream(`sasl ${options.config.incarnationId}`)),
    });
    this.#secured.set(broker, { watch, sasl });
    return broker;
  }

  of(broker: Broker | undefined): SecuredBroker {
    const secured = broker && this.#secured.get(broker);
    assert(secured !== undefined, "only a running broker accepts a connection");
    return secured;
  }
}
