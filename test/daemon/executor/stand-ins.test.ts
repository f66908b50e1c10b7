import t from 'tap';
import { CibError } from '../../../cib/result/error.js';
import type { OtherAgents } from '../../../daemon/executor/agents.js';
import type { ExecutorDriver } from '../../../daemon/executor/driver.js';
import { StandInAgents } from '../../../daemon/executor/stand-ins.js';
import type { CopyStore } from '../../../lib/agents/stand-ins/store.js';
import type { AgentReference, ResourceAction } from '../../../lib/clients/executor/executor.js';

const SERVICE = { standard: 'lsb', type: 'web' };
const DEVICE = { standard: 'stonith', type: 'fence_lab' };
const REMOTE = { standard: 'ocf', provider: 'pacemaker', type: 'remote' };
const ENDPOINT = { host: '127.0.1.1', port: 1 };

/** Every resource ran in the copied cluster. The remote node `off` has no power, and `cut` is unreachable. */
function standIns(staysOff = false) {
  const calls: string[] = [];
  const store = {
    cluster: { remotes: [] },
    conditions: { held: [], faults: [], staysOff },
    record: ({ kind }: { kind: string }) => kind === 'alert' && calls.push(kind),
    roleOf: () => 'started',
    isPowered: (node: string) => node !== 'off',
    reaches: (_node: string, remote: string) => remote !== 'cut',
    endpointOf: (node: string) => (node === 'unknown' ? undefined : ENDPOINT),
    watch: (changed: (conditions: object) => void) => changed({ serial: 4 }),
    acknowledge: (node: string, serial: number) => calls.push(`${node} acknowledges ${serial}`),
  };
  const builtIn = (name: string) => ({
    start({ action }: ResourceAction) {
      calls.push(`${name} ${action}`);
      return { ended: Promise.resolve({ status: 'done', exit: action === 'monitor' ? 7 : 0 }) };
    },
    watchContainer: (_: unknown, running: unknown) => running,
    disconnect: (isAffected: (node: string) => boolean) =>
      calls.push(`disconnect ${['far', 'cut'].filter(isAffected)}`),
  });
  const others = { nodes: builtIn('nodes'), devices: builtIn('devices') } as unknown as OtherAgents;
  const agents = new StandInAgents(store as unknown as CopyStore, { METRONOME_NODE: 'n1' }, others);
  const monitor = async (agent: AgentReference, resource: string, interval = 0) => {
    const action = { resource, agent, action: 'monitor', interval, parameters: {} } as ResourceAction;
    const { exit } = await agents.start(action).ended;
    return [...calls.splice(0), exit];
  };
  return { agents, calls, monitor };
}

t.test('the probe of a copied device or connection starts the real one', async (t) => {
  const { monitor } = standIns();
  t.same(await monitor(SERVICE, 'a'), [0]);
  t.same(await monitor(DEVICE, 'off'), ['devices monitor', 'devices start', 0]);
  t.same(await monitor(REMOTE, 'far'), ['nodes monitor', 'nodes start', 0]);
  t.same(await monitor(REMOTE, 'off'), ['nodes monitor', 7]);
  t.same(await monitor(REMOTE, 'far', 10_000), ['nodes monitor', 7]);
});

t.test('only reachable nodes of the lab are connected, and only those that may return are retried', async (t) => {
  const outcome = (node: string, staysOff = false) => {
    try {
      return standIns(staysOff).agents.endpointOf(node);
    } catch (error) {
      return error instanceof CibError ? 'retry' : 'fail';
    }
  };
  t.same(
    [outcome('far'), outcome('off'), outcome('cut'), outcome('off', true), outcome('unknown')],
    [ENDPOINT, 'retry', 'retry', 'fail', 'fail'],
  );
});

t.test('an injected fault applies at once, and an alert is only recorded', async (t) => {
  const { agents, calls, monitor } = standIns();
  await monitor(SERVICE, 'a');
  const recheck = (standards: string[]) => calls.push(`recheck ${standards}`);
  agents.watchInjectedFaults({ recheck } as unknown as ExecutorDriver);
  await new Promise(setImmediate);
  await agents.alert({ id: 'mail' } as Parameters<StandInAgents['alert']>[0], 1);
  t.same(calls, ['disconnect cut', 'recheck lsb', 'n1 acknowledges 4', 'alert']);
});
