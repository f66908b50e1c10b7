/** Runs the agents of staged resources, on this or another node. */
import { Exit } from '../../cib/cluster/history/operation.js';
import { isPrimitive } from '../../cib/cluster/model/relations.js';
import type { Primitive } from '../../cib/cluster/model/resource.js';
import { unpack } from '../../cib/cluster/unpack.js';
import { CibError } from '../../cib/result/error.js';
import { upgradeConfigured } from '../../cib/upgrade/configured.js';
import { type AgentCall, runAgent } from '../../lib/agents/run.js';
import { runThroughShell } from '../../lib/agents/shell-run.js';
import { isLabCopy } from '../../lib/os/lab.js';
import { instancesNamed } from '../../lib/services/presence.js';
import type { Message } from '../level.js';
import type { Session } from '../session.js';

/**
 * The scheduler's model of staged primitives; for a cloned one, its first instance.
 * @throws CibError `ENXIO`
 */
export async function stagedPrimitives(session: Session, ids: readonly string[]): Promise<Primitive[]> {
  const { root } = await upgradeConfigured((await session.workspace()).cib.clone());
  const cluster = unpack(root, { now: session.now().getTime(), noCounts: true });
  return ids.map((id) => {
    const primitive = instancesNamed(cluster, id).find(isPrimitive);
    if (!primitive) throw new CibError('ENXIO', `The cluster would ignore resource ${id}: see 'configure verify'`);
    return primitive;
  });
}

export interface AgentOutcome {
  /** An OCF exit code. */
  readonly status: number;
  /** The agent's output, then the reason if it could not run. */
  readonly lines: readonly string[];
}

/** The states that a monitor reports, by exit code. */
export const MONITOR_STATES: Readonly<Record<number, 'ok' | 'not running' | 'promoted'>> = {
  [Exit.ok]: 'ok',
  [Exit.notRunning]: 'not running',
  [Exit.runningPromoted]: 'promoted',
};

/** @throws CibError if the node is unreachable */
export async function runOn(session: Session, call: AgentCall, node = session.host): Promise<AgentOutcome> {
  const { env } = session;
  const host = node === session.host ? undefined : node;
  const isCopy = isLabCopy(env);
  if (isCopy && call.agent.standard === 'stonith') return { status: Exit.ok, lines: [] };
  const isDirect = isCopy || (host === undefined && ['ocf', 'lsb'].includes(call.agent.standard));
  const { exit, stdout, stderr, reason } = await (isDirect
    ? runAgent({ ...call, mergesOutput: true }, env, host === undefined ? {} : { METRONOME_NODE: host })
    : runThroughShell(call, env, async (argv, input) => (await session.runner()).run(host, argv, input)));
  const texts = [stdout, stderr, reason && `ERROR: ${reason}`];
  return { status: exit, lines: texts.flatMap((text) => text?.split('\n') ?? []).filter(Boolean) };
}

/** The prefixes of agents' log lines. */
const LEVELS: Readonly<Record<string, Message['level']>> = { ERROR: 'error', WARNING: 'warning' };

/** An agent's output as the result of a command. */
export function asMessages({ status, lines }: AgentOutcome): { messages: Message[]; failed: boolean } {
  const messages = lines.flatMap((line): Message[] => {
    const [, mark = '', text = line] = /^(ERROR|WARNING|INFO|DEBUG): (.*)$/.exec(line) ?? [];
    return line.trim() === '' ? [] : [{ level: LEVELS[mark] ?? 'info', text }];
  });
  return { messages, failed: status !== Exit.ok };
}
