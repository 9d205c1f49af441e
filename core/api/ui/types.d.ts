// SPDX-License-Identifier: Apache-2.0
// The responses of the API server. core/report/ui produces the first group, and docs/reference/json.md describes the second.

type Severity = 'ok' | 'busy' | 'off' | 'info' | 'warning' | 'critical';
type Values = Record<string, string>;
interface Badge { text: string; severity: Severity }

interface Cluster {
  name: string; local_node: string; quorate: boolean; maintenance: boolean; health: Badge;
  counts: { running: number; degraded: number; down: number; disabled: number };
  problems: Problem[]; actions: string[]; fencing_history: string[]; nodes: NodeRow[];
  /** A group or clone precedes its members. */
  resources: ResourceRow[];
}
interface Problem {
  severity: Severity; title: string; details: string[]; consequences: string[]; remedy: string; button: string; command: string[];
  resource: string; node: string;
}
interface NodeRow {
  kind: 'cluster' | 'remote' | 'guest';
  name: string; state: Badge; fencing: Badge; online: boolean; standby: boolean; maintenance: boolean; dc: boolean; load: number;
}
interface ResourceRow {
  id: string; kind: string; parent: string; agent: string; description: string; parameter: string; state: Badge;
  nodes: string[]; promoted: string[]; enabled: boolean; managed: boolean; device: boolean; has_failed: boolean;
  /** 2: down; 1: has failed, is degraded or is unmanaged; 0: neither. */
  urgency: number;
}
/** `complete` is false if the configuration has more than `values` can express. */
interface Settings { values: Values; complete: boolean }
interface Operation extends Settings { id: string }
interface ResourceSet { resources: string[]; options: Values }
interface Constraint extends Settings {
  id: string; type: string; text: string; options: string[]; expired: boolean; resources: string[]; sets: ResourceSet[];
}
interface Level { id: string; index: string; target: string; devices: string[] }
interface Policy { constraints: Constraint[]; levels: Level[]; settings: Record<string, Settings>; options: Record<string, Parameter[]> }
interface ResourcePage {
  placement: { id: string; nodes: Record<string, Badge & { fail_count: string }> }[];
  /** By node; null unless the resource is, or is in, a promotable clone. */
  replication: Record<string, { score: string; attributes: Values }> | null;
  details: { resource: string; node: string; summary: string; fit: boolean | null; values: Values }[];
  explanations: Explanation[]; graph: Graph; constraints: Constraint[];
  parameters: Settings; meta: Settings; meta_options: Parameter[]; operations: Operation[]; operation_options: Parameter[];
}
interface Monitor { resource: string; interval_ms: number; timeout_ms: number; last_ms: number; samples_ms: number[] }
interface Latency { node: string; monitors: Monitor[]; error: string }

interface Parameter {
  name: string; alias?: string; title?: string; help?: string; type?: string; default?: string; values?: string[];
  required?: boolean; deprecated?: boolean;
}
interface Agent { title: string; help: string; parameters: Parameter[]; actions: { name: string; interval_ms: number }[] }
interface Explanation {
  resource: string; decision: string; promotion_score: string; failures: string[];
  causes: { resource: string; text: string; failures: string[] }[];
  nodes: { node: string; allowed: boolean; score: string; condition: string; reasons: string[] }[];
}
interface Graph {
  dependencies: { type: string; resource: string; depends_on: string; label: string; mandatory: boolean }[];
  tickets: { resource: string; ticket: string }[];
}
interface Difference { action: string; path: string[]; old: unknown; new: unknown }
interface Plan {
  version: string; plan: string; summary: string; warnings: string[]; steps: { impact: string; reduces_redundancy: boolean; text: string }[];
  differences?: Difference[];
}
interface Span { from: number; to: number }
interface Incident extends Span {
  id: string; status: string; severity: Severity; title: string; result: string; omitted_actions: number;
  actions: { at: number; text: string }[]; outages: { resource: string; downtime_ms: number }[];
}
interface Incidents { incidents: Incident[]; warnings: string[]; omitted_incidents: number }
interface Availability extends Span {
  unknown: Span[]; warnings: string[]; nodes: { node: string; offline: Span[] }[]; fencing: { at: number; node: string; text: string }[];
  resources: {
    resource: string; availability_percent: number | null; spans: (Span & { node: string })[]; outages: (Span & { kind: string })[];
  }[];
}
interface CheckReport {
  errors: number; warnings: number; checks: { id: string; result: string; reason?: string }[];
  findings: { check: string; problem: string; remedy: string }[];
}

/** What h() accepts as children. */
type Content = Node | string | number | false | null | undefined | Content[];
/** The parts of the URL `#view/name?query`. */
interface Place { view: string; name: string; query: Values }
