import { dirname } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { CibError, ignoreCibError } from '../../cib/result/error.js';
import { type AgentName, agentText } from '../../cib/view/agent.js';
import { clusterNode } from '../os/cluster-node.js';
import type { Environment } from '../os/environment.js';
import { requireAddonOfLibrary } from '../os/executable.js';
import { isLabCopy } from '../os/lab.js';
import { runOnNode } from '../os/processes/node-program.js';
import { endText, type ProgramEnd } from '../os/processes/program.js';
import { systemClock } from '../os/time/clock.js';
import { readCached, writeCached } from './cache.js';
import { agentFile, ocfDirectory, unitFile } from './list.js';
import type { AgentMetadata } from './metadata.js';
import { parseMetadata } from './parse-metadata.js';
import { pluginMetadata } from './plugins.js';
import { scriptMetadata, unitMetadata } from './service-metadata.js';
import { snapshotAgents } from './snapshot.js';
import { standInMetadata } from './stand-ins/metadata.js';

const AGENT_TIMEOUT_MS = 30_000;

/** Cached metadata without this tag is ignored: on a full disk, an agent may print nothing and still exit with 0. */
const END_TAG = '</resource-agent>';

/** A failure is cached briefly, so that one command does not run a broken agent for each of its resources. */
const FAILURE_LIFETIME_MS = 10_000;

const metadataCache = new Map<
  string,
  { readonly saved: ReturnType<typeof snapshotAgents>; readonly metadata: Promise<AgentMetadata>; expiresAt: number }
>();

/**
 * An agent's metadata, cached in memory and on disk.
 * @throws CibError `ENOENT` if there is no such agent, `EIO` if it fails, `bad_xml` if its output is invalid
 */
export async function readAgent(
  agent: AgentName,
  env: Environment,
  timeout = AGENT_TIMEOUT_MS,
): Promise<AgentMetadata> {
  if (agent.type.startsWith('/')) await clusterNode.load(agent.type);
  const saved = snapshotAgents(env);
  const key = `${saved ? env['CIB_file'] : revisionOf(agent, env)} ${agentText(agent)} ${timeout}`;
  const known = metadataCache.get(key);
  if (known && known.saved === saved && systemClock.monotonic() < known.expiresAt) return known.metadata;
  const entry = { saved, metadata: readMetadata(agent, env, timeout).then(parseMetadata), expiresAt: Infinity };
  metadataCache.set(key, entry);
  try {
    return await entry.metadata;
  } catch (error) {
    const isDisconnected = error instanceof CibError && error.code === 'ENOTCONN';
    entry.expiresAt = isDisconnected ? 0 : systemClock.monotonic() + FAILURE_LIFETIME_MS;
    throw error;
  }
}

/** Like `readAgent`, but undefined if the agent is missing or broken. */
export const findAgent = (agent: AgentName, env: Environment, timeout?: number): Promise<AgentMetadata | undefined> =>
  readAgent(agent, env, timeout).catch(ignoreCibError);

/** One command checks many resources, and each of them several times. */
const REFRESH_INTERVAL_MS = 2000;

const refreshedAt = new Map<string, number>();

/**
 * Runs an agent again, before its cached metadata refuses anything: it may keep that in a file other than its own.
 * @returns whether the metadata has changed. If the agent fails now, the cache stays.
 */
export async function refreshAgent(agent: AgentName, env: Environment, timeout = AGENT_TIMEOUT_MS): Promise<boolean> {
  const revision = `${revisionOf(agent, env)} ${agentText(agent)}`;
  const isRecent = systemClock.monotonic() < (refreshedAt.get(revision) ?? -Infinity) + REFRESH_INTERVAL_MS;
  const known = isRecent || snapshotAgents(env) ? undefined : await findAgent(agent, env, timeout);
  if (!known) return false;
  const current = await readMetadata(agent, env, timeout, false).then(parseMetadata).catch(ignoreCibError);
  refreshedAt.set(revision, systemClock.monotonic());
  if (!current || isDeepStrictEqual(current, known)) return false;
  for (const key of metadataCache.keys()) if (key.startsWith(`${revision} `)) metadataCache.delete(key);
  return true;
}

/** @throws as `readAgent` */
export async function declaresAction(agent: AgentName, env: Environment, action: string): Promise<boolean> {
  const isDeclared = async () => (await readAgent(agent, env)).actions.some(({ name }) => name === action);
  return (await isDeclared()) || ((await refreshAgent(agent, env)) && isDeclared());
}

/** Changes when the agent is installed, upgraded or removed, which pcsd and an interactive shell must notice. */
function revisionOf(agent: AgentName, env: Environment): string {
  const file = agentFile(agent, env) ?? (mayBeUnit(agent) ? unitFile(agent.type) : undefined);
  const stat = file === undefined ? undefined : clusterNode.stat(file);
  return stat ? `${file} ${stat.ctimeMs} ${stat.size}` : 'missing';
}

const mayBeUnit = ({ standard }: AgentName): boolean => standard === 'systemd' || standard === 'service';

/**
 * An agent's metadata as XML text.
 * @throws as `readAgent`, apart from `bad_xml`
 */
export async function readMetadata(
  agent: AgentName,
  env: Environment,
  timeout = AGENT_TIMEOUT_MS,
  usesCache = true,
): Promise<string> {
  const name = agentText(agent);
  const saved = snapshotAgents(env);
  if (saved) {
    const metadata = saved.get(name) ?? saved.get(name.replace(/\.service$/, ''));
    if (metadata === undefined && isLabCopy(env)) return standInMetadata(agent);
    if (metadata === undefined) throw new CibError('ENOENT', `${name}: no such agent in the snapshot`);
    return metadata;
  }
  const file = agentFile(agent, env);
  if (file === undefined) {
    const unit = mayBeUnit(agent) ? await unitMetadata(agent.type) : undefined;
    if (unit === undefined) throw new CibError('ENOENT', `${name}: no such agent`);
    return unit;
  }
  if (agent.standard === 'lsb' || agent.standard === 'service') return scriptMetadata(agent.type, file);
  const cached = usesCache ? readCached(name, file, env) : undefined;
  if (cached?.includes(END_TAG)) return cached;
  await requireAddonOfLibrary();
  const fencing = agent.standard === 'stonith';
  const isPlugin = fencing && !agent.type.startsWith('fence_');
  // Some agents use the resource id in their metadata.
  const variables = { OCF_ROOT: dirname(ocfDirectory(env)), OCF_RESOURCE_INSTANCE: agent.type };
  const run: Run = (program, args, input) => runOnNode(program, args, { env, timeout, input }, variables);
  const output = isPlugin
    ? await pluginMetadata(agent.type, file, (program, args) => outputOf(run, program, args))
    : await (fencing ? readFenceMetadata(run, file) : outputOf(run, file, ['meta-data']));
  const metadata = fencing && !isPlugin ? adjustFenceMetadata(output) : output;
  writeCached(name, file, metadata, env);
  return metadata;
}

type Run = (file: string, args: readonly string[], input?: string) => Promise<ProgramEnd>;

async function outputOf(run: Run, file: string, args: readonly string[], input?: string): Promise<string> {
  const end = await run(file, args, input);
  if (end.kind === 'exited' && end.status === 0) return end.stdout;
  throw new CibError('EIO', `${[file, ...args].join(' ')} failed: ${endText(end)}`);
}

/** Passes the action on standard input, like Pacemaker. Some agents only support `-o`. */
async function readFenceMetadata(run: Run, file: string): Promise<string> {
  const input = 'action=metadata\n';
  const end = await run(file, [], input);
  if (end.kind !== 'exited') throw new CibError('EIO', `${file} failed: ${endText(end)}`);
  if (end.status === 0 && end.stdout.includes('<resource-agent')) return end.stdout;
  return outputOf(run, file, ['-o', 'metadata'], input);
}

/** The fencer supplies these parameters, so they are never required. */
const SUPPLIED_BY_FENCER = ['action', 'plug', 'port'];

/** Adjusts a fence agent's metadata as Pacemaker does: adds start and stop, and makes supplied parameters optional. */
function adjustFenceMetadata(metadata: string): string {
  let text = metadata;
  for (const name of SUPPLIED_BY_FENCER) {
    text = text.replace(new RegExp(`<parameter\\b[^>]*\\bname="${name}"[^>]*>`), (tag) =>
      tag.replace(/\brequired="1"/, 'required="0"'),
    );
  }
  if (/<action\b[^>]*\bname="stop"/.test(text)) return text;
  return text.replace(
    /([ \t]*)<\/actions>/,
    '$1  <action name="stop" timeout="20s"/>\n$1  <action name="start" timeout="20s"/>\n$1</actions>',
  );
}
