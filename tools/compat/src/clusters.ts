import { type Cluster, startCluster } from "@sordini/testing";
import { brokerSettings } from "./checks/run-checks.ts";
import { type SecureCluster, startSecureCluster } from "./security/secure-cluster.ts";

/** The clusters of one run. Each starts on first use, because a partial run may not need it. */
export class Clusters implements AsyncDisposable {
  readonly #started = new AsyncDisposableStack();
  #plaintext: Cluster | undefined;
  #secure: SecureCluster | undefined;

  /** Returns the cluster of three brokers. */
  async plaintext(): Promise<Cluster> {
    const options = { brokers: 3, settings: brokerSettings };
    this.#plaintext ??= this.#started.use(await startCluster(options));
    return this.#plaintext;
  }

  async secure(): Promise<SecureCluster> {
    this.#secure ??= this.#started.use(await startSecureCluster());
    return this.#secure;
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.#started.disposeAsync();
  }
}
