import { defineConfig } from "oxlint";
import { commonRules, overrides } from "./scripts/tidy/lint-rules.ts";

export default defineConfig({
  plugins: ["typescript", "unicorn", "oxc", "import", "vitest", "node"],
  categories: { correctness: "error", suspicious: "error" },
  env: { es2026: true, node: true },
  ignorePatterns: ["**/dist/**", "**/test/**/generated/**"],
  rules: {
    ...commonRules,

    // An unhandled promise can lose a record.
    "typescript/no-floating-promises": "error",
    "typescript/no-misused-promises": "error",
    "typescript/await-thenable": "error",
    "typescript/return-await": ["error", "in-try-catch"],
    "typescript/only-throw-error": "error",
    "typescript/prefer-promise-reject-errors": "error",

    // These rules keep the type checker effective.
    "typescript/no-explicit-any": "error",
    "typescript/no-non-null-assertion": "error",
    "typescript/ban-ts-comment": "error",
    "typescript/consistent-type-imports": "error",
    "typescript/switch-exhaustiveness-check": [
      "error",
      { considerDefaultExhaustiveForUnions: true },
    ],
    "no-unused-vars": "error",
    eqeqeq: "error",
    "prefer-const": "error",
    "no-var": "error",
    "no-param-reassign": "error",
    "no-empty": "error",
    "no-else-return": "error",
    "no-fallthrough": "error",

    // These rules do not fit this codebase.
    "no-await-in-loop": "off", // Log operations must run in order.
    "no-shadow": "off",
    "no-underscore-dangle": "off",
    "import/no-unassigned-import": "off",
    "typescript/no-unsafe-type-assertion": "off", // Index access after a bounds check needs `as`.
    "typescript/no-unsafe-class-instance-assignment": "off", // protobufjs accepts plain objects.
    "typescript/no-meaningless-void-operator": "off", // Short callbacks discard a value with it.
    "typescript/no-unsafe-never": "off", // Tests pass invalid input `as never`.
    "typescript/consistent-return": "off", // Switches end in unreachable().
    "typescript/no-unsafe-enum-assignment": "off", // It is slow, and erasable syntax has no enums.
    "unicorn/consistent-function-scoping": "off", // Helpers are defined below their only caller.
    "typescript/no-redundant-type-constituents": "off", // `-1 | number` documents a special value.
    "typescript/no-unnecessary-type-parameters": "off", // A type guard preserves the caller's type.
    "typescript/unbound-method": ["error", { ignoreStatic: true }],
    "unicorn/no-useless-spread": "off", // Loops copy a collection that they modify.
    "unicorn/require-module-specifiers": "off",
    "unicorn/no-array-sort": "off",
    "unicorn/no-array-reverse": "off",
    "vitest/expect-expect": "off", // Many tests assert through a `check` helper.
    "vitest/valid-title": "off",
    "vitest/no-conditional-tests": "off",
    "vitest/require-mock-type-parameters": "off",
  },
  overrides: [
    ...overrides,
    { files: ["**/test/**", "**/*.test.ts"], rules: { "typescript/no-non-null-assertion": "off" } },
    {
      // Generated code must respect the architecture, but its size and style are not ours.
      files: ["**/generated/**"],
      rules: {
        "max-lines": "off",
        "max-lines-per-function": "off",
        "max-params": "off",
        eqeqeq: "off",
        "no-cond-assign": "off",
        "no-param-reassign": "off",
        "no-unused-vars": "off",
        "prefer-const": "off",
        "typescript/consistent-type-imports": "off",
      },
    },
  ],
});
