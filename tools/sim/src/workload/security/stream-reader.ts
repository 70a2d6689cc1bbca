import { errorName, joinBytes, type Offset } from "@sordini/base";
import { clientService, type ReceivedResponseOf } from "@sordini/rpc";
import type { Access } from "../../checkers/security/security-state.ts";
import { createTransport } from "../sdk-client.ts";
import { dataTopic, restrictedUsers } from "./accounts.ts";
import type { BrokerWatch, Mark } from "./broker-watch.ts";
import { SecureClient } from "./secure-client.ts";

type Consumed = ReceivedResponseOf<typeof clientService.consume>["partitions"][number];

interface Opened {
  readonly watch: BrokerWatch;
  readonly since: Mark;
  readonly access: Access;
}

const streamMsMax = 1_500;

/** Keeps a gRPC consume stream open while its ACLs change. A certificate gives its principal. */
export class StreamReader extends SecureClient {
  #offset: Offset = 0;

  protected override async next(): Promise<void> {
    const { cluster, security } = this;
    const { chance, process } = this.client;
    await this.pause(400);
    if (this.isStopped) return;
    const principal = `User:${chance.pick(restrictedUsers)}`;
    const access: Access = {
      principal,
      operation: "read",
      resourceType: "topic",
      resourceName: dataTopic,
    };
    const port = this.brokerFor(dataTopic);
    const ended = Promise.withResolvers<void>();
    let opened: Opened;
    const transport = createTransport(cluster, process, () => {
      const { watch } = security.of(cluster.brokerAt(port));
      opened = { watch, since: watch.mark(), access };
      return { isEncrypted: true, certificate: { principal, node: null }, sasl: null };
    });
    const connection = transport.connect({ host: `node-${port}`, port });
    const stream = connection.openStream(clientService.consume, {
      onMessage: ({ partitions }) => {
        for (const each of partitions) if (!this.#accept(each, opened)) ended.resolve();
      },
      onDrain: () => undefined,
      onClosed: () => ended.resolve(),
    });
    const { topicId } = this.records.partitionOf(dataTopic);
    const assigned = { topicId, partition: 0, leaderEpoch: -1, offset: this.#offset };
    stream.write({ assign: [{ ...assigned, assignmentId: 1 }], creditBytes: 1 << 20 });
    await Promise.race([ended.promise, process.sleep(streamMsMax)]);
    stream.cancel();
    connection.close();
  }

  /** Checks one result, and returns false if it is an error, which ends the assignment. */
  #accept({ errorCode, recordSets }: Consumed, opened: Opened): boolean {
    const error = errorName(errorCode);
    if (error === "NONE") {
      this.#offset = this.records.checkDelivered(joinBytes(recordSets), opened) ?? this.#offset;
    } else if (error === "OFFSET_OUT_OF_RANGE") {
      this.#offset = this.records.acknowledgedEnd;
    } else if (error === "TOPIC_AUTHORIZATION_FAILED") {
      opened.watch.checkDenied(opened.since, opened.access);
      this.cluster.counts.add("consume streams denied");
    }
    return error === "NONE";
  }
}
