/** Clients of the attribute manager, the controller and the fencer that run Pacemaker's commands. */

import { EXIT } from '../../../cib/result/codes.js';
import { CibError } from '../../../cib/result/error.js';
import type { Element } from '../../../cib/xml/element.js';
import { parseXml } from '../../../cib/xml/parse.js';
import { clusterNode } from '../../os/cluster-node.js';
import type { Attributes, AttributeUpdate } from '../attributes/attributes.js';
import type { ControllerClient } from '../controller/controller.js';
import type { Fencer, FencingAction, FencingActionName } from '../fencer/fencer.js';
import type { Commands } from './commands.js';

/** Time for `stonith_admin` to report its own timeout. */
const FENCING_GRACE_MS = 600_000;

const option = (name: string, value: string | number | undefined): string[] =>
  value === undefined ? [] : [`--${name}=${value}`];

const unsupported = (what: string, command: string) => async (): Promise<never> => {
  throw new CibError('ENOTSUP', `cannot ${what} while Pacemaker runs: use its ${command}`);
};

async function queryXml(commands: Commands, name: string, args: readonly string[], tag: string): Promise<Element[]> {
  const root = parseXml(await commands.run(name, [...args, '--output-as=xml']));
  return [...root.walk()].filter((element) => element.name === tag);
}

function updateArguments(update: AttributeUpdate): string[] {
  const { name, pattern, value, node, dampening, changes = 'value', set } = update;
  const valueOption = value === undefined ? '--delete' : `--update=${value}`;
  return [
    ...option(pattern ? 'pattern' : 'name', name),
    { value: valueOption, dampening: '--update-delay', both: `--update-both=${value}` }[changes],
    ...option('node', node),
    ...option('delay', dampening === undefined ? undefined : `${dampening}ms`),
    ...option('set', set?.id),
    ...(set?.type === 'utilization' ? ['--utilization'] : []),
    ...(update.private ? ['--private'] : []),
  ];
}

export const pacemakerAttributes = (commands: Commands): Attributes => ({
  async update(updates) {
    for (const update of updates) await commands.run('attrd_updater', updateArguments(update));
  },
  async clearFailures({ resource, node, operation, interval }) {
    const scope = [...option('resource', resource), ...option('node', node), ...option('operation', operation)];
    const intervalOption = option('interval', interval === undefined ? undefined : `${interval}ms`);
    // --force keeps it from cleaning up the resource's whole group or clone.
    await commands.run('crm_resource', ['--cleanup', '--force', ...scope, ...intervalOption]);
  },
  query: unsupported('query the attribute manager', 'attrd_updater'),
  forgetNode: unsupported('remove a node', 'crm_node'),
  refresh: async () => void (await commands.run('attrd_updater', ['--refresh'])),
  onClosed() {},
  close() {},
});

export const pacemakerController = (commands: Commands): ControllerClient => ({
  async status(given) {
    const node = given ?? (await commands.run('crm_node', ['--name'])).trim();
    const [[controller], [dc]] = await Promise.all([
      queryXml(commands, 'crmadmin', [`--status=${node}`], 'crmd'),
      queryXml(commands, 'crmadmin', ['--dc_lookup'], 'dc'),
    ]);
    return { node, state: controller?.get('state') ?? '', dc: dc?.get('node_name') || undefined };
  },
  async nodes() {
    // Up to Pacemaker 2.1.6, `--quorum` also gives its answer as the exit status.
    const options = { answerStatus: EXIT.QUORUM.number };
    const crmNode = async (flag: string): Promise<string> => (await commands.run('crm_node', [flag], options)).trim();
    const [list, own, quorum] = await Promise.all([crmNode('--list'), crmNode('--name'), crmNode('--quorum')]);
    const nodes = list.split('\n').map((line) => {
      const [id, name = '', state] = line.split(' ');
      return { id: Number(id), name, isMember: state === 'member' };
    });
    const self = nodes.find(({ name }) => name === own) ?? { id: 0, name: own, isMember: true };
    return { self, nodes, isQuorate: quorum === '1' };
  },
  async forget(resource, { node, remote, failureOnly }) {
    const scope = [`--resource=${resource}`, ...option('node', remote ?? node)];
    await commands.run('crm_resource', [failureOnly ? '--cleanup' : '--refresh', '--force', ...scope]);
  },
  cleanUp({ action, force, ...filters }) {
    const scope = Object.entries(filters).flatMap(([name, value]) => option(name, value));
    return commands.run('crm_resource', [`--${action}`, ...scope, ...(force ? ['--force'] : [])]);
  },
  async fail(resource, _agent, { node, remote }) {
    await commands.run('crm_resource', ['--fail', `--resource=${resource}`, ...option('node', remote ?? node)]);
  },
  purge: unsupported('remove a node', 'crm_node'),
  shutDown: unsupported('shut down the controller', 'service unit'),
  close() {},
});

function parseFenceEvent(event: Element, at: number): FencingAction {
  const status = event.get('status');
  const completed = event.get('completed');
  return {
    id: String(at),
    target: event.get('target') ?? '',
    action: event.get('action') as FencingActionName,
    state: status === 'success' || status === 'failed' ? status : 'pending',
    origin: event.get('origin') ?? '',
    client: event.get('client') ?? '',
    delegate: event.get('delegate'),
    completedAt: completed === undefined ? undefined : Date.parse(completed.replace(' ', 'T').replace(' ', '')),
    reason: event.get('exit-reason'),
  };
}

const FENCING_OPTIONS: Readonly<Record<FencingActionName, string>> = { reboot: 'reboot', off: 'fence', on: 'unfence' };

export function pacemakerFencer(commands: Commands): Fencer {
  const history = async (target = '*'): Promise<FencingAction[]> =>
    (await queryXml(commands, 'stonith_admin', [`--history=${target}`, '--verbose'], 'fence_event')).map(
      parseFenceEvent,
    );
  const completedAction = (target: string, action: FencingActionName): FencingAction => ({
    id: '',
    target,
    action,
    state: 'success',
    origin: '',
    client: 'stonith_admin',
    completedAt: clusterNode.now(),
  });
  const seconds = (ms: number | undefined): number | undefined =>
    ms && ms > 0 ? Math.ceil(ms / 1000) : ms || undefined;
  return {
    async fence({ target, action, timeout, tolerance, delay }) {
      const times = Object.entries({ timeout, tolerance, delay }).flatMap(([name, ms]) => option(name, seconds(ms)));
      const args = [...option(FENCING_OPTIONS[action], target), ...times];
      await commands.run('stonith_admin', args, { timeoutMs: timeout + FENCING_GRACE_MS });
      return completedAction(target, action);
    },
    async confirm(target) {
      await commands.run('stonith_admin', [`--confirm=${target}`]);
      return completedAction(target, 'off');
    },
    history,
    pending: async () => (await history()).filter(({ state }) => state === 'pending'),
    async forgetHistory(target = '*') {
      await commands.run('stonith_admin', [`--history=${target}`, '--cleanup']);
    },
    register: unsupported('register a fence device', 'stonith_admin'),
    deregister: unsupported('deregister a fence device', 'stonith_admin'),
    registerLevel: unsupported('register a fencing level', 'stonith_admin'),
    deregisterLevel: unsupported('deregister a fencing level', 'stonith_admin'),
    devices: unsupported('list fence devices', 'stonith_admin'),
    run: unsupported('run a fence device', 'stonith_admin'),
    onEvent() {},
    onClosed() {},
    close() {},
  };
}
