import { expect, test } from "vitest";
import { produceWindowBytesMax } from "../../src/limits.ts";
import { ProduceCredit } from "../../src/services/produce-credit.ts";

test("without a quota, a client regains the credit of each completed request", () => {
  const credit = new ProduceCredit();
  expect(credit.adjustTo(Number.POSITIVE_INFINITY)).toBe(produceWindowBytesMax);
  credit.onRequest(100);
  expect(credit.adjustTo(Number.POSITIVE_INFINITY)).toBe(0);
  credit.onCompleted(100);
  expect(credit.adjustTo(Number.POSITIVE_INFINITY)).toBe(100);
});

test("a client may use credit whose revocation is still on its way, and one request more", () => {
  const credit = new ProduceCredit();
  credit.adjustTo(150);
  expect([credit.revoke(), credit.revoke()]).toEqual([-150, 0]);
  const entitled = Array.from({ length: 4 }, () => credit.onRequest(100));
  expect(entitled).toEqual([true, true, true, false]);
});

test("a new stream is not entitled to send before its first grant", () => {
  expect(new ProduceCredit().onRequest(1)).toBe(false);
});
