import { Database, Layers, Shuffle } from "lucide-preact";
import { useEffect, useMemo, useRef, useState } from "preact/hooks";
import { Loading, Notice } from "../../components/index.ts";
import type { layOutGraph, Point, Size } from "../../graph-layout.ts";
import { link } from "../../routing/links.ts";
import { formatNumber } from "../../text/format.ts";
import type { App } from "./progress.tsx";

type Node = App["nodes"][number] & { readonly counts: readonly Count[] };
type LayoutModule = { readonly layOutGraph: typeof layOutGraph };

interface Count {
  readonly name: string;
  readonly value: number;
  readonly isProblem?: true;
}

const nodeHeight = 44;
const compact = new Intl.NumberFormat("en-US", {
  notation: "compact",
  maximumSignificantDigits: 3,
});
/** The width of a character in the nodes' monospace font, rounded up. */
const characterWidth = 7.3;

/** Draws the topics and the operators of an app. Records flow from the top down. */
export function TopologyGraph({ app }: { app: App }) {
  const [module, setModule] = useState<LayoutModule | "failed">();
  useEffect(() => {
    const url = document.querySelector<HTMLMetaElement>("meta[name=graph-layout]")?.content;
    import(url as string).then(setModule, () => setModule("failed"));
  }, []);
  if (module === undefined) return <Loading />;
  const nodes = app.nodes.map((node, index) => ({ ...node, counts: countsOf(app, index) }));
  if (module !== "failed") return <Drawing nodes={nodes} module={module} />;
  return <Notice tone="warning">The graph could not be loaded. Reload the page.</Notice>;
}

/** A topic has only the directions that the app uses, and a problem appears once it occurs. */
function countsOf({ nodes, nodeCounts, subtopologies }: App, index: number): Count[] {
  const [node, counts] = [nodes[index], nodeCounts[index]];
  if (!node || !counts) return [];
  const isOperator = node.kind === "operator";
  const shown: Count[] = [];
  if (node.inputs.length > 0) shown.push({ name: isOperator ? "in" : "written", value: counts.in });
  if (isOperator || subtopologies.flat().includes(node.label)) {
    shown.push({ name: isOperator ? "out" : "read", value: counts.out });
  }
  for (const name of ["unmatched", "late"] as const) {
    if (counts[name] > 0) shown.push({ name, value: counts[name], isProblem: true });
  }
  return shown;
}

function Drawing({ nodes, module }: { nodes: readonly Node[]; module: LayoutModule }) {
  const edges = edgesOf(nodes);
  const sizes = nodes.map(sizeOf);
  const { width, height, centers, routes } = useMemo(
    () => module.layOutGraph(sizes, edges),
    [JSON.stringify([sizes, edges])],
  );
  const viewport = useRef<HTMLDivElement>(null);
  useEffect(() => viewport.current?.scrollTo((width - viewport.current.clientWidth) / 2, 0), []);
  const below = (index: number, distance: number): Point => {
    const { x, y } = centers[index] as Point;
    return { x, y: y + distance };
  };
  const paths = edges.map(({ from, to, isLookup }, index) => {
    // Every second point lies between two rows, where the curve needs no guidance.
    const route = routes[index]?.filter((_, position) => position % 2 === 1) ?? [];
    const passages = route.flatMap(({ x, y }) => [
      { x, y: y - nodeHeight / 2 },
      { x, y: y + nodeHeight / 2 },
    ]);
    const points = [below(from, nodeHeight / 2), ...passages, below(to, -nodeHeight / 2 - 5)];
    return (
      <path
        key={index}
        class={isLookup ? "lookup" : ""}
        d={curveThrough(points)}
        marker-end="url(#apps-arrow)"
      />
    );
  });
  return (
    <div ref={viewport} class="apps-graph" role="group" aria-label="Topology" tabIndex={0}>
      <div style={{ width: `${width}px`, height: `${height}px` }}>
        <svg class="apps-edges" width={width} height={height} aria-hidden="true">
          <marker id="apps-arrow" overflow="visible" markerUnits="userSpaceOnUse">
            <polygon points="-3.5,-1 3.5,-1 0,5" />
          </marker>
          {paths}
        </svg>
        {nodes.map((node, index) => (
          <NodeBox key={index} node={node} center={below(index, 0)} />
        ))}
      </div>
    </div>
  );
}

function NodeBox({ node, center }: { node: Node; center: Point }) {
  const { width, height } = sizeOf(node);
  const { Icon, tone, meaning } = appearanceOf(node);
  const exact = node.counts.map(({ name, value }) => `${formatNumber(value)} ${name}`);
  const props = {
    class: `apps-node ${node.kind} tone-${tone}`,
    title: [`${meaning}: ${node.label}`, ...exact].join("\n"),
    style: {
      left: `${Math.round(center.x - width / 2)}px`,
      top: `${center.y - height / 2}px`,
      width: `${width}px`,
      height: `${height}px`,
    },
  };
  const content = (
    <>
      <div>
        {Icon && <Icon />}
        <span>{node.label}</span>
      </div>
      <div class="apps-counts">
        {node.counts.map(({ name, value, isProblem }) => (
          <span key={name} class={isProblem ? "apps-problem" : ""}>
            {value < 10_000 ? formatNumber(value) : compact.format(value)} {name}
          </span>
        ))}
      </div>
    </>
  );
  if (node.kind === "operator") return <div {...props}>{content}</div>;
  return (
    <a {...props} href={link("topicMessages", { topic: node.label })}>
      {content}
    </a>
  );
}

function appearanceOf({ kind, store }: Node) {
  if (kind === "topic") return { Icon: Layers, tone: "info", meaning: "Topic" };
  if (kind === "repartition") {
    return { Icon: Shuffle, tone: "neutral", meaning: "Repartition topic" };
  }
  if (store === null) return { Icon: null, tone: "neutral", meaning: "Operator" };
  return { Icon: Database, tone: "success", meaning: "Operator with a store" };
}

function sizeOf(node: Node): Size {
  const padding = appearanceOf(node).Icon === null ? 24 : 46;
  const width = Math.min(340, Math.ceil(node.label.length * characterWidth) + padding);
  // Each number gets a fixed width, so that the graph stays in place while the counts grow.
  const countsWidth = node.counts.reduce((sum, { name }) => sum + 46 + 7 * name.length, 12);
  return { width: Math.max(width, countsWidth), height: nodeHeight };
}

function edgesOf(nodes: readonly Node[]) {
  return nodes.flatMap(({ inputs, reads }, to) => {
    const owners = reads.map((name) => nodes.findIndex(({ store }) => store === name));
    return [...new Set([...inputs, ...owners])]
      .filter((from) => nodes[from] !== undefined)
      .map((from) => ({ from, to, isLookup: !inputs.includes(from) }));
  });
}

/** Returns an SVG path that passes each point vertically. */
function curveThrough(points: readonly Point[]): string {
  const steps = points.map(({ x, y }, index) => {
    const previous = points[index - 1];
    if (previous === undefined) return `M${x} ${y}`;
    return `C${previous.x} ${y} ${x} ${previous.y} ${x} ${y}`;
  });
  return steps.join("");
}
