import { randomUUID } from "node:crypto";
import { run } from "./command.ts";

/** A temporary namespace that enforces the Pod Security level `restricted`. */
export class Namespace {
  readonly name = `sordini-chaos-${randomUUID().slice(0, 8)}`;
  readonly #context: string;

  private constructor(context: string) {
    this.#context = context;
  }

  static async create(context: string): Promise<Namespace> {
    const namespace = new Namespace(context);
    // `enforce` applies only to pods. `warn` also covers the templates of StatefulSets and Jobs.
    const labels = {
      "pod-security.kubernetes.io/enforce": "restricted",
      "pod-security.kubernetes.io/warn": "restricted",
    };
    const metadata = { name: namespace.name, labels };
    await namespace.apply({ apiVersion: "v1", kind: "Namespace", metadata });
    return namespace;
  }

  /** Returns a kubectl command line that applies to this namespace. */
  kubectlCommand(...args: string[]): string[] {
    return ["kubectl", "--context", this.#context, "--namespace", this.name, ...args];
  }

  kubectl(...args: string[]): Promise<string> {
    return run(this.kubectlCommand(...args));
  }

  /** Runs helm with `input` on its stdin. */
  helm(args: readonly string[], input?: string): Promise<string> {
    return run(["helm", "--kube-context", this.#context, "--namespace", this.name, ...args], input);
  }

  async apply(object: object): Promise<void> {
    await run(this.kubectlCommand("apply", "--filename", "-"), JSON.stringify(object));
  }

  applySecret(name: string, stringData: Readonly<Record<string, string>>): Promise<void> {
    return this.apply({ apiVersion: "v1", kind: "Secret", metadata: { name }, stringData });
  }

  /** Returns the state of the pods and the end of their logs, or why they cannot be read. */
  async diagnostics(): Promise<string> {
    const selector = "--selector=app.kubernetes.io/name=sordini";
    const parts = [
      this.kubectl("get", "pods,persistentvolumeclaims"),
      this.kubectl("logs", selector, "--prefix", "--tail=20", "--ignore-errors"),
    ];
    return (await Promise.all(parts.map((part) => part.catch(String)))).join("\n");
  }

  async delete(): Promise<void> {
    // While the Services exist, the last pods would wait for their peers.
    await this.kubectl("delete", "services", "--all");
    // If a deleted namespace still has pods, Kubernetes checks it again only after half of their
    // grace period, which is ten minutes later for a broker.
    await this.kubectl("delete", "statefulsets,jobs,pods", "--all", "--timeout=10m");
    await this.kubectl("delete", "namespace", this.name, "--timeout=10m");
  }
}
