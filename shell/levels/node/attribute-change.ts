/** Changes the attributes of a node, as crm_attribute does. */
import { isTrue } from '../../../cib/options/boolean.js';
import { ignoreCode } from '../../../cib/result/error.js';
import type { NodeId } from '../../../lib/attributes/node.js';
import type { Daemons } from '../../../lib/command/daemons.js';
import type { Intent } from '../../change/consent.js';
import { committingCib, operate } from '../../change/immediate.js';
import { inWordsOf, warnOfValue } from '../../change/tool-words.js';
import type { CommandResult } from '../../level.js';
import type { Session } from '../../session.js';
import { showOutput } from '../../tool.js';

type Result = Promise<CommandResult<never> | undefined>;

export const UNKNOWN_NODE: CommandResult<never> = { failed: true, reason: 'not-found' };

/** @returns undefined for an unknown node, which has been reported */
export async function nodeIdOf(session: Session, name: string): Promise<NodeId | undefined> {
  const { findNode } = await import('../../../lib/attributes/node.js');
  const node = await findNode(await session.cib(), name).catch(ignoreCode('ENXIO'));
  if (!node) showOutput(session, false, { errors: [`crm_attribute: Could not map name=${name} to a UUID`] });
  return node;
}

/** Setting `standby` by hand requests the same as the verb. */
const intentsOf = (node: string, name: string, value: string | undefined): Intent[] =>
  ['standby', 'terminate'].includes(name) && isTrue(value) ? [{ kind: 'standby', node }] : [];

/** @param value undefined deletes the attribute */
export async function changePermanent(
  session: Session,
  node: string,
  name: string,
  value: string | undefined,
  setType?: 'utilization',
): Result {
  const found = await nodeIdOf(session, node);
  if (!found) return UNKNOWN_NODE;
  const { id, remote } = found;
  const { deleteAttribute, updateAttribute } = await import('../../../lib/attributes/edit.js');
  const client = await committingCib(session, { intents: setType ? [] : intentsOf(node, name, value) });
  const place = { section: 'nodes', nodeId: id, remote, setType };
  return inWordsOf(session, 'crm_attribute', async (remarks) => {
    const log = {
      note: (text: string) => remarks.push({ code: 'note', text }),
      warn: (text: string) => remarks.push({ code: 'overridden', text }),
      // The commit reports its failure.
      error() {},
    };
    if (value === undefined) return deleteAttribute(client, place, { name }, log).catch(ignoreCode('ENXIO'));
    await updateAttribute(client, place, { name, value }, log);
    return warnOfValue(session, 'crm_attribute', { set: setType ?? 'instance_attributes', owner: 'node' }, name, value);
  });
}

/** @param values by name; undefined deletes the attribute */
export async function changeTransient(
  session: Session,
  node: string,
  values: ReadonlyMap<string, string | undefined>,
  { isApproved = false } = {},
): Result {
  const found = await nodeIdOf(session, node);
  if (!found) return UNKNOWN_NODE;
  const { id, remote } = found;
  const { setTransient } = await import('../../../lib/editing/operations.js');
  const manager = await attributeManager(session);
  const target = { id, remote, name: remote ? id : node };
  const intents = [...values].flatMap(([name, value]) => intentsOf(node, name, value));
  return inWordsOf(session, 'crm_attribute', async (remarks) => {
    await operate(
      session,
      (cib) => setTransient(cib, target, values, manager, remarks),
      { intents, isApproved },
      remarks,
    );
    const place = { set: 'instance_attributes', owner: 'transient_attributes' };
    for (const [name, value] of values)
      if (value !== undefined) await warnOfValue(session, 'crm_attribute', place, name, value);
  });
}

export const attributeManager = async (session: Session): Promise<Daemons['attributes'] | undefined> =>
  (await session.cib()).backend === 'live' ? session.daemons('crm_attribute').attributes : undefined;
