import { entriesPerRequestMax, numbersPerRequestMax } from "@sordini/base";
import { sordini } from "./messages.ts";
import { codec, path, request, response, unary } from "./method-parts.ts";

const operations = sordini.operations.v1;

const replicas = { what: "replicas", max: numbersPerRequestMax, areIntegers: true };
const brokers = { what: "brokers", max: entriesPerRequestMax, areIntegers: true };

/** Moves replicas, drains brokers and balances the cluster (docs/adr/0049 to 0051). */
export const moveService = {
  alterMoves: {
    ...unary,
    ...path("sordini.operations.v1.MoveService/AlterMoves"),
    ...request(codec(operations.AlterMovesRequest), {
      1: { what: "partitions", max: entriesPerRequestMax, within: { 3: replicas } },
    }),
    ...response(codec(operations.AlterMovesResponse)),
  },
  alterReplicationFactor: {
    ...unary,
    ...path("sordini.operations.v1.MoveService/AlterReplicationFactor"),
    ...request(codec(operations.AlterReplicationFactorRequest)),
    ...response(codec(operations.AlterReplicationFactorResponse)),
  },
  listMoves: {
    ...unary,
    ...path("sordini.operations.v1.MoveService/ListMoves"),
    ...request(codec(operations.ListMovesRequest)),
    ...response(codec(operations.ListMovesResponse)),
  },
  describeMoves: {
    ...unary,
    ...path("sordini.operations.v1.MoveService/DescribeMoves"),
    ...request(codec(operations.DescribeMovesRequest)),
    ...response(codec(operations.DescribeMovesResponse)),
  },
  planBalance: {
    ...unary,
    ...path("sordini.operations.v1.MoveService/PlanBalance"),
    ...request(codec(operations.PlanBalanceRequest), { 1: brokers }),
    ...response(codec(operations.PlanBalanceResponse)),
  },
  setBalancing: {
    ...unary,
    ...path("sordini.operations.v1.MoveService/SetBalancing"),
    ...request(codec(operations.SetBalancingRequest)),
    ...response(codec(operations.SetBalancingResponse)),
  },
  setBrokerMode: {
    ...unary,
    ...path("sordini.operations.v1.MoveService/SetBrokerMode"),
    ...request(codec(operations.SetBrokerModeRequest)),
    ...response(codec(operations.SetBrokerModeResponse)),
  },
} as const;
