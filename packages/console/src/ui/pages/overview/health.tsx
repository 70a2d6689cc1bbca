import type { ClusterHealth, HealthFinding } from "@sordini/client";
import { useQuery } from "../../client/hooks.ts";
import { isLive } from "../../client/liveness.ts";
import {
  Badge,
  Card,
  LinkButton,
  QueryView,
  TextWithCode,
  type Tone,
  ToneIcon,
} from "../../components/index.ts";
import { formatCount } from "../../text/format.ts";
import { linksOf } from "./finding-links.ts";

const severities = {
  critical: { label: "Critical", tone: "danger" },
  warning: { label: "Warning", tone: "warning" },
  info: { label: "Note", tone: "neutral" },
} as const;

export function Health() {
  const query = useQuery("overview.health", {});
  return (
    <Card flush>
      <QueryView query={query}>
        {(health) => (
          <>
            {isLive.value || (query.error === null && health.status === "unhealthy") ? (
              <Verdict health={health} />
            ) : (
              <StaleVerdict />
            )}
            <Findings health={health} />
          </>
        )}
      </QueryView>
    </Card>
  );
}

function Findings({ health }: { health: ClusterHealth }) {
  const ofCluster = health.findings.filter(({ scope }) => scope === "cluster");
  const ofApplications = health.findings.filter(({ scope }) => scope === "application");
  const list = (label: string, findings: readonly HealthFinding[]) => (
    <ul class="overview-findings" aria-label={label}>
      {findings.map((finding) => (
        <Finding key={finding.code} finding={finding} />
      ))}
    </ul>
  );
  return (
    <>
      {ofCluster.length > 0 && list("Findings", ofCluster)}
      {ofApplications.length > 0 && (
        <>
          <div class="overview-findings-heading">
            <h3>Groups, queues and Streams apps</h3>
            <p class="muted">These findings do not affect the cluster's status.</p>
          </div>
          {list("Groups, queues and Streams apps", ofApplications)}
        </>
      )}
    </>
  );
}

function StaleVerdict() {
  return (
    <div class="overview-verdict tone-neutral">
      <ToneIcon tone="neutral" />
      <h2 aria-live="polite">The cluster's health is unknown, because the data is out of date</h2>
    </div>
  );
}

function Verdict({ health }: { health: ClusterHealth }) {
  const { tone, sentence } = verdictOf(health);
  return (
    <div class={`overview-verdict tone-${tone}`}>
      <ToneIcon tone={tone} />
      <div>
        <h2 aria-live="polite">{sentence}</h2>
        {health.status === "healthy" && health.skipped.length === 0 && (
          <p class="muted">All checks of the nodes, partitions, disks and transactions passed.</p>
        )}
        {health.skipped.length > 0 && (
          <details>
            <summary class="muted">Skipped checks</summary>
            {health.skipped.map(({ checks, reason }) => (
              <p key={reason} class="muted">
                Not fully checked: {checks.join(", ")}. {reason}
              </p>
            ))}
          </details>
        )}
      </div>
    </div>
  );
}

function verdictOf({ status, findings }: ClusterHealth): { tone: Tone; sentence: string } {
  if (status === "healthy") return { tone: "success", sentence: "The cluster is healthy" };
  if (status === "unknown") {
    return { tone: "neutral", sentence: "No problem was found, but some checks were skipped" };
  }
  const problems = findings.filter(
    ({ scope, severity }) => scope === "cluster" && severity !== "info",
  );
  const count = formatCount(problems.length, "problem");
  return problems.some(({ severity }) => severity === "critical")
    ? { tone: "danger", sentence: `The cluster has ${count}, and some requests fail` }
    : { tone: "warning", sentence: `The cluster is serving, but has ${count}` };
}

function Finding({ finding }: { finding: HealthFinding }) {
  const { severity, message, advice } = finding;
  const { label, tone } = severities[severity];
  return (
    <li>
      <Badge tone={tone}>{label}</Badge>
      <div>
        <p>
          <strong>{message}</strong>
        </p>
        <p class="muted">
          <TextWithCode text={advice} />
        </p>
        <div class="overview-links">
          {linksOf(finding).map(({ label, href }) => (
            <LinkButton key={href} small href={href}>
              {label}
            </LinkButton>
          ))}
        </div>
      </div>
    </li>
  );
}
