import { RESOURCES } from '../../../cib/document/elements.js';
import { CibError } from '../../../cib/result/error.js';
import type { Element } from '../../../cib/xml/element.js';
import { isInPromotable } from '../../../lib/editing/workspace/meta.js';
import { withTemplate } from '../../../lib/editing/workspace/template.js';
import type { Workspace } from '../../../lib/editing/workspace/workspace.js';
import { definitionOn } from '../../agents/definition.js';
import { canRunDirectly, runDirectly } from '../../agents/direct-run.js';
import { many, word } from '../../grammar/argument.js';
import { fromSources } from '../../grammar/expectation.js';
import { type CommandResult, command } from '../../level.js';
import { failure, remarks } from '../../result.js';
import type { Session } from '../../session.js';

export const RSCTEST = command({
  name: 'rsctest',
  edits: () => false,
  summary: 'Test resources before the cluster manages them',
  help: 'Checks that the resources are stopped everywhere, then starts them in order and stops them again, one node at a time. Defaults to all nodes. Other nodes are reached by ssh.',
  examples: ['rsctest vip', 'rsctest vip web alpha'],
  grammar: many(word(fromSources('<resource>|<node>', (sources) => [...sources.resources(), ...sources.nodes()])), 1),
  skill: 'expert',
  async run(ids, session): Promise<CommandResult<never>> {
    const workspace = await session.workspace();
    const { resources, nodes } = parseTargets(workspace, ids);
    const unsupported = resources.find((resource) => !canRunDirectly(resource));
    if (unsupported)
      throw new CibError(
        'ENOTSUP',
        `${unsupported.id}: agents of class ${unsupported.get('class')} cannot be executed directly`,
      );
    const tester = new ResourceTester(session, resources);
    if (!(await tester.areStopped(workspace.nodes))) return failure('Stop all resources before testing!');
    for (const node of nodes.length > 0 ? nodes : workspace.nodes) {
      if (!(await tester.testOn(node))) return { failed: true };
    }
    return remarks(`${resources.map(({ id }) => id).join(', ')}: started and stopped on every node`);
  },
});

/** Resources first, then nodes. @throws CibError */
function parseTargets(workspace: Workspace, ids: readonly string[]): { resources: Element[]; nodes: string[] } {
  const resources: Element[] = [];
  const nodes: string[] = [];
  for (const id of ids) {
    const found = workspace.find(id) ?? workspace.findNode(id);
    if (!found) throw new CibError('ENXIO', `element ${id} does not exist`);
    if (found.element.name === 'node') nodes.push(found.element.get('uname') ?? id);
    else if (!RESOURCES.has(found.element.name) || nodes.length > 0)
      throw new CibError('EINVAL', `${id} is not a resource`);
    else resources.push(...[...found.element.walk()].filter(({ name }) => name === 'primitive'));
  }
  if (resources.length === 0) throw new CibError('EINVAL', 'specify at least one resource');
  if (workspace.nodes.length === 0) throw new CibError('ENXIO', 'cannot test resources: no node is configured');
  return { resources: resources.map((resource) => withTemplate(workspace, resource) ?? resource), nodes };
}

class ResourceTester {
  constructor(
    private readonly session: Session,
    private readonly resources: readonly Element[],
  ) {}

  private async runAction(node: string, resource: Element, action: string) {
    const runner = await this.session.runner();
    const host = node === this.session.host ? undefined : node;
    return runDirectly(
      runner,
      host,
      await definitionOn(this.session, resource, node, action),
      action,
      this.session.env,
    );
  }

  private reportFailure(node: string, resource: Element, text: string, output: string): void {
    this.session.say('error', `${resource.id}: ${text} on ${node}${output.trim() === '' ? '' : `\n${output.trim()}`}`);
  }

  /** Resources that already run must not be tested. */
  async areStopped(nodes: readonly string[]): Promise<boolean> {
    let stopped = true;
    for (const resource of this.resources.filter((each) => each.get('class') !== 'stonith')) {
      for (const node of nodes) {
        const { state } = await this.runAction(node, resource, 'monitor');
        if (state === 'stopped') continue;
        const text = {
          ok: 'resource running at',
          promoted: 'resource is promoted at',
          failed: 'resource not clean at',
        };
        this.session.say('warning', `${resource.id}: ${text[state]} ${node}`);
        stopped = false;
      }
    }
    return stopped;
  }

  /** Start the resources, then stop them in reverse order, even after a failure. */
  async testOn(node: string): Promise<boolean> {
    this.session.say('info', `testing on ${node}: ${this.resources.map(({ id }) => id).join(' ')}`);
    const started: Element[] = [];
    let ok = true;
    for (const resource of this.resources) {
      const actions =
        resource.get('class') === 'stonith' ? ['monitor'] : isInPromotable(resource) ? ['start', 'promote'] : ['start'];
      for (const action of actions) {
        const { state, status, stdout, stderr } = await this.runAction(node, resource, action);
        if (action === 'start') started.unshift(resource);
        if (state === 'ok') continue;
        this.reportFailure(node, resource, `${action} failed with rc=${status}`, stdout + stderr);
        ok = false;
        break;
      }
      if (!ok) break;
    }
    for (const resource of started) ok = (await this.stop(node, resource)) && ok;
    return ok;
  }

  private async stop(node: string, resource: Element): Promise<boolean> {
    if (isInPromotable(resource)) await this.runAction(node, resource, 'demote');
    const { state, stdout, stderr } = await this.runAction(node, resource, 'stop');
    if (state === 'ok') return true;
    this.reportFailure(node, resource, 'resource failed to stop, clean it up!', stdout + stderr);
    return false;
  }
}
