// These components only display values.

import { CircleAlert, CircleCheck, Info, TriangleAlert } from "lucide-preact";
import type { ComponentChildren } from "preact";
import { isLive } from "../client/liveness.ts";
import "./display.css";

/** The meaning of a color. Color is never the only sign of that meaning. */
export type Tone = "neutral" | "info" | "success" | "warning" | "danger";

interface Parent {
  readonly children?: ComponentChildren;
}

export interface BadgeProps extends Parent {
  readonly tone?: Tone;
  /** Whether it says that something is well now, which only live data shows. Default: if green. */
  readonly reassures?: boolean;
}

export function Badge({ tone = "neutral", reassures = tone === "success", children }: BadgeProps) {
  if (reassures && !isLive.value) return <span class="badge tone-neutral">Unknown</span>;
  return <span class={`badge tone-${tone}`}>{children}</span>;
}

/** Takes the place of a value that could not be read. The view must also say why, as text. */
export function Unknown({ reason }: { reason?: string | null | undefined }) {
  return (
    <span class="muted" title={reason ?? undefined}>
      Unknown
    </span>
  );
}

/** The name of a setting, which wraps only after its dots. */
export function SettingName({ name }: { name: string }) {
  const parts = name.split(/(?<=\.)/);
  return <span class="mono">{parts.flatMap((part, index) => [part, <wbr key={index} />])}</span>;
}

const toneIcons = {
  neutral: Info,
  info: Info,
  success: CircleCheck,
  warning: TriangleAlert,
  danger: CircleAlert,
};

export function ToneIcon({ tone }: { tone: Tone }) {
  const Icon = toneIcons[tone];
  return <Icon class={`tone-icon tone-${tone}`} />;
}

export interface NoticeProps extends Parent {
  readonly tone?: Tone;
  readonly action?: ComponentChildren;
}

/** A message within a page or dialog. A screen reader announces one whose tone is "danger". */
export function Notice({ tone = "info", action, children }: NoticeProps) {
  return (
    <div class={`notice tone-${tone}`} role={tone === "danger" ? "alert" : "note"}>
      <ToneIcon tone={tone} />
      <div class="notice-text">
        {tone === "success" && !isLive.value && <strong>This may no longer be true: </strong>}
        {children}
      </div>
      {action}
    </div>
  );
}

export interface CardProps extends Parent {
  readonly title?: string;
  readonly description?: ComponentChildren;
  readonly actions?: ComponentChildren;
  /** Removes the padding, for a table or a list. */
  readonly flush?: boolean;
}

export function Card({ title, description, actions, flush = false, children }: CardProps) {
  return (
    <section class="card">
      {title !== undefined && (
        <header class="card-header">
          <div>
            <h2>{title}</h2>
            {description && <p class="muted small">{description}</p>}
          </div>
          {actions && <div class="row">{actions}</div>}
        </header>
      )}
      <div class={flush ? "card-body flush" : "card-body"}>{children}</div>
    </section>
  );
}

/** Puts cards side by side where there is enough space. */
export function Columns({ children }: Parent) {
  return <div class="columns">{children}</div>;
}

/** A row of `Stat`s. */
export function Stats({ children }: Parent) {
  return <dl class="stats">{children}</dl>;
}

export interface StatProps {
  readonly label: string;
  readonly value: ComponentChildren;
  /** A short explanation, a sparkline or a badge below the value. */
  readonly detail?: ComponentChildren;
}

export function Stat({ label, value, detail }: StatProps) {
  return (
    <div class="stat">
      <dt>{label}</dt>
      <dd class="stat-value">{value}</dd>
      {detail && <dd class="muted small">{detail}</dd>}
    </div>
  );
}

/** Labeled values, such as the properties of a broker. Undefined values are left out. */
export function Properties({ items }: { items: Readonly<Record<string, ComponentChildren>> }) {
  const shown = Object.entries(items).filter(([, value]) => value !== undefined);
  return (
    <dl class="properties">
      {shown.map(([label, value]) => (
        <div key={label}>
          <dt>{label}</dt>
          <dd>{value}</dd>
        </div>
      ))}
    </dl>
  );
}

export interface ProgressBarProps {
  /** The accessible name. */
  readonly label: string;
  /** From 0 to 1. */
  readonly fraction: number;
  readonly tone?: Tone;
}

export function ProgressBar({ label, fraction, tone = "info" }: ProgressBarProps) {
  const percent = Math.round(100 * Math.min(1, Math.max(0, fraction || 0)));
  return (
    <div
      class={`progress tone-${tone}`}
      role="progressbar"
      aria-label={label}
      aria-valuenow={percent}
    >
      <div style={{ width: `${percent}%` }} />
    </div>
  );
}

/** Shows a trend without axes, from zero to the largest value. Show the current value beside it. */
export function Sparkline({
  values,
  timesMs,
}: {
  values: readonly (number | null)[];
  timesMs?: readonly number[];
}) {
  const xOf = (index: number) =>
    timesMs ? ((timesMs[index] ?? 0) - (timesMs[0] ?? 0)) / 1000 : index;
  const largest = Math.max(Number.MIN_VALUE, ...values.map((value) => value ?? 0));
  const steps = values.map((value, index) => {
    if (value === null) return "";
    const startsLine = (values[index - 1] ?? null) === null;
    return `${startsLine ? "M" : "L"}${xOf(index)} ${(1 - value / largest).toFixed(3)}`;
  });
  const viewBox = `0 0 ${Math.max(1, xOf(values.length - 1))} 1`;
  return (
    <svg class="sparkline" viewBox={viewBox} preserveAspectRatio="none" aria-hidden="true">
      <path d={steps.join("")} />
    </svg>
  );
}
