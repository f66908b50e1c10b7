/** The promise of a `Fix:` line, for the catalogue and for generated outages. It shares no code with `why`. */
import type { Element } from '../../../cib/xml/element.js';
import { serialize } from '../../../cib/xml/serialize.js';
import { elementsNamed } from '../promises/cases/edits.js';
import type { World } from '../promises/cluster/world.js';
import { type Answer, asUser } from '../promises/play/command.js';
import type { Home } from '../promises/users/host.js';

const NODE_START_MS = 20_000;
const PROGRAM = /^(?:crm|crm_\w+|stonith_admin|attrd_updater) /;

/** The text after `Fix:`, without the further lines. */
export const fixIn = (answer: string): string | undefined => /^Fix: +(.*)$/m.exec(answer)?.[1];

/** What the line says to type: all of it, or its part after "run". */
export function commandsIn(fix: string): string[] {
  const typed = PROGRAM.test(fix) ? fix : /\brun `([^`]+)`/.exec(fix)?.[1];
  return typed?.split('; ') ?? [];
}

/** Runs a line of crm or a tool. The nodes have no SSH, so it starts them itself. */
export async function type(world: World, home: Home, line: string): Promise<Pick<Answer, 'status' | 'output'>> {
  const [, options = '', rest] = /^crm ((?:-\S+ )*)(.*)$/.exec(line) ?? [];
  if (!rest?.startsWith('cluster start node'))
    return asUser(world, home, 'user', (user) => (rest ? user.crm(rest, options.trim()) : user.shell(line)));
  world.note(`$ ${line}`);
  for (const node of rest.split(' ').slice(2)) world.cluster.startNode(node);
  await world.pass(NODE_START_MS);
  return { status: 0, output: '' };
}

const isMoveOrBan = ({ id = '' }: Element): boolean => /^cli-(?:ban|prefer)-/.test(id);

const OPTIONS =
  /^(?:fencing|stonith|startup-fencing|no-quorum-policy|symmetric-cluster|node-health|placement-strategy)/;
const SETTINGS = /^(?:requires|multiple-active|migration-threshold|allow-unhealthy-nodes)$/;

/** Each constraint other than a move or ban, the fence devices, the operations, and the settings that guard a service. */
function protectionsIn(cib: Element): string[] {
  const configuration = cib.child('configuration') as Element;
  const pairs = elementsNamed(configuration, 'nvpair').filter((pair) =>
    (pair.parent?.name === 'cluster_property_set' ? OPTIONS : SETTINGS).test(pair.get('name') ?? ''),
  );
  const devices = elementsNamed(configuration, 'primitive').filter((each) => each.get('class') === 'stonith');
  const constraints =
    configuration
      .child('constraints')
      ?.elements()
      .filter((each) => !isMoveOrBan(each)) ?? [];
  return [
    ...[...constraints, ...pairs, ...elementsNamed(configuration, 'op', 'fencing-level', 'utilization')].map((each) =>
      serialize(each),
    ),
    ...devices.map(({ id }) => `fence device ${id}`),
  ];
}

/** @returns those that are gone or altered, and any new setting that could weaken one */
export function lostProtections(before: Element, after: Element): string[] {
  const earlier = protectionsIn(before);
  const later = protectionsIn(after);
  return [
    ...earlier.filter((each) => !later.includes(each)),
    ...later.filter((each) => each.startsWith('<nvpair') && !earlier.includes(each)),
  ];
}
