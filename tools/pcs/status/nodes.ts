import type { Element } from '../../../cib/xml/element.js';
import type { PcsResult } from '../cli/command.js';
import type { PcsContext } from '../cli/context.js';
import { Refused } from '../cli/errors.js';
import { localNodeNames } from '../corosync/file.js';
import { byCharacters } from '../output/text.js';
import { runTool, statusSection } from '../system/tool.js';

/** `pcs status nodes [corosync|both|config]` */
export async function nodeStatus(words: readonly string[], context: PcsContext): Promise<PcsResult> {
  const [what] = words;
  if (what === 'config') return configured(context);
  const corosync = what === 'corosync' || what === 'both' ? await corosyncLines(context) : [];
  const pacemaker = what === 'corosync' ? [] : pacemakerLines(await statusSection(context, 'nodes'));
  return { text: () => [...corosync, ...pacemaker] };
}

const nodeListLine = (title: string, names: readonly string[]): string => [` ${title}:`, ...names].join(' ');

async function configured(context: PcsContext): Promise<PcsResult> {
  const members = localNodeNames(context);
  const nodes = (await statusSection(context, 'nodes'))
    .filter((node) => node.get('type') !== 'remote')
    .map((node) => node.get('name'));
  const line = (names: readonly unknown[]): string[] => (names.length > 0 ? [` ${names.join(' ')}`] : []);
  return { text: () => ['Corosync Nodes:', ...line(members), 'Pacemaker Nodes:', ...line(nodes.sort())] };
}

async function corosyncLines(context: PcsContext): Promise<string[]> {
  const { status, output } = await runTool(context, 'corosync-quorumtool', ['-l']);
  if (status === 1 || status > 2) throw new Refused('corosync not running');
  const members = localNodeNames(context);
  const isOnline = (name: string): boolean =>
    output.split('\n').some((line) => line.trim().split(/\s+/).includes(name));
  const sorted = [...members].sort(byCharacters);
  return [
    'Corosync Nodes:',
    nodeListLine('Online', sorted.filter(isOnline)),
    nodeListLine(
      'Offline',
      sorted.filter((name) => !isOnline(name)),
    ),
  ];
}

type State = 'Online' | 'Standby' | 'Standby with resource(s) running' | 'Maintenance' | 'Offline';
const STATES: readonly State[] = ['Online', 'Standby', 'Standby with resource(s) running', 'Maintenance', 'Offline'];

/** A node on standby may be in maintenance, too. */
function statesOf(node: Element): State[] {
  const is = (name: string): boolean => node.get(name) === 'true';
  if (!is('online')) return ['Offline'];
  const standby = node.get('resources_running') === '0' ? 'Standby' : 'Standby with resource(s) running';
  const states: State[] = [
    ...(is('standby') ? ([standby] as const) : []),
    ...(is('maintenance') ? (['Maintenance'] as const) : []),
  ];
  return states.length > 0 ? states : ['Online'];
}

function pacemakerLines(nodes: readonly Element[]): string[] {
  const section = (title: string, members: readonly Element[]): string[] => [
    title,
    ...STATES.map((state) =>
      nodeListLine(
        state,
        members.filter((node) => statesOf(node).includes(state)).map((node) => node.get('name') ?? ''),
      ),
    ),
  ];
  return [
    ...section(
      'Pacemaker Nodes:',
      nodes.filter((node) => node.get('type') !== 'remote'),
    ),
    ...section(
      'Pacemaker Remote Nodes:',
      nodes.filter((node) => node.get('type') === 'remote'),
    ),
  ];
}

/** `pcs status corosync` */
export async function corosyncStatus(context: PcsContext): Promise<PcsResult> {
  const { status, output } = await runTool(context, 'corosync-quorumtool', ['-l']);
  if (status === 1 || status > 2) throw new Refused('corosync not running');
  return { text: () => [output.trimEnd()] };
}
