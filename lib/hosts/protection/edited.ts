import { CibError } from '../../../cib/result/error.js';
import { parseLeniently } from '../../corosync/document.js';
import { quorumOption } from '../../corosync/votes.js';
import type { HostEngine } from '../hosts.js';
import { namesIn } from '../members.js';
import { currentCib } from '../running.js';
import { UNFENCED, writesConfiguration } from './effects.js';
import { findingLines, newFindings } from './guard.js';
import { type NodeState, votesOf } from './nodes.js';

/**
 * Warns about an unsafe edit of the local file. Contacts no other node, and assumes that all nodes have the local SBD
 * settings.
 */
export async function warnOfEdit({ hosts, context, warn }: HostEngine, before: string, after: string): Promise<void> {
  const former = parseLeniently(before);
  const root = parseLeniently(after);
  try {
    const own = await hosts.readSbd(context.host);
    const [configured, started] = [own.configured, own.running].map((each) => each && { ...each, name: undefined });
    const names = [...namesIn(former), ...namesIn(root)];
    const { cib, isLive } = await currentCib({ hosts, context }, [context.host]);
    const running = votesOf(before);
    const present = {
      configuration: before,
      cib,
      sbd: new Map(names.map((name) => [name, { headers: own.headers, configured, running: started }])),
      nodes: isLive ? running.nodes.map((entry): NodeState => ({ ...entry, access: 'reachable', running })) : [],
      runsTieBreaker: quorumOption(former, 'auto_tie_breaker') === '1',
    };
    const findings = await newFindings(present, [writesConfiguration([], after)], context.now().getTime());
    for (const line of findingLines(findings.filter(({ code }) => present.cib || !UNFENCED.includes(code)))) warn(line);
  } catch (error) {
    // The edit may be the repair of a broken node.
    if (!(error instanceof CibError)) throw error;
    warn(`Cannot check the effect on fencing and quorum: ${error.message}`);
  }
}
