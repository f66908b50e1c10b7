/** Ends the wait of `wait_for_all`, for crm and pcs. */
import { setTimeout as pause } from 'node:timers/promises';
import { CibError } from '../../cib/result/error.js';
import type { CibClient } from '../clients/cib/client.js';
import { overruleAbsent, urgent } from '../clients/cib/forced.js';

interface ToolResult {
  readonly status: number;
  readonly output: string;
  readonly errorOutput: string;
}

export interface Unblocking {
  run(program: 'corosync-cmapctl' | 'corosync-quorumtool' | 'stonith_admin', args: string[]): Promise<ToolResult>;
  /** The node list of corosync.conf. */
  members(): readonly { readonly id?: string | undefined; readonly name?: string | undefined }[];
  /** Throws unless the operator has checked that these nodes are powered off. */
  confirm(missing: readonly string[]): void | Promise<void>;
  cib(): Promise<CibClient>;
  note(text: string): void;
  /** The command that lowers the expected votes. */
  readonly votesCommand: string;
}

const QUORUM_TIMEOUT_MS = 10_000;
const RETRY_MS = 200;

const refusal = (text: string): CibError => new CibError('EPERM', text);

/**
 * Confirms the missing nodes as fenced, gives quorum to the others, and accepts their configuration.
 * @throws CibError
 */
export async function unblockQuorum(unblocking: Unblocking): Promise<void> {
  const { run, note } = unblocking;
  await requireWaiting(unblocking);
  const missing = await missingNodes(unblocking);
  if (missing.length === 0) throw refusal('no unjoined nodes found');
  await unblocking.confirm(missing);
  for (const name of missing) {
    const { status, errorOutput } = await run('stonith_admin', ['-C', name]);
    if (status !== 0) throw refusal(`unable to confirm fencing of node '${name}'\n${errorOutput}`);
    note(`Node: ${name} confirmed fenced`);
  }
  const cancelled = await run('corosync-cmapctl', ['-s', 'quorum.cancel_wait_for_all', 'u8', '1']);
  if (cancelled.status !== 0) throw refusal('unable to cancel waiting for nodes');
  note('Quorum unblocked');
  await overruleWithQuorum(await unblocking.cib(), note);
}

/** The CIB manager learns of the quorum a little later. A minority gets none, and must not outrank the others. */
async function overruleWithQuorum(client: CibClient, note: Unblocking['note']): Promise<void> {
  for (let waited = 0; waited < QUORUM_TIMEOUT_MS; waited += RETRY_MS) {
    try {
      // Provisional changes from before the outage must not displace the absent nodes' acknowledged ones.
      return await overruleAbsent(urgent(client));
    } catch (error) {
      if (!(error instanceof CibError) || error.code !== 'no_quorum') throw error;
    }
    await pause(RETRY_MS);
  }
  note('This partition still has too few votes for quorum');
}

async function requireWaiting({ run, votesCommand }: Unblocking): Promise<void> {
  const { status, output, errorOutput } = await run('corosync-cmapctl', [
    '-g',
    'runtime.votequorum.wait_for_all_status',
  ]);
  const isUnknown = status === 1 && `${output}${errorOutput}`.includes('CS_ERR_NOT_EXIST');
  if (isUnknown || (status === 0 && output.split('=').at(-1)?.trim() !== '1')) {
    const advice = /^Quorate: +No/m.test((await run('corosync-quorumtool', ['-s'])).output)
      ? `\nIf the missing nodes are powered off, lower the expected votes with '${votesCommand}'`
      : '';
    throw refusal(`cluster is not waiting for nodes to establish quorum${advice}`);
  }
  if (status !== 0) throw refusal('unable to check quorum status');
}

/** Nodes that are configured, and have not joined. */
async function missingNodes({ run, members: read }: Unblocking): Promise<string[]> {
  const { output } = await run('corosync-cmapctl', []);
  const joined = new Set([...output.matchAll(/^runtime\.members\.(\d+)\.status .*= joined$/gm)].map(([, id]) => id));
  // Without these checks, a running node would be confirmed as fenced too.
  if (joined.size === 0) throw refusal('unable to check quorum status');
  const members = read();
  const unlisted = [...joined].find((id) => !members.some((member) => member.id === id));
  if (unlisted !== undefined)
    throw refusal(`unable to identify the missing nodes: member '${unlisted}' has no nodeid in corosync.conf`);
  return members.flatMap(({ name, id }) => (name === undefined || joined.has(id) ? [] : name));
}
