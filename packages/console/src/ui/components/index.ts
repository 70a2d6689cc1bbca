// Pages import the design system from here. The package's README says what to use for what.

export * from "./button.tsx";
export * from "./change-dialog.tsx";
export * from "./chart.tsx";
export * from "./code.tsx";
export * from "./columns.tsx";
export * from "./dialog.tsx";
export * from "./display.tsx";
export * from "./fields.tsx";
export * from "./page.tsx";
export * from "./states.tsx";
export * from "./table.tsx";
export * from "./target.ts";
export * from "./toasts.tsx";
export * from "./topic-layout.tsx";
export * from "./warnings.tsx";
