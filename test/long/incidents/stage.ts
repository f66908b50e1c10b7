/** A lab whose services record when they serve, and the faults and changes that interrupt them. */
import { cpSync, existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import type { Test } from 'tap';
import { processesOf } from '../../../lib/lab/processes.js';
import { startLab } from '../../harness/lab-shell.js';
import { repository } from '../../harness/repository.js';

const NODES = ['node1', 'node2', 'node3'];
const POLL_MS = 250;
const PROCESS_POLL_MS = 10;
const WAIT_TIMEOUT_MS = 120_000;

const service = (id: string, records: string, more = ''): string =>
  `primitive ${id} ocf:test:Service params records=${records} ${more} op monitor interval=2s`;

const configuration = (records: string): string => `
property stonith-enabled=true
rsc_defaults resource-stickiness=100
primitive power stonith:fence_lab
${service('database', records, 'delay=0.6')} role=Promoted op monitor interval=30s role=Unpromoted
clone databases database meta promotable=true
${service('address', records)}
${service('website', records, 'delay=1')}
group web address website
colocation web-with-database inf: web databases:Promoted
order database-first Mandatory: databases:promote web:start
${service('queue', records, 'delay=0.3')}
colocation queue-apart -1000: queue databases:Promoted
`;

export type Stage = Awaited<ReturnType<typeof openStage>>;

export async function openStage(t: Test) {
  const { directory, lab, sh } = await startLab(t, NODES.length);
  const records = join(directory, 'records');
  mkdirSync(records);
  cpSync(
    join(repository(import.meta.dirname), 'test/long/incidents/Service'),
    join(directory, 'lab/ocf/resource.d/test/Service'),
  );
  writeFileSync(join(directory, 'cluster.crm'), configuration(records));
  const run = async (script: string, node?: string): Promise<string> => {
    const { status, output } = await sh(script, node);
    if (status !== 0) throw new Error(`${script}: ${output}`);
    return output;
  };
  /** Times at which a resource began or ceased to serve. */
  const served = (resource: string, state: 'up' | 'down', since: number): number[] =>
    readFileSync(join(records, 'served'), 'utf8')
      .split('\n')
      .filter((line) => line.endsWith(` ${resource} ${state}`))
      .map((line) => Number.parseInt(line, 10))
      .filter((time) => time >= since);
  const until = async (holds: () => boolean | Promise<boolean>): Promise<void> => {
    for (const deadline = Date.now() + WAIT_TIMEOUT_MS; !(await holds()); await pause(POLL_MS))
      if (Date.now() > deadline) throw new Error(`timed out waiting for ${holds}`);
  };
  const isWhole = async () => (await sh('crm_mon -1')).output.includes(`Online: [ ${NODES.join(' ')} ]`);
  const waitForIdle = async (): Promise<void> => {
    await until(isWhole);
    await run('crm_resource --wait');
  };
  await run('crm configure load update $T/cluster.crm');
  await waitForIdle();
  return {
    directory,
    lab,
    run,
    served,
    until,
    waitForIdle,
    /** @returns when the processes that a node has now were all gone */
    async poweredOff(node: string): Promise<number> {
      const processes = processesOf(join(directory, 'lab', node));
      while (processes.some((pid) => existsSync(`/proc/${pid}/exe`))) await pause(PROCESS_POLL_MS);
      return Date.now();
    },
    /** Makes the next such action of a resource fail. */
    fail: (action: string, resource: string): void => writeFileSync(join(records, `${action}-${resource}`), ''),
    locate: async (resource: string): Promise<string> =>
      /node\d/.exec(await run(`crm_resource --locate -r ${resource}`))?.[0] ?? '',
    otherThan: (node: string): string => NODES.find((name) => name !== node) as string,
  };
}
