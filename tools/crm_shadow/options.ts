import { overrideOption } from '../../lib/command/override.js';
import { flag, value } from '../../lib/os/arguments/option.js';
import type { Args } from '../../lib/os/arguments/parse.js';

export const OPTIONS = {
  which: flag('Print the name of the active shadow copy', { short: 'w', group: 'queries' }),
  display: flag('Print the active shadow copy', { short: 'p', group: 'queries' }),
  diff: flag('Print what a commit of the active shadow copy would change', { short: 'd', group: 'queries' }),
  file: flag('Print the path of the active shadow copy', { short: 'F', group: 'queries' }),
  create: value('name', "Create a shadow copy of the cluster's configuration", { short: 'c', group: 'commands' }),
  'create-empty': value('name', 'Create a shadow copy with an empty configuration; see --validate-with', {
    short: 'e',
    group: 'commands',
  }),
  commit: value(
    'name',
    'Commit the shadow copy to the cluster; needs --merge, or --force, which replaces the configuration unless the copy has a base and edits',
    {
      short: 'C',
      group: 'commands',
      complete: 'shadow',
    },
  ),
  delete: value('name', 'Delete the shadow copy', { short: 'D', group: 'commands', complete: 'shadow' }),
  edit: flag('Open the active shadow copy in $EDITOR', { short: 'E', group: 'commands' }),
  reset: value('name', 'Reset the shadow copy to the live CIB; needs --force', {
    short: 'r',
    group: 'commands',
    complete: 'shadow',
  }),
  switch: value('name', '(Advanced) Make this the active shadow copy', {
    short: 's',
    group: 'commands',
    complete: 'shadow',
  }),
  override: overrideOption('additional'),
  force: flag('(Advanced) Allow overwriting or deleting data', { short: 'f', group: 'additional' }),
  merge: flag("With --commit: merge the copy's edits and keep the cluster's newer changes; fail on a conflict", {
    group: 'additional',
  }),
  'dry-run': flag('With --commit: only show the changes, findings and actions; exit with 2 if there are changes', {
    group: 'additional',
  }),
  'if-plan': value('id', 'With --commit: commit only if the plan has this id, which --dry-run prints', {
    group: 'additional',
  }),
  batch: flag('(Advanced) Do not start a shell', { short: 'b', group: 'additional' }),
  all: flag('(Advanced) With --commit: the whole CIB, status included', { short: 'a', group: 'additional' }),
  'validate-with': value('schema', '(Advanced) Schema for --create-empty', {
    short: 'v',
    group: 'additional',
    complete: 'schema',
  }),
} as const;

export type Name = keyof typeof OPTIONS;

/** Without --merge, --force is required, and so overrides nothing. */
export const isForced = (args: Args<Name>): boolean => args.has('force') && args.has('merge');
