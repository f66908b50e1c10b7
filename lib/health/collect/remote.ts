/** Fetches the facts of another node: through pcsd if `pcs host auth` has authenticated it, otherwise through ssh. */

import { CibError } from '../../../cib/result/error.js';
import { readKnownHosts } from '../../clients/pcsd/known-hosts-file.js';
import { errorOf, requestPcsd } from '../../clients/pcsd/request.js';
import type { SetupContext } from '../../hosts/context.js';
import { reasonOn } from '../../os/processes/host-error.js';
import { crmOnPeers } from '../../os/processes/subdaemon.js';
import { type NodeFacts, parseFacts } from '../facts.js';

const TIMEOUT_SECONDS = 300;
/** Exit status of timeout(1). */
const TIMED_OUT = 124;

export async function remoteFacts(context: SetupContext, node: string, isDrill = false): Promise<NodeFacts> {
  const reasons: string[] = [];
  for (const transport of [throughPcsd, throughSsh]) {
    try {
      const answer = await transport(context, node, isDrill);
      if (answer === undefined) continue;
      const facts = parseFacts(answer);
      if (facts?.node === node && (facts.drill || !isDrill)) return facts;
      reasons.push('invalid answer; does it run the same version?');
    } catch (error) {
      if (!(error instanceof CibError)) throw error;
      reasons.push(reasonOn(node, error));
    }
  }
  return { node, gaps: [{ subject: 'this node', reason: reasons.join('; ') }] };
}

const throughPcsd = (context: SetupContext, node: string, isDrill: boolean): Promise<string | undefined> =>
  askPcsd(context, node, 'health_facts', { node, ...(isDrill && { drill: '1' }) }, TIMEOUT_SECONDS);

/**
 * @returns undefined if the node is not authenticated
 * @throws CibError if the request fails
 */
export async function askPcsd(
  context: SetupContext,
  node: string,
  action: string,
  form: Readonly<Record<string, string>>,
  seconds: number,
): Promise<string | undefined> {
  const hosts = readKnownHosts(context).known_hosts;
  const known = Object.hasOwn(hosts, node) ? hosts[node] : undefined;
  const destination = known?.dest_list[0];
  if (!destination) return undefined;
  const reply = await requestPcsd(destination, action, form, { ...known, seconds });
  // The usual message recommends an option of pcs.
  if (reply.kind === 'timeout') throw new CibError('ETIME', `no answer within ${seconds} seconds`);
  const error = errorOf(node, reply);
  if (error) throw error;
  return reply.kind === 'answered' ? reply.body : undefined;
}

async function throughSsh(context: SetupContext, node: string, isDrill: boolean): Promise<string> {
  const argv = ['timeout', String(TIMEOUT_SECONDS), crmOnPeers(), 'cluster', 'health', `--facts=${node}`];
  if (isDrill) argv.push('--drill');
  const { status, stdout, stderr } = await (await context.runner()).run(node, argv);
  if (status === 0) return stdout;
  if (status === TIMED_OUT) throw new CibError('ETIME', `no answer within ${TIMEOUT_SECONDS} seconds`);
  throw new CibError('EIO', stderr.trim().split('\n')[0] || `crm exited with status ${status}`);
}
