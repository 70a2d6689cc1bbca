import { Budget, FairScheduler, MalformedError } from "@sordini/base";
import { expect, test } from "vitest";
import { type Answer, Connection, type Pipelining } from "../../src/connections/connection.ts";
import { requestsPerConnectionMax } from "../../src/limits.ts";

/** A client that sends one letter a request, and a core that answers when it is told to. */
class Talk {
  readonly written: string[] = [];
  readonly begun: string[] = [];
  readonly refused: string[] = [];
  readonly idle: boolean[] = [];
  readonly #answers = new Map<string, (answer: Answer | null) => void>();
  readonly #sent: (() => void)[] = [];
  readonly unread = ledger();
  readonly received = ledger();
  readonly atWork = ledger();
  isReading = true;
  isOpen = true;
  accepts = true;
  onAccepting: (() => void) | null = null;
  releaseWaiting: (() => void) | null = null;
  readonly connection: Connection;

  constructor() {
    const inbound = new FairScheduler<object>({ timers: { soon: () => undefined } });
    this.connection = new Connection({
      transport: {
        write: (bytes, sent) => {
          this.written.push(Buffer.from(bytes).toString());
          this.#sent.push(sent);
        },
        cork: () => undefined,
        uncork: () => undefined,
        pause: () => (this.isReading = false),
        resume: () => (this.isReading = true),
        destroy: () => (this.isOpen = false),
      },
      budgets: { received: this.received, atWork: this.atWork, unread: this.unread, inbound },
      requestBytesMax: 1_000,
      serve: (frame, pipelining) => this.#serve(Buffer.from(frame).toString(), pipelining),
      isProduce: (frame) => !otherRequests.includes(String.fromCharCode(frame[0] ?? 0)),
      canAccept: () => this.accepts,
      onceAccepting: (callback) => {
        this.onAccepting = callback;
      },
      onIdle: (isIdle) => this.idle.push(isIdle),
      onRefused: (why) => this.refused.push(why),
      onClosed: () => undefined,
    });
  }

  send(letters: string): void {
    const frames = letters
      .split("")
      .map((letter) => Buffer.from(`\0\0\0\u0001${letter}`, "latin1"));
    this.connection.receive(Buffer.concat(frames));
  }

  async answer(letters: string): Promise<void> {
    for (const letter of letters) this.#answers.get(letter)?.(answerOf(letter));
    await settled();
  }

  get isWriting(): boolean {
    return this.#sent.length > 0;
  }

  leave(): void {
    for (const sent of this.#sent.splice(0)) sent();
  }

  #serve(letter: string, pipelining: Pipelining): Answer | null | Promise<Answer | null> {
    this.begun.push(letter);
    if (letter === "!") throw new MalformedError("it makes no sense");
    if (letter === "0") return null;
    if (letter === "1") return answerOf(letter);
    const { promise, resolve } = Promise.withResolvers<Answer | null>();
    this.#answers.set(letter, letter === withoutAcks ? () => resolve(null) : resolve);
    const expectsResponse = letter !== withoutAcks;
    const release = () => pipelining.releaseNext({ expectsResponse });
    if (letter === waitingProduce) this.releaseWaiting = release;
    else if (!otherRequests.includes(letter)) release();
    return promise;
  }
}

/** Every letter but these is a Produce request. */
const otherRequests = "WXYZ";
/** A Produce request that waits for its leader until `releaseWaiting` is called. */
const waitingProduce = "?";
const withoutAcks = "-";

function ledger(): Budget<object> {
  return new Budget({ total: 1_000, perClient: 3 });
}

function answerOf(letter: string): Answer {
  return { parts: [Buffer.from(letter.toUpperCase())] };
}

function settled(): Promise<void> {
  return new Promise((resolve) => setImmediate(resolve));
}

test("consecutive Produce requests overlap, and their responses keep their order", async () => {
  const talk = new Talk();
  talk.send("a1b0c");
  expect(talk.begun.join("")).toBe("a1b0c");
  await talk.answer("cb");
  expect(talk.written).toEqual([]);
  await talk.answer("a");
  expect(talk.written.join("")).toBe("A1BC");
  expect(talk.idle).toEqual([false, true]);
});

test("while as many as may be are at work, nothing more is read", async () => {
  const talk = new Talk();
  const letters = Array.from({ length: requestsPerConnectionMax + 2 }, (_, i) =>
    String.fromCharCode(97 + i),
  ).join("");
  talk.send(letters);
  expect(talk.begun).toHaveLength(requestsPerConnectionMax);
  expect(talk.isReading).toBe(false);
  await talk.answer("ab");
  expect(talk.begun).toHaveLength(requestsPerConnectionMax + 2);
  await talk.answer("c");
  talk.leave();
  expect(talk.isReading).toBe(true);
});

test("a client that does not read its answers is not read either", () => {
  const talk = new Talk();
  talk.send("11111");
  expect(talk.written.join("")).toBe("111");
  expect(talk.isReading).toBe(false);
  talk.leave();
  expect(talk.written.join("")).toBe("11111");
  expect(talk.isReading).toBe(true);
});

test("nor one of which the core takes nothing more", () => {
  const talk = new Talk();
  talk.accepts = false;
  talk.send("11");
  expect([talk.begun, talk.isReading]).toEqual([[], false]);
  talk.accepts = true;
  talk.onAccepting?.();
  expect([talk.begun, talk.isReading]).toEqual([["1", "1"], true]);
});

test("any other request runs alone, after the earlier ones and before the later ones", async () => {
  const talk = new Talk();
  talk.send("abWXc");
  expect([talk.begun.join(""), talk.isReading]).toEqual(["ab", false]);
  await talk.answer("b");
  expect(talk.begun.join("")).toBe("ab");
  await talk.answer("a");
  expect(talk.begun.join("")).toBe("abW");
  talk.leave();
  await talk.answer("W");
  expect(talk.begun.join("")).toBe("abWX");
  await talk.answer("X");
  expect([talk.begun.join(""), talk.isReading]).toEqual(["abWXc", true]);
});

test("a Produce request does not overtake one that waits for its leader", () => {
  const talk = new Talk();
  talk.send("a?b");
  expect(talk.begun.join("")).toBe("a?");
  talk.releaseWaiting?.();
  expect(talk.begun.join("")).toBe("a?b");
});

test("acks=0 holds up no response, but the next request of another kind waits for it", async () => {
  const talk = new Talk();
  talk.send("-aW");
  await talk.answer("a");
  expect([talk.begun.join(""), talk.written.join("")]).toEqual(["-a", "A"]);
  await talk.answer("-");
  expect([talk.begun.join(""), talk.written.join("")]).toEqual(["-aW", "A"]);
});

test("requests with acks=0 do not count against the limit on pending responses", () => {
  const talk = new Talk();
  talk.send("-".repeat(2 * requestsPerConnectionMax));
  expect(talk.begun).toHaveLength(2 * requestsPerConnectionMax);
});

test("Produce requests that arrived before the client closed are still served", async () => {
  const talk = new Talk();
  talk.send("?-aWb");
  talk.connection.closed();
  talk.releaseWaiting?.();
  await talk.answer("?-a");
  expect([talk.begun.join(""), talk.written]).toEqual(["?-a", []]);
  expect([talk.received.used, talk.atWork.used]).toEqual([0, 0]);
});

test("a closed connection does not wait for a request of another kind", () => {
  const talk = new Talk();
  talk.send("Wa");
  talk.connection.closed();
  expect([talk.received.used, talk.atWork.used]).toEqual([0, 0]);
});

test("an answer that waits for an earlier one counts until it leaves", async () => {
  const talk = new Talk();
  talk.send("abcd");
  await talk.answer("bcd");
  expect(talk.atWork.used).toBe(3);
  talk.send("Z");
  expect(talk.begun.join("")).toBe("abcd");
  await talk.answer("a");
  expect(talk.written.join("")).toBe("ABCD");
  talk.leave();
  expect([talk.begun.join(""), talk.atWork.used]).toEqual(["abcdZ", 1]);
});

test("what may not begin is kept as it came, and counts as held", () => {
  const talk = new Talk();
  talk.connection.receive(Buffer.of(0, 0, 0));
  talk.accepts = false;
  talk.connection.receive(Buffer.from("\u00011"));
  talk.send("1".repeat(100));
  expect([talk.begun.length, talk.received.used]).toEqual([0, 1 + 100 * 5]);
  talk.accepts = true;
  talk.onAccepting?.();
  while (talk.isWriting) talk.leave();
  expect([talk.begun.length, talk.received.used]).toEqual([101, 0]);
});

test("nonsense closes the connection with one reason, and nothing behind it begins", async () => {
  const talk = new Talk();
  talk.send("a!b");
  expect(talk.begun.join("")).toBe("a!");
  expect([talk.isOpen, talk.refused]).toEqual([false, ["it makes no sense"]]);
  await talk.answer("a");
  expect(talk.written).toEqual([]);
  talk.connection.receive(Buffer.from("more"));
  expect(talk.refused).toHaveLength(1);
});

test("the memory of a request that is not whole counts as held until it is closed", () => {
  const talk = new Talk();
  talk.connection.receive(Buffer.from("\0\0\0\u0009half", "latin1"));
  expect(talk.received.used).toBe(9);
  talk.connection.closed();
  expect(talk.received.used).toBe(0);
});
