/** Lists the values that a copy shares with the original, and which of them must differ. */
import { maskedValue, SECRET } from '../../../../cib/options/secrets.js';
import { mayBe, type ResourceView, resourceView } from '../../../../cib/view/view.js';
import { findAgent } from '../../../../lib/agents/read.js';
import { storeAdvice } from '../../../../lib/agents/secret-files.js';
import { type ConfiguredObject, objectAt, valuesOf } from '../../../../lib/editing/objects.js';
import type { Workspace } from '../../../../lib/editing/workspace.js';
import type { Message } from '../../../level.js';
import type { Session } from '../../../session.js';
import { secretNames } from '../../secrets.js';
import { asWord, pathOf } from '../paths/text.js';
import type { Pair } from './constraints.js';

/** Common agents do not declare these unique. */
const IDENTIFYING_PARAMETERS = ['ip', 'device', 'directory', 'datadir', 'pgdata', 'configfile', 'server', 'fsid'];
/** These select the node that a fence device claims to fence, or the outlet or machine that it switches. */
const TARGET_PARAMETERS = ['pcmk_host_list', 'pcmk_host_map', 'hostlist', 'nodename', 'plug', 'port', 'uuid'];
const ENDPOINTS = ['ip-range-start', 'control-port', 'port', 'range', 'source-dir', 'remote-addr'];

interface Shared {
  readonly path: string;
  readonly name: string;
  readonly value: string;
  /** `identity`: it must differ. `target`: it may stay only for a second device of the same node. */
  readonly kind: 'identity' | 'target' | 'secret' | 'other';
}

export async function sharedValues(session: Session, workspace: Workspace, { from, to }: Pair): Promise<Message[]> {
  const within = (id: string): ResourceView[] =>
    resourceView((workspace.find(id) as ConfiguredObject).element).within();
  const originals = within(from);
  const secret = await secretNames(session);
  const assignment = ({ path, name, value }: Shared): string => {
    const shown = maskedValue(name, value, secret);
    return `${path}=${shown === value ? asWord(value) : shown}`;
  };
  const all: Shared[] = [];
  const warnings: string[] = [];
  for (const [at, copy] of within(to).entries()) {
    const original = originals[at] as ResourceView;
    const shared = [
      ...sharedEndpoints(workspace, original, copy),
      ...(await sharedParameters(session, original, copy)),
    ];
    all.push(...shared);
    for (const { name } of shared.filter(({ kind }) => kind === 'secret'))
      warnings.push(`the secret ${name} of ${original.id} is not copied: ${storeAdvice(copy.id, name)}`);
    const targets = shared.filter(({ kind }) => kind === 'target').map(assignment);
    if (targets.length > 0)
      warnings.push(
        `${copy.id} still has the target of ${original.id}: ${targets.join(', ')}. Change that unless both devices fence the same node, or fencing can reset the wrong one`,
      );
  }
  const needed = [...new Set(all.flatMap(({ kind, path }) => (kind === 'identity' ? path : [])))];
  const advice = `use \`set\`, or append PATH=VALUE to \`copy ${from} ${to}\``;
  if (needed.length > 0) warnings.unshift(`${to} needs its own ${needed.join(', ')}: ${advice}`);
  const others = all.filter(({ kind }) => kind === 'other').map(assignment);
  const messages = warnings.map((text): Message => ({ level: 'warning', text }));
  if (others.length > 0) messages.push({ level: 'info', text: `values shared with ${from}: ${others.join(', ')}` });
  return messages;
}

async function sharedParameters(session: Session, original: ResourceView, copy: ResourceView): Promise<Shared[]> {
  const { id, agent, parameters } = copy;
  if (!agent) return [];
  const shared: Shared[] = [];
  if (!['ocf', 'stonith'].includes(agent.standard) && agent.type === original.agent?.type)
    shared.push({ path: `${id}.@type`, name: '', value: agent.type, kind: 'identity' });
  const declared = (await findAgent(agent, session.env))?.parameters ?? [];
  const unique = declared.filter((each) => each.unique || each.uniqueGroup);
  // Two ping resources overwrite each other's node attribute.
  const isPing = agent.type === 'ping';
  const identifying = [...unique.map(({ name }) => name), ...IDENTIFYING_PARAMETERS, ...(isPing ? ['name'] : [])];
  const kindOf = (name: string, value: string): Shared['kind'] => {
    if (value === SECRET) return 'secret';
    if (copy.isFenceDevice && TARGET_PARAMETERS.includes(name)) return 'target';
    return identifying.includes(name) ? 'identity' : 'other';
  };
  for (const name of parameters.names()) {
    const isShared = (value: string): boolean =>
      value === SECRET || mayBe(original.parameters.get(name), (other) => other === value);
    const values = new Set(parameters.get(name).definitions.map(({ value }) => value));
    const kept = [...values].filter((value) => isShared(value) && mayBe(parameters.get(name), (own) => own === value));
    for (const value of kept) shared.push({ path: `${id}.params.${name}`, name, value, kind: kindOf(name, value) });
  }
  const isUnset = (name: string): boolean => [copy, original].every((each) => !each.parameters.names().includes(name));
  if (isPing && isUnset('name')) shared.push({ path: `${id}.params.name`, name: 'name', value: '', kind: 'identity' });
  // An agent may derive such a default from the resource's id, so it need not be the same value.
  for (const { name, default: value } of unique)
    if (value && isUnset(name) && !(isPing && name === 'name'))
      shared.push({ path: `${id}.params.${name} (default)`, name, value, kind: 'other' });
  return shared;
}

/** The values of a bundle, and the address of a guest node. */
function sharedEndpoints(workspace: Workspace, original: ResourceView, copy: ResourceView): Shared[] {
  const valuesIn = ({ element }: ResourceView) =>
    valuesOf(objectAt(element) as ConfiguredObject).filter(({ name, scope }) =>
      copy.isBundle ? scope.type === 'attributes' : name === 'remote-addr' || name === 'remote-port',
    );
  const taken = valuesIn(original);
  return valuesIn(copy)
    .filter(({ name, value }) => taken.some((each) => each.name === name && each.value === value))
    .map((place) => ({
      path: pathOf(workspace, place),
      name: place.name,
      value: place.value,
      kind: ENDPOINTS.includes(place.name) ? 'identity' : 'other',
    }));
}
