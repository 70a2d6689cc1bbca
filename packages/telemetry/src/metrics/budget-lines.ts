import type { BrokerStatistics } from "@sordini/broker";
import { family, labelsOf, type Lines, withLabels } from "./text.ts";

/** Bounds the number of series, because an identity provider can issue any number of principals. */
const principalsPerBudgetMax = 5;

/** Writes the usage of each budget, and that of its largest principals. */
export function* budgetLines(budgets: BrokerStatistics["budgets"]): Lines {
  const rows = Object.entries(budgets).map(([name, budget]) => ({
    labels: labelsOf({ budget: name }),
    budget,
  }));
  yield* family("sordini_budget_used", rows, ({ budget }) => budget.used);
  yield* family("sordini_budget_limit", rows, ({ budget }) => budget.total);
  const portions = rows.flatMap(({ labels, budget }) =>
    [...budget.usedByPrincipal]
      .sort(([, left], [, right]) => right - left)
      .slice(0, principalsPerBudgetMax)
      .map(([principal]) => ({
        labels: withLabels(labels, { principal }),
        ...budget.portionOf(principal),
      })),
  );
  yield* family(
    "sordini_budget_portion_used_ratio",
    portions,
    ({ used, limit }) => used / Math.max(1, limit),
  );
}
