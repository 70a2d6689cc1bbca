import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import { LoginError, saltPassword, startLogin } from "../../src/sasl/client.ts";
import { passwordChecksMax } from "../../src/sasl/limits.ts";
import {
  clientKeyOf,
  hmac,
  type SaltingOptions,
  scramCredentialOf,
  xor,
} from "../../src/sasl/scram-keys.ts";
import {
  alice,
  createListener,
  failed,
  logIn,
  passwordMechanisms,
  plainModule,
  say,
  syncCrypto,
} from "./support.ts";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const mechanism = "SCRAM-SHA-256";
const scramAlice = { mechanism: "scram-sha-256", ...alice } as const;

/** Computes a final message whose proof is valid for whatever `withoutProof` says. */
async function signed(
  messages: readonly [bare: string, serverFirst: string, withoutProof: string],
) {
  const [, serverFirst, withoutProof] = messages;
  const salt = Buffer.from(/,s=([^,]+)/.exec(serverFirst)?.[1] ?? "", "base64");
  const cost = { mechanism, salt, iterations: 4096 } as const;
  const salted = { ...cost, saltedPassword: await saltPassword({ ...cost, password: "secret" }) };
  const signature = hmac(mechanism, scramCredentialOf(salted).storedKey, messages.join(","));
  return `${withoutProof},p=${Buffer.from(xor(clientKeyOf(salted), signature)).toString("base64")}`;
}

/** Starts a SCRAM login as alice with the client nonce `abc`. */
async function challenged(listener: Awaited<ReturnType<typeof createListener>>, header = "n,,") {
  const { session } = listener.connect();
  session.handshake(mechanism);
  const serverFirst = await say(session, `${header}n=alice,r=abc`);
  const nonce = /^r=([^,]+)/.exec(serverFirst)?.[1] ?? "";
  const sign = (withoutProof: string) => signed(["n=alice,r=abc", serverFirst, withoutProof]);
  return { session, nonce, sign };
}

describe("the example of RFC 7677", () => {
  const salt = Buffer.from("W22ZaJ0SNY7soEsUEjb6gQ==", "base64");
  const nonce = "rOprNGfwEbeRWgbNEkqO%hvYDpWUa2RaTCAfuxFIlj)hNlF$k0";
  const clientFirst = "n,,n=user,r=rOprNGfwEbeRWgbNEkqO";
  const serverFirst = `r=${nonce},s=W22ZaJ0SNY7soEsUEjb6gQ==,i=4096`;
  const clientFinal = `c=biws,r=${nonce},p=dHzbZapWIk4jUhN+Ute9ytag9zjfMHgsqmmiz7AndVQ=`;
  const serverFinal = "v=6rriTRBi23WpRR/wtup+mMhUZUn/dB5nLTJRsjl95G4=";
  const start = () =>
    startLogin(
      { mechanism: "scram-sha-256", username: "user", password: () => "pencil" },
      { saltPassword, randomBytes: () => Buffer.from("rOprNGfwEbeRWgbNEkqO", "base64") },
    );

  test("is what the client sends and accepts", async () => {
    const exchange = await start();
    expect(exchange.firstMessage.toString()).toBe(clientFirst);
    expect(String(await exchange.step(Buffer.from(serverFirst)))).toBe(clientFinal);
    expect(await exchange.step(Buffer.from(serverFinal))).toBeNull();
  });

  test("has the stored keys that verify its proof and produce its signature", async () => {
    const cost = { mechanism, salt, iterations: 4096 } as const;
    const saltedPassword = await saltPassword({ ...cost, password: "pencil" });
    const { storedKey, serverKey } = scramCredentialOf({ ...cost, saltedPassword });
    expect([storedKey, serverKey].map((key) => Buffer.from(key).toString("base64"))).toEqual([
      "WG5d8oPm3OtcPnkdi4Uo7BkeZkBFzpcXkuLmtbsT4qY=",
      "wfPLwcE6nTWhTAmQ7tl2KeoiWGPlZqQxSrmfPwDl2dU=",
    ]);
  });

  test.each([
    ["a foreign nonce", serverFirst.replace("rOpr", "xxxx"), "nonce"],
    ["no nonce of its own", serverFirst.replace(/%[^,]+/, ""), "nonce"],
    ["too few iterations", serverFirst.replace("4096", "4095"), "4095 SCRAM iterations"],
    ["too many iterations", serverFirst.replace("4096", "999999999"), "iterations"],
    ["an immediate success", serverFinal, "malformed"],
    ["an error", "e=other-error", "other-error"],
  ])("fails if the server sends %s", async (_, message, reason) => {
    await expect((await start()).step(Buffer.from(message))).rejects.toThrow(reason);
  });

  test.each(["", "v=", serverFinal.replace("6rri", "7rri")])(
    "fails if the server's signature is %j",
    async (message) => {
      const exchange = await start();
      await exchange.step(Buffer.from(serverFirst));
      await expect(exchange.step(Buffer.from(message))).rejects.toThrow(LoginError);
    },
  );
});

describe.each(passwordMechanisms)("%s", (name) => {
  test("logs a stored user in, and audits it", async () => {
    const { connect, events } = await createListener();
    const { session } = connect();
    expect(await logIn(session, { mechanism: name, ...alice })).toMatchObject({
      isComplete: true,
      lifetimeMs: 0,
    });
    expect(session.login).toEqual({ principal: "User:alice", isNode: false });
    expect(events).toEqual([
      {
        type: "authentication",
        result: "success",
        principal: "User:alice",
        address: "10.0.0.1:1",
        listener: "OUTSIDE",
        operation: name.toUpperCase(),
      },
    ]);
  });

  test("S4: a wrong password and an unknown user get the same words, work and delay", async () => {
    const crypto = { ...syncCrypto, saltPassword: vi.fn(syncCrypto.saltPassword) };
    const settings = { "connection.failed.authentication.delay.ms": "100" };
    const { connect, events } = await createListener(settings, { crypto });
    const attempt = async (username: string) => {
      crypto.saltPassword.mockClear();
      const startMs = performance.now();
      const result = logIn(connect().session, {
        mechanism: name,
        username,
        password: "guess",
      }).then((reply) => ({ reply, ms: performance.now() - startMs }));
      await vi.advanceTimersByTimeAsync(1_000);
      return { ...(await result), saltings: crypto.saltPassword.mock.calls.length };
    };
    const known = await attempt("alice");
    expect(known).toMatchObject({ reply: failed, ms: 100 });
    expect(await attempt("mallory")).toEqual(known);
    expect(events.map(({ principal }) => principal)).toEqual(["User:alice", "User:mallory"]);
    expect(JSON.stringify([known, events])).not.toContain("guess");
  });

  test.each(["a,b=c@d", "=2C", "Zoë", "__proto__"])(
    "S18: the name %s logs in",
    async (username) => {
      const { connect, users } = await createListener();
      const stored = name === "scram-sha-512" ? "SCRAM-SHA-512" : mechanism;
      users.set(username, { mechanism: stored, password: "pä,s=s" });
      const { session } = connect();
      await logIn(session, { mechanism: name, username, password: "pä,s=s" });
      expect(session.login?.principal).toBe(`User:${username}`);
      const normalized = { mechanism: name, username, password: "pä,s=s".normalize("NFD") };
      expect(await logIn(connect().session, normalized)).toMatchObject(failed);
    },
  );

  test("waits for the users to be loaded", async () => {
    const { connect, users } = await createListener();
    users.isLoaded = false;
    const reply = logIn(connect().session, { mechanism: name, ...alice });
    await vi.advanceTimersByTimeAsync(1_000);
    users.isLoaded = true;
    await vi.advanceTimersByTimeAsync(100);
    expect(await reply).toMatchObject({ isComplete: true });
  });

  test("closes the connection without failing the login if they stay unloaded", async () => {
    const { connect, users, events } = await createListener();
    users.isLoaded = false;
    const { session, close } = connect();
    const reply = logIn(session, { mechanism: name, ...alice });
    await vi.advanceTimersByTimeAsync(6_000);
    expect(await reply).toMatchObject({ error: "NETWORK_EXCEPTION" });
    expect(close).toHaveBeenCalledOnce();
    expect(events).toEqual([]);
  });

  describe("the node's own secret", () => {
    const settings = { "sasl.jaas.config": `${plainModule} username="alice" password="node";` };
    const asNode = { mechanism: name, username: "alice", password: "node" };

    test("needs no metadata, and takes precedence over a stored user", async () => {
      const { connect, users } = await createListener(settings, { servesNodes: true });
      expect(await logIn(connect().session, { mechanism: name, ...alice })).toMatchObject(failed);
      users.isLoaded = false;
      const { session, close } = connect();
      await logIn(session, asNode);
      users.remove("alice", "SCRAM-SHA-256");
      users.remove("alice", "SCRAM-SHA-512");
      expect(session.login).toEqual({ principal: "User:alice", isNode: true });
      expect(close).not.toHaveBeenCalled();
    });

    test("is not accepted on a listener for clients, or under another name", async () => {
      const forClients = await createListener(settings);
      expect(await logIn(forClients.connect().session, asNode)).toMatchObject(failed);
      const forNodes = await createListener(settings, { servesNodes: true, users: null });
      const asBob = { ...asNode, username: "bob" };
      expect(await logIn(forNodes.connect().session, asBob)).toMatchObject(failed);
    });
  });
});

describe("PLAIN", () => {
  const settings = { "sasl.jaas.config": `${plainModule} user_alice="jaas" user_empty="";` };

  test.each([
    ["\0alice\0jaas", true],
    ["alice\0alice\0jaas", true],
    ["\0alice\0secret", false],
    ["\0alice\0jaas\0", false],
    ["alice\0jaas", false],
    ["\0empty\0", false],
    ["\0unknown\0", false],
    ["", false],
  ])("checks %j against the JAAS users first", async (message, isValid) => {
    const { session } = (await createListener(settings, { servesNodes: true })).connect();
    session.handshake("PLAIN");
    await say(session, message);
    expect(session.login).toEqual(isValid ? { principal: "User:alice", isNode: false } : null);
  });

  test("S1: an authorization id of another user is refused", async () => {
    const { session } = (await createListener(settings)).connect();
    session.handshake("PLAIN");
    expect(await say(session, "admin\0alice\0jaas")).toContain("authorization id");
    expect(session.login).toBeNull();
  });

  test("salts one password at a time, and closes connections when too many wait", async () => {
    const crypto = {
      ...syncCrypto,
      saltPassword: vi.fn(() => new Promise<never>(() => undefined)),
    };
    const { connect } = await createListener({}, { crypto });
    const connections = Array.from({ length: passwordChecksMax + 1 }, connect);
    for (const { session } of connections) void logIn(session, { mechanism: "plain", ...alice });
    await vi.advanceTimersByTimeAsync(1);
    expect(crypto.saltPassword).toHaveBeenCalledOnce();
    expect(connections.filter(({ close }) => close.mock.calls.length > 0)).toHaveLength(1);
  });

  test("a flood from one address does not delay or refuse a login from another", async () => {
    const saltPassword = async (options: SaltingOptions) => {
      await new Promise((resolve) => setTimeout(resolve, 10));
      return syncCrypto.saltPassword(options);
    };
    const { connectFrom } = await createListener({}, { crypto: { ...syncCrypto, saltPassword } });
    for (let port = 0; port < 2 * passwordChecksMax; port++) {
      const { session } = connectFrom(`10.0.0.2:${port}`);
      void logIn(session, { mechanism: "plain", ...alice, password: "guess" });
    }
    const { session } = connectFrom("10.0.0.3:1");
    void logIn(session, { mechanism: "plain", ...alice });
    await vi.advanceTimersByTimeAsync(50);
    expect(session.login?.principal).toBe("User:alice");
  });
});

test.each(passwordMechanisms)("%s refuses the name of anonymous clients", async (mechanism) => {
  const { users, connect } = await createListener();
  const user = { username: "ANONYMOUS", password: "secret" };
  users.set(user.username, { mechanism: "SCRAM-SHA-256", ...user });
  users.set(user.username, { mechanism: "SCRAM-SHA-512", ...user });
  expect(await logIn(connect().session, { mechanism, ...user })).toMatchObject(failed);
});

describe("SCRAM", () => {
  test("S1: an authorization id of another user is refused", async () => {
    const listener = await createListener();
    const { session } = listener.connect();
    session.handshake(mechanism);
    expect(await say(session, "n,a=admin,n=alice,r=abc")).toContain("authorization id");
    const own = await challenged(listener, "n,a=alice,");
    await say(own.session, await own.sign(`c=${btoa("n,a=alice,")},r=${own.nonce}`));
    expect(own.session.login?.principal).toBe("User:alice");
  });

  test("S4: an unknown user has a salt that is stable, and depends on a secret", async () => {
    const saltOf = async (user: string, key: string) => {
      const { session } = (await createListener({}, { saltKey: Buffer.from(key) })).connect();
      session.handshake(mechanism);
      return (await say(session, `n,,n=${user},r=abc`)).replace(/^r=[^,]+,/, "");
    };
    const decoy = await saltOf("mallory", "cluster");
    expect(await saltOf("mallory", "cluster")).toBe(decoy);
    expect(await saltOf("trudy", "cluster")).not.toBe(decoy);
    expect(await saltOf("mallory", "other")).not.toBe(decoy);
    for (const each of [decoy, await saltOf("alice", "cluster")]) {
      expect(atob(/^s=(.+),i=4096$/.exec(each)?.[1] ?? "")).toMatch(/^[0-9a-z]{16,26}$/);
    }
  });

  test.each<[string, (nonce: string) => string, boolean]>([
    ["the combined nonce", (nonce) => `c=biws,r=${nonce}`, true],
    ["librdkafka's repeated nonce", (nonce) => `c=biws,r=abc${nonce}`, true],
    ["an extension", (nonce) => `c=biws,r=${nonce},x=1`, true],
    ["another prefix", (nonce) => `c=biws,r=xyz${nonce}`, false],
    ["a truncated nonce", (nonce) => `c=biws,r=${nonce.slice(0, -1)}`, false],
    ["only the client's nonce", () => "c=biws,r=abc", false],
    ["a wrong channel binding", (nonce) => `c=eSws,r=${nonce}`, false],
  ])("S7: a correctly signed final message with %s", async (_, withoutProof, isValid) => {
    const { session, nonce, sign } = await challenged(await createListener());
    await say(session, await sign(withoutProof(nonce)));
    expect(session.login !== null).toBe(isValid);
  });

  test("S7: a replayed final message fails", async () => {
    const listener = await createListener();
    const original = await challenged(listener);
    const final = await original.sign(`c=biws,r=${original.nonce}`);
    expect(await say(original.session, final)).toMatch(/^v=/);
    const replay = await challenged(listener);
    expect(await say(replay.session, final)).toContain("nonce");
    expect(replay.session.login).toBeNull();
  });

  test.each([
    "p=tls-unique,,n=alice,r=abc",
    "n,,m=required,n=alice,r=abc",
    "n,,n=ali=ce,r=abc",
    "n,,n=,r=abc",
    "n,,n=alice,r=",
    "n,,n=alice,r=abc,tokenauth=true",
  ])("refuses the first message %s", async (message) => {
    const { session } = (await createListener()).connect();
    session.handshake(mechanism);
    expect(await session.authenticate(Buffer.from(message))).toMatchObject(failed);
  });

  test.each(["deleted", "changed"])("fails if the credential is %s meanwhile", async (change) => {
    const listener = await createListener();
    const { session, nonce, sign } = await challenged(listener);
    if (change === "deleted") listener.users.remove("alice", mechanism);
    else listener.users.set("alice", { mechanism, password: "new" });
    expect(await say(session, await sign(`c=biws,r=${nonce}`))).toContain("Invalid username");
    expect(session.login).toBeNull();
  });

  test("a client without a password fails before it sends anything", async () => {
    await expect(startLogin({ ...scramAlice, password: "" })).rejects.toThrow("sasl.password");
  });
});
