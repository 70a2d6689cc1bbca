import { testDriver } from "@sordini/streams";
import { expect, test } from "vitest";
import { bankCalls, commands, events, wallet } from "../src/wallet.ts";

const payoutMs = 60_000;
const dayMs = 86_400_000;

/** Returns a wallet in which Ada has 100 cents. */
async function funded() {
  const driver = testDriver(wallet, { partitions: 3 });
  const all = driver.read(events);
  const last = () => {
    all.push(...driver.read(events));
    return all.at(-1)?.value;
  };
  const send = async (type: "deposit" | "payout", id: string, cents: number) => {
    await driver.send(commands, { key: "ada", value: { type, id, cents } });
    return last()!;
  };
  const settle = async (type: "paid" | "cancelled", payout: { id: string; reference: string }) => {
    const { id, reference } = payout;
    await driver.send(commands, { key: "ada", value: { type, id, reference } });
    return last();
  };
  const calls = () => driver.read(bankCalls).map(({ value }) => value?.payout);
  await send("deposit", "salary", 100);
  return { driver, last, send, settle, calls };
}

test("an overdraft is refused, and stays refused when the money has arrived", async () => {
  const { send, calls } = await funded();
  expect(await send("payout", "car", 101)).toMatchObject({ isBooked: false, balance: 100 });
  await send("deposit", "tip", 1);
  expect(await send("payout", "car", 101)).toMatchObject({ isBooked: false, balance: 101 });
  expect(calls()).toEqual([]);
  expect(await send("payout", "bike", 101)).toMatchObject({ isBooked: true, balance: 0 });
});

test("a repeat books once for a day, also after a crash, and is then forgotten", async () => {
  const { driver, send } = await funded();
  await driver.crash();
  await driver.advanceTime(dayMs - 1);
  expect(await send("deposit", "salary", 100)).toMatchObject({ isBooked: true, balance: 100 });
  await driver.advanceTime(1);
  expect(await send("deposit", "salary", 100)).toMatchObject({ isBooked: true, balance: 200 });
});

test("an overdue payout is cancelled until the bank responds, and then refunded once", async () => {
  const { driver, last, send, settle, calls } = await funded();
  const payout = await send("payout", "rent", 60);
  await driver.advanceTime(payoutMs);
  await driver.crash();
  await driver.advanceTime(10 * payoutMs);
  expect(calls()).toEqual(["pending", "overdue", "overdue"]);
  expect(last()).toMatchObject({ payout: "overdue", balance: 40 });
  await settle("cancelled", payout);
  expect(await settle("cancelled", payout)).toMatchObject({ payout: "cancelled", balance: 100 });
  await driver.advanceTime(10 * payoutMs);
  expect(calls()).toEqual([]);
});

test("an overdue payout that the bank has paid is not refunded", async () => {
  const { driver, send, settle } = await funded();
  const payout = await send("payout", "rent", 60);
  await driver.advanceTime(payoutMs);
  expect(await settle("paid", payout)).toMatchObject({ payout: "paid", balance: 40 });
});

test("a response for a forgotten payout does not end a new one with the same id", async () => {
  const { driver, send, settle } = await funded();
  const old = await send("payout", "rent", 60);
  await settle("cancelled", old);
  await driver.advanceTime(dayMs);
  const { reference } = await send("payout", "rent", 60);
  expect(reference).not.toBe(old.reference);
  await settle("cancelled", old);
  expect(await send("payout", "rent", 60)).toMatchObject({ payout: "pending", balance: 40 });
});
