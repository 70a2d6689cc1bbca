import { type ChildProcess, spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { closeSync, openSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { type Cluster, type ClusterUser, freePorts } from "@sordini/testing";
import { stringify } from "yaml";
import { prometheusConfig, readText } from "./files.ts";

/** The test divides every duration by this factor, so that an alert fires within seconds. */
const speedup = 30;

export interface Sample {
  readonly metric: Readonly<Record<string, string>>;
  readonly value: readonly [number, string];
}

/** Returns true if Prometheus is installed. Otherwise prints what is skipped. */
export function hasPrometheus(): boolean {
  const isMissing = (program: string): boolean => spawnSync(program, ["--version"]).status !== 0;
  const missing = ["prometheus", "promtool"].filter(isMissing);
  if (missing.length === 0) return true;
  process.stderr.write(
    `\nSKIPPED: ALL tests of the alert rules and the dashboard, because the PATH has no ` +
      `${missing.join(" and no ")}. Install Prometheus, for example with apt-get.\n\n`,
  );
  return false;
}

/** A Prometheus process that scrapes a secure cluster with the files in deploy/monitoring. */
export class Prometheus {
  readonly #child: ChildProcess;
  readonly #url: string;

  private constructor(child: ChildProcess, url: string) {
    this.#child = child;
    this.#url = url;
  }

  /** Starts the process, which logs in as `user`. Queries fail until it is listening. */
  static async start(cluster: Cluster, user: ClusterUser): Promise<Prometheus> {
    const { directory } = cluster;
    const interval = `${15_000 / speedup}ms`;
    const config = {
      ...prometheusConfig,
      global: { scrape_interval: interval, evaluation_interval: interval },
      scrape_configs: prometheusConfig.scrape_configs.map((job) => ({
        ...job,
        static_configs: [{ targets: cluster.nodes.map(({ httpUrl }) => new URL(httpUrl).host) }],
        scheme: "https",
        tls_config: { ca_file: cluster.security.caFile },
        basic_auth: { username: user.name, password: user.password },
      })),
    };
    writeFileSync(join(directory, "prometheus.yml"), stringify(config));
    writeFileSync(join(directory, "alerts.yml"), accelerate(readText("alerts.yml")));
    const [port] = await freePorts(1);
    const options = [
      "--config.file=prometheus.yml",
      "--storage.tsdb.path=prometheus",
      `--web.listen-address=127.0.0.1:${port}`,
    ];
    const log = openSync(join(directory, "prometheus.log"), "a");
    const child = spawn("prometheus", options, { cwd: directory, stdio: ["ignore", log, log] });
    closeSync(log);
    return new Prometheus(child, `http://127.0.0.1:${port}`);
  }

  /** Evaluates PromQL now. Rejects if the query is invalid. */
  async query(query: string): Promise<Sample[]> {
    const body = new URLSearchParams({ query });
    const response = await fetch(`${this.#url}/api/v1/query`, { method: "POST", body });
    if (!response.ok) throw new Error(`${query}: ${await response.text()}`);
    return ((await response.json()) as { data: { result: Sample[] } }).data.result;
  }

  async stop(): Promise<void> {
    if (this.#child.kill("SIGKILL")) await once(this.#child, "exit");
  }
}

/** Shortens every duration that is written in minutes, which all those of the rules are. */
export function accelerate(text: string): string {
  return text.replaceAll(/\b(\d+)m\b/g, (_, minutes) => `${(Number(minutes) * 60) / speedup}s`);
}
