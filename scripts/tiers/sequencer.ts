import { BaseSequencer, type TestSpecification } from "vitest/node";

/** Starts the simulator's tests first, because its seeds would otherwise finish last and alone. */
export class SimulatorFirstSequencer extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const rankOf = ({ project }: TestSpecification): number => (project.name === "sim" ? 0 : 1);
    return (await super.sort(files)).toSorted((a, b) => rankOf(a) - rankOf(b));
  }
}
