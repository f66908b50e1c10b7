/** A shell on a CIB file that has never run, for failover tests. */
import { mkdtempSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseXml } from '../../../cib/xml/parse.js';
import { serializePretty } from '../../../cib/xml/serialize.js';
import { type Bench, type BenchOptions, bench } from '../../shell/harness.js';
import { baselineOf } from '../prediction/baseline.js';

export const POWER = 'primitive power stonith:fence_power params pcmk_host_list="node1 node2 node3 far"';

export const service = (id: string, more = ''): string =>
  `primitive ${id} ocf:test:Service op monitor interval=10s ${more}`;

export const DATABASE = `${service('db', 'op monitor interval=9s role=Promoted')}\nclone dbs db meta promotable=true`;

export interface TestedCluster extends Bench {
  /** @returns the path */
  write(name: string, text: string): string;
  /** Runs a command. The directory is removed from its output. */
  step(line: string): Promise<{ ok: boolean; said: string }>;
  test(scenarios: string): Promise<{ ok: boolean; said: string }>;
}

/** @param parent gets a new directory */
export async function clusterOf(
  parent: string,
  statements: string,
  { nodes = 3, ...options }: BenchOptions & { nodes?: number } = {},
): Promise<TestedCluster> {
  const directory = mkdtempSync(join(parent, 'cluster-'));
  const members = Array.from({ length: nodes }, (_, at) => `<node id="${at + 1}" uname="node${at + 1}"/>`).join('');
  const cib = `<cib crm_feature_set="3.19.0" validate-with="pacemaker-4.0" epoch="1" num_updates="0" admin_epoch="0">
    <configuration><crm_config/><nodes>${members}</nodes><resources/><constraints/></configuration><status/></cib>`;
  const on = bench(directory, { cib, now: Date.UTC(2026, 0, 1), ...options });
  const write = (name: string, text: string): string => {
    writeFileSync(join(directory, name), text);
    return join(directory, name);
  };
  const step = async (line: string) => ({ ok: await on.run(line), said: on.output().replaceAll(`${directory}/`, '') });
  if (
    statements &&
    !(await on.run('configure', `load update ${write('cluster.crm', statements)}`, 'commit force', 'up'))
  )
    throw new Error(on.output());
  on.output();
  return { ...on, write, step, test: (scenarios) => step(`test ${write('f.test', scenarios)}`) };
}

/** Gives the file the status of a cluster that has started. */
export function start({ file, saved, session }: Bench): void {
  writeFileSync(file, serializePretty(baselineOf(parseXml(saved())).cib));
  session.dropWorkspace();
}
