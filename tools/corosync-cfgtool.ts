import { CibError } from '../cib/result/error.js';
import { Element } from '../cib/xml/element.js';
import type { Administration, Link } from '../lib/clients/membership/administration.js';
import { type CommandResult, command } from '../lib/command/command.js';
import { checkNumber, withEngine } from '../lib/command/corosync.js';
import { lastWins } from '../lib/command/exclusive.js';
import { flag, value } from '../lib/os/arguments/option.js';
import type { Args } from '../lib/os/arguments/parse.js';

interface LinkedNode {
  readonly id: number;
  /** Empty if the node cannot be reached. */
  readonly links: readonly Link[];
}

interface Value {
  readonly self: number;
  readonly transport: string;
  readonly nodes: readonly LinkedNode[];
  /** Each link's knet transport, such as `udp`; empty without knet. */
  readonly carriers: readonly string[];
  readonly shown: 'links' | 'brief' | 'nodes';
  /** The only link to be shown: its number or an address. */
  readonly only?: string | undefined;
}

const OPTIONS = {
  status: flag("Show this node's links", { short: 's' }),
  nodes: flag('Show the other nodes, and the links to each', { short: 'n' }),
  brief: flag('With --status: brief output, one digit per node', { short: 'b' }),
  if: value('LINK', 'With --status: only the link with this number or address', { short: 'i' }),
  reload: flag('Reload corosync.conf on all nodes', { short: 'R' }),
  reopen: flag('Reopen the log files after rotation', { short: 'L' }),
  kill: value('ID', 'Kill Corosync on the given node', { short: 'k', check: checkNumber }),
  address: value('ID', 'Show the addresses of the given node', { short: 'a', check: checkNumber }),
  shutdown: flag('Shut down the local Corosync, unless a client objects', { short: 'H' }),
  force: flag('With --shutdown: ignore objections from clients'),
  reset: flag('Has no effect', { short: 'r', hidden: true, deprecated: true }),
} as const;

const COMMANDS = ['status', 'nodes', 'reload', 'reopen', 'kill', 'address', 'shutdown'] as const;

export const corosyncCfgtool = command({
  name: 'corosync-cfgtool',
  ignored: (args) => lastWins(args, COMMANDS),
  summary: 'show the links between nodes, and control Corosync',
  formats: ['text', 'xml', 'json'],
  options: OPTIONS,
  run(args, context): Promise<CommandResult<Value>> | CommandResult<Value> {
    const requested = args.last(...COMMANDS);
    if (!requested) return { exit: 1, errors: [`${context.program}: no action specified; see --help`] };
    return withEngine(context, async (engine) => {
      const { value } = requested;
      switch (requested.name) {
        case 'reload':
          return reload(engine);
        case 'reopen':
          await engine.reopenLogs();
          return {};
        case 'kill':
          await engine.kill(Number(value));
          return { printed: `Killing node ${value}\n` };
        case 'address':
          return { printed: `${(await engine.addresses(Number(value))).join(' ')}\n` };
        case 'shutdown':
          await engine.shutDown(args.has('force')).catch((error: unknown) => {
            if (error instanceof CibError && error.code === 'EBUSY')
              throw new CibError('EBUSY', 'Could not shutdown: Pacemaker is running; stop it first, or use --force');
            // Corosync may exit before it replies.
            if (!(error instanceof CibError && error.code === 'ENOTCONN')) throw error;
          });
          return { printed: 'Shutting down corosync\n' };
        default:
          return { value: await inspect(engine, args) };
      }
    });
  },
  render: {
    text: (value) =>
      `Local node ID ${value.self}, transport ${value.transport}\n${value.shown === 'nodes' ? nodesText(value) : linksText(value)}`,
    xml: ({ nodes }) => nodes.map(nodeXml),
  },
});

async function reload(engine: Administration): Promise<CommandResult<Value>> {
  const printed = 'Reloading corosync.conf...\n';
  const problem = await engine.reload();
  if (problem === undefined) return { printed: `${printed}Done\n` };
  return {
    printed: `${printed}Done\nERROR from reload: ${problem} - see syslog for more information\n`,
    exit: 1,
    errors: ['Errors in applying config, corosync.conf might not match the running system'],
  };
}

async function inspect(engine: Administration, args: Args<keyof typeof OPTIONS>): Promise<Value> {
  const transport = (await engine.get('totem.transport'))?.value ?? 'knet';
  const ids: number[] = [];
  for (const key of await engine.keys('nodelist.node.'))
    if (/\.nodeid$/.test(key)) ids.push(Number((await engine.get(key))?.value));
  const nodes: LinkedNode[] = [];
  for (const id of ids.sort((a, b) => a - b)) nodes.push({ id, links: await engine.links(id) });
  const carriers: string[] = [];
  for (const { number } of nodes.flatMap(({ links }) => links)) {
    const given = await engine.get(`totem.interface.${number}.knet_transport`);
    carriers[number] = given?.value ?? (transport === 'knet' ? 'udp' : '');
  }
  const shown = args.last('status', 'nodes')?.name === 'nodes' ? 'nodes' : args.has('brief') ? 'brief' : 'links';
  return { self: engine.self, transport, nodes, carriers, shown, only: args.value('if') };
}

/** Takes the list of links from a peer, because a node has only one link to itself. */
function linksText({ self, nodes, carriers, shown, only }: Value): string {
  const other = nodes.findLast(({ id }) => id !== self) ?? nodes[0];
  const links = (other?.links ?? []).filter(
    ({ number, source }) => only === undefined || only === String(number) || only === source,
  );
  return links
    .map(({ number, source }) => {
      const states = nodes.map(({ id, links }) => {
        const link = links.find((one) => one.number === number);
        if (id === self) return { id, text: 'localhost', digit: 'n' };
        return {
          id,
          text: link?.connected ? 'connected' : 'disconnected',
          digit: link ? (link.connected ? '3' : '1') : '0',
        };
      });
      const head = `LINK ID ${number} ${carriers[number]}\n\taddr\t= ${source}\n`;
      if (shown === 'brief') return `${head}\tstatus\t= ${states.map(({ digit }) => digit).join('')}\n`;
      const lines = states.map(({ id, text }) => `\t\tnodeid: ${String(id).padStart(10)}:\t${text}\n`);
      return `${head}\tstatus:\n${lines.join('')}`;
    })
    .join('');
}

function nodesText({ self, nodes, carriers, transport }: Value): string {
  return nodes
    .filter(({ id, links }) => id !== self && links.some(({ connected }) => connected))
    .map(({ id, links }) => {
      const lines = links.map(({ number, source, destination, connected, mtu }) => {
        const way = `${source}${transport === 'knet' ? '->' : ''}${destination}`;
        return `   LINK: ${number} ${carriers[number]} (${way}) enabled${connected ? ' connected' : ''} mtu: ${mtu}\n`;
      });
      return `nodeid: ${id} reachable\n${lines.join('')}\n`;
    })
    .join('');
}

const nodeXml = ({ id, links }: LinkedNode): Element =>
  new Element(
    'node',
    { id: String(id) },
    links.map(
      ({ number, connected, source, destination }) =>
        new Element('link', { number: String(number), connected: String(connected), source, destination }),
    ),
  );
