// What a code block can require with `needs=NAME`, besides Node and bash.

import { spawnSync } from "node:child_process";
import { delimiter, join } from "node:path";
import { installPostgres, installPythonProgram, installRclone } from "@sordini/compat/installers";
import { installKafkaScripts } from "@sordini/compat/kafka-scripts";

/** What an installed prerequisite adds to the environment of a page's shell. */
export interface Installation {
  /** Directories to put at the front of the PATH. */
  readonly path?: readonly string[];
  readonly variables?: Readonly<Record<string, string>>;
}

export interface Prerequisite {
  /** A shell command that succeeds if the prerequisite is available. */
  readonly probe: string;
  /** Only `npm run task compat:integrations` installs prerequisites. */
  readonly installer?: {
    /** A shell command that succeeds if the machine has the tools that `install` runs. */
    readonly probe: string;
    /** Installs into `node_modules/.cache/compat`, unless an earlier run has done so. */
    install(): Promise<Installation>;
  };
}

const hasPython = "python3 -c 'import ensurepip, venv'";

export const prerequisites: Readonly<Record<string, Prerequisite>> = {
  // A block with `install` may run npm in the checkout, and one with `npm` only outside of it.
  install: { probe: "npm --version" },
  npm: { probe: "npm --version" },
  python: { probe: hasPython },
  kcat: { probe: "command -v kcat" },
  jq: { probe: "command -v jq" },
  maven: { probe: "command -v mvn" },
  docker: { probe: "docker info && docker compose version" },
  // The page installs into the current kubectl context, so the user has to opt in.
  kubernetes: { probe: '[ "$USE_KUBECTL_CONTEXT" = yes ] && [ -n "$REPOSITORY" ] && helm list' },
  kafka: {
    probe: "command -v kafka-topics.sh",
    installer: {
      probe: "command -v java && command -v mvn",
      async install() {
        const home = await installKafkaScripts();
        return { path: [join(home, "bin")], variables: { KAFKA_HOME: home } };
      },
    },
  },
  postgres: {
    probe: "command -v initdb",
    installer: {
      probe: 'test -x "$(pg_config --bindir)/initdb"',
      install: async () => ({ path: await installPostgres() }),
    },
  },
  rclone: {
    probe: "command -v rclone",
    installer: {
      probe: "command -v micromamba",
      install: async () => ({ path: [await installRclone("1.73.3")] }),
    },
  },
  spark: pythonWithJava({ name: "pyspark", version: "4.3.0" }),
  flink: pythonWithJava({ name: "apache-flink", version: "2.3.0" }),
};

/**
 * Activates a cached virtual environment that has a large package, so that the page's own
 * `pip install` finds it there.
 */
function pythonWithJava({ name, version }: { name: string; version: string }): Prerequisite {
  return {
    probe: `command -v java && pip show ${name}`,
    installer: {
      probe: `command -v java && ${hasPython}`,
      install: async () => ({ path: [await installPythonProgram({ name, version })] }),
    },
  };
}

/** Returns the prerequisites that have one of the names, in the order of the table. */
export function prerequisitesNamed(names: readonly string[]): Prerequisite[] {
  return Object.entries(prerequisites).flatMap(([name, each]) =>
    names.includes(name) ? each : [],
  );
}

export function succeeds(probe: string): boolean {
  return spawnSync("bash", ["-c", probe]).status === 0;
}

/** Returns a copy of `environment` with the directories and variables of an installation. */
export function withInstallation(
  environment: NodeJS.ProcessEnv,
  { path = [], variables }: Installation,
): NodeJS.ProcessEnv {
  return { ...environment, ...variables, PATH: [...path, environment["PATH"]].join(delimiter) };
}
