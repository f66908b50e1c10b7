import { CibError } from '../cib/result/error.js';
import { ctime } from '../cib/time/ctime.js';
import { Element } from '../cib/xml/element.js';
import type { Administration, QuorumStatus, Votes } from '../lib/clients/membership/administration.js';
import { type CommandResult, command } from '../lib/command/command.js';
import type { Context } from '../lib/command/context.js';
import { checkNumber, nodeNames, withEngine } from '../lib/command/corosync.js';
import { lastWins } from '../lib/command/exclusive.js';
import { flag, value } from '../lib/os/arguments/option.js';
import type { Args } from '../lib/os/arguments/parse.js';

interface Member {
  readonly id: number;
  /** A name or an address, depending on the options. */
  readonly name: string;
  readonly votes?: Votes | undefined;
}

interface Value {
  /** Seconds since 1970-01-01 UTC. */
  readonly time: number;
  readonly provider: string;
  readonly self: number;
  readonly status: QuorumStatus;
  readonly members: readonly Member[];
  /** The sections of the text output. */
  readonly shown: 'all' | 'members';
  readonly hexadecimal: boolean;
  readonly parsable: boolean;
}

/** The exit status if the partition has no quorum. */
const NOT_QUORATE = 2;
/** `VOTEQUORUM_QDEVICE_NODEID`. */
const DEVICE_ID = 0;

const OPTIONS = {
  status: flag('Show votes, quorum and members; the default', { short: 's' }),
  monitor: flag('Monitor the quorum status for changes', { short: 'm' }),
  list: flag('Show the members only', { short: 'l' }),
  'all-addresses': flag('Show all addresses of each member', { short: 'a' }),
  parsable: flag('Always show the qdevice column, for scripts', { short: 'p' }),
  votes: value('VOTES', 'Set the votes of a node until Corosync restarts', { short: 'v', check: checkNumber }),
  node: value('ID', 'Node for --votes (default: the local node)', { short: 'n', check: checkNumber }),
  expected: value('VOTES', 'Set the expected votes of the cluster', { short: 'e', check: checkNumber }),
  hexadecimal: flag('Show ids of nodes as hexadecimal numbers', { short: 'H' }),
  addresses: flag('Show addresses instead of names', { short: 'i' }),
  order: value('a|n|i', 'Sort members by address, name or id', { short: 'o', values: ['a', 'n', 'i'] }),
  'forget-device': flag('(Dangerous) Force the quorum device to unregister', { short: 'f' }),
} as const;

export const corosyncQuorumtool = command({
  name: 'corosync-quorumtool',
  ignored: (args) => lastWins(args, ['status', 'list']),
  summary: 'show and set votes and quorum',
  formats: ['text', 'xml', 'json'],
  options: OPTIONS,
  run: (args, context): Promise<CommandResult<Value>> => withEngine(context, (engine) => run(engine, args, context)),
  render: {
    text: (value) => (value.shown === 'members' ? membersText(value) : statusText(value) + membersText(value)),
    xml: ({ status, members, self }) => [
      new Element('quorum', { quorate: String(status.quorate), node: String(self) }, members.map(memberXml)),
    ],
  },
});

async function run(
  engine: Administration,
  args: Args<keyof typeof OPTIONS>,
  context: Context,
): Promise<CommandResult<Value>> {
  const votes = args.value('votes');
  const expected = args.value('expected');
  if (votes !== undefined) await engine.setVotes(Number(args.value('node') ?? engine.self), Number(votes));
  if (expected !== undefined) await engine.expectVotes(Number(expected));
  if (args.has('forget-device')) await engine.forgetDevice();
  const isShown = args.has('status') || args.has('list') || args.has('monitor');
  if (!isShown && (votes !== undefined || expected !== undefined || args.has('forget-device'))) return {};
  while (args.has('monitor')) {
    // Subscribe first, so that a change during the queries is not missed.
    await Promise.all([
      engine.changed(),
      inspect(engine, args, context).then((value) => context.write(corosyncQuorumtool.render.text(value, context))),
    ]);
  }
  const value = await inspect(engine, args, context);
  return { value, exit: value.status.quorate || value.shown === 'members' ? 0 : NOT_QUORATE };
}

async function inspect(engine: Administration, args: Args<keyof typeof OPTIONS>, { now }: Context): Promise<Value> {
  const status = await engine.quorum();
  const names = await nodeNames(engine);
  const provider = await engine.get('quorum.provider');
  if (!provider && status.members.length === 0)
    throw new CibError('EINVAL', 'Corosync quorum is not configured: quorum.provider is not set');
  const members: Member[] = [];
  for (const id of status.members) {
    const addresses = await engine.addresses(id);
    const name = args.has('addresses') ? undefined : names.get(id);
    const all = name === undefined ? addresses : [name, ...addresses.slice(1)];
    const votes = provider ? await engine.votes(id) : undefined;
    members.push({ id, name: (args.has('all-addresses') ? all : all.slice(0, 1)).join(', '), votes });
  }
  const order = args.value('order');
  if (order === 'i') members.sort((a, b) => a.id - b.id);
  if (order === 'n') members.sort((a, b) => (a.name < b.name ? -1 : 1));
  return {
    time: Math.floor(now().getTime() / 1000),
    provider: provider?.value ?? 'Not configured',
    self: engine.self,
    status,
    members,
    shown: args.last('status', 'list')?.name === 'list' ? 'members' : 'all',
    hexadecimal: args.has('hexadecimal'),
    parsable: args.has('parsable'),
  };
}

const hexadecimalId = (id: number): string => `0x${id.toString(16).padStart(8, '0')}`;

function statusText({ time, provider, self, status, members, hexadecimal }: Value): string {
  const { ring, quorate } = status;
  const rows: [string, string | number][] = [
    ['Date:', ctime(time)],
    ['Quorum provider:', provider],
    ['Nodes:', members.length],
    ['Node ID:', hexadecimal ? hexadecimalId(self) : self],
    ['Ring ID:', `${ring.representative.toString(16)}.${ring.sequence.toString(16)}`],
    ['Quorate:', quorate ? 'Yes' : 'No'],
  ];
  const own = members.find(({ id }) => id === self)?.votes;
  return section('Quorum information', rows) + (own ? `\n${votesText(own)}` : '');
}

function votesText({ expected, highestExpected, total, quorum, flags }: Votes): string {
  return section('Votequorum information', [
    ['Expected votes:', expected],
    ['Highest expected:', highestExpected],
    ['Total votes:', total],
    ['Quorum:', `${quorum} ${flags.includes('Quorate') ? ' ' : 'Activity blocked'}`],
    ['Flags:', flags.map((name) => `${name} `).join('')],
  ]);
}

const section = (title: string, rows: readonly (readonly [string, string | number])[]): string =>
  [title, '-'.repeat(title.length), ...rows.map(([name, value]) => `${name.padEnd(18)}${value}`), ''].join('\n');

const column = (text: string | number): string => `${String(text).padStart(10)} `;

function membersText({ members, self, hexadecimal, parsable }: Value): string {
  const title = 'Membership information';
  const id = (node: number) => (hexadecimal ? `${hexadecimalId(node)} ` : column(node));
  const isCounted = members.some(({ votes }) => votes);
  const hasDevice = members.some(({ votes }) => votes?.device);
  const showsDevice = hasDevice || (parsable && isCounted);
  const heads = ['Nodeid', ...(isCounted ? ['Votes'] : []), ...(showsDevice ? ['Qdevice'] : [])];
  const lines = members.map((member) => {
    const counted = isCounted ? column(member.votes?.votes ?? -1) : '';
    const device = showsDevice ? column(deviceText(member.votes)) : '';
    return `${id(member.id)}${counted}${device}${member.name}${member.id === self ? ' (local)' : ''}`;
  });
  if (hasDevice) lines.push(deviceLine(id(DEVICE_ID), members, self));
  return ['', title, '-'.repeat(title.length), `${heads.map(column).join('')}Name`, ...lines, ''].join('\n');
}

/** The device's flags: alive, voting and master-wins; `NR` if none is registered. */
function deviceText(votes: Votes | undefined): string {
  const device = votes?.device;
  if (!device) return 'NR';
  return [device.alive ? 'A' : 'NA', device.casts ? 'V' : 'NV', device.masterWins ? 'MW' : 'NMW'].join(',');
}

function deviceLine(id: string, members: readonly Member[], self: number): string {
  const device = members.find((member) => member.votes?.device)?.votes?.device;
  const casts = members.find((member) => member.id === self)?.votes?.device?.casts;
  const votes = device?.votes ?? 0;
  return `${id}${column(casts ? votes : 0)}           ${device?.name}${casts ? '' : ` (votes ${votes})`}`;
}

const memberXml = ({ id, name, votes }: Member): Element =>
  new Element('node', { id: String(id), name, ...(votes && { votes: String(votes.votes) }) });
