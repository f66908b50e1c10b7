import type { Request } from '../cib/operations/request.js';
import { CibError } from '../cib/result/error.js';
import { Element } from '../cib/xml/element.js';
import { xpathLiteral } from '../cib/xpath/literal.js';
import { connectAttributes } from '../lib/clients/attributes/live.js';
import { findElements, queryCib } from '../lib/clients/cib/find.js';
import {
  type ControllerClient,
  connectController,
  type KnownNode,
  type KnownNodes,
} from '../lib/clients/controller/controller.js';
import { isSameName } from '../lib/clients/membership/registry.js';
import { type CommandResult, command } from '../lib/command/command.js';
import type { Context } from '../lib/command/context.js';
import { lastWins } from '../lib/command/exclusive.js';
import { helpText } from '../lib/command/help.js';
import { overrideOption } from '../lib/command/override.js';
import { flag, value } from '../lib/os/arguments/option.js';

/** A node that the controller has never seen has no state. */
type ListedNode = Omit<KnownNode, 'isMember'> & Partial<KnownNode>;

type Value =
  | { readonly kind: 'name'; readonly name: string }
  | { readonly kind: 'id'; readonly id: number }
  | { readonly kind: 'quorum'; readonly isQuorate: boolean }
  | { readonly kind: 'list' | 'partition'; readonly nodes: readonly ListedNode[] }
  | { readonly kind: 'removed' };

const OPTIONS = {
  quiet: flag('Reduce output', { short: 'Q' }),
  'cluster-id': flag("Show this node's cluster id", { short: 'i', group: 'commands' }),
  list: flag('Show all cluster nodes, with their state if they have ever been members', {
    short: 'l',
    group: 'commands',
  }),
  name: flag('Show the name of this node in the cluster', { short: 'n', group: 'commands' }),
  partition: flag('Show the members of this partition', { short: 'p', group: 'commands' }),
  quorum: flag('Show 1 if this partition has quorum, 0 if not', { short: 'q', group: 'commands' }),
  'name-for-id': value('ID', 'Show the name of the node with this cluster id', { short: 'N', group: 'commands' }),
  remove: value('NAME', '(Advanced) Remove a stopped node that has already been removed from Corosync', {
    short: 'R',
    group: 'commands',
    complete: 'node',
  }),
  override: overrideOption('additional'),
  force: flag('Force a dangerous operation', { short: 'f', group: 'additional' }),
  corosync: flag('Has no effect', { short: 'C', hidden: true, deprecated: true }),
};

const REFUSED = 'Connection refused';

const COMMANDS = ['cluster-id', 'list', 'name', 'partition', 'quorum', 'name-for-id', 'remove'] as const;

export const crmNode = command({
  name: 'crm_node',
  actsLive: ['remove'],
  ignored: (args) => lastWins(args, COMMANDS),
  summary: 'display low-level information about nodes',
  formats: ['text', 'xml', 'json', 'none'],
  groups: [
    { id: 'commands', title: 'Commands:', help: 'Show command help' },
    { id: 'additional', title: 'Additional Options:', help: 'Show additional options' },
  ],
  options: OPTIONS,
  async run(args, context): Promise<CommandResult<Value>> {
    const { env, program } = context;
    const given = args.last(...COMMANDS);
    if (!given) return { exit: 'USAGE', errors: [helpText(crmNode, 'main')] };
    if (args.has('remove') && !args.has('force')) {
      const danger = 'The supplied command is considered dangerous.  To prevent accidental destruction of the cluster,';
      return { exit: 'USAGE', errors: [`${program}: ${danger} the --force flag is required in order to proceed.`] };
    }
    const local = given.name === 'name' || (given.name === 'name-for-id' && nodeIdOf(given.value) === 0);
    const name = env['OCF_RESKEY_CRM_meta_on_node'];
    if (local && name !== undefined) return { value: { kind: 'name', name } };
    let controller: ControllerClient;
    try {
      controller = await connectController(env, program);
    } catch (error) {
      if (!(error instanceof CibError)) throw error;
      return { exit: 'DISCONNECT', errors: [connectionError(program, given.name, given.value)] };
    }
    if (given.name === 'remove') return remove(given.value ?? '', controller, context);
    const known = await controller.nodes();
    if (given.name !== 'list') return answerQuery(given, known);
    return { value: { kind: 'list', nodes: withConfigured(known.nodes, await configuredNodes(context)) } };
  },
  render: {
    text(value) {
      switch (value.kind) {
        case 'name':
          return `${value.name}\n`;
        case 'id':
          return `${value.id}\n`;
        case 'quorum':
          return value.isQuorate ? '1\n' : '0\n';
        case 'list':
          return value.nodes.map((node) => `${node.id} ${node.name} ${stateOf(node)}\n`).join('');
        case 'partition':
          return `${value.nodes.map(({ name }) => name).join(' ')}\n`;
        case 'removed':
          return '';
      }
    },
    xml(value) {
      switch (value.kind) {
        case 'name':
          return [new Element('node-info', { nodeid: '0', uname: value.name })];
        case 'id':
          return [new Element('node-info', { nodeid: String(value.id) })];
        case 'quorum':
          return [new Element('cluster-info', { quorum: String(value.isQuorate) })];
        case 'removed':
          return [];
        default:
          return [new Element('nodes', {}, value.nodes.map(nodeElement))];
      }
    },
  },
});

/** 0 is the local node. */
const nodeIdOf = (text = ''): number => Math.max(0, Number.parseInt(text, 10) || 0);

function stateOf({ isMember }: ListedNode): string {
  if (isMember === undefined) return '';
  return isMember ? 'member' : 'lost';
}

function nodeElement(node: ListedNode): Element {
  const state = stateOf(node);
  return new Element('node', { id: String(node.id), name: node.name, ...(state !== '' && { state }) });
}

/** The cluster nodes of the CIB; none if the caller may not read them. */
async function configuredNodes(context: Context): Promise<ListedNode[]> {
  try {
    const entries = await findElements(await context.cib(), '/cib/configuration/nodes/node', true);
    return entries
      .filter((entry) => entry.get('type') !== 'remote' && /^\d+$/.test(entry.id ?? ''))
      .map((entry) => ({ id: Number(entry.id), name: entry.get('uname') ?? '' }));
  } catch (error) {
    if (error instanceof CibError) return [];
    throw error;
  }
}

function withConfigured(known: readonly KnownNode[], configured: readonly ListedNode[]): ListedNode[] {
  const unseen = configured.filter(
    ({ id, name }) => !known.some((node) => node.id === id || isSameName(node.name, name)),
  );
  return [...known, ...unseen].sort((a, b) => a.id - b.id);
}

/** Answer a query from the controller's node list. */
function answerQuery(
  { name, value }: { readonly name: string; readonly value?: string | undefined },
  { self, nodes, isQuorate }: KnownNodes,
): CommandResult<Value> {
  const sorted = [...nodes].sort((a, b) => a.id - b.id);
  if (name === 'cluster-id') return { value: { kind: 'id', id: self.id } };
  if (name === 'quorum') return { value: { kind: 'quorum', isQuorate } };
  if (name === 'partition') return { value: { kind: 'partition', nodes: sorted.filter(({ isMember }) => isMember) } };
  const id = name === 'name' ? self.id : nodeIdOf(value) || self.id;
  const found = [self, ...nodes].find((node) => node.id === id);
  if (found) return { value: { kind: 'name', name: found.name } };
  return { exit: 'NOHOST', errors: [`error: Node with ID ${id} is not known`] };
}

/** Purge a permanently removed node from the CIB and the daemons' caches. */
async function remove(nameOrId: string, controller: ControllerClient, context: Context): Promise<CommandResult<Value>> {
  const { nodes } = await controller.nodes();
  const node = nodes.find(({ id, name }) => isSameName(name, nameOrId) || String(id) === nameOrId);
  const error = `${context.program}: Node ${nameOrId} is active: stop the cluster on it first`;
  const stillActive = { exit: 'ERROR', errors: [error] } as const;
  if (node?.isMember) return stillActive;
  const client = await context.cib();
  // The controller does not know remote nodes, nor those that left before it started.
  const entries = [
    ...(await findElements(client, '/cib/configuration/nodes/node', true)),
    ...(await findElements(client, '/cib/status/node_state', true)),
  ];
  const entry = entries.find((each) => each.id === nameOrId || isSameName(each.get('uname') ?? '', nameOrId));
  const name = entry?.get('uname') ?? node?.name ?? nameOrId;
  if (nodes.some((each) => each.isMember && isSameName(each.name, name))) return stillActive;
  const [{ refuseHarms }, { withoutNode }] = await Promise.all([
    import('../lib/editing/checks.js'),
    import('../lib/editing/workspace.js'),
  ]);
  const base = await queryCib(client);
  await refuseHarms(client, { base, cib: withoutNode(base.clone(), name) }, context.env, context.now());
  // A controller that remembers the node would write its state into the CIB again.
  for (const member of nodes.filter(({ isMember }) => isMember)) await controller.purge(name, member.name);
  const requests: Request[] = [
    { operation: 'delete', xpath: `/cib/configuration/nodes/node[@uname=${xpathLiteral(name)}]` },
    { operation: 'delete', xpath: `/cib/status/node_state[@uname=${xpathLiteral(name)}]` },
  ];
  await client.call({ operation: 'transaction', requests });
  const attributes = await connectAttributes(context.env, context.program);
  await attributes.forgetNode(name, true);
  return { value: { kind: 'removed' } };
}

function connectionError(program: string, command: keyof typeof OPTIONS, node?: string): string {
  if (command === 'list' || command === 'partition') return `${program}: Could not connect to controller: ${REFUSED}`;
  if (command !== 'remove') return `error: Could not connect to controller: ${REFUSED}`;
  const label = /^\s*[+]?0*[1-9]\d*$/.test(node ?? '') ? 'by ID' : node;
  return `${program}: Could not purge node ${label} from controller: ${REFUSED}`;
}
