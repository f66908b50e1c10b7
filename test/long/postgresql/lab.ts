/** A lab of three nodes with their own networks and files, and the host's PostgreSQL. */
import { execFile } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import type { HealthFinding } from '../../../lib/health/codes.js';
import { CRM } from '../../harness/crm.js';
import { pauseBeforeRetry } from '../../harness/eventually.js';
import { findingsIn } from '../../harness/health.js';

export const NODES = ['node1', 'node2', 'node3'] as const;
export const addressOf = (node: string): string => `192.0.2.${node.at(-1)}`;

/** A new database on each node, which the cases copy. */
export const TEMPLATE = '/var/lib/postgresql/template';
export const INITDB = 'initdb --no-sync --wal-segsize=1 --auth-host=trust';
export const TRUST = 'host all postgres all trust';

const WAIT_TIMEOUT_MS = 120_000;
/** PG_BIN names the programs of another version. */
export const BINDIR = process.env['PG_BIN'] ?? '$(ls -d /usr/lib/postgresql/*/bin | sort -V | tail -n 1)';
const PROGRAMS = `PATH=${BINDIR}:$PATH`;

export const quoted = (text: string): string => `'${text.replaceAll("'", "'\\''")}'`;
export const asPostgres = (script: string): string =>
  `runuser -u postgres -- sh -ec ${quoted(`${PROGRAMS}\n${script}`)}`;

const NEEDED = ['/usr/lib/postgresql', CRM[0] === process.execPath ? 'a build' : CRM[0]];
const missing = process.getuid?.() === 0 ? NEEDED.find((file) => !existsSync(file)) : 'root';
export const REQUIREMENTS = { skip: missing !== undefined && `needs ${missing}` };

interface Result {
  readonly isSuccess: boolean;
  readonly output: string;
}

export class Lab {
  readonly directory = mkdtempSync(join(tmpdir(), 'metronome-lab-'));
  private configuring: Promise<unknown> = Promise.resolve();
  private checking: Promise<HealthFinding[]> | undefined;

  crm(...words: readonly string[]): Promise<Result> {
    const { directory } = this;
    const env = {
      PATH: `${dirname(CRM[0])}:${process.env['PATH']}`,
      HOME: directory,
      METRONOME_LAB: `${directory}/lab`,
    };
    return new Promise((resolve) => {
      execFile(CRM[0], ['lab', ...words], { env, cwd: '/' }, (error, stdout, stderr) =>
        resolve({ isSuccess: !error, output: stdout + stderr }),
      ).stdin?.end();
    });
  }

  attempt = (node: string, script: string): Promise<Result> =>
    this.crm('sh', node, 'sh', '-ec', `${PROGRAMS}\n${script}`);

  /** @throws if the script fails */
  async run(node: string, script: string): Promise<string> {
    const { isSuccess, output } = await this.attempt(node, script);
    if (!isSuccess) throw new Error(`${node}# ${script}\n${output}`);
    return output;
  }

  each = (script: string, nodes: readonly string[] = NODES): Promise<string[]> =>
    Promise.all(nodes.map((node) => this.run(node, script)));

  /** @throws on timeout */
  async until(node: string, script: string, expected: RegExp): Promise<string> {
    for (const start = performance.now(); ; await pauseBeforeRetry(start, 2000)) {
      const { output } = await this.attempt(node, script);
      if (expected.test(output)) return output;
      if (performance.now() > start + WAIT_TIMEOUT_MS)
        throw new Error(`${node}# ${script}\n${output}\nexpected: ${expected}`);
    }
  }

  /** One change at a time, so that none is merged with another case's. */
  configure(script: string): Promise<string> {
    const done = this.configuring.then(() => this.run('node2', script));
    this.configuring = done.catch(() => {});
    return done;
  }

  /** The cases that ask at the same time share one run. */
  health(): Promise<HealthFinding[]> {
    this.checking ??= this.run('node2', 'crm -o json cluster health --cib-only 2> /dev/null || true')
      .then(findingsIn)
      .finally(() => (this.checking = undefined));
    return this.checking;
  }

  /** A fenced node stays off. The token is long, so that a busy machine fences no other. */
  async start(): Promise<void> {
    await this.crm('up', '3', '--netns');
    await this.crm('down');
    const path = join(this.directory, 'lab/corosync.conf');
    writeFileSync(path, readFileSync(path, 'utf8').replace(/token: \d+/, 'token: 5000'));
    await this.crm('up');
    await this.configure(`crm configure primitive power stonith:fence_lab
      crm configure property fencing-enabled=true fencing-action=off load-threshold=0%`);
    await this.each('rm -rf /etc/postgresql/* /var/lib/postgresql/*');
    await this.run('node1', asPostgres(`${INITDB} ${TEMPLATE}; echo '${TRUST}' >> ${TEMPLATE}/pg_hba.conf`));
  }

  /** After a power cut or a split. */
  async reviveFirstNode(): Promise<void> {
    await this.until('node2', 'crm_mon -1', /OFFLINE: \[ node1|Online: \[ node1 node2 node3/);
    await this.crm('heal');
    await this.crm('up');
  }

  async end(): Promise<void> {
    for (const node of NODES) await this.crm('kill', node);
    await this.crm('down', '--delete');
    rmSync(this.directory, { recursive: true, force: true });
  }
}
