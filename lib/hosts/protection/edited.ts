/** Checks a manually edited corosync.conf. The driver's guard cannot: it treats that file as the current state. */

import { CibError } from '../../../cib/result/error.js';
import { addSection, parseLeniently, setAt, valuesAt, writeDocument } from '../../corosync/document.js';
import type { QuorumView } from '../../corosync/tally.js';
import { quorumOption, votersIn, votesIn } from '../../corosync/votes.js';
import { deleteDevice, deleteNodes, ensureSections, nodeSections, setValues } from '../corosync/edit.js';
import { quorumSectionError } from '../corosync/voters.js';
import { ifReachable } from '../fanout.js';
import type { HostEngine } from '../hosts.js';
import { namesIn } from '../members.js';
import { viewsOf } from '../quorum.js';
import { refuseUnlessForced } from '../refusal.js';
import { currentCib } from '../running.js';
import { UNFENCED, writesConfiguration } from './effects.js';
import { findingLines, guardProtection, newFindings } from './guard.js';
import { readSetupToJudge } from './read.js';

/** Rewrites the corosync.conf text to match the votes of the running Corosync. */
function withRunningVotes(text: string, view: QuorumView): string {
  const root = parseLeniently(text);
  const [listed, { expected }] = [votersIn(root), votesIn(root)];
  const names = valuesAt(root, 'nodelist.node.name');
  // Corosync reports a node without a name by a reverse lookup of its address.
  const addresses = new Map(listed.filter(({ name }) => !names.includes(name)).map(({ id, name }) => [id, name]));
  const nodes = view.members.map(({ id, name, votes }) => ({ id, name: addresses.get(id) ?? name, votes }));
  const missing = (): number => nodes.reduce((rest, { votes }) => rest - votes, view.expected - view.deviceVotes);
  for (const node of listed) if (missing() > 0 && !nodes.some(({ name }) => name === node.name)) nodes.push(node);
  // A stopped node that the file no longer lists.
  if (missing() > 0 && expected < view.expected)
    nodes.push({ id: Number.MAX_SAFE_INTEGER, name: 'unlisted', votes: missing() });
  deleteNodes(root, nodeSections(root));
  for (const { id, name, votes } of nodes) {
    const values = { [addresses.has(id) ? 'ring0_addr' : 'name']: name, nodeid: `${id}`, quorum_votes: `${votes}` };
    setValues([addSection(ensureSections(root, 'nodelist')[0], 'node')], Object.entries(values));
  }
  if (view.deviceVotes === 0 && nodes.length > 1) deleteDevice(root);
  else setAt(root, 'quorum.device.votes', `${view.deviceVotes}`);
  if (view.deviceVotes > 0) setAt(root, 'quorum.device.model', 'net');
  const options = { expected_votes: `${view.expected}`, two_node: view.isTwoNode ? '1' : '0' };
  const tieBreaker = { auto_tie_breaker: view.tieBreaker === undefined ? '0' : '1', auto_tie_breaker_node: '' };
  setValues(ensureSections(root, 'quorum'), Object.entries({ ...options, ...tieBreaker }));
  return writeDocument(root);
}

/**
 * Checks an edited file before it is copied or reloaded. The baseline is the running votes or, if Corosync is stopped,
 * a node's differing copy of the file.
 */
export async function guardEditedFile(engine: HostEngine, nodes: readonly string[], text: string): Promise<void> {
  const problem = quorumSectionError(parseLeniently(text));
  if (problem) refuseUnlessForced(engine, `Corosync would not start. ${problem.text}`, problem.remedy);
  let view: QuorumView | undefined;
  for (const node of nodes) view ??= (await viewsOf(engine, [node])).get(node);
  const files = await Promise.all(nodes.map((node) => ifReachable(engine.hosts.readConfiguration(node))));
  const configuration = view ? withRunningVotes(text, view) : files.find((other) => other && other !== text);
  if (configuration === undefined) return;
  const present = await readSetupToJudge(engine, nodes);
  if (present)
    await guardProtection(
      engine,
      { ...present, configuration },
      [writesConfiguration(text)],
      [...UNFENCED, 'fencing-race'],
    );
}

/**
 * Warns about an unsafe edit of the local file. Contacts no other node, and assumes that all nodes have the local SBD
 * settings.
 */
export async function warnOfEdit({ hosts, context, warn }: HostEngine, before: string, after: string): Promise<void> {
  const [former, root] = [parseLeniently(before), parseLeniently(after)];
  try {
    const own = await hosts.readSbd(context.host);
    const [configured, started] = [own.configured, own.running].map((each) => each && { ...each, name: undefined });
    const names = [...namesIn(former), ...namesIn(root)];
    const { cib, isLive } = await currentCib({ hosts, context }, [context.host]);
    const present = {
      configuration: before,
      cib,
      sbd: new Map(names.map((name) => [name, { headers: own.headers, configured, running: started }])),
      running: new Set(isLive ? namesIn(former) : []),
      runsTieBreaker: quorumOption(former, 'auto_tie_breaker') === '1',
    };
    const findings = await newFindings(present, [writesConfiguration(after)], context.now().getTime());
    for (const line of findingLines(findings.filter(({ code }) => present.cib || !UNFENCED.includes(code)))) warn(line);
  } catch (error) {
    // The edit may be the repair of a broken node.
    if (!(error instanceof CibError)) throw error;
    warn(`Cannot check the effect on fencing and quorum: ${error.message}`);
  }
}
