import type { MemberKey } from '../../lib/clients/membership/membership.js';
import type { Log } from '../../lib/os/logging/log.js';
import type { AttributeTable } from './attribute.js';
import type { AttributesEffect } from './effects.js';
import type { Message } from './messages.js';
import type { KnownNodes } from './nodes.js';

/** The attribute manager's interface to its parts. */
export interface ManagerHost {
  readonly self: MemberKey;
  readonly table: AttributeTable;
  readonly nodes: KnownNodes;
  readonly log: Log;
  /** The canonical spelling of a node's name; by default the local node's. */
  hostOf(node?: string): string;
  emit(effect: AttributesEffect): void;
  send(message: Message): void;
}
