import type { CallOptions, Operation } from '../../cib/operations/request.js';
import type { Args } from '../../lib/os/arguments/parse.js';
import type { Name } from './options.js';

export interface CibCommand {
  /** Absent if the command does not connect to the CIB. */
  readonly operation?: Operation;
  readonly needsInput?: true;
  /** --xpath can replace the input. */
  readonly takesXpath?: true;
  /** Requires --force. */
  readonly unsafe?: true;
  options?(args: Args<Name>): CallOptions;
}

export const COMMANDS = {
  upgrade: { operation: 'upgrade', unsafe: true },
  query: {
    operation: 'query',
    options: (args) => ({ noChildren: args.has('no-children'), addressOnly: args.has('node-path') }),
  },
  erase: { operation: 'erase', unsafe: true },
  bump: { operation: 'bump' },
  create: { operation: 'create', needsInput: true },
  modify: {
    operation: 'modify',
    needsInput: true,
    // As in Pacemaker, score updates do not require --score, because scripts rely on that.
    options: (args) => ({ scoreUpdate: true, canCreate: args.has('allow-create') }),
  },
  patch: { operation: 'patch', needsInput: true },
  replace: { operation: 'replace', needsInput: true },
  delete: { operation: 'delete', needsInput: true, takesXpath: true },
  'delete-all': {
    operation: 'delete',
    needsInput: true,
    takesXpath: true,
    unsafe: true,
    options: () => ({ multiple: true }),
  },
  empty: {},
  'md5-sum': { needsInput: true },
  'md5-sum-versioned': { needsInput: true },
} satisfies Partial<Record<Name, CibCommand>>;

export type CommandName = keyof typeof COMMANDS;
