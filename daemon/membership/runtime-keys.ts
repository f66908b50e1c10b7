import type { MapValue } from '../../lib/clients/membership/administration.js';
import type { Configuration } from './configuration.js';
import type { Quorum } from './quorum.js';

/** Setting it to 1 grants quorum without waiting for all nodes. */
export const CANCEL_WAIT_KEY = 'quorum.cancel_wait_for_all';

const flag = (isSet: boolean): MapValue => ({ type: 'u8', value: isSet ? '1' : '0' });
const count = (value: number): MapValue => ({ type: 'u32', value: String(Math.round(value)) });
const text = (value: string): MapValue => ({ type: 'str', value });

/** The keys of cmap_keys(7) that describe the running engine. */
export function runtimeKeys({ self, nodes, engine }: Configuration, quorum: Quorum): Map<string, MapValue> {
  const keys = new Map([
    ['runtime.config.totem.consensus', count(engine.totem.consensus)],
    ['runtime.config.totem.token', count(engine.totem.token)],
    ['runtime.votequorum.this_node_id', count(self.id)],
    ['runtime.votequorum.two_node', flag(engine.quorum.twoNode)],
  ]);
  if (engine.quorum.waitForAll) keys.set('runtime.votequorum.wait_for_all_status', flag(quorum.waiting));
  for (const { id, address } of nodes) {
    const isMember = id === self.id || quorum.partition.members.includes(id);
    keys.set(`runtime.members.${id}.ip`, text(`r(0) ip(${address}) `));
    keys.set(`runtime.members.${id}.status`, text(isMember ? 'joined' : 'left'));
  }
  return keys;
}
