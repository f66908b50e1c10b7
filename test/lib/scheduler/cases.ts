import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { parseXml } from '../../../cib/xml/parse.js';
import { serializePretty } from '../../../cib/xml/serialize.js';
import type { Context } from '../../../lib/command/context.js';
import { dotGraph } from '../../../lib/scheduler/graph/dot.js';
import { graphXml } from '../../../lib/scheduler/graph/graph-xml.js';
import { statusText } from '../../../lib/status/text/status.js';
import { prepare } from '../../../tools/crm_simulate/input.js';
import { type SimulationOptions, simulate } from '../../../tools/crm_simulate/simulate.js';
import { simulationText } from '../../../tools/crm_simulate/text.js';
import { CONFORMANCE } from '../../harness/repository.js';

/** Pacemaker's own scheduler cases: inputs and what it prints for them. */
export interface Suite {
  readonly folder: string;
  readonly names: readonly string[];
  readonly dates: Readonly<Record<string, string>>;
}

export const OUTPUTS = ['summary', 'scores', 'dot', 'exp', 'stderr'] as const;
export type Output = (typeof OUTPUTS)[number];

/** The times at which some cases are played, by `-t` of crm_simulate. */
const DATES: Suite['dates'] = {
  'date-1': '2005-020',
  'date-2': '2005-020T12:30',
  'date-3': '2005-020T11:30',
  origin: '2014-05-07 00:28:00',
};

/** Pacemaker has files of these names, but its `cts-scheduler` does not run them. */
const UNUSED = ['bundle-interleave-down', 'bundle-order-partial'];

/** The suite, if it is there. */
export function findSuite(): Suite | undefined {
  if (!CONFORMANCE) return undefined;
  const results = join(CONFORMANCE, 'summary');
  // The directory also contains a build file.
  const files = readdirSync(results).filter((file) => file.endsWith('.summary'));
  const names = files.map((file) => basename(file, '.summary')).filter((name) => !UNUSED.includes(name));
  return { folder: CONFORMANCE, names: names.sort(), dates: DATES };
}

/** Ignores white space, the order of scores and of dot lines, and Pacemaker's version. */
export function comparable(output: Output, text: string): string[] {
  let lines = text.split('\n');
  if (output === 'exp') lines = lines.map((line) => line.replace(/crm_feature_set="[^"]*"|batch-limit="[0-9]*"/g, ''));
  lines = lines.map((line) => line.replace(/\s+/g, '')).filter((line) => line !== '');
  if (output === 'scores') return lines.sort();
  if (output !== 'dot' || lines.length < 3) return lines;
  return [lines[0] as string, ...[...new Set(lines.slice(1, -1))].sort(), lines.at(-1) as string];
}

export function expected({ folder }: Suite, name: string, output: Output): string[] {
  const file = join(folder, output, `${name}.${output}`);
  return comparable(output, existsSync(file) ? readFileSync(file, 'utf8') : '');
}

export const NO_INJECTIONS: SimulationOptions['injections'] = {
  nodesUp: [],
  nodesDown: [],
  nodesFailed: [],
  ticketsGranted: [],
  ticketsRevoked: [],
  ticketsStandby: [],
  ticketsActive: [],
  operations: [],
};

/** What we print for a case. */
export async function produced({ folder, dates }: Suite, name: string): Promise<Record<Output, string>> {
  let stderr = '';
  const context = {
    program: 'crm_simulate',
    env: {},
    verbosity: 0,
    warn: (text: string) => {
      stderr += text;
    },
    log() {},
  } as unknown as Context;
  const input = await prepare(parseXml(readFileSync(join(folder, 'xml', `${name}.xml`), 'utf8')), context);
  const wish: SimulationOptions = {
    quiet: false,
    process: true,
    execute: true,
    scores: true,
    utilization: false,
    sanitized: true,
    sections: [],
    date: dates[name],
    injections: NO_INJECTIONS,
    failures: [],
  };
  let dot = '';
  let exp = '';
  const { parts } = simulate(input, wish, {
    now: new Date(),
    problem: (text) => {
      stderr += `${text}\n`;
    },
    log() {},
    show: (cluster, view) => ({ text: statusText(cluster, view) }),
    decided(cluster, graph) {
      dot = dotGraph(cluster);
      exp = serializePretty(graphXml(cluster, graph));
    },
  });
  // Pacemaker's suite runs each case twice, to separate the scores from the summary.
  const scores = simulationText({ parts: parts.filter(({ kind }) => kind === 'scores'), fancy: false });
  const summary = stderr + simulationText({ parts: parts.filter(({ kind }) => kind !== 'scores'), fancy: true });
  return { summary, scores, dot, exp, stderr };
}
