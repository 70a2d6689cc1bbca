// This module is a bundle of its own, which the browser loads only to draw a topology.

import { type EdgeLabel, Graph, type GraphLabel, layout, type NodeLabel } from "@dagrejs/dagre";

export interface Size {
  readonly width: number;
  readonly height: number;
}

export interface Point {
  readonly x: number;
  readonly y: number;
}

export interface GraphLayout extends Size {
  /** The center of each node. */
  readonly centers: readonly Point[];
  /** The points that each edge passes between its two nodes. */
  readonly routes: readonly (readonly Point[])[];
}

/** Lays out a graph from the top down. Edges refer to nodes by index, and sizes are in pixels. */
export function layOutGraph(
  nodes: readonly Size[],
  edges: readonly { readonly from: number; readonly to: number }[],
): GraphLayout {
  const graph = new Graph<GraphLabel, NodeLabel, EdgeLabel>();
  graph.setGraph({ ranksep: 26, nodesep: 18, marginx: 12, marginy: 20 });
  for (const [index, size] of nodes.entries()) graph.setNode(`${index}`, { ...size });
  for (const { from, to } of edges) graph.setEdge(`${from}`, `${to}`, {});
  layout(graph);
  const { width = 0, height = 0 } = graph.graph();
  return {
    width,
    height,
    centers: nodes.map((_, index) => graph.node(`${index}`) as Point),
    routes: edges.map(({ from, to }) => graph.edge(`${from}`, `${to}`).points?.slice(1, -1) ?? []),
  };
}
