/** What happens outside the cluster, in the words of a transcript's `!` lines. */
import assert from 'node:assert/strict';
import { Exit } from '../../../cib/cluster/history/operation.js';
import type { Execution } from '../../../lib/agents/execute.js';
import type { ResourceAction } from '../../../lib/clients/executor/executor.js';
import type { StackCluster } from '../promises/cluster/stack.js';
import type { World } from '../promises/cluster/world.js';

interface Defect {
  readonly resource: string;
  readonly actions: readonly string[];
  /** Empty for all. */
  readonly nodes: readonly string[];
  /** `NAME=VALUE`, without which the agent works. */
  readonly parameter: string | undefined;
  readonly result: Execution;
}

const RESULTS: Readonly<Record<string, Execution>> = {
  fails: { status: 'done', exit: Exit.error },
  'times out': { status: 'timeout', exit: Exit.error },
  'is not installed': { status: 'done', exit: Exit.notInstalled },
  'is not configured': { status: 'done', exit: Exit.notConfigured },
  'lacks permission': { status: 'done', exit: 4 },
};

const DEFECT = new RegExp(
  `^([\\w, ]+) of (\\S+) (${Object.keys(RESULTS).join('|')})(?: on (node[\\w, ]+?))?(?: with (\\S+?))?(?:: (.*))?$`,
);

const listOf = (text: string | undefined): string[] => text?.split(', ') ?? [];

export class Outside {
  private defects: Defect[] = [];
  private isGatewayUp = true;
  private readonly written = new Map<string, string | undefined>();
  private readonly unscored = new Set<string>();

  constructor(private readonly world: World<StackCluster>) {
    const { reality, site } = world.cluster;
    // Every new parameter needs a restart.
    reality.metadata = '<resource-agent name="Service"><version>1.1</version></resource-agent>';
    reality.secretFailure = (node, action) => this.defects.find((each) => applies(each, node, action))?.result;
    reality.onEnd((node, action, { exit }) => this.setAttributes(node, action, exit));
    // Only the device cuts the power, and not a confirmation.
    site.onFencingResult = () => {};
    site.onFenced = (node) => {
      world.note(`  (${node} is fenced)`);
      site.powerOff(node);
    };
  }

  /** As `ocf:pacemaker:ping` and the agents of promotable clones do. */
  private setAttributes(node: string, { resource, action, agent, parameters }: ResourceAction, exit: number): void {
    const { cluster } = this.world;
    const id = resource.replace(/:\d+$/, '');
    if (exit === Exit.notRunning) return;
    const set = (name: string, value: string | undefined): void => {
      if (action === 'monitor' && this.written.get(`${node} ${name}`) === value) return;
      this.written.set(`${node} ${name}`, value);
      cluster.setAttribute(node, name, action === 'stop' ? undefined : value);
    };
    if (agent.type === 'ping') set(parameters['name'] ?? 'pingd', this.isGatewayUp ? '1' : '0');
    if (agent.type === 'Stateful')
      set(`master-${id}`, this.unscored.has(id) ? undefined : node === 'node1' ? '10' : '5');
  }

  private get events(): [RegExp, (...words: string[]) => unknown][] {
    const { cluster } = this.world;
    const { reality, site } = cluster;
    return [
      [
        DEFECT,
        (actions, resource, result, nodes, parameter, reason) =>
          this.defects.push({
            resource,
            actions: listOf(actions),
            nodes: listOf(nodes),
            parameter,
            result: { ...(RESULTS[result] as Execution), ...(reason && { reason }) },
          }),
      ],
      [/^(\S+) is repaired$/, (id) => (this.defects = this.defects.filter(({ resource }) => resource !== id))],
      [/^(\S+) crashes$/, (id) => reality.places(id).map((node) => reality.set(node, id, undefined))],
      [
        /^(\S+) is (started|stopped) by hand on (\S+)$/,
        (id, how, node) => reality.set(node, id, how === 'started' ? how : undefined),
      ],
      [
        /^the agent of (\S+) sets (no|a) promotion score$/,
        (id, which) => this.unscored[which === 'no' ? 'add' : 'delete'](id),
      ],
      [
        /^an agent sets (\S+)=(\S+) on (.+)$/,
        (name, value, nodes) => listOf(nodes).map((node) => cluster.setAttribute(node, name, value)),
      ],
      [/^the gateway (stops answering|answers again)$/, (how) => (this.isGatewayUp = how === 'answers again')],
      [
        /^the fence devices (stop answering|answer again)$/,
        (how) => (site.switchFaults.failing = Number(how !== 'answer again')),
      ],
      [/^(node.+) (?:loses? power|is powered off)$/, (nodes) => listOf(nodes).map((node) => cluster.powerOff(node))],
      [/^(node\d) is cut off$/, (node) => cluster.cutOff(node)],
      [/^the network is back$/, () => cluster.cutOff('')],
      [/^(node.+) (?:is|are) shut down$/, (nodes) => listOf(nodes).map((node) => cluster.stopNode(node))],
      [/^(node.+) boots?$/, (nodes) => listOf(nodes).map((node) => cluster.startNode(node))],
      [/^(\d+) minutes pass$/, (minutes) => this.world.pass(60_000 * Number(minutes))],
      [/^(\d+) seconds pass$/, (seconds) => this.world.pass(1000 * Number(seconds))],
    ];
  }

  async happen(text: string): Promise<void> {
    const [pattern, act] = this.events.find(([each]) => each.test(text)) ?? assert.fail(`unknown event: ${text}`);
    await act(...(pattern.exec(text)?.slice(1) ?? []));
  }
}

function applies({ resource, actions, nodes, parameter }: Defect, node: string, action: ResourceAction): boolean {
  const name = action.action === 'monitor' && action.interval === 0 ? 'probe' : action.action;
  const parameters = Object.entries(action.parameters).map((pair) => pair.join('='));
  return (
    action.resource.replace(/:\d+$/, '') === resource &&
    actions.includes(name) &&
    (nodes.length === 0 || nodes.includes(node)) &&
    (parameter === undefined || parameters.includes(parameter))
  );
}
