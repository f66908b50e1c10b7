/** The commands that work with `--host`, by level. Any other is refused. */
import { CibError } from '../../cib/result/error.js';
import { shellLine } from '../../lib/os/processes/shell-line.js';
import type { Destination } from '../../lib/remote/ssh.js';
import type { Command, Level } from '../level.js';

const names = (text: string): readonly string[] => text.split(/\s+/);

/** Those that every level has. */
const COMMON = names('help cd ls quit up back');

export const DECLARED: Readonly<Record<string, readonly string[]>> = {
  root: names('status get describe expect watch verify audit test check fmt snapshot schema'),
  configure:
    names(`show get_property edit filter set unset xpath undo redo diff blame node rsc_template primitive bundle group
    ms clone tag location colocation order rsc_ticket fencing_topology property rsc_defaults op_defaults role acl_target
    acl_group user alert xml
    monitor modgroup delete rename copy erase default-timeouts verify simulate graph plan impact audit test
    commit confirm rollback rebase refresh resume load apply save schema upgrade`),
  assist: names('template weak-bond'),
  cib: names(`new use reset status rebase plan commit confirm diff list delete export import log show redo dismiss
    accept undo restore`),
  cibstatus: names('load save origin show quorum node ticket op run simulate'),
  resource: names(`status start stop restart promote demote manage unmanage maintenance move ban clear relocate cleanup
    refresh param meta utilization secret failcount locate why logs operations constraints scores trace untrace`),
  node: names('show standby online maintenance ready fence clearstate attribute utilization status-attr server'),
  ra: names('classes list providers info validate'),
  options: names(`set show save reset skill-level editor pager user output colorscheme check-frequency check-mode
    sort-elements wait add-quotes manage-children`),
};

/** A test in a lab or on the live cluster acts on the machine that runs crm. */
const isSimulated = (input: unknown): boolean => {
  const { lab, live } = (input ?? {}) as { lab?: boolean; live?: boolean };
  return !lab && !live;
};

export function worksRemotely(level: Level, root: Level, command: Command, input: unknown): boolean {
  const { name } = command;
  const declared = DECLARED[command.everywhere ? root.name : level.name];
  return COMMON.includes(name) || (declared?.includes(name) === true && (name !== 'test' || isSimulated(input)));
}

/** @param words of the command, with its levels */
export function refusal({ host, usesSudo }: Destination, words: readonly string[]): CibError {
  const onNode = shellLine([...(usesSudo ? ['sudo'] : []), 'crm', ...words]);
  return new CibError(
    'ENOTSUP',
    `not available with --host; run it on the node: ${shellLine(['ssh', '-t', host, onNode])}`,
  );
}
