/** Every rule of docs/alerts.yml under Debian's promtool: when it fires, with what text, and when it ends. */
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { parse } from 'yaml';
import { inNamespace } from '../harness/namespace.js';
import { repository } from '../harness/repository.js';

const RULES = join(repository(import.meta.dirname), 'docs', 'alerts.yml');
const SAMPLE_SECONDS = 30;
const FAULT_SECONDS = 1800;

type Labels = Record<string, string>;

interface Case {
  readonly metric: string;
  /** The metric is Prometheus's own, about the scrape of an exporter. */
  readonly isOfScrape?: boolean;
  readonly labels?: Labels;
  /** Before the fault, during it, and after it. */
  readonly values: readonly [number, number, number];
  readonly firesAfterSeconds: number;
  readonly severity: string;
  readonly summary: string;
}

const critical = (firesAfterSeconds: number, summary: string) => ({ firesAfterSeconds, severity: 'critical', summary });
const warning = (firesAfterSeconds: number, summary: string) => ({ firesAfterSeconds, severity: 'warning', summary });
const falls = (metric: string, labels: Labels = {}) => ({ metric, labels, values: [1, 0, 1] as const });
const rises = (metric: string, labels: Labels = {}) => ({ metric, labels, values: [0, 1, 0] as const });
/** The fencing history keeps its entries, so the alert has to end by itself. */
const fencing = (state: string) => ({
  metric: 'fencing_actions',
  labels: { target: 'n2', action: 'reboot', state },
  values: [1, 2, 2] as const,
});
const START = { resource: 'db', node: 'n1', operation: 'start', interval: '0s' };

const CASES: Record<string, Case> = {
  ClusterDown: { ...falls('up'), ...critical(60, 'The cluster daemons on n1 do not answer') },
  ClusterExporterDown: {
    ...falls('up'),
    isOfScrape: true,
    ...critical(60, 'n1 does not answer: the host or its exporter is down'),
  },
  ClusterNoQuorum: { ...falls('quorate'), ...critical(30, 'n1 has no quorum') },
  ClusterNodeOffline: { ...falls('node_state', { node: 'n2', state: 'online' }), ...warning(60, 'n2 is offline') },
  ClusterNodeUnclean: {
    ...rises('node_state', { node: 'n2', state: 'unclean' }),
    ...critical(120, 'n2 is lost and has not been fenced'),
  },
  ClusterResourceFailed: {
    ...rises('resource_failed', { resource: 'db' }),
    ...critical(120, 'db has failed and is not recovered'),
  },
  ClusterDatabaseUnwritable: {
    ...falls('database_writable', { resource: 'db' }),
    ...critical(60, 'db has no primary, or its commits wait'),
  },
  ClusterArchiveFailing: {
    ...rises('replica_archive_failing', { resource: 'db', node: 'n2' }),
    ...warning(300, 'n2 fails to archive the WAL of db'),
  },
  ClusterResourceFailCount: {
    ...rises('resource_failures', { resource: 'db', node: 'n2' }),
    ...warning(0, 'db has a fail count on n2'),
  },
  ClusterOperationNearTimeout: {
    metric: 'operation_duration_seconds',
    labels: START,
    values: [15, 16, 1],
    ...warning(0, 'start of db took most of its timeout'),
  },
  ClusterNodeFenced: { ...fencing('success'), ...warning(0, 'n2 was fenced') },
  ClusterFencingFailed: { ...fencing('failed'), ...critical(0, 'Fencing of n2 failed') },
  ClusterRollbackFailed: {
    ...rises('rollbacks_failed'),
    ...critical(0, 'The rollback of an unconfirmed commit failed'),
  },
  ClusterHealthError: {
    ...rises('health_findings', { code: 'fencing-disabled', severity: 'error' }),
    ...warning(600, 'The health check reports fencing-disabled'),
  },
  ClusterBlocked: {
    ...rises('blocks', { kind: 'interlock', resource: 'db' }),
    ...critical(300, 'A safeguard (interlock) is holding the cluster back; see crm status'),
  },
};

/** Each value lasts `FAULT_SECONDS`. */
function series(metric: string, labels: Labels, values: readonly number[], prefix = 'metronome_') {
  const pairs = Object.entries({ instance: 'n1', ...labels }).map(([name, value]) => `${name}="${value}"`);
  const runs = values.map((value) => `${value}x${FAULT_SECONDS / SAMPLE_SECONDS - 1}`);
  return { series: `${prefix}${metric}{${pairs}}`, values: runs.join(' ') };
}

/** Part of every case. None of them may fire a rule. */
const HARMLESS = [
  series('operation_timeout_seconds', START, [20, 20, 20]),
  series('node_state', { node: 'n3', state: 'standby' }, [0, 1, 0]),
  series('fencing_actions', { target: 'n3', action: 'on', state: 'success' }, [1, 2, 2]),
  series('fencing_actions', { target: 'n3', action: 'reboot', state: 'pending' }, [1, 2, 2]),
  series('health_findings', { code: 'node-standby', severity: 'warning' }, [0, 1, 0]),
];

function ruleTest(
  alertname: string,
  { metric, isOfScrape, labels = {}, values, firesAfterSeconds, severity, summary }: Case,
) {
  const firing = { exp_labels: { instance: 'n1', ...labels, severity }, exp_annotations: { summary } };
  const at = (seconds: number, ...exp_alerts: object[]) => ({ eval_time: `${seconds}s`, alertname, exp_alerts });
  const own = isOfScrape
    ? [series(metric, labels, values, ''), series('up', {}, [1])]
    : [series(metric, labels, values)];
  const firesAt = FAULT_SECONDS + firesAfterSeconds;
  return {
    interval: `${SAMPLE_SECONDS}s`,
    input_series: [...own, ...HARMLESS],
    alert_rule_test: [at(firesAt - SAMPLE_SECONDS), at(firesAt, firing), at(2 * FAULT_SECONDS)],
  };
}

if (inNamespace(['promtool']))
  t.test('the alert rules', async (t) => {
    const { rules } = parse(readFileSync(RULES, 'utf8')).groups[0] as { rules: { alert: string }[] };
    t.same(
      rules.map(({ alert }) => alert),
      Object.keys(CASES),
    );
    const tests = Object.entries(CASES).map(([name, each]) => ruleTest(name, each));
    const suite = JSON.stringify({ rule_files: [RULES], evaluation_interval: `${SAMPLE_SECONDS}s`, tests });
    const file = join(t.testdir({ 'test.yml': suite }), 'test.yml');
    const { status, stdout, stderr } = spawnSync('promtool', ['test', 'rules', file], { encoding: 'utf8' });
    t.equal(status, 0, 'promtool', { output: stdout + stderr });
  });
