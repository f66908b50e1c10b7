import { dirname } from 'node:path';
import { CibError } from '../../cib/result/error.js';
import type { Environment } from '../os/environment.js';
import { isCopy } from '../os/lab.js';
import { endText, startProgram } from '../os/processes/program.js';
import { keep, recall } from './cache.js';
import { agentFile, ocfDirectory } from './list.js';
import type { AgentMetadata } from './metadata.js';
import { type AgentName, agentText } from './name.js';
import { parseMetadata } from './parse-metadata.js';
import { pluginMetadata } from './plugins.js';
import { scriptMetadata, unitMetadata } from './service-metadata.js';
import { snapshotAgents } from './snapshot.js';
import { standInMetadata } from './stand-ins/metadata.js';

/** Milliseconds an agent may take to answer. */
const AGENT_TIMEOUT_MS = 30_000;

/** An answer without it is not reused: an agent may print nothing while a disk is full, and still exit with 0. */
const COMPLETE = '</resource-agent>';

const parsed = new Map<string, Promise<AgentMetadata>>();

/**
 * What an agent says of itself, asked once per process and kept on disk while its file is the same.
 * @throws CibError `ENOENT` if there is no such agent, `EIO` if it gives no answer, `bad_xml` if the
 * answer is no metadata
 */
export async function readAgent(agent: AgentName, env: Environment): Promise<AgentMetadata> {
  const key = `${snapshotAgents(env) ? env['CIB_file'] : ocfDirectory(env)} ${agentText(agent)}`;
  let known = parsed.get(key);
  if (!known) {
    known = readMetadata(agent, env).then(parseMetadata);
    parsed.set(key, known);
  }
  return known;
}

/** The same as text, as the agent printed it. @throws as `readAgent`, apart from `bad_xml` */
export async function readMetadata(agent: AgentName, env: Environment): Promise<string> {
  const name = agentText(agent);
  const saved = snapshotAgents(env);
  if (saved) {
    const metadata = saved.get(name) ?? saved.get(name.replace(/\.service$/, ''));
    if (metadata === undefined && isCopy(env)) return standInMetadata(agent);
    if (metadata === undefined) throw new CibError('ENOENT', `${name}: no such agent in the snapshot`);
    return metadata;
  }
  const file = agentFile(agent, env);
  if (file === undefined) {
    const unit = ['systemd', 'service'].includes(agent.standard) ? unitMetadata(agent.type) : undefined;
    if (unit === undefined) throw new CibError('ENOENT', `${name}: no such agent`);
    return unit;
  }
  if (agent.standard === 'lsb' || agent.standard === 'service') return scriptMetadata(agent.type, file);
  const kept = recall(name, file, env);
  if (kept?.includes(COMPLETE)) return kept;
  const fencing = agent.standard === 'stonith';
  const isPlugin = fencing && !agent.type.startsWith('fence_');
  // Some agents put the name of the resource into their answer.
  const surroundings = { ...env, OCF_ROOT: dirname(ocfDirectory(env)), OCF_RESOURCE_INSTANCE: agent.type };
  const answer = isPlugin
    ? await pluginMetadata(agent.type, file, surroundings, ask)
    : await (fencing ? askFenceAgent(file, surroundings) : ask(file, ['meta-data'], surroundings));
  const metadata = fencing && !isPlugin ? completed(answer) : answer;
  keep(name, file, metadata, env);
  return metadata;
}

async function ask(file: string, args: readonly string[], env: Environment, input?: string): Promise<string> {
  const end = await startProgram(file, args, { env, timeout: AGENT_TIMEOUT_MS, input }).ended;
  if (end.kind === 'exited' && end.status === 0) return end.stdout;
  throw new CibError('EIO', `${[file, ...args].join(' ')} failed: ${endText(end)}`);
}

/** On standard input, as Pacemaker asks. Release 0.1.0 asked by option, which is all that some agents may know. */
async function askFenceAgent(file: string, env: Environment): Promise<string> {
  const input = 'action=metadata\n';
  const end = await startProgram(file, [], { env, timeout: AGENT_TIMEOUT_MS, input }).ended;
  if (end.kind !== 'exited') throw new CibError('EIO', `${file} failed: ${endText(end)}`);
  if (end.status === 0 && end.stdout.includes('<resource-agent')) return end.stdout;
  return ask(file, ['-o', 'metadata'], env, input);
}

/** Parameters that Pacemaker itself gives to a fence agent. */
const GIVEN = ['action', 'plug', 'port'];

/** A fence agent's metadata, with what Pacemaker does on its behalf: start, stop, and some parameters. */
function completed(metadata: string): string {
  let text = metadata;
  for (const name of GIVEN) {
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
