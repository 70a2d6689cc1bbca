import { expect, test } from "vitest";
import { loadInImage } from "./support.ts";

const linksOf = (service: string) => ({
  [`${service}_SERVICE_HOST`]: "10.0.0.7",
  [`${service}_SERVICE_PORT`]: "9092",
  [`${service}_SERVICE_PORT_SASL_SSL`]: "9092",
  [`${service}_PORT`]: "tcp://10.0.0.7:9092",
  [`${service}_PORT_9092_TCP`]: "tcp://10.0.0.7:9092",
  [`${service}_PORT_9092_TCP_PROTO`]: "tcp",
  [`${service}_PORT_9092_TCP_PORT`]: "9092",
  [`${service}_PORT_9092_TCP_ADDR`]: "10.0.0.7",
});

test.each(["KAFKA", "KAFKA_0", "KAFKA_SSL", "KAFKA_TLS", "SORDINI", "SORDINI_HTTP"])(
  "the variables that Kubernetes injects as %s_* are not settings",
  (service) => {
    const { config, notices } = loadInImage({ ...linksOf(service), KAFKA_NUM_PARTITIONS: "4" });
    expect(notices).toEqual([]);
    expect(config.number("num.partitions")).toBe(4);
  },
);

test("KAFKA_PORT is reported if no Service has injected it", () => {
  expect(loadInImage({ KAFKA_PORT: "9092" }).notices).toMatchObject([{ level: "warn" }]);
});
