import type { AttributesRequest } from '../../lib/clients/attributes/live.js';
import type { GroupMember, Member } from '../../lib/clients/membership/membership.js';
import type { LogEffect } from '../../lib/os/logging/log.js';
import type { Message } from './messages.js';
import type { Write } from './writes.js';

/** A client's request. The ticket pairs it with its reply. */
export interface ClientRequest {
  readonly kind: 'request';
  readonly ticket: number;
  /** For the log. */
  readonly client: string;
  readonly isPrivileged: boolean;
  readonly request: Exclude<AttributesRequest, { kind: 'query' }>;
}

export type AttributesEvent =
  | ClientRequest
  | {
      readonly kind: 'group';
      readonly members: readonly GroupMember[];
      readonly joined: readonly GroupMember[];
      readonly left: readonly GroupMember[];
    }
  | { readonly kind: 'message'; readonly from: GroupMember; readonly message: Message }
  /** Ids of the current members of the cluster layer. */
  | { readonly kind: 'view'; readonly nodes: readonly number[]; readonly quorate: boolean }
  | { readonly kind: 'nodelist'; readonly nodes: readonly Member[] }
  /** The requested CIB write has succeeded or failed. */
  | { readonly kind: 'written'; readonly error?: string | undefined }
  /** Another client has changed the CIB's status section, which may now differ from the table. */
  | { readonly kind: 'overwritten'; readonly by: string };

export type AttributesEffect =
  | { readonly kind: 'send'; readonly message: Message }
  | { readonly kind: 'reply'; readonly ticket: number; readonly error?: string | undefined; readonly isTimeout?: true }
  | { readonly kind: 'write'; readonly write: Write }
  | LogEffect;
