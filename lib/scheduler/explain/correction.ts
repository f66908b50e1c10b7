import { shellLine } from '../../os/processes/shell-line.js';

/** A change that alters a placement. Each front end renders it as its own command. */
export type Correction =
  | { readonly kind: 'delete-constraint'; readonly id: string }
  | { readonly kind: 'option'; readonly name: string; readonly value: string }
  | { readonly kind: 'start' | 'manage' | 'clear' | 'end-maintenance'; readonly resource: string }
  | { readonly kind: 'meta'; readonly resource: string; readonly name: string; readonly value: string }
  | { readonly kind: 'cleanup'; readonly resource: string; readonly node: string | undefined }
  | { readonly kind: 'move' | 'move-promoted'; readonly resource: string; readonly node: string }
  | { readonly kind: 'end-standby' | 'end-node-maintenance'; readonly node: string }
  | { readonly kind: 'delete-attribute'; readonly node: string; readonly name: string }
  | { readonly kind: 'set-attribute'; readonly node: string; readonly name: string; readonly value: string }
  | { readonly kind: 'start-nodes'; readonly nodes: readonly string[] }
  | { readonly kind: 'grant'; readonly ticket: string };

export function crmCommand(correction: Correction): string {
  switch (correction.kind) {
    case 'delete-constraint':
      return `crm configure delete ${correction.id}`;
    case 'option':
      return `crm configure property ${correction.name}=${correction.value}`;
    case 'start':
    case 'manage':
    case 'clear':
      return `crm resource ${correction.kind} ${correction.resource}`;
    case 'end-maintenance':
      return `crm resource maintenance ${correction.resource} off`;
    case 'meta':
      return `crm resource meta ${correction.resource} set ${correction.name} ${correction.value}`;
    case 'cleanup':
    case 'move':
      return `crm resource ${correction.kind} ${correction.resource}${correction.node ? ` ${correction.node}` : ''}`;
    case 'move-promoted':
      return `crm_resource --move --promoted --resource ${correction.resource} --node ${correction.node}`;
    case 'set-attribute':
      return `crm node attribute ${correction.node} set ${correction.name} ${correction.value}`;
    case 'end-standby':
      return `crm node online ${correction.node}`;
    case 'end-node-maintenance':
      return `crm node ready ${correction.node}`;
    case 'delete-attribute':
      return `crm node attribute ${correction.node} delete ${shellLine([correction.name])}`;
    case 'start-nodes':
      return `crm cluster start ${correction.nodes.join(' ')}`;
    case 'grant':
      return `crm site ticket grant ${correction.ticket}`;
  }
}
