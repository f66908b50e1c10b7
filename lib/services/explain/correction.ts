import { shellLine } from '../../os/processes/shell-line.js';

/** A change that alters a placement. Each front end renders it as its own command. */
export type Correction =
  | { readonly kind: 'delete-constraint'; readonly id: string }
  | { readonly kind: 'option' | 'default'; readonly name: string; readonly value: string }
  | { readonly kind: 'start' | 'manage' | 'clear' | 'refresh' | 'end-maintenance'; readonly resource: string }
  | { readonly kind: 'meta'; readonly resource: string; readonly name: string; readonly value: string }
  | { readonly kind: 'cleanup'; readonly resource: string; readonly node: string | undefined }
  | { readonly kind: 'move' | 'move-promoted'; readonly resource: string; readonly node: string }
  | { readonly kind: 'end-standby'; readonly node: string }
  | { readonly kind: 'confirm'; readonly node: string }
  | { readonly kind: 'end-node-maintenance'; readonly node: string; readonly isTransient: boolean }
  | { readonly kind: 'delete-attribute'; readonly node: string; readonly name: string }
  | { readonly kind: 'set-attribute'; readonly node: string; readonly name: string; readonly value: string }
  | { readonly kind: 'start-nodes'; readonly nodes: readonly string[] }
  | { readonly kind: 'activate'; readonly ticket: string }
  /** `booth` is the instance that manages the ticket. */
  | { readonly kind: 'grant'; readonly ticket: string; readonly booth: string | undefined };

export function crmCommand(correction: Correction): string {
  if (correction.kind === 'confirm') return shellLine(['stonith_admin', '--confirm', correction.node]);
  if (correction.kind !== 'grant' || correction.booth === undefined) return shellLine(['crm', ...crmWords(correction)]);
  return shellLine(['booth', 'grant', ...boothOption('-c', correction.booth), correction.ticket]);
}

/** Names a booth instance, unless it is the default one. */
export const boothOption = (option: string, name = 'booth'): string[] => (name === 'booth' ? [] : [option, name]);

/** What to repair, and then what to type. */
export const fixText = (repair: string | undefined, commands: readonly string[]): string =>
  [repair, commands.length > 0 && `run \`${commands.join('; ')}\``].filter(Boolean).join(', then ');

function crmWords(correction: Exclude<Correction, { kind: 'confirm' }>): string[] {
  switch (correction.kind) {
    case 'delete-constraint':
      return ['configure', 'delete', correction.id];
    case 'option':
      return ['configure', 'property', `${correction.name}=${correction.value}`];
    case 'default':
      return ['configure', 'rsc_defaults', `${correction.name}=${correction.value}`];
    case 'start':
    case 'refresh':
    case 'manage':
    case 'clear':
      return ['resource', correction.kind, correction.resource];
    case 'end-maintenance':
      return ['resource', 'maintenance', correction.resource, 'off'];
    case 'meta':
      return ['resource', 'meta', correction.resource, 'set', correction.name, correction.value];
    case 'cleanup':
      return ['resource', 'cleanup', correction.resource, ...(correction.node ? [correction.node] : [])];
    case 'move':
    case 'move-promoted':
      return ['resource', 'move', correction.resource, correction.node];
    case 'set-attribute':
      return ['node', 'attribute', correction.node, 'set', correction.name, correction.value];
    case 'end-standby':
      return ['node', 'online', correction.node];
    case 'end-node-maintenance':
      // Unlike `online`, `ready` changes only the permanent attribute.
      return correction.isTransient
        ? ['node', 'status-attr', correction.node, 'delete', 'maintenance']
        : ['node', 'ready', correction.node];
    case 'delete-attribute':
      return ['node', 'attribute', correction.node, 'delete', correction.name];
    case 'start-nodes':
      return ['cluster', 'start', ...correction.nodes];
    case 'grant':
      // Its repair is to make sure that no other site has the ticket.
      return ['--force', 'site', 'ticket', 'grant', correction.ticket];
    case 'activate':
      return ['site', 'ticket', 'activate', correction.ticket];
  }
}
