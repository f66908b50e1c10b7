/** Finds the resources whose processes systemd would kill at shutdown, because they are in a login session. */
import { readdirSync, readFileSync } from 'node:fs';
import { withoutInstance } from '../../../cib/cluster/find.js';
import { parameters } from '../../../cib/cluster/meta.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import type { Node } from '../../../cib/cluster/model/node.js';
import { primitivesOf } from '../../../cib/cluster/model/relations.js';
import type { Primitive } from '../../../cib/cluster/model/resource.js';
import { agentName } from '../../../cib/view/agent.js';
import { agentFile } from '../../agents/list.js';
import type { SetupContext } from '../../hosts/context.js';
import type { Environment } from '../../os/environment.js';
import { isLab } from '../../os/lab.js';
import { type LoginSession, loginSessions, unlessGone } from '../../os/processes/login-sessions.js';
import type { ResourceSession } from '../facts.js';
import { configuredId } from '../survey.js';

/** A younger session that is still open may belong to a running monitor. */
const MIN_OPEN_MS = 60_000;

export async function resourceSessions(
  context: SetupContext,
  cluster: Cluster,
  name: string,
): Promise<ResourceSession[]> {
  const node = cluster.nodes.find((each) => each.name === name);
  const now = context.now().getTime();
  const lasting = loginSessions().filter(({ isClosing, openedAt }) => isClosing || now - openedAt > MIN_OPEN_MS);
  if (!node || isLab(context.env) || lasting.length === 0) return [];
  const unit = node.kind === 'cluster' ? 'pacemaker.service' : 'pacemaker_remote.service';
  const { stdout } = await (await context.runner()).run(undefined, ['systemctl', 'show', '--property=After', unit]);
  const stoppedLater = new Set(stdout.split(/[\s=]/));
  const instances = instancesByScope();
  const active = [...primitivesOf(cluster)].filter(({ activeNodes }) => activeNodes.some((each) => each.name === name));
  return lasting.flatMap((session) => {
    const { scope } = session;
    const ids = instances.get(scope);
    if (!ids || stoppedLater.has(scope)) return [];
    const isOwner = (primitive: Primitive): boolean =>
      ids.size > 0 ? ids.has(configuredId(primitive)) : mayHaveOpened(primitive, session, node, context.env);
    return active.filter(isOwner).map((primitive) => ({ resource: configuredId(primitive), scope }));
  });
}

/** For each session that has processes, the resources that their environments name. */
function instancesByScope(): Map<string, Set<string>> {
  const found = new Map<string, Set<string>>();
  for (const pid of readdirSync('/proc').filter((name) => /^\d+$/.test(name))) {
    const read = (name: string): string => unlessGone(() => readFileSync(`/proc/${pid}/${name}`, 'utf8')) ?? '';
    const scope = /\/(session-\w+\.scope)\b/.exec(read('cgroup'))?.[1];
    if (scope === undefined) continue;
    const ids = found.get(scope) ?? new Set<string>();
    const id = /(?:^|\0)OCF_RESOURCE_INSTANCE=([^\0]+)/.exec(read('environ'))?.[1];
    found.set(scope, id === undefined ? ids : ids.add(withoutInstance(id)));
  }
  return found;
}

/**
 * `su -` clears the environment, and Redis overwrites it. What remains is that the agent switches users, and that it or
 * a parameter names this one.
 */
function mayHaveOpened(
  primitive: Primitive,
  { isOfService, user }: LoginSession,
  node: Node,
  env: Environment,
): boolean {
  if (!isOfService) return false;
  const { class: standard, provider, type } = primitive.agent;
  const file = agentFile(agentName(standard, provider, type), env);
  const script = (file && unlessGone(() => readFileSync(file, 'utf8'))) ?? '';
  const words = new Set(script.replace(/^\s*#.*/gm, '').match(/\w[\w.-]*/g));
  if (!['su', 'runuser', 'sudo'].some((program) => words.has(program))) return false;
  return words.has(user) || [...parameters(primitive, node).values()].includes(user);
}
