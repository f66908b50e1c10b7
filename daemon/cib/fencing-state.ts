import { booleanValue, isTrue } from '../../cib/options/boolean.js';
import type { Element } from '../../cib/xml/element.js';
import type { Lineage } from '../../lib/store/entry.js';
import { usedAcceptanceOf } from '../../lib/store/lineage.js';
import type { FencingState } from './replication/custody.js';

export function fencingStateOf(cib: Element, options: ReadonlyMap<string, string>, lineage: Lineage): FencingState {
  const states = cib.child('status')?.elements('node_state') ?? [];
  return {
    isEnabled: booleanValue(options.get('fencing-enabled') ?? options.get('stonith-enabled')) ?? true,
    isAutomatic: !isTrue(options.get('maintenance-mode')),
    down: states
      .filter((state) => state.get('expected') === 'down' && !isTrue(state.get('remote_node')))
      .map(({ id }) => Number(id)),
    usedAcceptance: usedAcceptanceOf(lineage).time,
  };
}
