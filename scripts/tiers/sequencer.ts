import { BaseSequencer, type TestSpecification } from "vitest/node";

/** Starts the simulator's and the tarballs' tests first, or they would finish last and alone. */
export class SimulatorFirstSequencer extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const rankOf = ({ project }: TestSpecification): number =>
      ["sim", "packed"].includes(project.name) ? 0 : 1;
    return (await super.sort(files)).toSorted((a, b) => rankOf(a) - rankOf(b));
  }
}
