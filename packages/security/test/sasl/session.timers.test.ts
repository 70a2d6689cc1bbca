import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import { closingGraceMs, reauthenticationMsMax } from "../../src/sasl/limits.ts";
import { alice, createListener, failed, logIn, passwordMechanisms, say } from "./support.ts";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const plain = { mechanism: "plain", ...alice } as const;
const illegal = { error: "ILLEGAL_SASL_STATE" };

test("a mechanism that is not enabled is refused for good", async () => {
  const { connect } = await createListener({ "sasl.enabled.mechanisms": "SCRAM-SHA-512" });
  const { session } = connect();
  expect(session.handshake("PLAIN")).toEqual({
    error: "UNSUPPORTED_SASL_MECHANISM",
    message: 'The SASL mechanism "PLAIN" is not enabled; use SCRAM-SHA-512',
  });
  expect(session.handshake("SCRAM-SHA-512")).toMatchObject(illegal);
});

test("messages out of order end the session", async () => {
  const { connect } = await createListener();
  const message = Buffer.from("\0alice\0secret");
  expect(await connect().session.authenticate(message)).toMatchObject(illegal);
  const twice = connect().session;
  twice.handshake("PLAIN");
  expect(twice.handshake("PLAIN")).toMatchObject(illegal);
  const overlapping = connect().session;
  overlapping.handshake("PLAIN");
  await Promise.all([overlapping.authenticate(message), overlapping.authenticate(message)]);
  expect(overlapping.login).toBeNull();
});

test("a connection gets one guess, and closes even if its listener keeps it", async () => {
  const { session, close } = (await createListener()).connect();
  expect(await logIn(session, { ...plain, password: "guess" })).toMatchObject(failed);
  expect(await logIn(session, plain)).toMatchObject(illegal);
  expect(close).not.toHaveBeenCalled();
  await vi.advanceTimersByTimeAsync(closingGraceMs);
  expect(close).toHaveBeenCalledOnce();
});

test.each(passwordMechanisms)("deleting a user closes its %s connections", async (mechanism) => {
  const { connect, users } = await createListener();
  const { session, close } = connect();
  await logIn(session, { mechanism, ...alice });
  const own = mechanism === "scram-sha-512" ? "SCRAM-SHA-512" : "SCRAM-SHA-256";
  users.remove("bob", own);
  users.remove("alice", own === "SCRAM-SHA-256" ? "SCRAM-SHA-512" : "SCRAM-SHA-256");
  expect(close).not.toHaveBeenCalled();
  users.remove("alice", own);
  expect(close).toHaveBeenCalledOnce();
  expect(session.login).toBeNull();
});

test("a closed connection leaves no timer and no listener", async () => {
  const { connect, users } = await createListener({ "connections.max.reauth.ms": "60000" });
  const [idle, loggedIn, loggingIn] = [connect(), connect(), connect()];
  await logIn(loggedIn.session, plain);
  await logIn(loggedIn.session, plain);
  loggingIn.session.handshake("PLAIN");
  const reply = say(loggingIn.session, "\0alice\0secret");
  for (const { session } of [idle, loggedIn, loggingIn]) session.closed();
  await reply;
  await vi.advanceTimersByTimeAsync(0); // The scheduler of PLAIN ends its tick.
  expect([vi.getTimerCount(), users.listeners.size]).toEqual([0, 0]);
  expect(loggingIn.session.login).toBeNull();
});

describe("re-authentication", () => {
  const lifetimeMs = 30_000;

  async function loggedIn() {
    const listener = await createListener({ "connections.max.reauth.ms": String(lifetimeMs) });
    const connection = listener.connect();
    expect(await logIn(connection.session, plain)).toMatchObject({ lifetimeMs });
    return { ...listener, ...connection };
  }

  test("keeps the login while it runs, and extends it", async () => {
    const { session, close } = await loggedIn();
    session.setIdle(false);
    await vi.advanceTimersByTimeAsync(lifetimeMs - 1);
    session.handshake("PLAIN");
    expect(session.login).not.toBeNull();
    await say(session, "\0alice\0secret");
    await vi.advanceTimersByTimeAsync(lifetimeMs - 1);
    expect(session.login).not.toBeNull();
    expect(close).not.toHaveBeenCalled();
  });

  test("is still possible long after an idle connection's login has expired", async () => {
    const { session, close } = await loggedIn();
    await vi.advanceTimersByTimeAsync(lifetimeMs);
    expect(session.login).toBeNull();
    await vi.advanceTimersByTimeAsync(10 * lifetimeMs);
    await logIn(session, plain);
    expect(session.login?.principal).toBe("User:alice");
    expect(close).not.toHaveBeenCalled();
  });

  test("is required for a request or stream to outlive the login", async () => {
    const { session, close } = await loggedIn();
    session.setIdle(false);
    await vi.advanceTimersByTimeAsync(lifetimeMs + closingGraceMs);
    expect(close).toHaveBeenCalledOnce();
  });

  test("must finish before its own deadline", async () => {
    const { session, close } = await loggedIn();
    await vi.advanceTimersByTimeAsync(lifetimeMs);
    session.setIdle(false);
    session.handshake("PLAIN");
    await vi.advanceTimersByTimeAsync(reauthenticationMsMax);
    expect(close).toHaveBeenCalledOnce();
  });

  test.each([
    ["principal", { username: "bob" }, "cannot change the principal"],
    ["mechanism", { mechanism: "scram-sha-256" }, "cannot change the mechanism"],
    ["password", { password: "guess" }, "Invalid username or password"],
  ] as const)("with another %s fails, and ends the login", async (_, change, reason) => {
    const { session, users } = await loggedIn();
    users.set("bob", { mechanism: "SCRAM-SHA-256", password: "secret" });
    const reply = await logIn(session, { ...plain, ...change });
    expect(reply).toEqual({ ...failed, message: expect.stringContaining(reason) as string });
    expect(session.login).toBeNull();
  });

  test("is allowed once a second", async () => {
    const { session } = await loggedIn();
    expect(await logIn(session, plain)).toMatchObject({ isComplete: true });
    await vi.advanceTimersByTimeAsync(1_000);
    expect(await logIn(session, plain)).toMatchObject({ isComplete: true });
    await vi.advanceTimersByTimeAsync(999);
    expect(await logIn(session, plain)).toMatchObject(illegal);
  });
});
