import type { Stage } from './stage.js';

export interface Scenario {
  readonly name: string;
  /** The kind of first cause, by interrupted resource. */
  readonly causes: Readonly<Record<string, string>>;
  /** @returns when the service failed, unless its agent records that */
  interrupt(stage: Stage): Promise<number | undefined>;
  repair?(stage: Stage): Promise<unknown>;
  /** Runs after the judgement, since it may interrupt the service again. */
  cleanUp?(stage: Stage): Promise<unknown>;
}

const onNodeOf = (resource: string, fault: string) => async (stage: Stage) => {
  await stage.lab(fault, await stage.locate(resource));
  return Date.now();
};

const command = (script: string) => async (stage: Stage) => {
  await stage.run(script.replaceAll('NODE', await stage.locate('queue')));
  return undefined;
};

const failing =
  (resource: string, ...actions: readonly string[]) =>
  async (stage: Stage) => {
    for (const action of actions) stage.fail(action, resource);
    return Date.now();
  };

const configure = (...lines: readonly string[]) => command(`printf '%s\\n' "${lines.join('" "')}" | crm configure`);
const IN_FIVE_SECONDS = '$(date -u -d 5sec +%FT%TZ)';

export const SCENARIOS: readonly Scenario[] = [
  { name: 'crash', causes: { website: 'node-lost', database: 'node-lost' }, interrupt: onNodeOf('website', 'kill') },
  {
    name: 'cut',
    causes: { queue: 'node-lost' },
    interrupt: onNodeOf('queue', 'cut'),
    repair: (stage) => stage.lab('heal'),
  },
  { name: 'hang', causes: { queue: 'node-lost' }, interrupt: onNodeOf('queue', 'freeze') },
  {
    name: 'failed monitor of a dependency',
    causes: { website: 'failure' },
    async interrupt(stage) {
      stage.fail('monitor', 'database');
      return undefined;
    },
  },
  { name: 'failed stop', causes: { queue: 'failure' }, interrupt: failing('queue', 'stop', 'monitor') },
  {
    name: 'commit',
    causes: { website: 'commit' },
    interrupt: command('CIB_comment="slower start" crm resource param address set delay 0.4'),
  },
  {
    name: 'rollback',
    causes: { queue: 'rollback' },
    async interrupt(stage) {
      const since = Date.now();
      await configure('set queue.delay 0.2', 'commit confirm 0.1')(stage);
      await stage.until(() => stage.served('queue', 'up', since).length === 2);
      return undefined;
    },
  },
  {
    name: 'time of a rule',
    causes: { queue: 'time' },
    interrupt: configure(`location night queue rule -inf: #uname eq NODE and date gt ${IN_FIVE_SECONDS}`, 'commit'),
    cleanUp: command('crm configure delete night'),
  },
  {
    name: 'standby',
    causes: { queue: 'commit' },
    interrupt: command('crm node standby NODE'),
    repair: command('crm node online --all'),
  },
  {
    name: 'failed start after a ban',
    causes: { queue: 'commit' },
    async interrupt(stage) {
      stage.fail('start', 'queue');
      return command('crm resource ban queue NODE')(stage);
    },
    cleanUp: command('crm resource clear queue; crm resource cleanup queue'),
  },
  {
    name: 'node attribute',
    causes: { queue: 'attribute' },
    async interrupt(stage) {
      await configure('location connected queue rule -inf: uplink eq down', 'commit')(stage);
      return command('crm_resource --wait; attrd_updater -N NODE -n uplink -U down')(stage);
    },
    cleanUp: command('crm configure delete connected'),
  },
  {
    name: 'shutdown',
    causes: { queue: 'shutdown' },
    async interrupt(stage) {
      const node = await stage.locate('queue');
      await stage.lab('stop', node);
      await stage.lab('start', node);
      return undefined;
    },
  },
  {
    name: 'failback',
    causes: { queue: 'join' },
    async interrupt(stage) {
      const node = await stage.locate('queue');
      const since = Date.now();
      await configure('location home queue 500: NODE', 'commit')(stage);
      await stage.lab('stop', node);
      await stage.lab('start', node);
      await stage.until(() => stage.served('queue', 'up', since).length === 2);
      return undefined;
    },
    cleanUp: command('crm configure delete home'),
  },
  {
    name: 'fencing on request',
    causes: { queue: 'fencing' },
    async interrupt(stage) {
      const node = await stage.locate('queue');
      const off = stage.poweredOff(node);
      await stage.run(`stonith_admin --reboot ${node}`, stage.otherThan(node));
      return off;
    },
  },
  {
    name: 'two overlapping faults',
    causes: { queue: 'node-lost', website: 'failure' },
    async interrupt(stage) {
      const time = await onNodeOf('queue', 'kill')(stage);
      stage.fail('monitor', 'website');
      return time;
    },
  },
];
