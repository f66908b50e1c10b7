/** Chooses the command among the options. */
import { lastWins } from '../../lib/command/exclusive.js';
import type { Args, Occurrence } from '../../lib/os/arguments/parse.js';
import { type CommandName, TABLE } from './commands.js';
import type { Name } from './options.js';

/** Options that are aliases or variants of another command. */
export const SYNONYMS: Readonly<Partial<Record<Name, CommandName>>> = {
  stack: 'constraints',
  'get-property': 'get-parameter',
  'set-property': 'set-parameter',
  validate: 'execute',
  'force-demote': 'execute',
  'force-stop': 'execute',
  'force-start': 'execute',
  'force-promote': 'execute',
  'force-check': 'execute',
};

const COMMAND_OPTIONS = [...Object.keys(TABLE), ...Object.keys(SYNONYMS)].filter(
  (name) => name !== 'execute',
) as Name[];

/** The commands that give the cluster something to do. With one of them, --wait follows it instead of replacing it. */
const CHANGES: readonly Name[] = [
  'move',
  'ban',
  'clear',
  'set-parameter',
  'delete-parameter',
  'set-property',
  'delete',
  'cleanup',
  'refresh',
  'fail',
  'restart',
];

const WITHOUT_WAIT = COMMAND_OPTIONS.filter((name) => name !== 'wait');

export const waitsAfterChange = (args: Args<Name>): boolean =>
  args.has('wait') && CHANGES.includes(args.last(...WITHOUT_WAIT)?.name ?? 'list');

const competingOptions = (args: Args<Name>): Name[] => (waitsAfterChange(args) ? WITHOUT_WAIT : COMMAND_OPTIONS);

export const chosenCommand = (args: Args<Name>): Occurrence<Name> | undefined => args.last(...competingOptions(args));

export const ignoredOptions = (args: Args<Name>): string[] => [
  ...lastWins(args, competingOptions(args)),
  ...lastWins(args, ['node']),
];
