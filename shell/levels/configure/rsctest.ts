import { Exit } from '../../../cib/cluster/history/operation.js';
import { cloneOf } from '../../../cib/cluster/model/relations.js';
import type { Primitive } from '../../../cib/cluster/model/resource.js';
import { RESOURCES } from '../../../cib/document/elements.js';
import { CibError } from '../../../cib/result/error.js';
import { agentCall } from '../../../lib/agents/call.js';
import { SHELL_STANDARDS } from '../../../lib/agents/shell-run.js';
import type { Workspace } from '../../../lib/editing/workspace.js';
import { type AgentOutcome, runOn, stagedPrimitives } from '../../agents/run.js';
import { many, word } from '../../grammar/argument.js';
import { existingId } from '../../grammar/expectation.js';
import { type CommandResult, command } from '../../level.js';
import { rejection, remarks } from '../../result.js';
import type { Session } from '../../session.js';
import { resourceIds } from '../selector.js';

export const RSCTEST = command({
  name: 'rsctest',
  summary: 'Test resources before the cluster manages them',
  help: 'Checks that the resources are stopped everywhere, then starts them in order and stops them again, one node at a time. Defaults to all nodes. Other nodes are reached by ssh.',
  examples: ['rsctest vip', 'rsctest vip web alpha'],
  effect: 'acts',
  grammar: many(word(existingId('<resource>|<node>', (sources) => [...sources.resources(), ...sources.nodes()])), 1),
  skill: 'expert',
  async run(ids, session): Promise<CommandResult<never>> {
    const workspace = await session.workspace();
    const { primitives, nodes } = parseTargets(workspace, resourceIds(workspace, ids));
    const resources = await stagedPrimitives(session, primitives);
    for (const { xml, agent } of resources)
      if (!SHELL_STANDARDS.has(agent.class))
        throw new CibError('ENOTSUP', `${xml.id}: agents of class ${agent.class} cannot be executed directly`);
    const tester = new ResourceTester(session, resources);
    if ((await isAnyActive(session, primitives)) || !(await tester.areStopped(workspace.nodes)))
      return rejection('refused', 'Stop all resources before testing!');
    for (const node of nodes.length > 0 ? nodes : workspace.nodes) {
      if (!(await tester.testOn(node))) return { failed: true };
    }
    return remarks(`${primitives.join(', ')}: started and stopped on ${nodes.join(', ') || 'every node'}`);
  },
});

/** The probes reach only the nodes of the configuration, which need not list remote nodes. */
async function isAnyActive(session: Session, ids: readonly string[]): Promise<boolean> {
  const { activeNodes, currentState } = await import('../../../lib/waiting/waiting.js');
  const client = await session.cib();
  if (client.backend !== 'live') return false;
  const { cluster } = await currentState(client, session.now());
  const active = ids.filter((id) => activeNodes(cluster, id).length > 0);
  for (const id of active) session.say('warning', `${id} is active on ${activeNodes(cluster, id).join(', ')}`);
  return active.length > 0;
}

/**
 * Resources first, then nodes.
 * @throws CibError
 */
function parseTargets(workspace: Workspace, ids: readonly string[]): { primitives: string[]; nodes: string[] } {
  const primitives: string[] = [];
  const nodes: string[] = [];
  for (const id of ids) {
    const found = workspace.find(id) ?? workspace.findNode(id);
    if (!found) throw new CibError('ENXIO', `element ${id} does not exist`);
    if (found.element.name === 'node') nodes.push(found.element.get('uname') ?? id);
    else if (!RESOURCES.has(found.element.name) || nodes.length > 0)
      throw new CibError('EINVAL', `${id} is not a resource`);
    else for (const each of found.element.walk()) if (each.name === 'primitive') primitives.push(each.id ?? '');
  }
  if (primitives.length === 0) throw new CibError('EINVAL', 'specify at least one resource');
  if (workspace.nodes.length === 0) throw new CibError('ENXIO', 'cannot test resources: no node is configured');
  return { primitives: [...new Set(primitives)], nodes };
}

const NOT_STOPPED: Readonly<Record<number, string>> = { [Exit.ok]: 'running', [Exit.runningPromoted]: 'is promoted' };

const isPromotable = (resource: Primitive): boolean => cloneOf(resource)?.promotable === true;

class ResourceTester {
  constructor(
    private readonly session: Session,
    private readonly resources: readonly Primitive[],
  ) {}

  private runAction(node: string, resource: Primitive, action: string): Promise<AgentOutcome> {
    return runOn(this.session, agentCall(resource, node, action), node);
  }

  private reportFailure(node: string, { xml }: Primitive, text: string, lines: readonly string[]): void {
    this.session.say('error', [`${xml.id}: ${text} on ${node}`, ...lines].join('\n'));
  }

  /** Probes the resources: those that already run must not be tested. */
  async areStopped(nodes: readonly string[]): Promise<boolean> {
    let stopped = true;
    for (const resource of this.resources.filter((each) => !each.fenceDevice)) {
      for (const node of nodes) {
        const { status, lines } = await this.runAction(node, resource, 'monitor');
        if (status === Exit.notRunning) continue;
        const state = NOT_STOPPED[status];
        const text = `${resource.xml.id}: resource ${state ?? 'not clean'} at ${node}`;
        this.session.say('warning', [text, ...(state ? [] : lines)].join('\n'));
        stopped = false;
      }
    }
    return stopped;
  }

  /** Start the resources, then stop them in reverse order, even after a failure. */
  async testOn(node: string): Promise<boolean> {
    this.session.say('info', `testing on ${node}: ${this.resources.map(({ xml }) => xml.id).join(' ')}`);
    const started: Primitive[] = [];
    let ok = true;
    for (const resource of this.resources) {
      const actions = resource.fenceDevice ? ['monitor'] : isPromotable(resource) ? ['start', 'promote'] : ['start'];
      for (const action of actions) {
        const { status, lines } = await this.runAction(node, resource, action);
        if (action === 'start') started.unshift(resource);
        if (status === Exit.ok) continue;
        this.reportFailure(node, resource, `${action} failed with rc=${status}`, lines);
        ok = false;
        break;
      }
      if (!ok) break;
    }
    for (const resource of started) ok = (await this.stop(node, resource)) && ok;
    return ok;
  }

  private async stop(node: string, resource: Primitive): Promise<boolean> {
    if (isPromotable(resource)) await this.runAction(node, resource, 'demote');
    const { status, lines } = await this.runAction(node, resource, 'stop');
    if (status === Exit.ok) return true;
    this.reportFailure(node, resource, 'resource failed to stop, clean it up!', lines);
    return false;
  }
}
