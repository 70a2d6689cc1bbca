import { isDeepStrictEqual } from "node:util";
import { type Case, formatOutput, type Output, type Runner, type Trace } from "./cases.ts";
import { inputsOf } from "./coverage.ts";
import { type Difference, differences, type Site, type StepOutputs } from "./differences.ts";

export interface Runners {
  readonly kafka: Runner;
  readonly sordini: Runner;
}

export interface Verdict {
  /** Describes the first disagreement that no rule explains, or is null if the case passes. */
  readonly mismatch: string | null;
  /** The names of the deliberate differences that the case has run into. */
  readonly differences: ReadonlySet<string>;
  /** The outputs that were compared. */
  readonly compared: Trace;
  /** The number of outputs that were not compared, because their node's inputs had differed. */
  readonly skippedOutputs: number;
}

/** Runs a case in both libraries, and compares the outputs of every node after every record. */
export async function compare(testCase: Case, runners: Runners): Promise<Verdict> {
  const kafka = new AdjustableRun(testCase, runners.kafka);
  const [sordini] = await Promise.all([runners.sordini(testCase), kafka.run()]);
  const found = new Set<string>();
  const compared: Record<string, readonly Output[]> = {};
  // For each node, this has the first step in which its outputs may differ.
  const divergence = new Map<string, number>();
  for (const node of testCase.nodes) {
    const site = { node, inputs: inputsOf(node, sordini) };
    const endStep = Math.min(...node.inputs.map((id) => divergence.get(id) as number));
    const outputsIn = (trace: Trace) => (trace[node.id] ?? []).filter(([step]) => step < endStep);
    const ours = outputsIn(sordini);
    const rules = differences.filter(({ appliesTo }) => appliesTo(site));
    const steps = () => differingSteps({ kafka: outputsIn(kafka.trace), sordini: ours });
    const unexplained = () => steps().find((step) => !ruleFor(step, site, rules));
    for (const { name } of rules.filter(({ accepts }) => accepts === undefined)) {
      if (unexplained() === undefined) break;
      const before = kafka.trace;
      await kafka.adjust(name);
      if (!isDeepStrictEqual(before, kafka.trace)) found.add(name);
    }
    const failure = unexplained();
    if (failure !== undefined) {
      const mismatch = formatMismatch(node.id, failure);
      return { mismatch, differences: found, compared, skippedOutputs: 0 };
    }
    for (const step of steps()) found.add((ruleFor(step, site, rules) as Difference).name);
    divergence.set(node.id, steps()[0]?.step ?? endStep);
    compared[node.id] = ours;
  }
  const skippedOutputs = countOutputs(sordini) - countOutputs(compared);
  return { mismatch: null, differences: found, compared, skippedOutputs };
}

/** Returns what is wrong with the example of a difference, or null if it shows that difference. */
export async function checkExample(
  { name, example }: Difference,
  runners: Runners,
): Promise<string | null> {
  const testCase = { nodes: example.nodes, records: example.records };
  for (const library of ["kafka", "sordini"] as const) {
    const trace = await runners[library](testCase);
    const lines = trace[testCase.nodes.at(-1)?.id ?? ""]?.map(formatOutput);
    if (!isDeepStrictEqual(lines, example[library])) {
      return `In the example of ${name}, ${library} emits ${JSON.stringify(lines)}.`;
    }
  }
  const verdict = await compare(testCase, runners);
  if (verdict.mismatch === null && verdict.differences.has(name)) return null;
  return `The rule for ${name} does not explain its example.`;
}

export function countOutputs(trace: Trace): number {
  return Object.values(trace).reduce((sum, outputs) => sum + outputs.length, 0);
}

/** A run of Kafka Streams, from which deliberate differences can be removed one at a time. */
class AdjustableRun {
  trace: Trace = {};
  #testCase: Case;
  readonly #runner: Runner;

  constructor(testCase: Case, runner: Runner) {
    this.#testCase = testCase;
    this.#runner = runner;
  }

  async run(): Promise<void> {
    this.trace = await this.#runner(this.#testCase);
  }

  async adjust(name: string): Promise<void> {
    const { adjustments = [] } = this.#testCase;
    if (adjustments.includes(name)) return;
    this.#testCase = { ...this.#testCase, adjustments: [...adjustments, name] };
    await this.run();
  }
}

interface Step extends StepOutputs {
  readonly step: number;
}

function differingSteps({ kafka, sordini }: StepOutputs): Step[] {
  if (JSON.stringify(kafka) === JSON.stringify(sordini)) return [];
  const steps = [...new Set([...kafka, ...sordini].map(([step]) => step))].sort((a, b) => a - b);
  return steps
    .map((step) => ({
      step,
      kafka: kafka.filter((output) => output[0] === step),
      sordini: sordini.filter((output) => output[0] === step),
    }))
    .filter((step) => !isDeepStrictEqual(step.kafka, step.sordini));
}

function ruleFor(step: Step, site: Site, rules: readonly Difference[]): Difference | undefined {
  return rules.find(({ accepts }) => accepts?.(step, site));
}

function formatMismatch(id: string, { step, kafka, sordini }: Step): string {
  const list = (outputs: readonly Output[]) => outputs.map(formatOutput).join("; ") || "nothing";
  return [
    `The outputs of ${id} differ in step ${step}.`,
    `  Kafka Streams: ${list(kafka)}`,
    `  Sordini:       ${list(sordini)}`,
  ].join("\n");
}
