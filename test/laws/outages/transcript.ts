/**
 * Plays a transcript of `test/golden/outages/` on the simulator's daemons, and writes it anew. Its lines are:
 *
 *     # a comment: the title and the source
 *     + a statement of the configuration, beside `BASE`
 *     ! an event of `outside.ts`
 *     $ a command; the output of `status` and `why` follows, indented
 *     = type the Fix        of the last answer of `why`; the commands follow, indented
 *     = ID runs             or `is promoted`: once, and with the protections that it had at that answer
 */
import assert from 'node:assert/strict';
import type { Element } from '../../../cib/xml/element.js';
import { parseXml } from '../../../cib/xml/parse.js';
import { withoutSignalHandlers } from '../../../lib/os/before-signal.js';
import { cibWith } from '../../harness/cib.js';
import { PLAIN } from '../../simulator/stack/features.js';
import { StackCluster } from '../promises/cluster/stack.js';
import { World } from '../promises/cluster/world.js';
import { asUser } from '../promises/play/command.js';
import { Home } from '../promises/users/host.js';
import { commandsIn, fixIn, lostProtections, type } from './fix.js';
import { Outside } from './outside.js';

const BASE = [
  'property dc-deadtime=5s',
  'rsc_defaults resource-stickiness=100',
  'primitive power stonith:fence_simulated params pcmk_host_list="node1 node2 node3"',
  'location power-home power 10: node3',
];

const FEATURES = { ...PLAIN, hasEventLogs: true, followsDevices: true, runsDevices: true };
const NODES = [1, 2, 3].map((id) => `<node id="${id}" uname="node${id}"/>`).join('');
const START = `<primitive id="db" class="ocf" provider="test" type="Service"/>`;

/** Longer than a monitor's interval and the recovery after it. */
const REACTION_MS = 20_000;
/** Longer than the longest pause before a failed fencing is repeated. */
const RECOVERY_MS = 150_000;

const QUESTION = /^(?:crm|pcs) (?:status|resource why)/;

/** Any change of the daemons changes the times and the DC. */
const steady = (text: string): string =>
  text
    .replace(/^ *Cluster Summary:\n(?: {4}.*\n)*/m, (summary) =>
      /WITHOUT quorum/.test(summary) ? '  (no quorum)\n' : '',
    )
    .replaceAll(
      /(?:\w{3} \w{3} +\d+ |\d{4}-\d\d-\d\d[ T])?\d\d:\d\d:\d\d(?:\.\d+)?(?: \d{4}\b|Z| ?[+-]\d\d:\d\d)?/g,
      'TIME',
    )
    .replaceAll(/(?<=\(|for |after |in )\d+(?:\.\d+)?m?[sm]\b(?![-=])/g, 'SPAN')
    .replaceAll(/(?<=pacemaker-controld)\S+|\d+(?= attempts? )/g, '…')
    .replaceAll(/^ *\n/gm, '');

class Player {
  private readonly outside: Outside;
  private answer = '';
  private protectedCib: Element | undefined;
  /** The primitives that run on several nodes, but have not by hand. */
  private readonly doubled = new Set<string>();
  private isByHand = false;

  constructor(
    private readonly world: World<StackCluster>,
    private readonly home: Home,
  ) {
    this.outside = new Outside(world);
    world.cluster.reality.onChange(() => this.observe());
  }

  private nodesOf(id: string, isPromoted: boolean): string[] {
    const { reality } = this.world.cluster;
    return reality.places(id).filter((node) => !isPromoted || reality.of(node).get(id) === 'promoted');
  }

  private observe(): void {
    const { reality, site } = this.world.cluster;
    const ids = site.nodelist.flatMap(({ name }) => [...reality.of(name).keys()]);
    for (const id of ids) if (this.nodesOf(id, true).length > 1) this.doubled.add(`${id} is promoted`);
    for (const id of ids) if (this.nodesOf(id, false).length > 1 && !this.isByHand) this.doubled.add(`${id} runs`);
  }

  /** The transcript gets only the output of a command that has failed. */
  private async run(line: string): Promise<string> {
    const { transcript } = this.world;
    const known = transcript.length;
    const { status, output } = await type(this.world, this.home, line);
    if (status === 0) transcript.length = known;
    else transcript.push('  FAULT: the command has failed');
    return output;
  }

  async configure(statements: readonly string[]): Promise<void> {
    const { world, home } = this;
    await asUser(world, home, 'user', async (user) => void user.write('site.crm', [...BASE, ...statements].join('\n')));
    await this.run(`crm -F configure load replace ${home.path('site.crm')}`);
    await world.settle();
  }

  /** @returns the lines that follow it */
  async play(line: string, next: string | undefined): Promise<string> {
    const { world } = this;
    const text = line.slice(2);
    if (line.startsWith('!')) {
      this.isByHand ||= text.includes('started by hand');
      await this.outside.happen(text);
      if (!next?.startsWith('!') || !/ of |repaired/.test(text)) await world.pass(REACTION_MS);
    } else if (line.startsWith('$')) {
      const output = await this.run(text);
      if (QUESTION.test(text)) {
        world.note(output.replaceAll(`${this.home.directory}/`, '').replaceAll(/^/gm, '  '));
        this.answer = output;
        this.protectedCib = await world.query();
      } else await world.settle();
    } else if (text === 'type the Fix') await this.typeFix();
    else await this.expect(text);
    const printed = world.transcript.splice(0).map((each) => `${each.replace(/^\$/, '  $')}\n`);
    return steady(printed.join(''));
  }

  private async typeFix(): Promise<void> {
    const fix = fixIn(this.answer);
    if (fix === undefined) return this.world.note('  FAULT: there is no Fix');
    for (const command of commandsIn(fix)) {
      this.world.note(`$ ${command}`);
      await this.run(command);
    }
  }

  private async expect(text: string): Promise<void> {
    const { world } = this;
    const [, id = '', how] = /^(\S+) (runs|is promoted)$/.exec(text) ?? assert.fail(`unknown line: ${text}`);
    const nodes = (): string[] => this.nodesOf(id, how === 'is promoted');
    for (let waited = 0; waited < RECOVERY_MS && nodes().length !== 1; waited += 1000) await world.pass(1000);
    await world.pass(REACTION_MS);
    const faults = [
      ...(nodes().length === 1 ? [] : [`${text} on ${nodes().length} nodes`]),
      ...(this.doubled.has(text) ? [`${text} twice for a time`] : []),
      ...lostProtections(this.protectedCib as Element, await world.query()).map((each) => `changed: ${each}`),
    ];
    const output = await this.run(`crm resource why ${id}`);
    if (!output.startsWith(`${id} is running on `)) faults.push(`why says: ${output.split('\n')[0]}`);
    for (const fault of faults) world.note(`  FAULT: ${fault}`);
  }
}

/** @returns the transcript with today's output, in which each broken promise is a line with `FAULT:` */
export async function replay(transcript: string): Promise<string> {
  const lines = transcript.split('\n').filter((line) => /^[#+!$=]/.test(line));
  const initial = parseXml(cibWith({ nodes: NODES, resources: START }));
  const world = new World(initial, true, (cib, events) => {
    cib.child('configuration')?.child('resources')?.child('primitive')?.remove();
    const remote = transcript.includes('ocf:pacemaker:remote') ? 'movable' : undefined;
    return new StackCluster(cib, events, 1, { ...FEATURES, remote });
  });
  const home = new Home();
  const player = new Player(world, home);
  const playAll = async (): Promise<string> => {
    await player.configure(lines.flatMap((line) => (line.startsWith('+') ? line.slice(2) : [])));
    let text = '';
    for (const [at, line] of lines.entries())
      text += `${line}\n${/^[#+]/.test(line) ? '' : await player.play(line, lines[at + 1])}`;
    return text;
  };
  try {
    await world.cluster.start();
    return await withoutSignalHandlers(() => world.programs.play(playAll()));
  } finally {
    home.remove();
  }
}
