import { unpack } from '../../cib/cluster/unpack.js';
import { RESOURCES_AND_TEMPLATES } from '../../cib/document/elements.js';
import { SNAPSHOT_ELEMENT, snapshotElement, snapshotIn } from '../../cib/document/snapshot.js';
import { CibError, ignoreCibError } from '../../cib/result/error.js';
import { upgradeConfigured } from '../../cib/upgrade/configured.js';
import { type AgentName, agentText } from '../../cib/view/agent.js';
import { resourceView, sectionIn } from '../../cib/view/view.js';
import { Element } from '../../cib/xml/element.js';
import { installedAgents, unitFiles } from '../agents/list.js';
import { readMetadata } from '../agents/read.js';
import { isPartial } from '../clients/cib/restricted.js';
import { configuredSecrets } from '../command/crm-conf.js';
import { maskedCib } from '../editing/objects.js';
import type { SetupContext } from '../hosts/context.js';
import type { Environment } from '../os/environment.js';
import { votesOf } from '../prediction/start.js';

const PARALLEL_AGENTS = 4;

export interface SnapshotRequest {
  /** Leave out the installed agents that no resource uses. */
  readonly onlyConfigured: boolean;
  /** The session's core.obscure_pattern, which may differ from that of crm.conf. */
  readonly obscurePattern: string;
  progress(text: string): void;
}

export interface TakenSnapshot {
  readonly cib: Element;
  readonly agents: number;
  readonly masked: number;
  readonly warnings: readonly string[];
}

export async function takeSnapshot(
  context: SetupContext,
  { onlyConfigured, obscurePattern, progress }: SnapshotRequest,
): Promise<TakenSnapshot> {
  const { env } = context;
  const now = context.now().getTime();
  const client = await context.cib();
  const { output } = await client.call({ operation: 'query' });
  if (!output) throw new CibError('EACCES');
  const votes = await votesOf(context, unpack((await upgradeConfigured(output)).root, { now }));
  const resources = [...(sectionIn(output, 'resources')?.walk() ?? [])].filter(({ name }) =>
    RESOURCES_AND_TEMPLATES.has(name),
  );
  const configured = resources.flatMap((each) => resourceView(each).agent ?? []);
  const installed = installedAgents(env);
  const agents = await metadataOfAll([...configured, ...(onlyConfigured ? [] : installed)], env, progress);
  const omitted = onlyConfigured ? installed.map(agentText).filter((name) => !agents.has(name)) : [];
  const source = snapshotIn(output);
  const units = source ? source.units : unitFiles();
  const { cib, count } = await maskedCib(output, configuredSecrets(env, obscurePattern), now);
  const status = cib.child('status') ?? cib.append(new Element('status'));
  status.child(SNAPSHOT_ELEMENT)?.remove();
  status.append(
    snapshotElement({
      agents,
      omitted,
      units,
      votes: votes && JSON.stringify(votes),
      isPartial: await isPartial(client, env),
    }),
  );
  const missing = new Set(configured.map(agentText).filter((name) => !agents.has(name)));
  const warnings = [
    ...[...missing].map(
      (name) => `cannot read the metadata of ${name} on this host, so its resources will fail verification`,
    ),
    ...(votes ? [] : ['cannot read the votes, so predictions will assume one for each node']),
  ];
  return { cib, agents: agents.size, masked: count, warnings };
}

/** Sorted by name, without the agents that do not answer. */
async function metadataOfAll(
  agents: readonly AgentName[],
  env: Environment,
  progress: SnapshotRequest['progress'],
): Promise<Map<string, string>> {
  const wanted = new Map(agents.map((agent) => [agentText(agent), agent]));
  const queue = wanted.entries();
  const found: [string, string][] = [];
  const work = async (): Promise<void> => {
    for (const [name, agent] of queue) {
      progress(`Reading metadata: ${found.length} of ${wanted.size} agents`);
      const metadata = await readMetadata(agent, env).catch(ignoreCibError);
      // XML cannot hold control characters, and one faulty agent must not spoil the file.
      if (metadata !== undefined) found.push([name, metadata.replace(/[^\P{Cc}\t\n]/gu, '')]);
    }
  };
  await Promise.all(Array.from({ length: PARALLEL_AGENTS }, work));
  progress('');
  return new Map(found.sort(([a], [b]) => (a < b ? -1 : 1)));
}
