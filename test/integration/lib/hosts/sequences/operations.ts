/** The unforced commands that a sequence draws from. */
import { FIVE_NAMES } from '../../../../lib/hosts/site.js';
import { addressOf, type Cluster } from './cluster.js';

export type Pick = <Value>(values: readonly Value[]) => Value;

/** @returns the arguments of the command; false if it does not apply to the cluster */
type Arguments = (cluster: Cluster, pick: Pick) => string | false;

export const DISKS = ['/dev/a', '/dev/b', '/dev/c', '/dev/d'];
export const JOIN = 'crm cluster join';
const TIMEOUTS = [5, 15, 35, 60, 120];
const ALGORITHMS = ['ffsplit', 'lms'];
const QUORUM_OPTIONS = ['auto_tie_breaker', 'wait_for_all', 'last_man_standing'];

const without = (all: readonly string[], some: readonly string[]): string[] =>
  all.filter((each) => !some.includes(each));
const devices = (disks: readonly string[]): string =>
  ['--no-watchdog-validation', ...disks.map((disk) => `device=${disk}`)].join(' ');

/** No cluster shrinks to one node: growing from there passes through a pair, of which the commands only warn. */
export const OPERATIONS: Readonly<Record<string, Arguments>> = {
  [JOIN]: ({ members }, pick) => !members.includes('host') && `-y -c ${pick(members)}`,
  'pcs cluster node add': ({ members, disks }, pick) => {
    const name = pick(without(FIVE_NAMES, members));
    return name !== undefined && `${name} addr=${addressOf(name)} --start --enable ${devices(disks)}`;
  },
  'crm cluster remove': ({ members }, pick) => members.length > 2 && `-y ${pick(without(members, ['host']))}`,
  'pcs cluster node remove': ({ members }, pick) => members.length > 2 && pick(members),
  'crm cluster init qdevice': ({ hasQuorumDevice }, pick) =>
    !hasQuorumDevice && `-y --qnetd-hostname arbiter --qdevice-algo ${pick(ALGORITHMS)}`,
  'pcs quorum device add': ({ hasQuorumDevice }, pick) =>
    !hasQuorumDevice && `model net host=arbiter algorithm=${pick(ALGORITHMS)}`,
  'crm cluster remove --qdevice': ({ hasQuorumDevice }) => hasQuorumDevice && '-y',
  'pcs quorum device remove': ({ hasQuorumDevice }) => hasQuorumDevice && '',
  'pcs quorum update': (_, pick) => `${pick(QUORUM_OPTIONS)}=${pick([0, 1])}`,
  'crm sbd device add': ({ disks }, pick) => disks.length > 0 && pick(without(DISKS, disks)),
  'crm sbd device remove': ({ disks }, pick) => disks.length > 1 && pick(disks),
  'crm sbd configure watchdog-timeout=': (_, pick) => `${pick(TIMEOUTS)}`,
  'crm sbd configure msgwait-timeout=': ({ disks }, pick) => disks.length > 0 && `${2 * pick(TIMEOUTS)}`,
  'crm sbd configure crashdump-watchdog-timeout=': (_, pick) => `${pick(TIMEOUTS)}`,
  'crm sbd purge crashdump': ({ sbd }) => Boolean(sbd?.dumpSeconds) && '',
  'pcs stonith sbd device setup': (_, pick) => {
    const seconds = pick(TIMEOUTS);
    return `device=${pick(DISKS)} watchdog-timeout=${seconds} msgwait-timeout=${2 * seconds} --yes`;
  },
  'pcs stonith sbd enable': ({ disks, storage }, pick) => {
    const others = [...storage.disks.keys()].filter(() => pick([true, true, false])).slice(-3);
    return `${devices(pick([disks, others, others, []]))} SBD_WATCHDOG_TIMEOUT=${pick(TIMEOUTS)}`;
  },
  'pcs stonith sbd disable': ({ sbd }, pick) =>
    sbd !== undefined && (sbd.disks.length === 0 || pick([true, false, false])) && '',
  'crm cluster restart': ({ members }, pick) => pick(members),
  'crm cluster restart --all': () => '',
};

/** Whether to stop the cluster for a command, which allows pcs to change the tie breaker. */
export const runsStopped = (command: string, line: string, pick: Pick): boolean =>
  command === 'pcs quorum update' || (/^pcs .*(sbd enable|remove(?! host))/.test(line) && pick([true, false, false]));

export const canSkipNodes = (command: string): boolean => command.startsWith('pcs ') && !command.endsWith('setup');
