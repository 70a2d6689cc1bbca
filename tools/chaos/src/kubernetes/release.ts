import type { ClusterDescription, QuorumDescription } from "@sordini/client";
import { chartDirectory } from "./command.ts";
import type { Namespace } from "./namespace.ts";

const name = "sordini";
const firstBrokerId = 100;
const waitOptions = ["--wait", "--timeout", "15m"];

/** Returns the name of a node's pod. */
export function podOf(nodeId: number): string {
  return `${name}-${nodeId < firstBrokerId ? "controller" : "broker"}-${nodeId}`;
}

/** The Helm release under test. */
export class Release {
  readonly bootstrapHost: string;
  /** The domain under which each pod has its name. */
  readonly podDomain: string;
  readonly #namespace: Namespace;

  constructor(namespace: Namespace) {
    this.#namespace = namespace;
    this.bootstrapHost = `${name}.${namespace.name}.svc.cluster.local`;
    this.podDomain = `${name}-headless.${namespace.name}.svc.cluster.local`;
  }

  install(values: object): Promise<void> {
    return this.#apply(["install"], values);
  }

  /** Changes some values, keeps the others, and waits until all pods are updated and ready. */
  upgrade(values: object): Promise<void> {
    return this.#apply(["upgrade", "--reuse-values"], values);
  }

  async revision(): Promise<number> {
    const status = await this.#namespace.helm(["status", name, "--output", "json"]);
    return (JSON.parse(status) as { version: number }).version;
  }

  async rollBack(revision: number): Promise<void> {
    await this.#namespace.helm(["rollback", name, String(revision), ...waitOptions]);
  }

  async test(): Promise<void> {
    await this.#namespace.helm(["test", name]);
  }

  /** Runs the CLI in the pod of node 0. */
  sordini(...args: string[]): Promise<string> {
    return this.#namespace.kubectl("exec", podOf(0), "--", "sordini", ...args);
  }

  async describeCluster(): Promise<ClusterDescription> {
    return JSON.parse(await this.sordini("cluster", "info", "-o", "json")) as ClusterDescription;
  }

  async describeQuorum(): Promise<QuorumDescription> {
    return JSON.parse(await this.sordini("quorum", "status", "-o", "json")) as QuorumDescription;
  }

  /** Waits until a pod that has been deleted exists again and is ready. */
  async untilReady(nodeId: number): Promise<void> {
    for (const condition of ["create", "condition=Ready"]) {
      const pod = `pod/${podOf(nodeId)}`;
      await this.#namespace.kubectl("wait", pod, `--for=${condition}`, "--timeout=10m");
    }
  }

  async #apply(command: readonly string[], values: object): Promise<void> {
    const args = [...command, name, chartDirectory, "--values", "-", ...waitOptions];
    await this.#namespace.helm(args, JSON.stringify(values));
  }
}
