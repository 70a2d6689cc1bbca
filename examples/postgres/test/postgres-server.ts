import { type ChildProcess, execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { chownSync, existsSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, join } from "node:path";

const path = (process.env.PATH ?? "").split(delimiter);
const find = (program: string) => path.find((each) => existsSync(join(each, program)));

/** The directory of PostgreSQL's server programs, which the global setup has added to the PATH. */
export const programs = find("initdb");
export const hasPgBouncer = find("pgbouncer") !== undefined;

/** PostgreSQL and PgBouncer refuse to run as root. */
const user = process.getuid?.() === 0 ? { uid: 65534, gid: 65534 } : null;

/**
 * A server in a temporary directory. It listens only on a Unix socket there, and only the role
 * "guarded" needs a password.
 */
export class PostgresServer {
  readonly directory = mkdtempSync(join(tmpdir(), "sordini-pg-"));
  readonly #options = { ...user, cwd: this.directory, env: { ...process.env, LC_ALL: "C" } };
  readonly url = `postgres://postgres@${encodeURIComponent(this.directory)}:5432/postgres`;
  #child: ChildProcess | null = null;

  constructor() {
    if (user !== null) chownSync(this.directory, user.uid, user.gid);
    const args = ["--username=postgres", "--auth=trust", "--encoding=UTF8", "--no-sync", "data"];
    execFileSync("initdb", args, this.#options);
    const rules = "local all guarded scram-sha-256\nlocal all all trust\n";
    writeFileSync(join(this.directory, "data/pg_hba.conf"), rules);
  }

  /** Resolves when the server accepts connections, and rejects with its log if it exits first. */
  start(): Promise<void> {
    const args = ["-D", "data", "-h", "", "-p", "5432", "-k", this.directory];
    this.#child = spawn("postgres", args, this.#options);
    return untilLogged(this.#child, /ready to accept (read.only )?connections/);
  }

  /** Starts the server as a standby, which refuses writes until `pg_promote()` is called. */
  startAsStandby(): Promise<void> {
    writeFileSync(join(this.directory, "data/standby.signal"), "");
    if (user !== null) chownSync(join(this.directory, "data/standby.signal"), user.uid, user.gid);
    return this.start();
  }

  /** Starts PgBouncer with the password "secret", on the Unix socket with the number 6432. */
  async startPgBouncer(): Promise<AsyncDisposable> {
    const settings = `[databases]\npostgres = host=${this.directory} port=5432\n[pgbouncer]
unix_socket_dir = ${this.directory}\nlisten_port = 6432\npool_mode = transaction
auth_type = scram-sha-256\nauth_file = users.txt\nserver_login_retry = 1\n`;
    writeFileSync(join(this.directory, "pgbouncer.ini"), settings);
    writeFileSync(join(this.directory, "users.txt"), '"postgres" "secret"\n');
    const child = spawn("pgbouncer", ["pgbouncer.ini"], this.#options);
    await untilLogged(child, /process up/);
    return {
      [Symbol.asyncDispose]: async () => {
        if (child.kill("SIGKILL")) await once(child, "close");
      },
    };
  }

  /** Ends all server processes without a checkpoint, so that the next start runs crash recovery. */
  async crash(): Promise<void> {
    if (this.#child?.kill("SIGQUIT")) await once(this.#child, "close");
  }

  async close(): Promise<void> {
    await this.crash();
    rmSync(this.directory, { recursive: true });
  }
}

function untilLogged(child: ChildProcess, pattern: RegExp): Promise<void> {
  let log = "";
  return new Promise((resolve, reject) => {
    child.stderr?.on("data", (text) => {
      log += String(text);
      if (pattern.test(log)) resolve();
    });
    child.once("close", () => reject(new Error(`${child.spawnfile} did not start:\n${log}`)));
  });
}
