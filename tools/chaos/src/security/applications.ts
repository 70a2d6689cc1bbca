import { Client, type ClientOptions } from "@sordini/client";
import type { PasswordLogin } from "@sordini/testing";
import type { Credentials } from "../cluster/credentials.ts";
import type { Generator, GeneratorOptions } from "../load/generators/generator.ts";
import { openKafkaJs } from "../load/generators/kafkajs.ts";
import { openSordini } from "../load/generators/sordini.ts";
import { Group, type GroupOptions } from "../workloads/groups/group.ts";
import { RestartableGenerator } from "./restartable-generator.ts";

/**
 * The clients of the security run, which start in plaintext: producers and group members of the SDK
 * and of kafkajs, and the administrator with which the run inspects the cluster.
 *
 * The SDK's producers restart only once, to turn on TLS. After that they get their CAs and their
 * password from functions. The other clients restart whenever their credentials change.
 */
export class Applications implements AsyncDisposable {
  readonly group: Group;
  readonly #bootstrap: string;
  readonly #sdkProducers: RestartableGenerator[] = [];
  readonly #kafkajsProducers: RestartableGenerator[] = [];
  #client: Client;
  #credentials: Credentials | undefined;

  constructor(options: GroupOptions) {
    this.#bootstrap = options.bootstrap;
    this.#client = new Client({ bootstrap: options.bootstrap, clientId: "chaos-runner" });
    this.group = new Group(this.#client, options);
  }

  /** The administrator's client. `switchToTls` replaces it. */
  get client(): Client {
    return this.#client;
  }

  /** The current credentials of the producers and consumers, or undefined in plaintext. */
  get credentials(): Credentials | undefined {
    return this.#credentials;
  }

  /** Opens producers of the SDK and of kafkajs in turn. Pass this function to `ClusterLoad`. */
  readonly openGenerator = (options: GeneratorOptions): Generator => {
    const usesSdk = this.#sdkProducers.length === this.#kafkajsProducers.length;
    const generator = new RestartableGenerator(() =>
      usesSdk
        ? openSordini({ ...options, credentials: this.#reloadingCredentials() })
        : openKafkaJs({ ...options, credentials: this.#credentials }),
    );
    (usesSdk ? this.#sdkProducers : this.#kafkajsProducers).push(generator);
    return generator;
  };

  async startGroup(): Promise<void> {
    this.group.add("sordini");
    this.group.add("kafkajs");
    await this.group.untilStable();
  }

  /** Restarts every client with TLS and a login. */
  async switchToTls(credentials: Credentials, administrator: PasswordLogin): Promise<void> {
    this.#credentials = credentials;
    await this.#client.close();
    this.#client = new Client({
      bootstrap: this.#bootstrap,
      clientId: "chaos-runner",
      ...this.#reloadingCredentials(),
      sasl: administrator,
    });
    await Promise.all(this.#sdkProducers.map((producer) => producer.restart()));
    await this.update(credentials);
  }

  /** Gives the clients other CAs or another password. */
  async update(credentials: Credentials): Promise<void> {
    this.#credentials = credentials;
    this.group.reconfigure(this.#client, credentials);
    await Promise.all([
      ...this.#kafkajsProducers.map((producer) => producer.restart()),
      ...this.group.running.map((member) => member.leave()),
    ]);
    await this.startGroup();
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.group[Symbol.asyncDispose]();
    await this.#client.close();
  }

  #reloadingCredentials(): Pick<ClientOptions, "tls" | "sasl"> {
    const initial = this.#credentials;
    if (initial === undefined) return {};
    const latest = (): Credentials => this.#credentials ?? initial;
    return {
      tls: () => latest().tls,
      sasl: { ...initial.sasl, password: () => latest().sasl.password },
    };
  }
}
